/** Counts the attribute names in a few items, and chooses those that are worth a place in the table's dictionary. */
import type { AttributeValue, Item } from "../../core/items/attribute-value.js";
import { tokenOf } from "../../core/token.js";

/** The dictionary is part of the table's record, so its size in JSON is limited. */
const DICTIONARY_BYTES_MAX = 4_096;
const NAME_LENGTH_MAX = 64;
const COUNTED_NAMES_MAX = 1_024;
/** A name must be in this share of the items. Rare names, such as ids that are keys of a map, are more likely data. */
const ITEM_SHARE_MIN = 1 / 16;
/** An existing dictionary grows only if that saves this share of the sample's JSON. */
const SAVED_SHARE_MIN = 0.02;

export class NameSample {
  writeCount = 0;
  /** Hashes of the items' keys. An item that is written again counts only once. */
  readonly #items = new Set<number>();
  readonly #counts = new Map<string, { items: number; uses: number; lastWrite: number }>();
  #bytes = 0;

  /** `bytes` is the length of the item's JSON. */
  add(itemKey: Uint8Array, item: Item, bytes: number): void {
    this.writeCount++;
    const hash = tokenOf(itemKey);
    if (this.#items.has(hash)) return;
    this.#items.add(hash);
    this.#bytes += bytes;
    this.#count({ M: item });
  }

  /** Returns the names to append to a dictionary, most used first, or none if they would save too little. */
  namesBeyond(known: readonly string[] = []): string[] {
    const isKnown = new Set(known);
    let room = DICTIONARY_BYTES_MAX - Buffer.byteLength(JSON.stringify(known));
    const chosen = [...this.#counts]
      .filter(([name, { items }]) => items >= ITEM_SHARE_MIN * this.writeCount && !isKnown.has(name))
      .sort(([, a], [, b]) => b.uses - a.uses)
      .filter(([name]) => (room -= Buffer.byteLength(JSON.stringify(name)) + 1) >= 0);
    const savedBytes = chosen.reduce((sum, [name, { uses }]) => sum + uses * name.length, 0);
    return known.length === 0 || savedBytes >= SAVED_SHARE_MIN * this.#bytes
      ? chosen.map(([name]) => name)
      : [];
  }

  #count({ M: map, L: list }: AttributeValue): void {
    if (map !== undefined) for (const name in map) this.#countName(name);
    for (const value of list ?? Object.values(map ?? {})) this.#count(value);
  }

  #countName(name: string): void {
    let count = this.#counts.get(name);
    if (count === undefined) {
      if (name.length > NAME_LENGTH_MAX || this.#counts.size === COUNTED_NAMES_MAX) return;
      this.#counts.set(name, (count = { items: 0, uses: 0, lastWrite: 0 }));
    }
    if (count.lastWrite !== this.writeCount) count.items++;
    count.lastWrite = this.writeCount;
    count.uses++;
  }
}
