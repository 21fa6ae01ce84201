/**
 * `covey sink` delivers a table's changes until it is stopped. Secrets are read from the environment, because
 * command-line arguments are visible to other users of the machine.
 */
import { type Command, InvalidArgumentError, Option } from "commander";
import {
  Connection,
  withConnectionOptions,
  type ConnectionOptions,
  type FollowedOptions,
} from "./connection.js";
import { durationOption } from "./duration.js";
import { CommandError } from "./command-context.js";
import type { Clock } from "../core/clock.js";
import { StartError } from "../core/start-error.js";
import { SystemClock } from "../core/system.js";
import {
  Bucket,
  Folder,
  JsonLines,
  runSink,
  SearchIndex,
  Webhook,
  type ObjectStore,
  type RunningSink,
  type Sink,
  type SinkStats,
  type SinkSource,
} from "../sinks/index.js";
import { createLogger } from "../node/logging.js";
import { EXIT_CANNOT_START, EXIT_STOPPED } from "../node/node-process.js";
import { serveSinkMetrics, SinkReport } from "./sink-report.js";
import { makeDirectories } from "../storage/directory/make-directories.js";

const BUCKET_SCHEME = "s3://";
const MINUTE_MS = 60_000;

interface SinkOptions extends ConnectionOptions {
  readonly table: string;
  readonly nodes: string;
  readonly name?: string;
  readonly fromLatest?: boolean;
  readonly metricsHost: string;
  readonly metricsPort?: number;
}

type CreateSink = (source: SinkSource, clock: Clock) => Sink | Promise<Sink>;

export function addSinkCommand(program: Command, environment: NodeJS.ProcessEnv = process.env): void {
  const sink = program
    .command("sink")
    .description("deliver the changes in a table's stream to another system");
  const authorization = environment["COVEY_SINK_AUTHORIZATION"];

  subcommand(sink, "webhook <url>", "POST changes to a URL as DynamoDB trigger events")
    .option("--batch <records>", "records per request", count, 100)
    .addOption(
      durationOption(
        "--give-up-after",
        "give up on a change after the receiver has failed on it for this long while accepting others",
        { defaultMs: 15 * MINUTE_MS, minMs: MINUTE_MS },
      ),
    )
    .addHelpText(
      "after",
      "\nCOVEY_SINK_SECRET signs requests (Standard Webhooks); COVEY_SINK_AUTHORIZATION is sent as a header.",
    )
    .action((url: string, options: SinkOptions & { batch: number; giveUpAfter: number }) => {
      const secret = environment["COVEY_SINK_SECRET"];
      const recordsMax = options.batch;
      const giveUpAfterMinutes = Math.ceil(options.giveUpAfter / MINUTE_MS);
      const more = { url, secret, authorization, recordsMax, giveUpAfterMinutes };
      return run("webhook", options, (source, clock) => new Webhook({ ...source, ...more, clock }));
    });

  subcommand(sink, "search <url>", "keep an Elasticsearch or OpenSearch index in sync with the table")
    .requiredOption("--index <name>", "the index (required)")
    .addHelpText("after", "\nCOVEY_SINK_AUTHORIZATION is sent as a header.")
    .action((url: string, options: SinkOptions & { index: string }) => {
      const { index } = options;
      return run("search", options, (source) => new SearchIndex({ ...source, url, index, authorization }));
    });

  subcommand(sink, "files <folder>", "write gzipped JSON lines to a folder, or to s3://bucket/prefix")
    .addOption(
      durationOption("--wait", "how long to collect changes before writing a file", {
        defaultMs: MINUTE_MS,
        minMs: 1_000,
      }),
    )
    .option("--s3-endpoint <url>", "endpoint of an S3-compatible store other than Amazon's")
    .addHelpText("after", "\nThe bucket's credentials and region come from the usual AWS_* variables.")
    .action((folder: string, options: SinkOptions & { wait: number; s3Endpoint?: string }) => {
      const waitMs = options.wait;
      const createStore = () => storeOf(folder, options.s3Endpoint, environment);
      return run("files", options, async (source) => {
        return new JsonLines({ ...source, store: await createStore(), waitMs });
      });
    });
}

function subcommand(parent: Command, usage: string, description: string): Command {
  return withConnectionOptions(parent.command(usage))
    .description(description)
    .requiredOption("--table <name>", "the table, which needs a stream (required)")
    .addOption(
      new Option("--nodes <addresses>", "comma-separated gRPC addresses of some nodes").default(
        "127.0.0.1:7000",
      ),
    )
    .option(
      "--name <name>",
      "workers with the same name share the work; also the prefix of their tables' names",
    )
    .option("--from-latest", "start with new changes instead of the oldest of the last 24 hours")
    .option("--metrics-port <number>", "serve Prometheus metrics on this port, at /metrics", portNumber)
    .option("--metrics-host <host>", "host on which the metrics port listens", "127.0.0.1");
}

async function run(kind: string, options: SinkOptions, createSink: CreateSink): Promise<void> {
  const { table: tableName, nodes, name = `sink-${kind}-${tableName}`, fromLatest = false } = options;
  const { metricsHost: host, metricsPort: port } = options;
  const logger = createLogger({ level: "info", node: name });
  const clock = new SystemClock();
  const report = new SinkReport(clock, logger);
  let sink: RunningSink | undefined;
  const stats = (): SinkStats => sink?.stats() ?? { delivered: 0, refused: 0, behindMs: 0 };
  let connection: FollowedOptions | undefined;
  let metrics: { close(): void } | undefined;
  try {
    if (port !== undefined) metrics = await serveSinkMetrics({ host, port }, stats);
    connection = await Connection.of(options).follow((error) => report.onError(error));
    sink = await runSink({
      ...connection.options,
      endpoints: nodes.split(","),
      clock,
      tableName,
      name,
      fromLatest,
      createSink: (source) => createSink(source, clock),
      onError: (error) => report.onError(error),
      onRefused: (records, deadLetterTable, reason) =>
        logger.error({ records, deadLetterTable, reason }, "moved changes to the dead-letter table"),
    });
  } catch (error) {
    metrics?.close();
    connection?.stop();
    if (!(error instanceof StartError || error instanceof CommandError)) throw error;
    process.stderr.write(`covey: ${error.message}\n`);
    process.exitCode = EXIT_CANNOT_START;
    return;
  }
  const { stop, ended } = sink;
  logger.info({ table: tableName }, "delivering changes");
  const endProgress = report.logProgress(stats);
  const end = async (exitCode: number): Promise<void> => {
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
  await ended;
  logger.error(
    { table: tableName },
    "the stream was disabled or deleted, and has nothing left to deliver: stopping",
  );
  await end(EXIT_CANNOT_START);
}

async function storeOf(
  folder: string,
  endpoint: string | undefined,
  environment: NodeJS.ProcessEnv,
): Promise<ObjectStore> {
  if (!folder.startsWith(BUCKET_SCHEME)) return await Folder.open(folder, makeDirectories);
  const [bucket = "", ...prefix] = folder.slice(BUCKET_SCHEME.length).split("/");
  const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = environment;
  if (bucket === "" || accessKeyId === undefined || secretAccessKey === undefined) {
    throw new StartError(
      "configuration",
      "a bucket needs a name, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
    );
  }
  return new Bucket({
    bucket,
    prefix: prefix.join("/"),
    region: environment["AWS_REGION"] ?? "us-east-1",
    endpoint,
    accessKeyId,
    secretAccessKey,
    sessionToken: environment["AWS_SESSION_TOKEN"],
  });
}

function portNumber(text: string): number {
  const number = count(text);
  if (number <= 65_535) return number;
  throw new InvalidArgumentError("It must be at most 65535.");
}

function count(text: string): number {
  const number = Number(text);
  if (Number.isInteger(number) && number > 0) return number;
  throw new InvalidArgumentError("It must be a whole number above 0.");
}
