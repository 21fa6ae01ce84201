/** Keeps an unsafe recovery or an accepted loss from reusing the ids and revisions of lost tables and indexes. */
import {
  countOf,
  encodeCount,
  type SystemChange,
  type SystemGroup,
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
  const lastId = group.get(TABLE_ID_KEY);
  const tables = group.list(TABLE_PREFIX).map(({ key, version, value }) => {
    const table = decodeTable({ key, value });
    const revision = Math.max(table.revision, more.revisionMin) + REVISIONS_SKIPPED;
    const derived = { ...skipDerivedIds(derivedDataOf(table)), revision };
    return {
      key,
      expectedVersion: version,
      value: encodeTable({ ...table, revision, derived }),
    };
  });
  const value = encodeCount(countOf(lastId?.value) + TABLE_IDS_SKIPPED + more.tableIds);
  return [{ key: TABLE_ID_KEY, expectedVersion: lastId?.version ?? 0, value }, ...tables];
}
