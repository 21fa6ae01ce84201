/** Keeps an unsafe recovery or an accepted loss from reusing the ids and revisions of lost tables and indexes. */
import { PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";
import {
  countOf,
  encodeCount,
  type SystemChange,
  type SystemGroup,
  type SystemRecord,
} from "../../replication/system-group/system-group.js";
import { derivedDataOf, skipDerivedIds } from "./derived-data.js";
import { decodeTable, encodeTable, TABLE_ID_KEY, TABLE_PREFIX } from "./table-record.js";

/**
 * Number of table ids to skip after an unsafe recovery. It exceeds the number of tables that the lost log entries could
 * have created.
 */
const TABLE_IDS_SKIPPED = 10_000;
/**
 * Number of revisions to skip after an unsafe recovery. It exceeds the number of changes that the lost entries could
 * have made to one table.
 */
const REVISIONS_SKIPPED = 10_000;
/** Half of a command's size limit, which leaves room for the topology. Most catalogs fit in one batch. */
const BATCH_BYTES = PAYLOAD_BYTES_MAX / 2;
/** Holds a lineage's id and the key of the next table. */
const PROGRESS_KEY = "lost-numbers";

/**
 * Returns the changes that advance the id counters and table revisions after the system group's log has lost entries.
 * Ids are skipped because reusing one would give a new table or index the rows of a lost one. Revisions are skipped
 * because a partition that adopted a lost revision would otherwise wait for the catalog to catch up, instead of
 * adopting the current list. `more` skips further. The first change is that of the table ids.
 */
export function skipLostNumbers(
  group: Pick<SystemGroup, "get" | "list">,
  more = { tableIds: 0, revisionMin: 0 },
): SystemChange[] {
  const tables = group.list(TABLE_PREFIX).map((record) => skipInTable(record, more.revisionMin));
  return [skipTableIds(group, more.tableIds), ...tables];
}

/**
 * Returns the next batch of `skipLostNumbers` for the unsafe recovery that began this lineage (R33). Each batch but the last
 * records how far it got, so that any node can go on, and retries do not use up a table's ids.
 */
export function nextLostNumbers(
  group: Pick<SystemGroup, "get" | "list">,
  lineageId: string,
): { changes: SystemChange[]; isLast: boolean } {
  const stored = group.get(PROGRESS_KEY);
  const progress = { key: PROGRESS_KEY, expectedVersion: stored?.version ?? 0 };
  const [storedId, nextKey = ""] = Buffer.from(stored?.value ?? [])
    .toString()
    .split(" ");
  const hasBegun = storedId === lineageId;
  const changes = hasBegun ? [] : [skipTableIds(group, 0)];
  let bytes = 0;
  for (const record of group.list(TABLE_PREFIX)) {
    if (hasBegun && record.key < nextKey) continue;
    const change = skipInTable(record, 0);
    bytes += change.key.length + change.value!.length;
    if (bytes > BATCH_BYTES && changes.length > 0) {
      const value = Buffer.from(`${lineageId} ${record.key}`);
      return { changes: [...changes, { ...progress, value }], isLast: false };
    }
    changes.push(change);
  }
  return { changes: [...changes, progress], isLast: true };
}

function skipTableIds(group: Pick<SystemGroup, "get">, more: number): SystemChange {
  const lastId = group.get(TABLE_ID_KEY);
  const value = encodeCount(countOf(lastId?.value) + TABLE_IDS_SKIPPED + more);
  return { key: TABLE_ID_KEY, expectedVersion: lastId?.version ?? 0, value };
}

function skipInTable({ key, version, value }: SystemRecord, revisionMin: number): SystemChange {
  const table = decodeTable({ key, value });
  const revision = Math.max(table.revision, revisionMin) + REVISIONS_SKIPPED;
  const derived = { ...skipDerivedIds(derivedDataOf(table)), revision };
  return { key, expectedVersion: version, value: encodeTable({ ...table, revision, derived }) };
}
