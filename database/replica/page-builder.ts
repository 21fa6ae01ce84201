/**
 * Fills a page with rows: filters and projects them, and stops at the row, byte or work limit. Only the attributes that a
 * filter names are parsed, and the result is made of the stored bytes.
 */
import { decodeItem } from "../../core/items/item-codec.js";
import { REQUEST_WORK_MAX, WorkBudget, WorkExceededError } from "../../core/items/work-budget.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { Row } from "../../replication/machine.js";
import { bindTrusted } from "../commands/clauses.js";
import type { PageRequest } from "../commands/read-request.js";
import { copyOfPage, type Page } from "../commands/read-result.js";
import { READ_BYTES_MAX } from "../commands/size-limits.js";
import {
  evaluateCondition,
  jsonProjector,
  PathPicker,
  type BoundCondition,
} from "../expressions/expressions.js";
import { expandedLengthOf, sizeOfStored } from "../records/stored-item.js";
import { jsonOfRow } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { UNSLICED_BYTES } from "./item-read.js";

/** Timing each row would cost as much as filtering it. So a step ends only with the row that brings it to either limit. */
const STEP_BYTES = 16 * 1024;
const STEP_WORK = 100_000;

/** Rows in the order of the page. */
export interface Batch {
  readonly rows: readonly Row[];
  /** The item of each row, or undefined if it was deleted after its index entry was read. */
  readonly items: readonly (Row | undefined)[];
  /** Whether the rows are likely to be read again, so that their decrypted form is worth keeping. */
  readonly remembers: boolean;
}

export class PageBuilder implements Page {
  readonly #request: PageRequest;
  readonly #tables: TableLookup;
  readonly #filter: { readonly condition: BoundCondition; readonly picker: PathPicker } | undefined;
  readonly #project: ((json: Uint8Array) => Uint8Array) | undefined;
  readonly #isAlwaysSliced: boolean;
  /** Total size of the JSON in `items`. */
  #itemBytes = 0;
  /** How many of `items` have been copied by `detach`. */
  #detachedCount = 0;
  /** The key of the last row that was added. */
  previousKey: Uint8Array | undefined;
  readonly items: Uint8Array[] = [];
  count = 0;
  scannedCount = 0;
  bytes = 0;
  fetchedBytes = 0;
  work = 0;
  lastKey: Uint8Array | undefined;

  /** `isScan` makes even the first rows use the slice, because a Scan's page consists of many such pages. */
  constructor(request: PageRequest, tables: TableLookup, isScan: boolean) {
    this.#request = request;
    this.#tables = tables;
    const { condition, projection } = bindTrusted(request.clauses, "FilterExpression");
    this.#filter = condition && { condition, picker: new PathPicker(condition.paths) };
    this.#project = projection && jsonProjector(projection);
    this.#isAlwaysSliced = isScan || (condition ?? projection) !== undefined;
  }

  /** Adds the rows from position `from` on. If the time slice runs out, returns the position to go on from. */
  addBatch(batch: Batch, slice: TimeSlice, from = 0): number | undefined {
    while (from < batch.rows.length && this.lastKey === undefined) {
      const isSliced = this.#isAlwaysSliced || this.bytes + this.fetchedBytes > UNSLICED_BYTES;
      if (isSliced && slice.isUsedUp) return from;
      from = isSliced ? slice.measure(() => this.#addStep(batch, from)) : this.#addStep(batch, from);
    }
    return undefined;
  }

  /** Copies what the page has kept of its rows, so that the cache can have their memory back. */
  detach(): void {
    const items = this.items.splice(this.#detachedCount);
    if (items.length > 0) this.items.push(...copyOfPage({ ...(this as Page), items }).items);
    this.#detachedCount = this.items.length;
    this.previousKey &&= Buffer.from(this.previousKey);
    this.lastKey &&= Buffer.from(this.lastKey);
  }

  /** Returns the position of the next row. */
  #addStep({ rows, items, remembers }: Batch, from: number): number {
    const workMax = this.work + STEP_WORK;
    for (let bytes = 0; from < rows.length && bytes < STEP_BYTES && this.work < workMax; from++) {
      this.#addWithinBudget(rows[from]!, items[from], remembers);
      if (this.lastKey !== undefined) break;
      bytes += expandedLengthOf(items[from]?.value);
    }
    return from;
  }

  /**
   * Like `#add`, but if the row exceeds the work budget, ends the page just before it. Throws only if that row is the
   * first in the page.
   */
  #addWithinBudget(row: Row, item: Row | undefined, remembers: boolean): void {
    const { scannedCount, bytes, fetchedBytes } = this;
    try {
      this.#add(row, item, remembers);
      this.previousKey = row.key;
    } catch (error) {
      if (!(error instanceof WorkExceededError) || this.previousKey === undefined) throw error;
      Object.assign(this, { scannedCount, bytes, fetchedBytes, lastKey: this.previousKey });
    }
  }

  /** Adds a row and its item. Sets `lastKey` if the page has reached a limit. */
  #add(row: Row, item: Row | undefined, remembers: boolean): void {
    this.scannedCount++;
    this.bytes += sizeOfStored(row.value);
    if (item !== undefined) {
      if (this.#request.fetchItems) this.fetchedBytes += sizeOfStored(item.value);
      if (this.#request.countOnly && this.#filter === undefined) this.count++;
      else this.#evaluate(jsonOfRow(this.#tables, item.key, item.value, remembers));
    }
    const { bytesMax } = this.#request;
    const isLast =
      this.scannedCount === this.#request.limit ||
      this.work >= (this.#request.workMax ?? REQUEST_WORK_MAX) ||
      this.bytes + this.fetchedBytes >= bytesMax ||
      this.#itemBytes >= READ_BYTES_MAX;
    if (isLast) this.lastKey = row.key;
  }

  #evaluate(json: Uint8Array): void {
    if (this.#filter !== undefined) {
      const { condition, picker } = this.#filter;
      const budget = new WorkBudget(json.length);
      const isMatch = evaluateCondition(condition, decodeItem(picker.pick(json)), budget);
      this.work += Math.ceil(budget.spent);
      if (!isMatch) return;
    }
    this.count++;
    if (this.#request.countOnly) return;
    const shown = this.#project?.(json) ?? json;
    this.items.push(shown);
    this.#itemBytes += shown.length;
  }
}
