/**
 * The in-memory end of a partition's log. It holds all uncommitted entries and, up to a size limit, committed entries
 * that some replica may still lack. Older entries are only on disk. An entry is a view into the frame or request that
 * carried it and keeps that whole buffer alive, so entries are released early.
 *
 * Invariant: entries are contiguous. `baseIndex` is the index just before the first entry, and `baseBallot` is the
 * ballot at that index.
 */
import { BALLOT_NONE, compareBallots, type Ballot } from "../../core/ballot.js";
import type { LogIndex } from "../../core/ids.js";
import { FailedAssertion } from "./assertion.js";
import type { LogEntry } from "./messages.js";

/** Approximate memory overhead per entry. */
const ENTRY_OVERHEAD_BYTES = 100;

export class LogTail {
  #baseIndex: LogIndex;
  #baseBallot: Ballot;
  #entries: LogEntry[] = [];
  #bytes = 0;

  constructor(baseIndex: LogIndex = 0, baseBallot: Ballot = BALLOT_NONE) {
    this.#baseIndex = baseIndex;
    this.#baseBallot = baseBallot;
  }

  get baseIndex(): LogIndex {
    return this.#baseIndex;
  }

  get lastIndex(): LogIndex {
    return this.#baseIndex + this.#entries.length;
  }

  get lastBallot(): Ballot {
    return this.#entries.at(-1)?.ballot ?? this.#baseBallot;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Returns undefined for an index below the base or beyond the end. */
  ballotAt(index: LogIndex): Ballot | undefined {
    if (index === this.#baseIndex) return this.#baseBallot;
    return this.entryAt(index)?.ballot;
  }

  entryAt(index: LogIndex): LogEntry | undefined {
    if (index <= this.#baseIndex) return undefined;
    return this.#entries[index - this.#baseIndex - 1];
  }

  append(entry: LogEntry): void {
    if (entry.index !== this.lastIndex + 1) {
      throw new FailedAssertion("R4", `log entry ${entry.index} does not follow ${this.lastIndex}`);
    }
    if (compareBallots(entry.ballot, this.lastBallot) < 0)
      throw new FailedAssertion(
        "R4",
        `log entry ${entry.index} has an older ballot than the entry before it`,
      );
    this.#entries.push(entry);
    this.#bytes += entry.bytes.length + ENTRY_OVERHEAD_BYTES;
  }

  /** Drops `index` and everything after it. */
  truncateFrom(index: LogIndex): void {
    while (this.lastIndex >= index && this.#entries.length > 0) {
      this.#bytes -= this.#entries.pop()!.bytes.length + ENTRY_OVERHEAD_BYTES;
    }
  }

  /**
   * Returns as many entries starting at `from` as fit in `bytesMax`, but at least one. Returns none if `from` is not in
   * memory.
   */
  slice(from: LogIndex, bytesMax: number): LogEntry[] {
    if (from <= this.#baseIndex) return [];
    const start = from - this.#baseIndex - 1;
    let end = start;
    for (let bytes = 0; end < this.#entries.length; end++) {
      bytes += this.#entries[end]!.bytes.length + ENTRY_OVERHEAD_BYTES;
      if (end > start && bytes > bytesMax) break;
    }
    return this.#entries.slice(start, end);
  }

  /**
   * Evicts the oldest entries until at most `bytesMax` bytes remain. Never evicts the last entry or any above `upTo`.
   */
  release(upTo: LogIndex, bytesMax: number): void {
    const most = Math.min(upTo - this.#baseIndex, this.#entries.length - 1);
    let count = 0;
    while (this.#bytes > bytesMax && count < most)
      this.#bytes -= this.#entries[count++]!.bytes.length + ENTRY_OVERHEAD_BYTES;
    if (count === 0) return;
    const { index, ballot } = this.#entries[count - 1]!;
    this.#baseIndex = index;
    this.#baseBallot = ballot;
    this.#entries.splice(0, count);
  }

  /** Drops all entries and continues after `baseIndex`. Used when a transfer replaces the log (R18). */
  reset(baseIndex: LogIndex, baseBallot: Ballot): void {
    this.#entries = [];
    this.#bytes = 0;
    this.#baseIndex = baseIndex;
    this.#baseBallot = baseBallot;
  }
}
