/**
 * Feeds global indexes from the outboxes of the partitions that this node proposes for, and sees to it that somebody proposes
 * where changes wait (X7). A partition whose outbox is empty costs nothing.
 */
import { compareBytes } from "../../core/bytes.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { PartitionId } from "../../core/ids.js";
import { partitionOfToken } from "../../core/token.js";
import type { LocalPartition, LocalPartitions } from "../../replication/local-partitions.js";
import type { Row } from "../../replication/machine.js";
import { REPEATABLE, type Partitions } from "../../replication/partitions.js";
import { encodeCommand } from "../commands/write-command.js";
import { OUTBOX_RANGE } from "../records/attachment-key.js";
import type { OutboxPressure } from "../replica/outbox-bound.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { SourceFeed, type FeedCounters } from "./source-feed.js";

/** Longer than rows stay in an outbox that is fed, which is a second: the first row changes between two checks. */
const CHECK_INTERVAL_MS = 1_500;
/** What may wait in one partition: for one target, and in all (X8). */
const TARGET_BYTES_MAX = 4 * 1024 * 1024;
const OUTBOX_BYTES_MAX = 64 * 1024 * 1024;

export interface FeedDriverOptions {
  readonly partitions: Partitions;
  readonly local: LocalPartitions;
  readonly tables: Pick<TableLookup, "byId">;
  readonly clock: Clock;
  /** Bytes of index rows in one command; a larger run is split. Default: BATCH_BYTES_MAX. */
  readonly commandBytesMax?: number;
}

/** What waits in the outbox of a partition that this node feeds from. */
export interface OutboxFigures {
  readonly partition: PartitionId;
  readonly bytes: number;
  /** How long the slowest target has taken nothing. */
  readonly ageMs: number;
}

export class FeedDriver implements OutboxPressure {
  readonly counters: FeedCounters = { runs: 0, rows: 0 };
  readonly #options: FeedDriverOptions;
  /** By partition that this node proposes for. */
  readonly #sources = new Map<PartitionId, SourceFeed>();
  /** Partitions whose outbox may have rows: the first one as of the last check, if there was one. */
  readonly #waiting = new Map<PartitionId, Uint8Array | undefined>();
  #cancelCheck: (() => void) | undefined;

  constructor(options: FeedDriverOptions) {
    this.#options = options;
  }

  start(): void {
    for (const { partition } of this.#options.local.localPartitions())
      this.#waiting.set(partition, undefined);
    this.#cancelCheck = this.#options.clock.every(CHECK_INTERVAL_MS, () => this.#check());
    this.#check();
  }

  /** What is under way ends by itself: nothing waits for it, and whoever proposes next sends it again. */
  stop(): void {
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
    for (const source of this.#sources.values()) source.stop();
    this.#sources.clear();
  }

  /** A replica of this node has new rows in its outbox: `added`, if they are known. */
  notice(partition: PartitionId, added?: readonly Row[]): void {
    if (this.#cancelCheck === undefined) return;
    if (!this.#waiting.has(partition)) this.#waiting.set(partition, undefined);
    const replica = this.#options.local.localPartition(partition);
    if (replica?.isProposing === true) this.#feed(replica, added);
    // One that is left from an earlier time as proposer has not heard of these rows, and must not pass for idle.
    else this.#drop(partition);
  }

  fullness(itemToken: number, rowToken: number): number {
    const { partitionCount } = this.#options.partitions;
    const feeder = this.#sources.get(partitionOfToken(itemToken, partitionCount))?.feeder;
    if (feeder === undefined || feeder.waitingBytes === 0) return 0;
    const forTarget = feeder.waitingBytesFor(partitionOfToken(rowToken, partitionCount));
    return Math.max(forTarget / TARGET_BYTES_MAX, feeder.waitingBytes / OUTBOX_BYTES_MAX);
  }

  /** Of the partitions that this node feeds from and in which something waits. */
  figures(): OutboxFigures[] {
    const nowMs = this.#options.clock.monotonicMs();
    return Array.from(this.#sources, ([partition, { feeder }]) => ({
      partition,
      bytes: feeder.waitingBytes,
      ageMs: nowMs - (feeder.waitingSinceMs ?? nowMs),
    })).filter(({ bytes }) => bytes > 0);
  }

  #feed(replica: LocalPartition, added?: readonly Row[]): void {
    const { partition } = replica;
    let source = this.#sources.get(partition);
    if (source === undefined || source.replica !== replica || source.isStopped) {
      source?.stop();
      source = new SourceFeed({ ...this.#options, replica, counters: this.counters });
      this.#sources.set(partition, source);
    }
    source.notice(added);
  }

  #drop(partition: PartitionId): void {
    this.#sources.get(partition)?.stop();
    this.#sources.delete(partition);
  }

  #check(): void {
    for (const [partition, firstRow] of this.#waiting) this.#look(partition, firstRow);
  }

  #look(partition: PartitionId, firstRow: Uint8Array | undefined): void {
    const replica = this.#options.local.localPartition(partition);
    if (replica?.isProposing === true) {
      const source = this.#sources.get(partition);
      if (source?.isIdle === true) this.#waiting.delete(partition);
      else if (source === undefined || source.isStopped) this.#feed(replica);
      return;
    }
    this.#drop(partition);
    this.#waiting.delete(partition);
    if (replica === undefined) return;
    // Rows before the first one that was there are deleted, and cost time to pass.
    const range = { gte: firstRow ?? OUTBOX_RANGE.gte, lt: OUTBOX_RANGE.lt, limit: 1 };
    replica.view.scan(range).then(
      ([row]) => {
        if (row === undefined) return;
        this.#waiting.set(partition, row.key);
        const isStuck = firstRow !== undefined && compareBytes(row.key, firstRow) === 0;
        if (isStuck) void this.#wake(partition);
      },
      (error: unknown) => replica.readFailed(error),
    );
  }

  /** Sends the partition a write, for which it needs a proposer. */
  async #wake(partition: PartitionId): Promise<void> {
    try {
      await this.#options.partitions.write(partition, encodeCommand({ kind: "sweep", keys: [] }), REPEATABLE);
    } catch (error) {
      // The next check tries again.
      if (!(error instanceof CoveyError)) throw error;
    }
  }
}
