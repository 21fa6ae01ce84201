/** Builds the response shared by PutItem, UpdateItem and DeleteItem. */
import type { Item } from "../../core/items/attribute-value.js";
import type { Written } from "../commands/write-result.js";
import type { TableDefinition } from "../tables/table-definition.js";
import type { TableMeter } from "../tables/table-meter.js";
import { consumedCapacity, writeUnits, type ReturnConsumedCapacity } from "./capacity.js";
import { itemCollectionMetrics, type ReturnItemCollectionMetrics } from "./item-collection.js";
import { emptyResponse, jsonText, splicedResponse } from "./json-bytes.js";

/** Request members that ask for extra data in the response. */
export interface WriteResponseMembers {
  readonly ReturnConsumedCapacity?: ReturnConsumedCapacity;
  readonly ReturnItemCollectionMetrics?: ReturnItemCollectionMetrics;
}

export function itemWriteResponse(
  asked: WriteResponseMembers,
  table: TableDefinition,
  key: Item,
  written: Written,
  meter: TableMeter,
): Uint8Array {
  const consumption = { table, tableUnits: writtenUnits(written), indexUnits: written.indexUnits };
  const capacity = consumedCapacity(asked.ReturnConsumedCapacity, consumption, meter.wrote);
  const metrics = itemCollectionMetrics(asked.ReturnItemCollectionMetrics, {
    key,
    schema: table.key,
    bytes: written.collectionBytes,
  });
  if (written.attributes === undefined && capacity === undefined && metrics === undefined)
    return emptyResponse();
  return splicedResponse([
    ["Attributes", written.attributes],
    ["ConsumedCapacity", jsonText(capacity)],
    ["ItemCollectionMetrics", jsonText(metrics)],
  ]);
}

/** Returns the write units for the item itself, based on the larger of its old and new sizes. */
export function writtenUnits(written: Written): number {
  return writeUnits(Math.max(written.oldSize ?? 0, written.newSize ?? 0));
}
