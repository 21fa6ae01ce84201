/** Dependencies shared by all parts of a node. */
import { Identities } from "../../access/identities/identities.js";
import type { Clock } from "../../core/clock.js";
import type { Random } from "../../core/random.js";
import { SystemClock, systemRandom } from "../../core/system.js";
import { Scheduler } from "../../core/scheduler.js";
import type { DataDirectory } from "../../storage/directory/data-directory.js";
import type { NodeConfig } from "../config/settings.js";
import type { Logger } from "../logging.js";
import { openFilesLimit, shareOpenFiles } from "../open-files.js";
import { SecretLoader } from "../security/secret-loader.js";
import { RequestTracer } from "../tracing/request-tracer.js";
import { openTls, type NodeTls } from "../tls/node-tls.js";

export interface ProcessContext {
  readonly config: NodeConfig;
  readonly directory: DataDirectory;
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly logger: Logger;
  /** The process's limit on open files; absent if it has none. */
  readonly openFilesMax?: number | undefined;
  /** If absent, all ports use plaintext. */
  readonly tls?: NodeTls | undefined;
  /** Absent if requests are not traced. */
  readonly tracer?: RequestTracer | undefined;
  /** Absent if the node has no cluster secret. */
  readonly secretLoader?: SecretLoader | undefined;
  /** Present if there is a cluster secret. */
  readonly identities?: Identities | undefined;
}

/** Creates the context and computes how many files the store may open. Rejects with StartError. */
export async function createContext(
  config: NodeConfig,
  logger: Logger,
  directory: DataDirectory,
): Promise<{ readonly context: ProcessContext; readonly storeFilesMax: number }> {
  const limit = openFilesLimit();
  const partitions = directory.families?.partitionCount ?? config.partitions;
  const { storeFilesMax, ...connections } = shareOpenFiles(limit, { ...config, partitions });
  logger.info({ limit, storeFilesMax, ...connections }, "open file limits set");
  // `covey dev` prints its own warning.
  if (config.insecure && config.isDev !== true)
    logger.warn("insecure is set: anyone who reaches a port may be able to read and change everything");
  const clock = new SystemClock();
  const secretLoader = await SecretLoader.open({ config, directory, clock, logger });
  const context = {
    config: { ...config, ...connections },
    directory,
    openFilesMax: limit === Infinity ? undefined : limit,
    clock,
    scheduler: new Scheduler(clock),
    random: systemRandom(),
    logger,
    tracer: RequestTracer.create(config.name, logger, clock),
    secretLoader,
    identities: secretLoader && createIdentities(secretLoader, config),
  };
  const tls = await openTls(context, context.secretLoader?.secrets);
  return { context: { ...context, tls }, storeFilesMax };
}

function createIdentities(secretLoader: SecretLoader, config: NodeConfig): Identities {
  const { administrator: hasAdministrator, accountId } = config;
  const identities = new Identities({ secrets: secretLoader.secrets, hasAdministrator, accountId });
  secretLoader.protect(identities);
  return identities;
}
