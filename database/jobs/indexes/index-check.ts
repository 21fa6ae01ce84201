/** Compares a global index with the items in its table. */
import { compareBytes } from "../../../core/bytes.js";
import { decodeItem } from "../../../core/items/item-codec.js";
import type { PartitionId } from "../../../core/ids.js";
import type { Partitions } from "../../../replication/partitions.js";
import { NO_CLAUSES } from "../../commands/clauses.js";
import { encodeReadRequest } from "../../commands/read-request.js";
import { decodeFoundItems } from "../../commands/read-result.js";
import { addressOfGlobalIndexKey, tokenOfGlobalIndexKey } from "../../records/derived-key.js";
import { addressOfItemKey, itemKey } from "../../records/record-key.js";
import { jsonOfStored, storedItem } from "../../records/stored-item.js";
import { globalIndexRow } from "../../replica/global-indexes.js";
import type { IndexRow } from "../../replica/index-row.js";
import { plainPartitionKey, storedPartitionKey } from "../../tables/partition-key.js";
import type { GlobalIndex } from "../../tables/derived-data.js";
import type { TableDefinition } from "../../tables/table-definition.js";

/** An item and an index row that do not match, both in stored form. */
export interface Difference {
  /** The key that was checked, either an item key or a row key. */
  readonly key: Uint8Array;
  readonly item: Uint8Array | undefined;
  readonly row: Uint8Array | undefined;
}

export class IndexCheck {
  readonly #partitions: Partitions;
  readonly #table: TableDefinition;
  readonly #index: GlobalIndex;

  constructor(partitions: Partitions, table: TableDefinition, index: GlobalIndex) {
    this.#partitions = partitions;
    this.#table = table;
    this.#index = index;
  }

  /** Checks the given items and returns those whose index row is missing or wrong. */
  async itemsWithWrongRow(itemKeys: readonly Uint8Array[]): Promise<readonly Difference[]> {
    const items = await this.#readItems(itemKeys);
    const expected = this.#rowsOf(itemKeys, items);
    const found = await this.#readRows(expected.flatMap((row) => row?.key ?? []));
    const wrong: Difference[] = [];
    let at = 0;
    for (const [i, row] of expected.entries()) {
      if (row === undefined) continue;
      const there = found[at++];
      if (!isSame(row.value, there)) wrong.push({ key: itemKeys[i]!, item: items[i], row: there });
    }
    return wrong;
  }

  /**
   * Checks the given index rows and returns those that still exist although their item is gone or now maps to a
   * different row.
   */
  async rowsWithoutItem(rowKeys: readonly Uint8Array[]): Promise<readonly Difference[]> {
    const itemKeys = rowKeys.map((key) => this.itemOf(key).key);
    const items = await this.#readItems(itemKeys);
    const expected = this.#rowsOf(itemKeys, items);
    const wrong = rowKeys
      .map((key, i) => ({ key, item: items[i], expected: expected[i]?.key }))
      .filter(({ key, expected: right }) => !isSame(key, right));
    const found = await this.#readRows(wrong.map(({ key }) => key));
    return wrong
      .map(({ key, item }, i) => ({ key, item, row: found[i] }))
      .filter(({ row }) => row !== undefined);
  }

  /** Returns the partition and key of the item that an index row was built from. */
  itemOf(rowKey: Uint8Array): { readonly source: PartitionId; readonly key: Uint8Array } {
    const { tableId, item } = addressOfGlobalIndexKey(rowKey, this.#index.sort.length);
    const { token } = storedPartitionKey(this.#table, plainPartitionKey(this.#table, item.partitionKey));
    return {
      source: this.#partitions.map.of(token),
      key: itemKey({ tableId, token, ...item }),
    };
  }

  #rowsOf(
    itemKeys: readonly Uint8Array[],
    items: readonly (Uint8Array | undefined)[],
  ): readonly (IndexRow | undefined)[] {
    return items.map((stored, i) => {
      if (stored === undefined) return undefined;
      const item = decodeItem(jsonOfStored(stored));
      return globalIndexRow(this.#table, this.#index, addressOfItemKey(itemKeys[i]!), { item, stored });
    });
  }

  async #readItems(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    return await this.#read(keys, (key) => addressOfItemKey(key).token);
  }

  async #readRows(keys: readonly Uint8Array[]): Promise<readonly (Uint8Array | undefined)[]> {
    return await this.#read(keys, tokenOfGlobalIndexKey);
  }

  /** Reads stored items or index rows from their partitions and returns them in the order of `keys`. */
  async #read(
    keys: readonly Uint8Array[],
    tokenOfKey: (key: Uint8Array) => number,
  ): Promise<readonly (Uint8Array | undefined)[]> {
    const places = new Map<PartitionId, number[]>();
    keys.forEach((key, i) => {
      const partition = this.#partitions.map.of(tokenOfKey(key));
      const there = places.get(partition);
      if (there === undefined) places.set(partition, [i]);
      else there.push(i);
    });
    const stored = new Array<Uint8Array | undefined>(keys.length).fill(undefined);
    const read = async ([partition, there]: [PartitionId, number[]]): Promise<void> => {
      // Repeat until every key has been read, because large items may not all fit in one result.
      for (let left = there; left.length > 0;) {
        const request = { kind: "get", keys: left.map((i) => keys[i]!), clauses: NO_CLAUSES } as const;
        const items = decodeFoundItems(
          await this.#partitions.read(partition, encodeReadRequest(request), { consistency: "strong" }),
        );
        for (const [j, found] of items.entries())
          stored[left[j]!] = found && storedItem(found.size, found.json);
        left = left.slice(items.length);
      }
    };
    await Promise.all(Array.from(places, read));
    return stored;
  }
}

/** Whether neither the item nor the row has changed between two reads. */
export function isUnchanged(before: Difference | undefined, now: Difference): boolean {
  return before !== undefined && isSameOrNone(before.item, now.item) && isSameOrNone(before.row, now.row);
}

function isSameOrNone(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined ? b === undefined : isSame(a, b);
}

function isSame(a: Uint8Array, b: Uint8Array | undefined): boolean {
  return b !== undefined && compareBytes(a, b) === 0;
}
