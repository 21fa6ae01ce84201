/** Turns a record of a bulk load's input into a put. */
import type { CanonicalItem } from "../../../core/items/item-codec.js";
import type { ParsedRecord } from "../../backup/formats/import-lines.js";
import type { BulkLoadState } from "../../backup/records/load-jobs.js";
import { encodeItemCommand } from "../../commands/item-command.js";
import { STORED_ITEM_BYTES_MAX } from "../../commands/size-limits.js";
import { itemKey, type ItemAddress } from "../../records/record-key.js";
import { sizeOfStored, storedItem } from "../../records/stored-item.js";
import { globalIndexRow } from "../../replica/global-indexes.js";
import type { IndexedItem } from "../../replica/index-row.js";
import { localIndexChanges } from "../../replica/local-indexes.js";
import { derivedDataOf, isVectorIndex } from "../../tables/derived-data.js";
import { checkIndexKeys, withoutGlobalIndexes } from "../../tables/index-keys.js";
import { indexCountOf, type TableDefinition } from "../../tables/table-definition.js";
import { InvalidInput } from "../../../core/formats/invalid-input.js";
import { addressOfItem } from "../../tables/table-key.js";
import { bindRequestClauses, type ExpressionMembers } from "../../validation/request-clauses.js";
import { COMMAND_PUTS_MAX, type BatchPut } from "./batch-sender.js";

const MEMBERS = ["Item", "ConditionExpression", "ExpressionAttributeNames", "ExpressionAttributeValues"];
/** Binding cannot be paused, and takes time for each JSON value of the placeholders. */
const PLACEHOLDER_VALUES_MAX = 20_000;

export interface BulkPut extends BatchPut {
  readonly indexBytes: BulkLoadState["indexBytes"];
}

/**
 * Throws InvalidInput or CoveyError. Global indexes can come and go, so only partitions check their keys: every attempt must
 * find the same records valid (B25).
 */
export function putOf(
  record: ParsedRecord,
  { item, json, size }: CanonicalItem,
  number: number,
  table: TableDefinition,
): BulkPut {
  // Ignoring a misspelled condition would replace the item that it should protect.
  if (Object.keys(record).some((name) => !MEMBERS.includes(name)))
    throw new InvalidInput(`A record can have only the members ${MEMBERS.join(", ")}`);
  if (record["ConditionExpression"] !== undefined && typeof record["ConditionExpression"] !== "string")
    throw new InvalidInput("ConditionExpression is not a string");

  if (![record["ExpressionAttributeNames"], record["ExpressionAttributeValues"]].every(isMapOrAbsent))
    throw new InvalidInput("ExpressionAttributeNames and ExpressionAttributeValues must be maps");
  if (record["ConditionExpression"] !== undefined) checkPlaceholderSize(record);
  const address = addressOfItem(table, item);
  checkIndexKeys(withoutGlobalIndexes(table), item);

  const { clauses } = bindRequestClauses(record as ExpressionMembers);
  const key = itemKey(address);
  const command = encodeItemCommand(
    {
      kind: "put",
      key,
      returns: "NONE",
      failsWithItem: false,
      clauses,
      size,
      json,
      sharedBy: COMMAND_PUTS_MAX,
    },
    table.keyring?.lookup,
  );
  if (command.length > 2 * STORED_ITEM_BYTES_MAX)
    throw new InvalidInput("ExpressionAttributeValues is too large");
  const indexBytes =
    indexCountOf(table) === 0 ? [] : indexBytesOf(table, address, { item, stored: storedItem(size, json) });
  return { number, key, size, command, indexBytes };
}

function checkPlaceholderSize(record: ParsedRecord): void {
  const pending = [record["ExpressionAttributeNames"], record["ExpressionAttributeValues"]];
  for (let count = 0; pending.length > 0;) {
    const value = pending.pop();
    if (typeof value !== "object" || value === null) continue;
    const members: unknown[] = Array.isArray(value) ? value : Object.values(value);
    if ((count += members.length) > PLACEHOLDER_VALUES_MAX)
      throw new InvalidInput(
        `ExpressionAttributeNames and ExpressionAttributeValues have more than ${PLACEHOLDER_VALUES_MAX} JSON values`,
      );
    pending.push(...members);
  }
}

function isMapOrAbsent(value: unknown): boolean {
  return value === undefined || (typeof value === "object" && !Array.isArray(value));
}

/** Returns the size of the item's row in each index that has one. */
function indexBytesOf(
  table: TableDefinition,
  address: ItemAddress,
  item: IndexedItem,
): BulkPut["indexBytes"] {
  const sizes: BulkPut["indexBytes"] = [];
  for (const { indexId, bytes } of localIndexChanges(table, address, undefined, item).stats)
    sizes.push({ kind: "local", name: table.localIndexes.find(({ id }) => id === indexId)!.name, bytes });
  for (const index of derivedDataOf(table).globalIndexes) {
    const row = globalIndexRow(table, index, address, item);
    const kind = isVectorIndex(index) ? "vector" : "global";
    if (row !== undefined) sizes.push({ kind, name: index.name, bytes: sizeOfStored(row.value) });
  }
  return sizes;
}
