/**
 * The cluster under test, made of hosts on a private network. Some bootstrap the cluster and the rest are spares that
 * can join later. All faults are injected through this class, and everything is cleaned up when the process exits.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { administratorKey } from "../../../access/secret/administrator.js";
import { parseSecrets } from "../../../access/secret/cluster-secret.js";
import { authorityCertificates } from "../../../access/tls/authority.js";
import { ensureSecretFile } from "../../../node/security/secret-file.js";
import { adminPage } from "../../support/admin-page.js";
import { faketimeLibrary, removeFaketimeFiles } from "../../support/faketime.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { signIn, type Access } from "../../support/signed-fetch.js";
import { SyncShim } from "../../support/sync-shim.js";
import { Gateway } from "../../support/network/gateway.js";
import { Network } from "../../support/network/network.js";
import { until } from "../../end-to-end/support/waiting.js";
import { Host } from "./host.js";

const PORTS = { http: 8000, grpc: 7000, admin: 8080, gossip: 7946 };
const PROBE_TIMEOUT_MS = 3_000;
/**
 * The host that runs the clients and operator commands. A fault cuts this host's links only if it targets the host
 * explicitly.
 */
export const CLIENT_HOST = "client";

export interface ClusterOptions {
  readonly initialMembers: number;
  /** Number of extra hosts whose nodes may join later. */
  readonly spares: number;
  readonly partitions: number;
  /** `COVEY_*` settings for every node. */
  readonly settings?: Readonly<Record<string, string>>;
  /** See `HostOptions`. */
  readonly build?: string | undefined;
  /**
   * Makes it a secured cluster with an object store, on a network that it shares with other regions. The network must
   * have `CLIENT_HOST`, and the caller removes it.
   */
  readonly region?: { readonly name: string; readonly network: Network };
}

/** A node's status report on itself and its peers. */
export interface NodeReport {
  readonly node: { readonly nodeId: string };
  readonly members: readonly { readonly nodeId: string; readonly state: string }[];
}

export class Cluster {
  readonly network: Network;
  readonly shim: SyncShim;
  readonly #directory = new TemporaryDirectory("covey-chaos-");
  /** These two paths exist only if the option `region` is set. */
  readonly secretFile = join(this.#directory.path, "cluster-secret");
  readonly objectStore = join(this.#directory.path, "buckets");
  readonly #isRegion: boolean;
  readonly #hosts = new Map<string, Host>();
  readonly #gateway: Gateway;
  readonly #admin = new Map<string, string>();

  /** Starts the cluster and resolves when all bootstrap nodes are ready. */
  static async start(options: ClusterOptions): Promise<Cluster> {
    const cluster = new Cluster(options);
    try {
      for (const name of cluster.names) cluster.#admin.set(name, await cluster.localUrl(name, "admin"));
      if (cluster.#isRegion) {
        mkdirSync(cluster.objectStore);
        await ensureSecretFile(cluster.secretFile);
        signIn([...cluster.#admin.values()], cluster.access!);
      }
      const initialMembers = cluster.names.slice(0, options.initialMembers);
      for (const name of initialMembers) cluster.host(name).launch();
      await cluster.untilReady(initialMembers);
      return cluster;
    } catch (error) {
      const failure = new Error(`${String(error)}\n${cluster.logTails()}`, { cause: error });
      await cluster.remove();
      throw failure;
    }
  }

  private constructor({ initialMembers, spares, partitions, settings = {}, build, region }: ClusterOptions) {
    const names = Array.from(
      { length: initialMembers + spares },
      (_, i) => `${region?.name ?? "node"}-${i + 1}`,
    );
    this.shim = new SyncShim();
    this.#isRegion = region !== undefined;
    this.network = region?.network ?? new Network([CLIENT_HOST]);
    for (const name of names) this.network.add(name);
    this.#gateway = new Gateway(this.network, CLIENT_HOST);
    const clockLibrary = faketimeLibrary("libfaketimeMT")!;
    for (const [i, name] of names.entries()) {
      const { LD_PRELOAD, SYNC_CONTROL } = this.shim.environment(i);
      const environment = {
        LD_PRELOAD: `${LD_PRELOAD}:${clockLibrary}`,
        SYNC_CONTROL,
        COVEY_NAME: name,
        COVEY_EXPECT: String(i < initialMembers ? initialMembers : 0),
        COVEY_PARTITIONS: String(partitions),
        COVEY_SEEDS: names.map((seed) => `${seed}:${PORTS.gossip}`).join(","),
        COVEY_ADVERTISE_HOST: name,
        ...(region === undefined
          ? { COVEY_INSECURE: "true" }
          : {
              COVEY_REGION: region.name,
              COVEY_CLUSTER_SECRET_FILE: this.secretFile,
              COVEY_OBJECT_STORE: this.objectStore,
              COVEY_AUDIT_LOG_FILE: join(this.#directory.path, `${name}.audit`),
            }),
        COVEY_HOST: "0.0.0.0",
        ...settings,
      };
      const { network } = this;
      const directory = this.#directory.path;
      this.#hosts.set(name, new Host({ name, network, directory, environment, ...(build && { build }) }));
    }
  }

  get names(): readonly string[] {
    return [...this.#hosts.keys()];
  }

  get running(): readonly string[] {
    return this.names.filter((name) => this.host(name).isRunning);
  }

  /** The administrator's access to a secured cluster. */
  get access(): Access | undefined {
    if (!this.#isRegion) return undefined;
    const secrets = parseSecrets(readFileSync(this.secretFile, "utf8"));
    return { ca: authorityCertificates(secrets), credentials: administratorKey(secrets[0]!) };
  }

  host(name: string): Host {
    return this.#hosts.get(name)!;
  }

  /** Makes a node's syncs slow down or fail. */
  controlSyncs(name: string, fault: Parameters<SyncShim["control"]>[1]): void {
    this.shim.control(this.names.indexOf(name), fault);
  }

  /** Returns how many of a node's syncs were delayed or failed. */
  syncsHit(name: string): number {
    return this.shim.hits(this.names.indexOf(name));
  }

  /** Returns the URL at which this process can reach a node's admin port. */
  admin(name: string): string {
    return this.#admin.get(name)!;
  }

  /** Forwards a local port to a node's port, and resolves to its URL. */
  async localUrl(name: string, port: "http" | "admin"): Promise<string> {
    return this.#url(await this.#gateway.to(name, PORTS[port]));
  }

  /** Returns the nodes' client endpoints on the cluster's network. */
  endpoints(names: readonly string[]): { readonly http: string[]; readonly grpc: string[] } {
    return {
      http: names.map((name) => this.#url(`${name}:${PORTS.http}`)),
      grpc: names.map((name) => `${name}:${PORTS.grpc}`),
    };
  }

  /** Returns the reason that a node is not ready, or "" if it is ready. */
  async readiness(name: string): Promise<string> {
    if (!this.host(name).isRunning) return `ended with ${await this.host(name).ended}`;
    try {
      const response = await this.#probe(name, "readyz");
      return response.ok ? "" : ((await response.json()) as { reasons: string[] }).reasons.join(", ");
    } catch (error) {
      return `the admin port does not respond: ${String(error)}`;
    }
  }

  /**
   * Waits for the nodes to be ready. If a node exits or the wait times out, rejects with the reason that the node was
   * not ready.
   */
  async untilReady(names: readonly string[], waitMs?: number): Promise<void> {
    for (const name of names) {
      let reason = "";
      const isReady = async (): Promise<boolean> => {
        reason = await this.readiness(name);
        if (reason.startsWith("ended")) throw new Error(`${name} ${reason}`);
        return reason === "";
      };
      await until(`${name} is ready`, isReady, waitMs).catch((error: unknown) => {
        throw new Error(`${String(error)}: ${reason}`, { cause: error });
      });
    }
  }

  /** Starts a stopped node and resolves when it is ready. */
  async restart(name: string, waitMs?: number): Promise<void> {
    this.host(name).launch();
    await this.untilReady([name], waitMs);
  }

  async report(name: string): Promise<NodeReport> {
    return (await (await this.#probe(name, "status")).json()) as NodeReport;
  }

  /** Returns a node's wall-clock time, with one-second resolution. */
  async clockOf(name: string): Promise<number> {
    return Date.parse((await this.#probe(name, "livez")).headers.get("date")!);
  }

  logTails(lines = 15): string {
    return this.names
      .filter((name) => this.host(name).log !== "")
      .map((name) => `--- ${name}\n${this.host(name).log.trimEnd().split("\n").slice(-lines).join("\n")}`)
      .join("\n");
  }

  async remove(): Promise<void> {
    this.#gateway.close();
    await Promise.all([...this.#hosts.values()].map((host) => host.remove()));
    removeFaketimeFiles();
    if (!this.#isRegion) await this.network.remove();
    await this.shim.remove();
    await this.#directory.remove();
  }

  #url(address: string): string {
    return `${this.#isRegion ? "https" : "http"}://${address}`;
  }

  #probe(name: string, page: string): Promise<Response> {
    return adminPage(`${this.admin(name)}/${page}`, { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) });
  }
}
