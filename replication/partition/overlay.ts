/**
 * The leader's entries in flight, layered over the applied state, so that each command is evaluated as if all earlier
 * ones had been applied (R6). This lets a hundred increments of one item share a few round trips.
 *
 * An entry may be applied while a store read is in progress. So entries stay in the overlay until all reads that
 * started before they were applied have finished.
 *
 * Invariant: holds every effect above the last pruned index, except on rows that no command reads.
 */
import { bytesToMapKey } from "../../core/bytes.js";
import type { LogIndex } from "../../core/ids.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../machine.js";
import { isLockKey } from "../log/locks.js";

export interface PendingValue {
  readonly index: LogIndex;
  /** Undefined if the key was deleted. */
  readonly value: Uint8Array | undefined;
}

export class Overlay {
  #latest = new Map<string, PendingValue>();
  #order: { readonly index: LogIndex; readonly key: string }[] = [];
  /** Number of effects on lock rows in `#order`. */
  #lockCount = 0;

  get size(): number {
    return this.#latest.size;
  }

  /** Whether any effect concerns a lock row. */
  get hasLocks(): boolean {
    return this.#lockCount > 0;
  }

  /**
   * Adds an entry's effects. Range deletions are skipped, because the deleted rows are never read again (a dropped
   * table's id is not reused).
   */
  add(index: LogIndex, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.end !== undefined || isNeverRead(effect.key[0]!)) continue;
      const key = bytesToMapKey(effect.key);
      this.#latest.set(key, { index, value: effect.value });
      this.#order.push({ index, key });
      if (isLockKey(effect.key)) this.#lockCount++;
    }
  }

  /** `mapKey` is `bytesToMapKey` of the stored key. */
  get(mapKey: string): PendingValue | undefined {
    return this.#latest.get(mapKey);
  }

  /** Drops the effects at or below `index`, which all pending reads must already see in the store. */
  prune(index: LogIndex): void {
    let count = 0;
    while (count < this.#order.length && this.#order[count]!.index <= index) count++;
    if (count === this.#order.length) this.clear();
    else this.#drop(count);
  }

  /**
   * Drops all effects. Allocating a new map is cheaper than clearing the old one, and avoids the garbage collection
   * problem described in `pending.ts`.
   */
  clear(): void {
    if (this.#order.length === 0) return;
    this.#order = [];
    this.#lockCount = 0;
    this.#latest = new Map();
  }

  #drop(count: number): void {
    for (const { index, key } of this.#order.splice(0, count)) {
      if (this.#latest.get(key)?.index === index) this.#latest.delete(key);
      if (key.charCodeAt(0) === RecordKind.lock) this.#lockCount--;
    }
  }
}

function isNeverRead(kind: number): boolean {
  return (
    kind === RecordKind.stream ||
    kind === RecordKind.outbox ||
    kind === RecordKind.change ||
    kind === RecordKind.queue
  );
}
