/**
 * Tracks bit flips on all disks. Checkers use it to recover the original value of a deliberately corrupted row. Stores
 * use it to decide whether their checksums would detect a flip.
 */
import { compareBytes } from "../../../core/bytes.js";
import type { Family, Row } from "../../../storage/store.js";

/**
 * A `silent` flip goes undetected on read, as if memory had been corrupted before the database computed its checksum. A
 * `noticed` flip makes reads of the row fail.
 */
export type FlipKind = "silent" | "noticed";

interface Flip {
  readonly kind: FlipKind;
  /** The node on whose disk the bit flipped. A silent flip can be copied to other disks. */
  readonly owner: string;
  readonly original: Uint8Array;
}

/** A key range in which bits may flip, and the kind of flip. */
export interface FlipPlace {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
  readonly kind: FlipKind;
}

export class FlippedBits {
  /** Keyed by family, key and corrupted value, so overwriting a row clears its flip. */
  readonly #flips = new Map<string, Flip>();

  /** Flips one bit of the row and returns the new value. `position` is in [0, 1). */
  flip(owner: string, family: Family, row: Row, options: { kind: FlipKind; position: number }): Uint8Array {
    const bit = Math.floor(options.position * row.value.length * 8);
    const flipped = Uint8Array.from(row.value);
    flipped[bit >> 3]! ^= 1 << (bit & 7);
    const original = this.originalOf(family, row);
    // Do not record a flip that restores the original value, as happens when the same bit flips twice. The healthy
    // copies on other disks would be marked as corrupt.
    if (compareBytes(flipped, original) !== 0)
      this.#flips.set(keyOf(family, row.key, flipped), { kind: options.kind, owner, original });
    return flipped;
  }

  /** Returns the row's value before any flips. */
  originalOf(family: Family, { key, value }: Row): Uint8Array {
    return this.#flips.size === 0 ? value : (this.#flips.get(keyOf(family, key, value))?.original ?? value);
  }

  isFlipped(family: Family, { key, value }: Row): boolean {
    return this.#flips.size > 0 && this.#flips.has(keyOf(family, key, value));
  }

  /** Returns true if reading the row from `owner`'s disk fails its checksum. */
  isNoticed(owner: string, family: Family, { key, value }: Row): boolean {
    if (this.#flips.size === 0) return false;
    const flip = this.#flips.get(keyOf(family, key, value));
    return flip?.kind === "noticed" && flip.owner === owner;
  }
}

function keyOf(family: Family, key: Uint8Array, value: Uint8Array): string {
  return `${family} ${Buffer.from(key).toString("hex")} ${Buffer.from(value).toString("hex")}`;
}
