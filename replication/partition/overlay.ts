/**
 * The proposer's own entries in flight, as a layer over the applied state: commands are evaluated on what the state will
 * be once everything before them is applied (R6). This is what lets a hundred increments of one item share a few round
 * trips.
 *
 * A read of the store takes a while, and an entry may be applied and dropped from here in between; so entries are kept
 * until no read that began before their application is still awaited.
 *
 * Invariant: holds every effect with an index above `prunedTo`, but for the rows that no command reads.
 */
import { bytesToMapKey } from "../../core/bytes.js";
import type { LogIndex } from "../../core/ids.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../machine.js";
import { isLockKey } from "../log/locks.js";

export interface PendingValue {
  readonly index: LogIndex;
  /** Absent: deleted. */
  readonly value: Uint8Array | undefined;
}

export class Overlay {
  #latest = new Map<string, PendingValue>();
  #order: { readonly index: LogIndex; readonly key: string }[] = [];
  /** Effects on lock rows in `#order`. */
  #lockCount = 0;

  get size(): number {
    return this.#latest.size;
  }

  /** Whether any effect concerns a lock row. */
  get hasLocks(): boolean {
    return this.#lockCount > 0;
  }

  /** Range deletions are not shown: what they delete is never read again (a dropped table's id is not reused). */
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

  /** Drops effects at or below `index`: they are visible in the store to every read still awaited. */
  prune(index: LogIndex): void {
    let count = 0;
    while (count < this.#order.length && this.#order[count]!.index <= index) count++;
    if (count === this.#order.length) this.clear();
    else this.#drop(count);
  }

  /** A new map, as that costs less than emptying one, and for the reason in `pending.ts`. */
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
  return kind === RecordKind.stream || kind === RecordKind.outbox;
}
