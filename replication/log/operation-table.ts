/**
 * Tracks the operations that are already in the log, so that a client's retry gets the original result instead of being
 * executed twice (R11). Every replica keeps a table for its own log. The table includes uncommitted entries, because a
 * new leader must recognize the entries that it adopted.
 *
 * An operation expires once this replica has known about it for the whole retry window. The window is measured on the
 * replica's monotonic clock, since wall clocks and other nodes' clocks may be off by hours. If a node holds too many
 * operations, it evicts the oldest ones from its busiest partition early. In both cases the table records a cutoff
 * time. A request that may have started before the cutoff must be refused, because an earlier attempt may have
 * succeeded and been forgotten.
 *
 * Source: Lee et al., "Implementing Linearizability at Large Scale and Low Latency" (RIFL), section 3.
 */
import type { LogIndex } from "../../core/ids.js";
import { operationOf } from "../consensus/entry.js";
import type { LogEntry } from "../messages.js";
import { OperationIndex } from "./operation-index.js";
import { RecentOperations, type KnownOperation } from "./recent-operations.js";
import type { ReplicationSettings } from "../settings.js";

export interface FoundOperation {
  readonly index: LogIndex;
  /** If undefined, the operation must be read from the log or from the records of trimmed operations. */
  readonly known: KnownOperation | undefined;
}

export interface OperationBounds {
  /** How long each operation is remembered, in milliseconds. */
  readonly windowMs: number;
  /**
   * Minimum time an operation is remembered, even when the table is over its limit, so that a first attempt is never
   * refused.
   */
  readonly windowMsMin: number;
}

/**
 * Computes how long a replica must remember an operation: long enough for the client's last possible retry to reach a
 * node and time out, including any forwarding.
 */
export function operationBoundsOf(settings: ReplicationSettings): OperationBounds {
  const { operationWindowMs, arrivalMs, requestTimeoutMs } = settings;
  const windowMsMin = arrivalMs + 2 * requestTimeoutMs;
  return { windowMs: operationWindowMs + windowMsMin, windowMsMin };
}

/** Fraction of the operations that is kept when there are too many. */
const KEPT_SHARE = 0.75;

export class OperationTable {
  readonly #bounds: OperationBounds;
  readonly #indexes = new OperationIndex();
  readonly #recent = new RecentOperations();
  /** Operations are remembered for indexes in (`#floor`, `#newest`]. */
  #floor: LogIndex = 0;
  #newest: LogIndex = 0;
  /**
   * Checkpoints in ascending order. Each records that this replica had received all entries up to `index` by `atMs`.
   */
  #received: { readonly atMs: number; readonly index: LogIndex }[] = [];
  #expiredTo: LogIndex = 0;
  #forgottenMs = -Infinity;
  /** Element `n` is the index of the last entry with a size between 2^(n-1) and 2^n bytes. */
  readonly #lastOfSize = new Float64Array(32);

  constructor(bounds: OperationBounds) {
    this.#bounds = bounds;
  }

  /** The log index of the newest operation. */
  get newest(): LogIndex {
    return this.#newest;
  }

  /** Number of log entries whose operations are remembered. */
  get size(): number {
    return this.#newest - this.#floor;
  }

  /** Memory used by the table, excluding the cache of recent operations. */
  get bytes(): number {
    return this.#indexes.bytes;
  }

  /** Operations up to this index have been known for the whole window, so their records on disk can be deleted. */
  get expiredTo(): LogIndex {
    return this.#expiredTo;
  }

  find(operationId: string): FoundOperation | undefined {
    const index = this.#indexes.find(operationId);
    return index === undefined ? undefined : { index, known: this.#recent.find(index, operationId) };
  }

  /** Whether an operation that began at `beganMs` on the monotonic clock may have been forgotten. */
  mayHaveForgotten(beganMs: number): boolean {
    return beganMs <= this.#forgottenMs;
  }

  /** See `RecentOperations.between`. */
  between(first: LogIndex, last: LogIndex): KnownOperation[] | undefined {
    return this.#recent.between(first, last);
  }

  /** Returns an upper bound on the size of each log entry after `index`, in bytes. */
  entryBytesMaxAfter(index: LogIndex): number {
    const bits = this.#lastOfSize.findLastIndex((last) => last > index);
    return 2 ** Math.max(0, bits);
  }

  /** Records an operation. Must be called in log order. */
  add(operation: KnownOperation): void {
    const { operationId, index } = operation;
    if (index <= this.#newest) return;
    if (this.#newest === this.#floor) this.#floor = index - 1;
    this.#newest = index;
    this.#indexes.add(operationId, index);
    this.#recent.add(operation);
  }

  /** Adds the operation of a log entry, whichever node proposed it. Must be called in log order. */
  addLogged({ index, bytes }: LogEntry): void {
    this.#lastOfSize[32 - Math.clz32(bytes.length)] = index;
    // Skip operations that are already recorded. The leader records its own when it evaluates them.
    if (index <= this.#newest) return;
    const operation = operationOf(bytes);
    if (operation === undefined) return;
    const { operationId, commandHash, result } = operation;
    this.add({ operationId, index, commandHash, result });
  }

  /** Removes the operations from `index` on, after uncommitted entries were truncated. */
  removeFrom(index: LogIndex): void {
    if (index > this.#newest) return;
    const last = index - 1;
    this.#newest = last;
    this.#expiredTo = Math.min(this.#expiredTo, last);
    this.#indexes.removeFrom(index);
    // Lower the floor if the truncation goes below it, which happens when uncommitted entries are older than the
    // window.
    if (last < this.#floor) this.#indexes.forgetTo((this.#floor = last));
    this.#recent.removeFrom(index);
    this.#received = this.#received.map((mark) => ({ ...mark, index: Math.min(mark.index, last) }));
  }

  /** Called after the log is trimmed up to `last`. The details of those operations are now on disk. */
  trimmed(last: LogIndex): void {
    this.#recent.forgetTo(last);
  }

  /** Forgets expired operations. Call about once a second. */
  expire(nowMs: number): void {
    const { windowMs } = this.#bounds;
    if (this.#newest > (this.#received.at(-1)?.index ?? this.#floor))
      this.#received.push({ atMs: nowMs, index: this.#newest });
    while (this.#received.length > 0 && this.#received[0]!.atMs <= nowMs - windowMs) {
      const expired = this.#received.shift()!;
      this.#expiredTo = Math.max(this.#expiredTo, expired.index);
      this.#forget(expired.index, expired.atMs);
    }
    this.#forgottenMs = Math.max(this.#forgottenMs, nowMs - windowMs);
    this.#indexes.tidy();
  }

  /** Empties the table before the operations from a transfer are added. */
  clear(): void {
    this.#indexes.clear();
    this.#recent.clear();
    this.#floor = this.#newest = this.#expiredTo = 0;
    this.#received = [];
  }

  /**
   * Frees memory by forgetting the oldest quarter of the operations early, except those received within the minimum
   * window.
   */
  forgetSome(nowMs: number): void {
    const floor = this.#newest - Math.floor(KEPT_SHARE * this.size);
    const old = this.#received.filter(({ atMs }) => atMs <= nowMs - this.#bounds.windowMsMin);
    const mark = old.find(({ index }) => index >= floor) ?? old.at(-1);
    if (mark !== undefined) this.#forget(Math.min(mark.index, floor), mark.atMs);
  }

  /** Forgets the operations up to `floor`. `atMs` is when the newest of them was received. */
  #forget(floor: LogIndex, atMs: number): void {
    this.#forgottenMs = Math.max(this.#forgottenMs, atMs);
    if (floor <= this.#floor) return;
    this.#floor = Math.min(floor, this.#newest);
    this.#indexes.forgetTo(this.#floor);
  }
}
