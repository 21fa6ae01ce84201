/** Runs the worker of `covey sink` or `covey function run`. It is loaded on demand, so that other commands do not load the sinks and the client. */
import { Connection, lacksTls, NO_TLS, type ConnectionOptions, type FollowedOptions } from "../connection.js";
import { CommandError } from "../command-context.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { ObjectStoreError } from "../../core/object-store.js";
import { StartError } from "../../core/start-error.js";
import { NO_LIMIT, type SINK_KINDS } from "../../core/subscriptions/subscription.js";
import { SystemClock } from "../../core/system.js";
import {
  runSink,
  type RunningSink,
  type RunOptions,
  type AnySink,
  type SinkStats,
  type SinkContext,
} from "../../sinks/index.js";
import { createLogger } from "../../node/logging.js";
import { EXIT_CANNOT_START, EXIT_STOPPED } from "../../node/node-process.js";
import { readPatterns } from "../trigger/patterns.js";
import { serveSinkMetrics, SinkReport } from "./report.js";

export { JsonLines, SearchIndex, Webhook } from "../../sinks/index.js";
export { storeOf } from "./store.js";

export interface WorkerFlags extends ConnectionOptions {
  /** Comma-separated gRPC addresses. */
  readonly nodes: string;
  /** The DynamoDB endpoint, where a worker without a key gets its credentials. */
  readonly endpoint?: string | undefined;
  readonly metricsHost: string;
  readonly metricsPort?: number | undefined;
}

export interface SinkOptions extends WorkerFlags {
  readonly table: string;
  readonly name?: string;
  readonly fromLatest?: boolean;
  readonly copyExisting?: boolean;
  readonly filter?: readonly string[];
  readonly retries?: number;
  /** In milliseconds. */
  readonly maxAge?: number;
}

interface Worker {
  /** Whether the function's runtime should be restarted. */
  readonly isHung?: () => boolean;
  /** The name of the sink or function, for the log. */
  readonly name: string;
  readonly options: WorkerFlags;
  /** Rejects with StartError or CommandError for problems that an operator can fix. */
  readonly start: (common: RunOptions) => Promise<RunningSink>;
}

type CreateSink = (context: SinkContext, clock: Clock) => AnySink | Promise<AnySink>;

export function run(
  kind: (typeof SINK_KINDS)[number],
  options: SinkOptions,
  createSink: CreateSink,
): Promise<void> {
  const { table: tableName, name = `sink-${kind}-${tableName}`, fromLatest, copyExisting, maxAge } = options;
  const start = async (common: RunOptions): Promise<RunningSink> =>
    await runSink({
      ...common,
      kind,
      tableName,
      name,
      start: copyExisting === true ? "COPY" : fromLatest === true ? "LATEST" : "TRIM_HORIZON",
      settings: {
        filters: await readPatterns(options.filter ?? []),
        retriesMax: options.retries ?? NO_LIMIT,
        ageSecondsMax: maxAge === undefined ? NO_LIMIT : Math.ceil(maxAge / 1_000),
      },
      createSink: (context) => createSink(context, common.clock),
    });
  return runWorker({ name, options, start });
}

function startProblem({ message, cause }: Error, nodes: string): string {
  const isOfCluster = cause instanceof CoveyError && !(cause instanceof ObjectStoreError);
  if (!isOfCluster || !lacksTls(cause)) return message;
  return `cannot connect to ${nodes}: ${nodes.includes(",") ? "at one of them, " : ""}${NO_TLS}`;
}

/** Runs a worker as this process: with its log, its metrics, and an exit code when it is stopped or has ended. */
export async function runWorker({ name, options, start, isHung }: Worker): Promise<void> {
  const { nodes, metricsHost: host, metricsPort: port } = options;
  const logger = createLogger({ level: "info", node: name });
  const clock = new SystemClock();
  const report = new SinkReport(clock, logger);
  let sink: RunningSink | undefined;
  const startMs = clock.monotonicMs();
  const stats = (): SinkStats =>
    sink?.stats() ?? { delivered: 0, refused: 0, behindMs: clock.monotonicMs() - startMs };
  let connection: FollowedOptions | undefined;
  let metrics: { close(): void } | undefined;
  try {
    if (port !== undefined) metrics = await serveSinkMetrics({ host, port }, stats, isHung);
    connection = await Connection.of(options).follow((error) => report.onError(error), options.endpoint);
    if (connection.options.credentials === undefined) await refuseUnusedToken();
    sink = await start({
      ...connection.options,
      endpoints: nodes.split(","),
      clock,
      onError: (error) => report.onError(error),
      onWarning: (message) => logger.warn(message),
      onRefused: (records, deadLetterTable, reason) =>
        logger.error({ records, deadLetterTable, reason }, "moved changes to the dead-letter table"),
    });
  } catch (error) {
    metrics?.close();
    connection?.stop();
    if (!(error instanceof StartError || error instanceof CommandError)) throw error;
    process.stderr.write(`covey: ${startProblem(error, nodes)}\n`);
    process.exitCode = EXIT_CANNOT_START;
    return;
  }
  const { stop, ended } = sink;
  logger.info("delivering changes");
  const endProgress = report.logProgress(stats);
  let isStopping = false;
  const end = async (exitCode: number): Promise<void> => {
    isStopping = true;
    endProgress();
    connection.stop();
    metrics?.close();
    await stop();
    logger.info("stopped");
    // Exit explicitly, because requests to an unresponsive cluster may still be waiting to time out.
    process.exit(exitCode);
  };
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.once(signal, () => {
      logger.info({ reason: signal }, "stopping");
      void end(EXIT_STOPPED);
    });
  }
  const reason = await ended.then(
    () =>
      "the sink was deleted, or its stream was disabled or deleted and has nothing left to deliver: stopping",
    (error: Error) => `cannot go on to the table's next stream: ${error.message}`,
  );
  if (!isStopping) {
    logger.error(reason);
    await end(EXIT_CANNOT_START);
  }
}

/** A worker guesses no address for a token. */
async function refuseUnusedToken(): Promise<void> {
  const { webIdentityOf } = await import("../login/web-identity.js");
  if ((await webIdentityOf(process.env)) !== undefined)
    throw new CommandError("to sign in with a token, pass the cluster's DynamoDB endpoint as --endpoint");
}
