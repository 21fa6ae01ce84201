/** The stored rows that a write to one item reads. Only this file knows their order. */
import type { WriteContext } from "../../replication/machine.js";
import { CLOCK_KEY } from "../records/change-record.js";
import { versionKey } from "../records/derived-key.js";
import { addressOfItemKey, collectionKey, statisticsKey } from "../records/record-key.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { Draft } from "./draft.js";

/** The rows before the write. A row is undefined if it is not stored, or if the table does not use it. */
export interface ItemRows {
  readonly item: Uint8Array | undefined;
  readonly statistics: Uint8Array | undefined;
  /** The size of the item's collection, if the table has local indexes. */
  readonly collection: Uint8Array | undefined;
  /** The partition's clock, if the table has an archive. */
  readonly clock: Uint8Array | undefined;
  /** The item's version, if the table is global. */
  readonly version: Uint8Array | undefined;
}

export function keysOfItemWrite(itemKey: Uint8Array, table: TableDefinition): readonly Uint8Array[] {
  const keys = [itemKey, statisticsKey(table.id)];
  if (table.localIndexes.length > 0) keys.push(collectionKey(addressOfItemKey(itemKey)));
  if (table.derived?.archive !== undefined) keys.push(CLOCK_KEY);
  if (table.derived?.global !== undefined) keys.push(versionKey(table.derived.global.id, itemKey));
  return keys;
}

/** Names the values of the keys that `keysOfItemWrite` returned for the same `table`. */
export function rowsOfItemWrite(values: WriteContext["values"], table: TableDefinition): ItemRows {
  let next = 0;
  return {
    item: values[next++],
    statistics: values[next++],
    collection: table.localIndexes.length > 0 ? values[next++] : undefined,
    clock: table.derived?.archive !== undefined ? values[next++] : undefined,
    version: table.derived?.global !== undefined ? values[next] : undefined,
  };
}

/** Returns the item's rows as the earlier writes of the same log entry have left them. */
export function rowsInDraft(draft: Draft, itemKey: Uint8Array, table: TableDefinition): ItemRows {
  const values = keysOfItemWrite(itemKey, table).map((key) => draft.get(key));
  return rowsOfItemWrite(values, table);
}
