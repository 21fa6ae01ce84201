/** Serves the reads of a global table's queue (G7 to G11, G16). */
import { compareBytes, laterKey } from "../../core/bytes.js";
import { CoveyError } from "../../core/errors.js";
import { encodeItem } from "../../core/items/item-codec.js";
import { comparePositions } from "../../core/position.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { PartitionView, Row } from "../../replication/machine.js";
import { STALE_REVISION } from "../commands/global-commands.js";
import {
  encodeQueuePage,
  encodeQueueProgress,
  encodeTombstonePage,
  type QueuePage,
  type QueueProgress,
  type QueueRequest,
  type TombstonePage,
} from "../commands/queue-request.js";
import { decodeBackfillProgress } from "../records/backfill-record.js";
import {
  addressOfQueueKey,
  backfillKey,
  cursorKey,
  rangeOfQueue,
  versionKey,
} from "../records/derived-key.js";
import { addressOfItemKey, statisticsKey } from "../records/record-key.js";
import { jsonOfStored } from "../records/stored-item.js";
import { isTableLock } from "../records/table-lock.js";
import { readDerivedList } from "../records/table-statistics-record.js";
import { decodeLock } from "../records/transaction-record.js";
import {
  decodeCursor,
  decodeQueueRow,
  decodeVersionRow,
  QUEUE_START,
  type Cursor,
  type VersionRow,
} from "../records/version-record.js";
import { openItem } from "../sealing/sealed-item.js";
import type { GlobalState } from "../tables/derived-data.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { keyItemOf } from "../tables/table-key.js";
import { globalAt } from "./global-write.js";
import { isForeign } from "./own-rows.js";

/** A page covers at most this many queue rows. */
export const PAGE_ROWS_MAX = 512;
/** Roughly the JSON of a version. */
const VERSION_BYTES = 128;
/** How often a page rereads items that change while it is read. */
const ATTEMPTS_MAX = 8;

interface Queue {
  readonly table: TableDefinition;
  readonly global: GlobalState;
  /** Includes the rows of a split's other half, so that cursors move past them. */
  readonly view: PartitionView;
  readonly cursor: Cursor;
}

interface VersionedItem {
  readonly version: VersionRow;
  /** Still sealed. Undefined for a tombstone. */
  readonly stored: Uint8Array | undefined;
}

/** Resolves to STALE_REVISION unless the partition is at the request's revision for the whole read (G9). */
export async function readQueue(
  request: QueueRequest,
  view: PartitionView,
  tables: TableLookup,
  slice: TimeSlice,
): Promise<Uint8Array> {
  const { kind, tableId, revision, region } = request;
  const found = globalAt(request, tables);
  if (found === "tooEarly") throw new CoveyError("ServiceUnavailable", "this node's catalog is out of date");
  const isCurrent = async (): Promise<boolean> =>
    readDerivedList(await view.get(statisticsKey(tableId)))?.revision === revision;
  if (found === "stale" || !(await isCurrent())) return STALE_REVISION;

  const { id, pass } = found.global;
  const queue = {
    ...found,
    view,
    cursor: decodeCursor(await view.get(cursorKey(tableId, id, region)), pass),
  };
  let result: Uint8Array;
  if (kind === "queuePage") result = encodeQueuePage(await readQueuePage(request, queue, slice));
  else if (kind === "tombstones") result = encodeTombstonePage(await readTombstones(request, queue));
  else result = encodeQueueProgress(await readProgress(queue));
  return (await isCurrent()) ? result : STALE_REVISION;
}

async function readQueuePage(
  { region, after, bytesMax = 0, takesLargeRow }: QueueRequest,
  queue: Queue,
  slice: TimeSlice,
): Promise<QueuePage> {
  const { table, global, view, cursor } = queue;
  const scanned = await scanAfter(after, queue);
  const fits = (count: number, bytes: number): boolean =>
    bytes <= bytesMax || (count === 0 && takesLargeRow === true);

  const wanted: Uint8Array[] = [];
  let [end, bytes] = [0, 0];
  for (; end < scanned.length; end++) {
    const { key, value } = scanned[end]!;
    const { itemBytes, source, pass } = decodeQueueRow(value);
    const isEcho = source === region && pass === global.pass;
    if (isEcho || isForeign(key, view.range)) continue;
    if (!fits(wanted.length, (bytes += VERSION_BYTES + (itemBytes || key.length)))) break;
    wanted.push(key);
  }

  const items = await readItems(wanted, queue);
  const rows: Uint8Array[] = [];
  bytes = 0;
  for (const key of wanted) {
    const item = items.get(key);
    if (item === undefined) continue;
    while (slice.isUsedUp) await slice.nextTurn();
    const json = slice.measure(() => rowJson(table, addressOfQueueKey(key).itemKey, item));
    // An item may have grown since the scan.
    if (!fits(rows.length, (bytes += json.length))) {
      end = scanned.findIndex((row) => row.key === key);
      break;
    }
    rows.push(json);
  }
  const last = scanned[end - 1]?.key ?? laterKey(after, cursor.sent);
  const isEnd = end === scanned.length && end < PAGE_ROWS_MAX;
  return { rows, last, isEnd, isLogged: compareBytes(cursor.complete, last) >= 0 };
}

/**
 * Reads the current item and version for each queue key, and omits collected tombstones. Reads do not use a snapshot, so a pair
 * counts only if one entry wrote both, or if the version was the same before and after the item was read (G7).
 */
async function readItems(
  keys: readonly Uint8Array[],
  { global, view }: Queue,
): Promise<ReadonlyMap<Uint8Array, VersionedItem>> {
  const items = new Map<Uint8Array, VersionedItem>();
  let left = keys.map((key) => ({ key, ...addressOfQueueKey(key) }));
  for (let attempt = 0; left.length > 0; attempt++) {
    if (attempt === ATTEMPTS_MAX)
      throw new CoveyError("ServiceUnavailable", "an item does not match its version");
    const versionKeys = left.map(({ itemKey }) => versionKey(global.id, itemKey));
    const rows = await view.getVersions([...left.map(({ itemKey }) => itemKey), ...versionKeys]);
    const together = rows.slice(left.length);
    const isPair = (i: number): boolean => rows[i]?.version === together[i]?.version;
    const afterwards = left.every((_, i) => isPair(i)) ? [] : await view.getMany(versionKeys);
    left = left.flatMap((queued, i) => {
      const row = isPair(i) ? together[i]?.value : afterwards[i];
      if (row === undefined) return [];
      const version = decodeVersionRow(row);
      const stored = version.isDeleted ? undefined : rows[i]?.value;
      const isUnchanged = isPair(i) || comparePositions(version.position, queued.position) === 0;
      if (!version.isDeleted && (stored === undefined || !isUnchanged))
        return { ...queued, position: version.position };
      items.set(queued.key, { version, stored });
      return [];
    });
  }
  return items;
}

/** `operations/regions/merge-items.ts` reads this. */
function rowJson(
  table: TableDefinition,
  itemKey: Uint8Array,
  { version, stored }: VersionedItem,
): Uint8Array {
  const head = JSON.stringify({
    Time: version.timeMicros,
    Region: version.region,
    Epoch: version.recoveryEpoch || undefined,
    Expired: version.isExpired || undefined,
    Deleted: version.isDeleted || undefined,
    Seen: version.seen.map(({ region, timeMicros }) => ({ Time: timeMicros, Region: region })),
  });
  const item =
    stored === undefined
      ? encodeItem(keyItemOf(table, addressOfItemKey(itemKey)))
      : jsonOfStored(openItem(table, itemKey, stored));
  return Buffer.concat([Buffer.from(`${head.slice(0, -1)},"Item":`), item, Buffer.from("}")]);
}

async function readProgress({ table, global, view, cursor }: Queue): Promise<QueueProgress> {
  const { completeAt } = decodeBackfillProgress(await view.get(backfillKey(table.id, global.id)));
  const locks = view
    .locks()
    .flatMap((lock) => (isTableLock(lock) ? [] : decodeLock(lock).index))
    .sort((a, b) => a - b);
  const [head] = await view.scan({
    ...rangeOfQueue(table.id, global.id, QUEUE_START),
    reverse: true,
    limit: 1,
  });
  return {
    ...cursor,
    head: head?.key ?? QUEUE_START,
    isBackfilled: completeAt !== undefined,
    oldestLock: locks[0] ?? 0,
    newestLock: locks.at(-1) ?? 0,
  };
}

async function readTombstones({ after }: QueueRequest, queue: Queue): Promise<TombstonePage> {
  const rows = await scanAfter(after, queue);
  const tombstones = rows.flatMap(({ key, value }) => {
    const { itemBytes, timeMicros } = decodeQueueRow(value);
    return itemBytes > 0 || isForeign(key, queue.view.range) ? [] : { key, timeMicros };
  });
  return { tombstones, last: rows.at(-1)?.key ?? after ?? QUEUE_START, isEnd: rows.length < PAGE_ROWS_MAX };
}

function scanAfter(after: Uint8Array | undefined, { table, global, view, cursor }: Queue): Promise<Row[]> {
  return view.scan({
    ...rangeOfQueue(table.id, global.id, laterKey(after, cursor.sent)),
    limit: PAGE_ROWS_MAX,
  });
}
