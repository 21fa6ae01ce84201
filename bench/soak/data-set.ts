/**
 * The soak test's items and the values that a read may return. An item's content is derived from its number and
 * revision, so verifying gigabytes of data takes only eight bytes per item. Even revisions are puts and odd ones are
 * updates, except that every eighth revision is a deletion.
 */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { WireItem } from "../load/items.js";

export const PAGE_ITEMS = 10;
/** Maximum item size, chosen so that a page stays below Query's 1 MB limit. */
export const ITEM_BYTES_MAX = 100_000;
export const MIXED_SIZES = [400, 4_000, 400, 32_000, 400, 4_000, 400, 32_000, 400, 4_000];
const CYCLE = 8;
/**
 * Number of possible start offsets in the random string that item texts are sliced from. With this many, the texts
 * barely compress.
 */
const TEXT_STARTS = 4_000_037;

export class DataSet {
  readonly items: number;
  readonly #sizes: readonly number[];
  readonly #text = randomBytes(TEXT_STARTS).toString("base64");
  readonly #acknowledged: Uint32Array;
  readonly #sent: Uint32Array;

  /** Creates a data set with at least `bytes` of text. Item sizes, in bytes, cycle through `sizes`. */
  constructor(bytes: number, sizes: readonly number[]) {
    const meanBytes = sizes.reduce((sum, size) => sum + size) / sizes.length;
    this.items = Math.ceil(bytes / meanBytes / PAGE_ITEMS) * PAGE_ITEMS;
    this.#sizes = sizes;
    // Start items at different points in the cycle, so that rarely written items get deleted too.
    this.#acknowledged = new Uint32Array(this.items).map((_, number) => number % (CYCLE - 1));
    this.#sent = this.#acknowledged.slice();
  }

  keyOf(number: number): WireItem {
    return { pk: { S: `page-${Math.floor(number / PAGE_ITEMS)}` }, sk: { N: String(number) } };
  }

  /** Returns the item at `revision`, which defaults to the last revision sent. */
  itemOf(number: number, revision = this.#sent[number]!): WireItem {
    const start = (number * 104_729 + (revision >> 1) * 7_919) % TEXT_STARTS;
    const text = this.#text.slice(start, start + this.#sizes[number % this.#sizes.length]!);
    return { ...this.keyOf(number), revision: { N: String(revision) }, text: { S: text } };
  }

  /**
   * Starts the item's next write and returns its kind. Returns `undefined` while the previous write's outcome is
   * unknown.
   */
  beginWrite(number: number): "put" | "update" | "delete" | undefined {
    if (this.#sent[number] !== this.#acknowledged[number]) return undefined;
    const revision = ++this.#sent[number]!;
    if (revision === nextDeletion(revision)) return "delete";
    return revision % 2 === 0 ? "put" : "update";
  }

  acknowledge(number: number): void {
    this.#acknowledged[number] = this.#sent[number]!;
  }

  /** Call this before sending a read. Returns a function that throws if the read's result is invalid. */
  beginRead(number: number, isStrong: boolean): (found: WireItem | undefined) => void {
    const oldest = isStrong ? this.#acknowledged[number]! : 0;
    return (found) => {
      const newest = this.#sent[number]!;
      const revision = found ? Number(found["revision"]?.["N"]) : nextDeletion(oldest);
      if (!(revision >= oldest && revision <= newest))
        throw new Error(
          `item ${number} is ${found ? `at revision ${revision}` : "missing"}; expected ${oldest} to ${newest}`,
        );
      if (found && !isDeepStrictEqual(found, this.itemOf(number, revision)))
        throw new Error(`item ${number} differs from what was written as revision ${revision}`);
    };
  }
}

function nextDeletion(revision: number): number {
  return revision - (revision % CYCLE) + CYCLE - 1;
}
