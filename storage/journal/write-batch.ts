/** A batch of pending writes, indexed for reads. If a key is mutated several times, only the last mutation is kept. */
import { compareBytes } from "../../core/bytes.js";
import type { Family, Mutation, Range } from "../store.js";

export class WriteBatch {
  /** In write order. An entry is undefined if a later mutation replaced it. */
  readonly #mutations: (Mutation | undefined)[] = [];
  /**
   * Maps the hash of a key to the position of its latest put or delete. Using the keys as strings would cost five times
   * as much.
   */
  readonly #positions = new Map<number, number>();
  readonly #rangeDeletions: Mutation[] = [];

  /**
   * Returns the mutations family by family, each family's in write order. The database then finds the same part of its
   * memory in the CPU's cache for several mutations in a row.
   */
  get mutations(): Mutation[] {
    const byFamily: Mutation[][] = [];
    for (const mutation of this.#mutations)
      if (mutation !== undefined) (byFamily[mutation.family] ??= []).push(mutation);
    const all: Mutation[] = [];
    byFamily.forEach((mutations) => mutations.forEach((mutation) => all.push(mutation)));
    return all;
  }

  add(mutation: Mutation): void {
    const { family, key, value, end } = mutation;
    if (value === undefined && end !== undefined) {
      this.#rangeDeletions.push(mutation);
    } else {
      const hash = hashOf(family, key);
      const earlier = this.#positions.get(hash);
      if (earlier !== undefined && hasKey(this.#mutations[earlier]!, family, key))
        this.#mutations[earlier] = undefined;
      this.#positions.set(hash, this.#mutations.length);
    }
    this.#mutations.push(mutation);
  }

  /**
   * Returns the latest put or delete of the key, or undefined if the batch does not affect the key. Returns "unknown"
   * if a range deletion covers the key or its hash collides with another key's.
   */
  find(family: Family, key: Uint8Array): Mutation | "unknown" | undefined {
    for (const range of this.#rangeDeletions)
      if (range.family === family && isWithin(key, range.key, range.end!)) return "unknown";
    const position = this.#positions.get(hashOf(family, key));
    if (position === undefined) return undefined;
    const mutation = this.#mutations[position]!;
    return hasKey(mutation, family, key) ? mutation : "unknown";
  }

  /** Whether the batch may change any row in the range. */
  touches(family: Family, { gte, lt }: Pick<Range, "gte" | "lt">): boolean {
    for (const mutation of this.#mutations) {
      if (mutation?.family !== family) continue;
      const { key, end } = mutation;
      if (isWithin(key, gte, lt) || (end !== undefined && isWithin(gte, key, end))) return true;
    }
    return false;
  }
}

function hasKey(mutation: Mutation, family: Family, key: Uint8Array): boolean {
  return mutation.family === family && (mutation.key === key || compareBytes(mutation.key, key) === 0);
}

function isWithin(key: Uint8Array, gte: Uint8Array, lt: Uint8Array): boolean {
  return compareBytes(gte, key) <= 0 && compareBytes(key, lt) < 0;
}

/** FNV-1a, truncated to a small integer. A collision only makes a read wait for the batch. */
function hashOf(family: Family, key: Uint8Array): number {
  let hash = Math.imul(0x811c9dc5 ^ family, 0x01000193);
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key[i]!, 0x01000193);
  return hash >>> 2;
}
