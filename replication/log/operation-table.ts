/**
 * Which operations are in the log already, so that a client's retry is answered from its first result and never executed
 * twice (R11). Every replica keeps the table for its own log, uncommitted entries included: a new proposer must recognise
 * the entries that it adopted.
 *
 * An operation is forgotten when this replica has known it for the whole window, by its own monotonic clock; the clocks of
 * other nodes and all wall clocks may be wrong by hours. When a node remembers too many operations, the oldest of its
 * busiest partition are forgotten before that. Either way the table knows up to what time it has forgotten some, and a request whose operation may have
 * begun before it must be refused, not executed: an earlier attempt may have succeeded.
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
  /** Absent: to be read from the log, or from the records of trimmed operations. */
  readonly known: KnownOperation | undefined;
}

export interface OperationBounds {
  /** How long each operation is remembered, in milliseconds. */
  readonly windowMs: number;
  /** How long an operation is remembered however many there are, in milliseconds: first attempts are never refused. */
  readonly windowMsMin: number;
}

/**
 * How long a replica remembers an operation: until the last attempt that its client may make has reached a node and run out
 * of time there, however it was forwarded.
 */
export function operationBoundsOf(settings: ReplicationSettings): OperationBounds {
  const { operationWindowMs, arrivalMs, requestTimeoutMs } = settings;
  const windowMsMin = arrivalMs + 2 * requestTimeoutMs;
  return { windowMs: operationWindowMs + windowMsMin, windowMsMin };
}

/** Of what is remembered, the part that stays when there is too much. */
const KEPT_SHARE = 0.75;

export class OperationTable {
  readonly #bounds: OperationBounds;
  readonly #indexes = new OperationIndex();
  readonly #recent = new RecentOperations();
  /** The operations above `#floor`, up to `#newest`, are remembered. */
  #floor: LogIndex = 0;
  #newest: LogIndex = 0;
  /** By `atMs`, this replica had everything up to `index`. Ascending. */
  #received: { readonly atMs: number; readonly index: LogIndex }[] = [];
  #expiredTo: LogIndex = 0;
  #forgottenMs = -Infinity;

  constructor(bounds: OperationBounds) {
    this.#bounds = bounds;
  }

  /** The log index of the newest operation. */
  get newest(): LogIndex {
    return this.#newest;
  }

  /** Entries of the log whose operations are remembered. */
  get size(): number {
    return this.#newest - this.#floor;
  }

  /** Bytes of the table, but for the newest operations. */
  get bytes(): number {
    return this.#indexes.bytes;
  }

  /** Operations up to here were known for the whole window: nothing on disk needs to remember them. */
  get expiredTo(): LogIndex {
    return this.#expiredTo;
  }

  find(operationId: string): FoundOperation | undefined {
    const index = this.#indexes.find(operationId);
    return index === undefined ? undefined : { index, known: this.#recent.find(index, operationId) };
  }

  /** Whether an operation that began at `beganMs`, on the monotonic clock, may be one that was forgotten. */
  mayHaveForgotten(beganMs: number): boolean {
    return beganMs <= this.#forgottenMs;
  }

  /** See `RecentOperations.between`. */
  between(first: LogIndex, last: LogIndex): KnownOperation[] | undefined {
    return this.#recent.between(first, last);
  }

  /** To be called in log order. */
  add(operation: KnownOperation): void {
    const { operationId, index } = operation;
    if (index <= this.#newest) return;
    if (this.#newest === this.#floor) this.#floor = index - 1;
    this.#newest = index;
    this.#indexes.add(operationId, index);
    this.#recent.add(operation);
  }

  /** Adds what an entry of the log holds, whoever proposed it. To be called in log order. */
  addLogged({ index, bytes }: LogEntry): void {
    // The proposer knows it since it evaluated it.
    if (index <= this.#newest) return;
    const operation = operationOf(bytes);
    if (operation === undefined) return;
    const { operationId, commandHash, result } = operation;
    this.add({ operationId, index, commandHash, result });
  }

  /** Uncommitted entries were cut off the log, from `index` on. */
  removeFrom(index: LogIndex): void {
    if (index > this.#newest) return;
    const last = index - 1;
    this.#newest = last;
    this.#expiredTo = Math.min(this.#expiredTo, last);
    this.#indexes.removeFrom(index);
    // Uncommitted entries may have been there for longer than the window.
    if (last < this.#floor) this.#indexes.forgetTo((this.#floor = last));
    this.#recent.removeFrom(index);
    this.#received = this.#received.map((mark) => ({ ...mark, index: Math.min(mark.index, last) }));
  }

  /** The log was trimmed up to `last`: what is known of its operations is on disk. */
  trimmed(last: LogIndex): void {
    this.#recent.forgetTo(last);
  }

  /** To be called about once a second: forgets what is old enough. */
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

  /** Another copy's operations are about to be added. */
  clear(): void {
    this.#indexes.clear();
    this.#recent.clear();
    this.#floor = this.#newest = this.#expiredTo = 0;
    this.#received = [];
  }

  /** There are too many: forgets the oldest quarter before its time, but for what came within the shortest window. */
  forgetSome(nowMs: number): void {
    const floor = this.#newest - Math.floor(KEPT_SHARE * this.size);
    const old = this.#received.filter(({ atMs }) => atMs <= nowMs - this.#bounds.windowMsMin);
    const mark = old.find(({ index }) => index >= floor) ?? old.at(-1);
    if (mark !== undefined) this.#forget(Math.min(mark.index, floor), mark.atMs);
  }

  /** `atMs`: when the last of them had been received. */
  #forget(floor: LogIndex, atMs: number): void {
    this.#forgottenMs = Math.max(this.#forgottenMs, atMs);
    if (floor <= this.#floor) return;
    this.#floor = Math.min(floor, this.#newest);
    this.#indexes.forgetTo(this.#floor);
  }
}
