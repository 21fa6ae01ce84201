/** Follows a table's stream and passes its changes to a sink. */
import type { Clock } from "../core/clock.js";
import { StartError } from "../core/start-error.js";
import { StreamConsumer, type CoveyClient, type StreamRecord } from "../client/index.js";
import { DeadLetters } from "./dead-letters.js";
import { Batcher } from "./batcher.js";
import type { Sink, SinkSource } from "./sink.js";

/**
 * How long `stop` waits for deliveries in flight. Unfinished ones are then aborted and repeated after the next start.
 */
const STOP_MS = 10_000;

export interface SinkWorkerOptions {
  readonly client: CoveyClient;
  readonly clock: Clock;
  readonly tableName: string;
  /** Workers with the same name share the work. The checkpoint and dead-letter table names are derived from it. */
  readonly name: string;
  readonly createSink: (source: SinkSource) => Sink | Promise<Sink>;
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
  readonly #gatherer: Batcher;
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
      throw new StartError("configuration", `table ${tableName} has no stream: enable one with UpdateTable`);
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

  private constructor(options: SinkWorkerOptions, sink: Sink, streamArn: string, label: string) {
    const { client, clock, name, onError, onRefused, fromLatest = false, leaseTimeoutMs } = options;
    this.#clock = clock;
    const deadLetterTable = `${name}-dead-letters`;
    const deadLetters = new DeadLetters(client, clock, deadLetterTable);
    const deliver = async (records: readonly StreamRecord[]): Promise<void> => {
      const refusals = await sink.deliver(records, this.#abort.signal);
      await deadLetters.add(refusals, streamArn);
      this.#refused += refusals.length;
      const [first] = refusals;
      if (first !== undefined) onRefused?.(refusals.length, deadLetterTable, first.reason);
    };
    this.#gatherer = new Batcher({ clock, recordsMin: sink.recordsMin, waitMs: sink.waitMs, deliver });
    let onEnd = (): void => undefined;
    this.ended = new Promise((resolve) => (onEnd = resolve));
    this.#consumer = new StreamConsumer({
      client,
      clock,
      streamArn,
      // A re-enabled stream has different shards, so each stream gets its own lease table.
      leaseTable: `${name}-${label.replaceAll(/\D/g, "")}`,
      fromLatest,
      handle: (records, shardId) => this.#gatherer.add(records, shardId),
      onError,
      onEnd,
      ...(leaseTimeoutMs !== undefined && { leaseTimeoutMs }),
    });
  }

  /** Resolves once in-flight deliveries have finished and the checkpoints are saved. */
  async stop(): Promise<void> {
    this.#gatherer.stopBatching();
    const cancel = this.#clock.after(STOP_MS, () => this.#abort.abort());
    await this.#consumer.stop();
    cancel();
  }

  stats(): SinkStats {
    const { records, behindMs } = this.#consumer.stats();
    return { delivered: Math.max(0, records - this.#refused), refused: this.#refused, behindMs };
  }
}
