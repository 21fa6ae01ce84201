/**
 * One replica's log: the in-memory tail, the commit index, and the entries still to be written or applied. Only
 * uncommitted entries can be truncated (R4).
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import { appended, NONE } from "../../core/lists.js";
import { FailedAssertion } from "./assertion.js";
import { previousBallotOf } from "./entry.js";
import type { LogTail } from "./log-tail.js";
import type { LogEntry } from "./messages.js";
import type { LogWrite } from "./replica-output.js";

export class ReplicaLog {
  readonly tail: LogTail;
  readonly #partition: PartitionId;
  /** Invariant: never decreases, and all entries up to it are identical on every replica (I12). */
  #commitIndex: LogIndex;
  /** Our log is known to match the log of this ballot's leader up to `#verifiedIndex`. */
  #verifiedBallot: Ballot = BALLOT_NONE;
  #verifiedIndex: LogIndex = 0;
  /** The index up to which every replica's log is known to match ours. */
  #matchedEverywhere: LogIndex = 0;
  #truncateFrom: LogIndex | undefined;
  #append: LogEntry[] | undefined;
  #committed: LogEntry[] | undefined;

  /** Takes the state loaded from disk. `tail` must reach back to `commitIndex`. */
  constructor(partition: PartitionId, tail: LogTail, commitIndex: LogIndex) {
    this.#partition = partition;
    this.tail = tail;
    this.#commitIndex = commitIndex;
    if (tail.baseIndex > commitIndex || tail.lastIndex < commitIndex) {
      throw new FailedAssertion(
        "R5",
        `log ${tail.baseIndex}-${tail.lastIndex} does not contain commit index ${commitIndex}`,
        partition,
      );
    }
  }

  get commitIndex(): LogIndex {
    return this.#commitIndex;
  }

  /** The ballot of the entry at the commit index. */
  get commitBallot(): Ballot {
    return this.tail.ballotAt(this.#commitIndex)!;
  }

  get lastIndex(): LogIndex {
    return this.tail.lastIndex;
  }

  get lastBallot(): Ballot {
    return this.tail.lastBallot;
  }

  /** Whether there are changes to write. */
  get isChanged(): boolean {
    return this.#truncateFrom !== undefined || this.#append !== undefined;
  }

  /** Whether there are entries to apply. */
  get hasCommitted(): boolean {
    return this.#committed !== undefined;
  }

  /** Appends an entry proposed by this replica and returns its index. */
  append(ballot: Ballot, bytes: Uint8Array): LogIndex {
    const entry: LogEntry = { index: this.tail.lastIndex + 1, ballot, bytes };
    this.tail.append(entry);
    this.#append = appended(this.#append, entry);
    return entry.index;
  }

  /**
   * Whether another log, whose entry at `index` has `ballot`, is known to conflict with our committed entries (R40).
   */
  conflictsAt(index: LogIndex, ballot: Ballot): boolean {
    if (index > this.#commitIndex) return false;
    const ours = this.tail.ballotAt(index);
    if (ours !== undefined) return !sameBallot(ours, ballot);
    // Our entry is no longer in memory. Ballots never decrease along a log, so a ballot higher than the one at the
    // tail's base is a conflict.
    return compareBallots(ballot, this.tail.ballotAt(this.tail.baseIndex)!) > 0;
  }

  /** Like `conflictsAt`, for a log that holds these contiguous entries. */
  conflictsWith(entries: readonly LogEntry[]): boolean {
    for (const entry of entries) {
      if (entry.index > this.#commitIndex) return this.conflictsAt(entry.index - 1, previousBallotOf(entry));
      if (this.conflictsAt(entry.index, entry.ballot)) return true;
    }
    return false;
  }

  /**
   * Merges in `entries`, which must follow a matching prefix. Only uncommitted conflicting entries are truncated (R4).
   */
  adopt(entries: readonly LogEntry[]): void {
    for (const entry of entries) {
      const ours = this.tail.ballotAt(entry.index);
      if (ours !== undefined) {
        if (sameBallot(ours, entry.ballot)) continue;
        this.truncate(entry.index);
      } else if (entry.index <= this.#commitIndex) {
        continue;
      }
      this.tail.append(entry);
      this.#append = appended(this.#append, entry);
    }
  }

  /** Drops `from` and everything after it. Throws if `from` is committed, so callers check `conflictsWith` first. */
  truncate(from: LogIndex): void {
    if (from <= this.#commitIndex) {
      throw new FailedAssertion(
        "R4",
        `entry ${from} is committed (${this.#commitIndex}) but conflicts`,
        this.#partition,
      );
    }
    this.tail.truncateFrom(from);
    this.#append = this.#append?.filter((entry) => entry.index < from);
    this.#truncateFrom = Math.min(this.#truncateFrom ?? Infinity, from);
    this.#verifiedIndex = Math.min(this.#verifiedIndex, from - 1);
  }

  /** Returns the first uncommitted index that has the same ballot as the entry at `index`. */
  startOfBallot(index: LogIndex): LogIndex {
    const ballot = this.tail.ballotAt(index)!;
    let start = index;
    while (start - 1 > this.#commitIndex && sameBallot(this.tail.ballotAt(start - 1)!, ballot)) start--;
    return start;
  }

  /** Records that our log matches the leader's log up to `index`, for the leader that holds `ballot`. */
  verified(ballot: Ballot, index: LogIndex): void {
    if (index > this.lastIndex)
      throw new FailedAssertion("R4", `entry ${index} is acknowledged but missing`, this.#partition);
    if (!this.isVerifiedBy(ballot)) {
      this.#verifiedBallot = ballot;
      this.#verifiedIndex = 0;
    }
    this.#verifiedIndex = Math.max(this.#verifiedIndex, index);
  }

  /** Whether our log was last checked against the leader that holds `ballot`. */
  isVerifiedBy(ballot: Ballot): boolean {
    return sameBallot(this.#verifiedBallot, ballot);
  }

  /** Adopts the leader's commit index, but only as far as our log is known to match the leader's. */
  learnCommit(commitIndex: LogIndex): void {
    this.commitTo(Math.min(commitIndex, this.#verifiedIndex));
  }

  /** Records that every replica has the entries up to `index`. */
  learnMatched(index: LogIndex): void {
    if (index > this.#matchedEverywhere) this.#matchedEverywhere = index;
  }

  /**
   * Evicts the applied entries that every replica has from memory, then more applied entries until the tail fits in
   * `bytesMax`.
   */
  release(appliedIndex: LogIndex, bytesMax: number): void {
    const upTo = Math.min(appliedIndex, this.#commitIndex);
    this.tail.release(Math.min(upTo, this.#matchedEverywhere), 0);
    this.tail.release(upTo, bytesMax);
  }

  /** Advances the commit index to `index`. Throws if the log ends before it. */
  commitTo(index: LogIndex): void {
    while (this.#commitIndex < index) {
      const entry = this.tail.entryAt(this.#commitIndex + 1);
      if (entry === undefined)
        throw new FailedAssertion(
          "R4",
          `entry ${this.#commitIndex + 1} is committed but missing`,
          this.#partition,
        );
      this.#commitIndex = entry.index;
      this.#committed = appended(this.#committed, entry);
    }
  }

  /**
   * Removes and returns the pending log changes, together with the given promise. The caller owns the returned entries.
   */
  takeWrite(mark: number, promised: Ballot | undefined): LogWrite {
    const write = { mark, truncateFrom: this.#truncateFrom, append: this.#append ?? NONE, promised };
    this.#truncateFrom = undefined;
    this.#append = undefined;
    return write;
  }

  /** Returns the entries committed since the last call, in order. */
  takeCommitted(): readonly LogEntry[] {
    const committed = this.#committed ?? NONE;
    this.#committed = undefined;
    return committed;
  }

  /** Discards everything that was waiting to be written or applied. */
  forget(): void {
    this.#truncateFrom = undefined;
    this.#append = undefined;
    this.#committed = undefined;
  }

  /**
   * Continues the log after `index`, once a transfer has replaced everything up to it (R18). After a conflict, this may
   * lower the commit index (R40).
   */
  reset(index: LogIndex, ballot: Ballot): void {
    if (index < this.#commitIndex && !this.conflictsAt(index, ballot))
      throw new FailedAssertion(
        "R18",
        `transfer at index ${index} is older than commit index ${this.#commitIndex}`,
        this.#partition,
      );
    if (this.isChanged || this.hasCommitted)
      throw new FailedAssertion(
        "R18",
        "entries from before a transfer wait to be written or applied",
        this.#partition,
      );
    this.tail.reset(index, ballot);
    this.#commitIndex = index;
  }
}
