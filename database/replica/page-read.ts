/**
 * Runs one step of a Query or Scan on a partition. Reads rows in batches, filters and projects them on the replica, and
 * stops at the row or byte limit. Without a filter or projection, rows are not parsed and the result is just the stored
 * bytes concatenated.
 */
import { compareBytes, keyAfter } from "../../core/bytes.js";
import { validationError } from "../../core/errors.js";
import { RecordKind } from "../../core/record-kind.js";
import { decodeItem, encodeItem } from "../../core/items/item-codec.js";
import { REQUEST_WORK_MAX, WorkBudget, WorkExceededError } from "../../core/items/work-budget.js";
import type { CachedView, PartitionView, Range, Row } from "../../replication/machine.js";
import { isInOneCollection } from "../../core/items/key-layout.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { bindTrusted, type BoundClauses } from "../commands/clauses.js";
import type { PageRequest } from "../commands/read-request.js";
import type { Page } from "../commands/read-result.js";
import { READ_BYTES_MAX } from "../commands/size-limits.js";
import { evaluateCondition, project } from "../expressions/expressions.js";
import { indexOfGlobalIndexKey } from "../records/derived-key.js";
import { CACHED_KEYS } from "../records/cached-keys.js";
import { addressOfLocalIndexKey, itemKey, statisticsKey, tableIdOfItemKey } from "../records/record-key.js";
import { sizeOfStored } from "../records/stored-item.js";
import { readDerivedList, refuseClosedTable } from "../records/table-statistics-record.js";
import { jsonOfRow } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { UNSLICED_BYTES } from "./item-read.js";

/** Size of the first batch if the page has no row limit, so that a short Query takes only one small read. */
const BATCH_ROWS_FIRST = 32;
/** The same with a row limit. The size of the rows is not known yet, and each can be 400 KB. */
const BATCH_ROWS_FIRST_LIMITED = 100;
const BATCH_ROWS_MIN = 8;
const BATCH_ROWS_MAX = 256;

export async function readPage(
  request: PageRequest,
  view: PartitionView,
  tables: TableLookup,
  slice: TimeSlice,
): Promise<Page> {
  const page = new PageBuilder(request, tables, slice);
  while (page.next !== undefined) {
    const rows = await view.scan(page.next);
    const keys = request.fetchItems ? itemKeysOf(rows) : undefined;
    const items = keys === undefined ? rows : rowsOf(keys, await view.getMany(keys));
    for (let from = page.addBatch(rows, items); from !== undefined; from = page.addBatch(rows, items, from))
      await slice.nextTurn();
  }
  refuseDeletedSource(request, await view.get(statisticsKey(tableIdOfItemKey(request.gte))));
  return page;
}

/** Serves a page from the cache. Returns undefined if part of it is not cached or the time slice is used up. */
export function readCachedPage(
  request: PageRequest,
  view: CachedView,
  tables: TableLookup,
  slice: TimeSlice,
): Page | undefined {
  const page = new PageBuilder(request, tables, slice);
  while (page.next !== undefined) {
    const rows = view.scan(page.next);
    if (rows === undefined) return undefined;
    const items = request.fetchItems ? cachedRows(itemKeysOf(rows), view) : rows;
    if (items === undefined || page.addBatch(rows, items) !== undefined) return undefined;
  }
  const records = view.getMany([statisticsKey(tableIdOfItemKey(request.gte))]);
  if (records === undefined) return undefined;
  refuseDeletedSource(request, records[0]);
  return page;
}

/** Throws CoveyError if the table or global index was deleted, since the page may then be missing rows (F2). */
export function refuseDeletedSource({ gte }: Pick<PageRequest, "gte">, record: Uint8Array | undefined): void {
  refuseClosedTable(record);
  if (gte[0] !== RecordKind.globalIndex) return;
  const list = readDerivedList(record);
  const id = indexOfGlobalIndexKey(gte);
  // An id above `lastId` has not been deleted: it belongs to a new index that this replica has not adopted yet.
  if (list !== undefined && id <= list.lastId && !list.numbers.includes(id))
    throw validationError("The table does not have the specified index");
}

/** Returns the keys of the items that local index entries point to. */
function itemKeysOf(entries: readonly Row[]): Uint8Array[] {
  return entries.map(({ key }) => itemKey(addressOfLocalIndexKey(key)));
}

function cachedRows(keys: readonly Uint8Array[], view: CachedView): (Row | undefined)[] | undefined {
  const values = view.getMany(keys);
  return values && rowsOf(keys, values);
}

function rowsOf(
  keys: readonly Uint8Array[],
  values: readonly (Uint8Array | undefined)[],
): (Row | undefined)[] {
  return values.map((value, i) => value && { key: keys[i]!, value });
}

class PageBuilder implements Page {
  readonly #request: PageRequest;
  readonly #tables: TableLookup;
  readonly #bound: BoundClauses;
  readonly #slice: TimeSlice;
  /** Whether rows must be parsed, for a filter or a projection. */
  readonly #parses: boolean;
  #previousKey: Uint8Array | undefined;
  /** False for a Scan, whose rows must not evict others from the cache. */
  readonly #isQuery: boolean;
  /** Total size of the JSON in `items`. */
  #itemBytes = 0;
  /** The batch to read next; undefined when the page is complete. */
  next: Range | undefined;
  readonly items: Uint8Array[] = [];
  count = 0;
  scannedCount = 0;
  bytes = 0;
  fetchedBytes = 0;
  work = 0;
  lastKey: Uint8Array | undefined;

  constructor(request: PageRequest, tables: TableLookup, slice: TimeSlice) {
    this.#tables = tables;
    this.#request = request;
    this.#bound = bindTrusted(request.clauses, "FilterExpression");
    this.#slice = slice;
    this.#parses = (this.#bound.condition ?? this.#bound.projection) !== undefined;
    this.#isQuery = isInOneCollection(CACHED_KEYS, request);
    this.next = this.#batch(request.gte, request.lt);
  }

  /**
   * Adds a batch of rows, read from the range `next`, to the page. `items[i]` is the item for `rows[i]`, or undefined
   * if the item was deleted after its index entry was read. If the time slice runs out, returns the position to pass as
   * `from` in the next call.
   */
  addBatch(rows: readonly Row[], items: readonly (Row | undefined)[], from = 0): number | undefined {
    const { gte, lt, limit } = this.next!;
    let isLast = false;
    for (let i = from; i < rows.length && !isLast; i++) {
      const isSliced = this.#parses || this.bytes + this.fetchedBytes > UNSLICED_BYTES;
      if (isSliced && this.#slice.isUsedUp) return i;
      isLast = isSliced ? this.#addInSlice(rows[i]!, items[i]) : this.#addWithinBudget(rows[i]!, items[i]);
    }
    this.next = undefined;
    if (isLast || rows.length < limit) return undefined;
    const last = rows[rows.length - 1]!.key;
    this.next = this.#request.reverse ? this.#batch(gte, last) : this.#batch(keyAfter(last), lt);
    return undefined;
  }

  #batch(gte: Uint8Array, lt: Uint8Array): Range | undefined {
    if (compareBytes(gte, lt) >= 0) return undefined;
    return { gte, lt, reverse: this.#request.reverse, limit: this.#batchRows() };
  }

  /** Returns the size of the next batch: an estimate of how many rows still fit in the page. */
  #batchRows(): number {
    const { limit, bytesMax } = this.#request;
    if (this.scannedCount === 0)
      return limit === 0 ? BATCH_ROWS_FIRST : Math.min(limit, BATCH_ROWS_FIRST_LIMITED);
    const rows = Math.ceil(((bytesMax - this.bytes) * this.scannedCount) / this.bytes) + 1;
    const bounded = Math.min(Math.max(rows, BATCH_ROWS_MIN), BATCH_ROWS_MAX);
    return limit === 0 ? bounded : Math.min(limit - this.scannedCount, bounded);
  }

  #addInSlice(row: Row, item: Row | undefined): boolean {
    return this.#slice.measure(() => this.#addWithinBudget(row, item));
  }

  /**
   * Like `#add`, but if the row exceeds the work budget, ends the page just before it. Throws only if that row is the
   * first in the page.
   */
  #addWithinBudget(row: Row, item: Row | undefined): boolean {
    const { scannedCount, bytes, fetchedBytes } = this;
    try {
      const isLast = this.#add(row, item);
      this.#previousKey = row.key;
      return isLast;
    } catch (error) {
      if (!(error instanceof WorkExceededError) || this.#previousKey === undefined) throw error;
      Object.assign(this, { scannedCount, bytes, fetchedBytes, lastKey: this.#previousKey });
      return true;
    }
  }

  /** Adds a row and its item. Returns true if the page has reached a limit. */
  #add(row: Row, item: Row | undefined): boolean {
    this.scannedCount++;
    this.bytes += sizeOfStored(row.value);
    if (item !== undefined) {
      if (this.#request.fetchItems) this.fetchedBytes += sizeOfStored(item.value);
      if (this.#request.countOnly && this.#bound.condition === undefined) this.count++;
      else this.#evaluate(jsonOfRow(this.#tables, item.key, item.value, this.#isQuery));
    }
    const { bytesMax } = this.#request;
    const isLast =
      this.scannedCount === this.#request.limit ||
      this.work >= (this.#request.workMax ?? REQUEST_WORK_MAX) ||
      this.bytes + this.fetchedBytes >= bytesMax ||
      this.#itemBytes >= READ_BYTES_MAX;
    if (isLast) this.lastKey = row.key;
    return isLast;
  }

  #evaluate(json: Uint8Array): void {
    if (!this.#parses) return this.#keep(json);
    const { condition, projection } = this.#bound;
    const item = decodeItem(json);
    if (condition !== undefined) {
      const budget = new WorkBudget(json.length);
      const isMatch = evaluateCondition(condition, item, budget);
      this.work += Math.ceil(budget.spent);
      if (!isMatch) return;
    }
    this.#keep(
      projection === undefined || this.#request.countOnly ? json : encodeItem(project(projection, item)),
    );
  }

  #keep(json: Uint8Array): void {
    this.count++;
    if (this.#request.countOnly) return;
    this.items.push(json);
    this.#itemBytes += json.length;
  }
}
