/** The write that carries out what a transaction has prepared for one item. */
import { NO_CLAUSES } from "../commands/clauses.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { tableIdOfItemKey } from "../records/record-key.js";
import { jsonOfStored, sizeOfStored } from "../records/stored-item.js";
import { openItem, unlessUnreadable } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";

/** Without `row`, the item is deleted. Undefined: this node cannot open the row (E8). */
export function preparedWrite(
  key: Uint8Array,
  row: Uint8Array | undefined,
  tables: TableLookup,
): ItemWriteCommand | undefined {
  const common = { key, returns: "NONE", failsWithItem: false, clauses: NO_CLAUSES } as const;
  if (row === undefined) return { kind: "delete", ...common };
  const table = tables.byId(tableIdOfItemKey(key));
  // A table that is unknown or dropped takes no write, so its keys are not needed.
  const isUsable = table !== undefined && table.deletedAtMs === undefined;
  const stored = isUsable ? unlessUnreadable(() => openItem(table, key, row)) : row;
  return stored && { kind: "put", ...common, size: sizeOfStored(stored), json: jsonOfStored(stored) };
}
