/** Serves the reads with which archives are made: a partition's clock, its change rows, and the items for a base. */
import { compareBytes, keyAfter } from "../../core/bytes.js";
import { RecordKind } from "../../core/record-kind.js";
import type { PartitionView, Row } from "../../replication/machine.js";
import type { ChangesRequest, ClockState, ItemsRequest, OpenedPage } from "../commands/change-commands.js";
import {
  CLOCK_KEY,
  decodeClock,
  isOldItemKey,
  itemKeyOfChangeKey,
  rangeOfChanges,
} from "../records/change-record.js";
import { rangeOfKind, statisticsKey, tableIdOfItemKey, type KeyRange } from "../records/record-key.js";
import { expandedLengthOf } from "../records/stored-item.js";
import { isTableLock } from "../records/table-lock.js";
import { refuseClosedTable } from "../records/table-statistics-record.js";
import { decodeLock } from "../records/transaction-record.js";
import { jsonOfRow } from "../sealing/sealed-item.js";
import type { TableLookup } from "../tables/table-catalog.js";
import { needsItems } from "../tables/table-definition.js";

/** Rows per scan. The first batch is small because an item can be large; later ones are sized from the rows seen so far. */
const BATCH_ROWS_MIN = 16;
const BATCH_ROWS_MAX = 256;

export async function readClockState(view: PartitionView): Promise<ClockState> {
  let lowestLock: number | undefined;
  for (const lock of view.locks())
    if (!isTableLock(lock)) lowestLock = Math.min(lowestLock ?? Infinity, decodeLock(lock).clock);
  const { clock, trimmed } = decodeClock(await view.get(CLOCK_KEY));
  return { clock, trimmed, lowestLock };
}

/** Omits the changes of deleted tables whose archives have ended (B11), because their keys may be gone. */
export async function readChangePage(
  request: ChangesRequest,
  view: PartitionView,
  tables: TableLookup,
): Promise<OpenedPage> {
  const { changesEnd } = decodeClock(await view.get(CLOCK_KEY));
  const range = rangeOfChanges(request.from, Math.min(request.to, changesEnd));
  const { rows, next } = await scanPage(view, range, request);
  // B8: read this after the rows, so that it reports any deletion that the scan may have run into.
  const { trimmed } = decodeClock(await view.get(CLOCK_KEY));
  const opened = rows.flatMap(({ key, value }) => {
    const itemKey = itemKeyOfChangeKey(key);
    if (isGone(tableIdOfItemKey(itemKey), tables)) return [];
    return { key, value: value.length === 0 ? value : jsonOfRow(tables, itemKey, value) };
  });
  return { rows: opened, next, trimmed };
}

/** Throws ResourceNotFoundException once the table is closed (F2). */
export async function readItemPage(
  request: ItemsRequest,
  view: PartitionView,
  tables: TableLookup,
): Promise<OpenedPage> {
  const { rows, next } = await scanPage(view, rangeOfKind(RecordKind.item, request.tableId), request);
  refuseClosedTable(await view.get(statisticsKey(request.tableId)));
  const opened = rows.map(({ key, value }) => ({ key, value: jsonOfRow(tables, key, value) }));
  return { rows: opened, next, trimmed: 0 };
}

function isGone(tableId: number, tables: TableLookup): boolean {
  const table = tables.byId(tableId);
  return table === undefined ? tables.hasIssued(tableId) : !needsItems(table);
}

/** Reads rows until they reach `bytesMax`. The two rows of a change always stay on one page. */
async function scanPage(
  view: PartitionView,
  range: KeyRange,
  { after, bytesMax }: ChangesRequest | ItemsRequest,
): Promise<Omit<OpenedPage, "trimmed">> {
  const rows: Row[] = [];
  let bytes = 0;
  let gte = after === undefined ? range.gte : keyAfter(after);
  while (compareBytes(gte, range.lt) < 0) {
    const fitting = rows.length === 0 ? 0 : Math.ceil(((bytesMax - bytes) * rows.length) / bytes) + 1;
    const limit = Math.min(Math.max(fitting, BATCH_ROWS_MIN), BATCH_ROWS_MAX);
    const batch = await view.scan({ gte, lt: range.lt, limit });
    for (const row of batch) {
      if (bytes >= bytesMax && !isOldItemKey(row.key)) return { rows, next: rows.at(-1)!.key };
      rows.push(row);
      bytes += row.key.length + expandedLengthOf(row.value);
    }
    if (batch.length < limit) break;
    gte = keyAfter(batch.at(-1)!.key);
  }
  return { rows, next: undefined };
}
