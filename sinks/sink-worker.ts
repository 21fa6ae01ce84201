/** Follows a table's stream and passes its changes to a sink. */
import { setMaxListeners } from "node:events";
import { Semaphore } from "../core/async/semaphore.js";
import type { Clock } from "../core/clock.js";
import { StartError } from "../core/start-error.js";
import { StreamConsumer, type ConsumerOptions, type CoveyClient } from "../client/index.js";
import { DeadLetters } from "./dead-letters.js";
import { Batcher } from "./batcher.js";
import { leasedShard } from "./shard-state.js";
import type { AnySink, Refusal, SinkSource } from "./sink.js";

/**
 * How long `stop` waits for deliveries in flight. Unfinished ones are then aborted and repeated after the next start.
 */
const STOP_MS = 10_000;
/** How many shards a `ShardSink` delivers at a time. */
const SHARD_DELIVERIES_MAX = 16;

export interface SinkWorkerOptions {
  readonly client: CoveyClient;
  readonly clock: Clock;
  readonly tableName: string;
  /** Workers with the same name share the work. The checkpoint and dead-letter table names are derived from it. */
  readonly name: string;
  readonly createSink: (source: SinkSource) => AnySink | Promise<AnySink>;
  /** If there is no checkpoint, read only new changes. By default, reading starts at the oldest record. */
  readonly fromLatest?: boolean;
  /** Called when a delivery fails and will be retried. */
  readonly onError: (error: unknown) => void;
  /**
   * Called when records are written to the dead-letter table, with their count and the first record's rejection reason.
   */
  readonly onRefused?: (count: number, tableName: string, reason: string) => void;
  readonly leaseTimeoutMs?: number;
}

/** This worker's stats since it started. */
export interface SinkStats {
  /** Records that the receiver accepted. */
  readonly delivered: number;
  /** Records written to the dead-letter table. */
  readonly refused: number;
  /** Lag of the slowest shard, or 0 if everything has been delivered. */
  readonly behindMs: number;
}

export class SinkWorker {
  /** Resolves once the stream is disabled or deleted and nothing is left to deliver. */
  readonly ended: Promise<void>;
  readonly #consumer: StreamConsumer;
  #batcher: Batcher | undefined;
  readonly #clock: Clock;
  readonly #abort = new AbortController();
  #refused = 0;

  /**
   * Resolves once the worker is following the stream. Rejects with StartError if the table has no stream that the sink
   * can use.
   */
  static async start(options: SinkWorkerOptions): Promise<SinkWorker> {
    const { client, tableName, createSink } = options;
    const { table } = await client.describeTable({ tableName });
    const { latestStreamArn: streamArn, latestStreamLabel: label, streamSpecification } = table;
    const view = streamSpecification?.streamViewType;
    if (streamArn === undefined || label === undefined || view === undefined) {
      throw new StartError(
        "configuration",
        `table ${tableName} has no stream: enable one with "covey table update ${tableName} --stream new-and-old-images"`,
      );
    }
    const keys = [...table.keySchema!].sort((a, b) => (a.keyType < b.keyType ? -1 : 1));
    const source = { streamArn, keyNames: keys.map(({ attributeName }) => attributeName) };
    const sink = await createSink(source);
    if (!sink.views.includes(view)) {
      const needed = sink.views.join(" or ");
      throw new StartError("configuration", `the stream of table ${tableName} has ${view}, not ${needed}`);
    }
    const worker = new SinkWorker(options, sink, streamArn, label);
    await worker.#consumer.start();
    return worker;
  }

  private constructor(options: SinkWorkerOptions, sink: AnySink, streamArn: string, label: string) {
    const { client, clock, name, onError, onRefused, fromLatest = false, leaseTimeoutMs } = options;
    this.#clock = clock;
    const deadLetterTable = `${name}-dead-letters`;
    const deadLetters = new DeadLetters(client, clock, deadLetterTable);
    const refuse = async (refusals: readonly Refusal[]): Promise<void> => {
      await deadLetters.add(refusals, streamArn);
      this.#refused += refusals.length;
      const [first] = refusals;
      if (first !== undefined) onRefused?.(refusals.length, deadLetterTable, first.reason);
    };
    // A re-enabled stream has different shards, so each stream gets its own lease table.
    const leaseTable = `${name}-${label.replaceAll(/\D/g, "")}`;
    let onEnd = (): void => undefined;
    this.ended = new Promise((resolve) => (onEnd = resolve));
    this.#consumer = new StreamConsumer({
      client,
      clock,
      streamArn,
      leaseTable,
      fromLatest,
      handle: this.#handlerOf(sink, client, leaseTable, refuse),
      onError,
      onEnd,
      ...(leaseTimeoutMs !== undefined && { leaseTimeoutMs }),
    });
  }

  #handlerOf(
    sink: AnySink,
    client: CoveyClient,
    leaseTable: string,
    refuse: (refusals: readonly Refusal[]) => Promise<void>,
  ): ConsumerOptions["handle"] {
    const { signal } = this.#abort;
    if ("deliverShard" in sink) {
      const deliveries = new Semaphore(SHARD_DELIVERIES_MAX);
      setMaxListeners(2 * SHARD_DELIVERIES_MAX, signal);
      return (records, shardId, fencingToken) => {
        const shard = leasedShard(client, leaseTable, shardId, fencingToken);
        return deliveries.take(() => sink.deliverShard(records, shard, signal).then(refuse));
      };
    }
    const batcher = new Batcher({
      clock: this.#clock,
      recordsMin: sink.recordsMin,
      waitMs: sink.waitMs,
      deliver: (records) => sink.deliver(records, signal).then(refuse),
    });
    this.#batcher = batcher;
    return (records, shardId) => batcher.add(records, shardId);
  }

  /** Resolves once in-flight deliveries have finished and the checkpoints are saved. */
  async stop(): Promise<void> {
    this.#batcher?.stopBatching();
    const cancel = this.#clock.after(STOP_MS, () => this.#abort.abort());
    await this.#consumer.stop();
    cancel();
  }

  stats(): SinkStats {
    const { records, behindMs } = this.#consumer.stats();
    return { delivered: Math.max(0, records - this.#refused), refused: this.#refused, behindMs };
  }
}
