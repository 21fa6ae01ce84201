/**
 * An in-memory copy of the partition's lock rows. Every write and strong read must check whether a transaction has
 * locked its item (T4, T14), or DeleteTable has locked its table (F2). While there are no locks, this costs one
 * comparison. The layer above writes and interprets the rows.
 *
 * The copy is updated when entries become visible, before any reads waiting for those entries are served.
 */
import { bytesToMapKey } from "../../core/bytes.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Family, Reader, Row } from "../../storage/store.js";
import { pagesOf } from "./pages.js";
import { withoutVersion } from "./records.js";

const LOCKS = { gte: Uint8Array.of(RecordKind.lock), lt: Uint8Array.of(RecordKind.lock + 1), limit: 1_000 };

export class Locks {
  /** Lock values, keyed by `bytesToMapKey` of the row key. */
  #rows: Map<string, Uint8Array>;

  constructor(rows: readonly Row[] = []) {
    this.#rows = mapOf(rows);
  }

  get size(): number {
    return this.#rows.size;
  }

  /** Returns the value of the item's lock row, or undefined if the item is not locked. */
  of(itemKey: Uint8Array): Uint8Array | undefined {
    return this.#rows.size === 0 ? undefined : this.#rows.get(bytesToMapKey(lockKey(itemKey)));
  }

  values(): readonly Uint8Array[] {
    return [...this.#rows.values()];
  }

  /** Records that a lock row was written, or deleted if `value` is undefined. */
  changed(key: Uint8Array, value: Uint8Array | undefined): void {
    const name = bytesToMapKey(key);
    if (value === undefined) this.#rows.delete(name);
    // Copy the value, because it is a view that would keep a larger buffer alive.
    else this.#rows.set(name, new Uint8Array(value));
  }

  /** Replaces all locks after a transfer. */
  replaced(rows: readonly Row[]): void {
    this.#rows = mapOf(rows);
  }
}

/** The key of an item's lock row. */
export function lockKey(itemKey: Uint8Array): Uint8Array {
  const key = new Uint8Array(itemKey);
  key[0] = RecordKind.lock;
  return key;
}

export function isLockKey(key: Uint8Array): boolean {
  return key[0] === RecordKind.lock;
}

/** Reads all lock rows of a partition and strips their versions. */
export async function readLocks(store: Reader, family: Family): Promise<readonly Row[]> {
  const locks: Row[] = [];
  for await (const rows of pagesOf(store, family, LOCKS))
    for (const { key, value } of rows) locks.push({ key, value: withoutVersion(value) });
  return locks;
}

function mapOf(rows: readonly Row[]): Map<string, Uint8Array> {
  return new Map(rows.map(({ key, value }) => [bytesToMapKey(key), value]));
}
