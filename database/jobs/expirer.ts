/**
 * Deletes expired items. Every 10 s, one replica of each partition reads the expiry index rows that are due and sends a
 * command for each item. The leader then rechecks that the item has expired (X15, X16).
 *
 * Expiry must keep up with writes but is not urgent. After each batch the job pauses for as long as the batch took, so
 * it slows down when the cluster is busy. Partitions run independently and share one concurrency limit. A partition
 * that accepts no commands, for example because it has no majority, is skipped until the next poll. A table is skipped
 * likewise if the partition rejects its deletions, for example because its indexes are lagging.
 *
 * A pass costs one read for each table. So a partition that is not written to is left alone until its next item expires.
 */
import { keyAfter } from "../../core/bytes.js";
import { CoveyError, type ErrorCode } from "../../core/errors.js";
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import type { PartitionId } from "../../core/ids.js";
import type { LocalPartition } from "../../replication/local-partitions.js";
import { followSplits } from "../../replication/partitions.js";
import { encodeExpire } from "../commands/expire-command.js";
import { decodeWriteResult } from "../commands/write-result.js";
import { addressOfExpiryKey, rangeOfExpiries } from "../records/derived-key.js";
import { type KeyRange, tokenOfItemKey } from "../records/record-key.js";
import { ownRows } from "../replica/own-rows.js";
import { partitionTask, type Attempt, type Job, type JobContext, type Task } from "./runner/job.js";

/** Maximum commands in flight across all partitions. Each partition is always allowed at least one. */
const ITEM_CONCURRENCY = 64;
/**
 * Shorter than the client timeout, because a partition without a majority ties up its share of the concurrency limit
 * for this long.
 */
const COMMAND_TIMEOUT_MS = 2_000;
/** Five years, in seconds. As in DynamoDB, expiry times further in the past are assumed to be mistakes and ignored. */
const AGE_MAX = 5 * 365 * 24 * 60 * 60;
/** How far an idle partition looks ahead, in seconds. The limit bounds the deleted rows that the read has to pass. */
const LOOK_AHEAD = 600;
/** Expected rejections: the item was changed, its table was deleted, or a transaction has locked it. */
const EXPECTED_REFUSALS: ReadonlySet<ErrorCode> = new Set([
  "ConditionalCheckFailedException",
  "ResourceNotFoundException",
  "TransactionConflictException",
]);

/** The expiry index rows that are due for one table in one partition. */
interface Due {
  readonly replica: LocalPartition;
  readonly derivedId: number;
  readonly range: KeyRange;
}

/** What the last poll found in a partition. */
interface Seen {
  /** Changes whenever the replica's rows or the tables do. */
  readonly version: string;
  /** Nothing expires before this second, as long as the version stays the same. */
  nextSecond: number;
}

export interface ExpirerOptions extends JobContext {
  /**
   * Returns how much earlier than their expiry time items are deleted. Defaults to 0. Only `covey dev` sets it, and gives
   * the state machine the same function.
   */
  readonly expiryLeadMs?: () => number;
}

export class Expirer implements Job {
  readonly name = "expiry";
  readonly owner = "firstReplica";
  readonly pollMs = 10_000;
  readonly jitter = false;
  /** Tasks are not limited, because `ITEM_CONCURRENCY` already limits the commands in flight across partitions. */
  readonly concurrency = Infinity;
  readonly retry = "nextPoll";
  readonly #context: ExpirerOptions;
  readonly #seen = new WeakMap<LocalPartition, Seen>();
  #expiredItems = 0;
  #activePartitions = 0;
  #lastRead: Promise<unknown> = Promise.resolve();

  constructor(context: ExpirerOptions) {
    this.#context = context;
  }

  /** Number of expired items that this node has deleted. */
  get expiredItems(): number {
    return this.#expiredItems;
  }

  find(): readonly Task[] {
    const { tables, local } = this.#context;
    if (tables.expiring().length === 0) return [];
    return Array.from(local.localPartitions(), ({ partition }) => partitionTask(partition));
  }

  /** Expires a small batch from each table in turn, until none are left or the partition is unavailable. */
  async run({ partition }: Task, attempt: Attempt): Promise<void> {
    this.#activePartitions++;
    try {
      const waiting = await this.#dueIn(partition, attempt.signal);
      for (let due = waiting.shift(); due !== undefined && !attempt.signal.aborted; due = waiting.shift()) {
        const rest = await this.#expireSome(due, attempt);
        if (rest !== undefined) waiting.push(rest);
      }
    } finally {
      this.#activePartitions--;
    }
  }

  async #dueIn(partition: PartitionId, signal: AbortSignal): Promise<Due[]> {
    const { tables, local, time, expiryLeadMs } = this.#context;
    const replica = local.localPartition(partition);
    const agreedMs = replica?.agreedMs();
    if (replica === undefined || agreedMs === undefined) return [];
    const nowMs = time.earliest(agreedMs);
    const oldest = Math.max(0, Math.floor(nowMs / 1_000) - AGE_MAX);
    const newest = Math.floor((nowMs + (expiryLeadMs?.() ?? 0)) / 1_000);
    const upTo = (last: number): Due[] =>
      tables.expiring().map(({ id, derived }) => {
        const derivedId = derived!.expiry!.id;
        return { replica, derivedId, range: rangeOfExpiries(id, derivedId, oldest, last) };
      });
    const { recoveryEpoch, index } = replica.position;
    const version = `${recoveryEpoch} ${index} ${replica.repairCount} ${tables.generation}`;
    const seen = this.#seen.get(replica);
    if (seen?.version !== version) {
      this.#seen.set(replica, { version, nextSecond: -Infinity });
      return upTo(newest);
    }
    let nextSecond = newest + LOOK_AHEAD;
    // A second beyond the look-ahead was found while the clocks were wrong.
    if (newest < seen.nextSecond && seen.nextSecond <= nextSecond) return [];
    for (const due of upTo(nextSecond)) {
      if (signal.aborted) return [];
      const [key] = (await this.#read(due)).keys;
      if (key !== undefined) nextSecond = Math.min(nextSecond, addressOfExpiryKey(key).second);
    }
    seen.nextSecond = nextSecond;
    return nextSecond > newest ? [] : upTo(newest);
  }

  /**
   * Expires one batch and returns the remaining work, if any. Throws CoveyError if the partition accepts no commands.
   */
  async #expireSome(due: Due, attempt: Attempt): Promise<Due | undefined> {
    const { clock } = this.#context;
    const { keys, isLast } = await this.#read(due);
    if (keys.length === 0) return undefined;
    const startMs = clock.monotonicMs();
    const results = await forEachBounded(keys, keys.length, (key) => this.#expire(due, key, attempt));
    await attempt.pause(clock.monotonicMs() - startMs);
    if (isLast || results.includes("refused")) return undefined;
    return { ...due, range: { gte: keyAfter(keys.at(-1)!), lt: due.range.lt } };
  }

  /**
   * Reads the next batch of due keys. Reads are serialized across partitions, because a burst of scans would delay
   * client reads.
   */
  #read({
    replica,
    range,
  }: Due): Promise<{ readonly keys: readonly Uint8Array[]; readonly isLast: boolean }> {
    const read = this.#lastRead.then(async () => {
      const limit = Math.max(1, Math.floor(ITEM_CONCURRENCY / this.#activePartitions));
      try {
        const rows = await ownRows(replica.view).scan({ ...range, limit });
        return { keys: rows.map(({ key }) => key), isLast: rows.length < limit };
      } catch (error) {
        replica.readFailed(error);
        return { keys: [], isLast: true };
      }
    });
    this.#lastRead = read;
    return read;
  }

  async #expire({ derivedId }: Due, key: Uint8Array, attempt: Attempt): Promise<"done" | "refused"> {
    const { second, itemKey } = addressOfExpiryKey(key);
    const command = encodeExpire({ kind: "expire", key: itemKey, derivedId, second });
    const { partitions, clock } = this.#context;
    const deadlineMs = clock.monotonicMs() + COMMAND_TIMEOUT_MS;
    const result = decodeWriteResult(
      await followSplits(partitions, (now) =>
        now.write(now.map.of(tokenOfItemKey(itemKey)), command, { deadlineMs }),
      ),
    );
    if (result.kind === "written") this.#expiredItems++;
    if (result.kind !== "refused") return "done";
    if (!EXPECTED_REFUSALS.has(result.code))
      attempt.deferFailure(new CoveyError(result.code, result.message));
    // A locked item must not hold up the rest of the table, so report it as done. The next poll finds it again.
    return result.code === "TransactionConflictException" ? "done" : "refused";
  }
}
