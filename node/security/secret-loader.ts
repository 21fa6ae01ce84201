/**
 * Manages a node's cluster secrets. It checks them against the data directory (K3), and reloads them periodically so
 * that a rotation needs no restart (K2).
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ClusterSecret } from "../../access/secret/cluster-secret.js";
import { ClusterSecrets, sealerOf, type WrappedKeys } from "../../access/secret/cluster-secrets.js";
import { readSecrets, type SecretSource } from "../../access/secret/secret-source.js";
import { singleFlight } from "../../core/async/single-flight.js";
import type { Clock } from "../../core/clock.js";
import { StartError } from "../../core/start-error.js";
import type { DataDirectory } from "../../storage/directory/data-directory.js";
import type { NodeConfig } from "../config/settings.js";
import type { Logger } from "../logging.js";
import { ensureSecretFile, generatesSecret, SECRET_FILE_NAME } from "./secret-file.js";

const FILE_RELOAD_MS = 2_000;
const COMMAND_RELOAD_MS = 60_000;

export interface SecretLoaderOptions {
  readonly config: SecretSource & Pick<NodeConfig, "expect" | "seeds" | "insecure" | "isDev">;
  readonly directory: DataDirectory;
  readonly clock: Clock;
  readonly logger: Logger;
}

export interface SecretReport {
  /** Fingerprints of the node's secrets. The first secret is used for encryption. */
  readonly fingerprints: readonly string[];
  /** Fingerprints of the secrets that stored keys are wrapped with. */
  readonly inUse: readonly string[];
}

export class SecretLoader {
  readonly secrets: ClusterSecrets;
  readonly #options: SecretLoaderOptions;
  readonly #source: SecretSource;
  readonly #holders: WrappedKeys[] = [];
  #cancelTimer: (() => void) | undefined;
  readonly #timedReload = singleFlight(() => this.reload());
  /** The last reload error, kept so that it is logged only once. */
  #problem = "";
  #hasHadAll = false;

  private constructor(options: SecretLoaderOptions, source: SecretSource, secrets: readonly ClusterSecret[]) {
    this.#options = options;
    this.#source = source;
    this.secrets = new ClusterSecrets(secrets);
  }

  /** Resolves to undefined if the node has no secret. Rejects with StartError. */
  static async open(options: SecretLoaderOptions): Promise<SecretLoader | undefined> {
    const source = await sourceOf(options);
    const secrets = await readSecrets(source);
    await record(secrets ?? [], options.directory);
    if (secrets !== undefined) return new SecretLoader(options, source, secrets);
    options.logger.warn("nothing is encrypted because there is no cluster secret: set clusterSecretFile");
    return undefined;
  }

  start(): void {
    const intervalMs = this.#source.clusterSecretFile === undefined ? COMMAND_RELOAD_MS : FILE_RELOAD_MS;
    this.#cancelTimer = this.#options.clock.every(intervalMs, () => void this.#timedReload());
  }

  async stop(): Promise<void> {
    this.#cancelTimer?.();
    await this.#timedReload.running;
  }

  /** Registers a holder of wrapped keys. A reload that would drop a secret needed by those keys is rejected. */
  protect(holder: WrappedKeys): void {
    this.#holders.push(holder);
  }

  report(): SecretReport {
    const inUse = this.#holders.flatMap((holder) => Array.from(holder.wrappedKeys(), sealerOf));
    return { fingerprints: fingerprintsOf(this.secrets.all), inUse: [...new Set(inUse)] };
  }

  /**
   * Returns a not-ready reason if stored keys need a secret that this node lacks, or "" otherwise. Call it after the
   * stored keys are loaded.
   *
   * If a secret was dropped too early, this halts a rolling restart while other nodes still have the secret in memory.
   * Once the check has passed it never fails again, so that one bad key cannot take all nodes out of service.
   */
  startupNotReadyReason(): string {
    if (this.#hasHadAll) return "";
    const { fingerprints, inUse } = this.report();
    const missing = inUse.find((one) => !fingerprints.includes(one));
    this.#hasHadAll = missing === undefined;
    return missing === undefined ? "" : stillNeeded(missing);
  }

  /** Wraps all stored keys with the first secret. Resolves to the number of keys changed. Rejects with CoveyError. */
  async rewrap(): Promise<number> {
    let count = 0;
    for (const holder of this.#holders) count += await holder.rewrap();
    return count;
  }

  /** Reloads the secrets. Unusable secrets are logged and ignored. */
  async reload(): Promise<void> {
    try {
      await this.#adopt((await readSecrets(this.#source))!);
      this.#problem = "";
    } catch (error) {
      const { message: reason } = error as Error;
      if (reason !== this.#problem) this.#options.logger.error({ reason }, "changed cluster secrets ignored");
      this.#problem = reason;
    }
  }

  async #adopt(secrets: readonly ClusterSecret[]): Promise<void> {
    const fingerprints = fingerprintsOf(secrets);
    const before = fingerprintsOf(this.secrets.all);
    if (fingerprints.join() === before.join()) return;
    const needed = this.report().inUse.find((one) => before.includes(one) && !fingerprints.includes(one));
    if (needed !== undefined) throw new Error(stillNeeded(needed));
    await record(secrets, this.#options.directory);
    this.secrets.replace(secrets);
    this.#options.logger.info({ fingerprints }, "cluster secrets changed");
  }
}

/**
 * Returns where to load the secret from. If none is configured and the node is bootstrapping a single-node cluster, it
 * generates a secret in its data directory (K4).
 */
async function sourceOf({ config, directory, logger }: SecretLoaderOptions): Promise<SecretSource> {
  if (config.clusterSecretFile !== undefined || config.clusterSecretCommand !== undefined) return config;
  const file = join(directory.path, SECRET_FILE_NAME);
  if (directory.cluster === undefined && generatesSecret(config)) await ensureSecretFile(file);
  if (!existsSync(file)) return {};
  logger.info(
    { file },
    "cluster secret is in the data directory: back it up, and give it to nodes that join",
  );
  return { clusterSecretFile: file };
}

/**
 * Records the secrets' fingerprints in the data directory. Throws StartError if the directory belongs to a cluster and
 * none of the secrets matches its recorded fingerprints (K3).
 */
async function record(secrets: readonly ClusterSecret[], directory: DataDirectory): Promise<void> {
  const given = fingerprintsOf(secrets);
  const known = directory.secretFingerprints;
  if (directory.cluster !== undefined && known.length > 0 && !given.some((one) => known.includes(one)))
    throw new StartError(
      "secret-foreign",
      `${directory.path} needs the cluster secret with the fingerprint ${known.join(" or ")}, but the node was given ${given.join(" and ") || "none"}: set clusterSecretFile to a file that contains it`,
    );
  if (given.join() !== known.join()) await directory.recordSecrets(given);
}

function stillNeeded(fingerprint: string): string {
  return `stored keys still need the secret ${fingerprint}: put it back and run "covey secret rewrap"`;
}

function fingerprintsOf(secrets: readonly ClusterSecret[]): string[] {
  return secrets.map(({ fingerprint }) => fingerprint);
}
