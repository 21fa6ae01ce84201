import { validationError } from "../../../core/errors.js";
import { canonicalAttributes, canonicalItem } from "../../../core/items/item-codec.js";
import { ITEM_BYTES_MAX } from "../../../core/items/item-size.js";
import type { TimeSlice } from "../../../core/scheduler.js";
import { unlessStale, type MergedRow } from "../../commands/global-commands.js";
import { STORED_ITEM_BYTES_MAX } from "../../commands/size-limits.js";
import type { GlobalTable } from "../../global/global-table.js";
import type { LinkMembers } from "../../global/links.js";
import { mergeRows, PAGES_MAX } from "../../global/merge-rows.js";
import { checkTime, takesItems, type ReplicaMembers } from "../../global/sync.js";
import { itemKey } from "../../records/record-key.js";
import { storedItem } from "../../records/stored-item.js";
import { PAGE_ROWS_MAX } from "../../replica/queue-read.js";
import { emptyResponse, jsonResponse } from "../../responses/json-bytes.js";
import { checkIndexKeys } from "../../tables/index-keys.js";
import { MERGED_REGIONS_MAX } from "../../tables/shared-record.js";
import type { TableDefinition } from "../../tables/table-definition.js";
import { addressOfItem, addressOfKey } from "../../tables/table-key.js";
import { BOOLEAN, REQUIRED_ATTRIBUTES } from "../../validation/members.js";
import { structure } from "../../validation/shape.js";
import type { Operation, Services } from "../operation.js";
import { rawList } from "../traits.js";
import {
  addressedReplica,
  LINK_TRAITS,
  REGION_ID,
  REPLICA_MEMBERS,
  replicatePermission,
} from "./link-members.js";

interface Write {
  readonly Time: number;
  readonly Region: number;
}

/** An item with its version. For a tombstone, `Item` is only the key. */
interface VersionedRow extends Write {
  readonly Epoch?: number;
  readonly Expired?: boolean;
  readonly Deleted?: boolean;
  readonly Seen: readonly Write[];
  readonly Item: unknown;
}

interface MergeItemsRequest extends LinkMembers, ReplicaMembers {
  /** The receiver's half of the ticket (G9). */
  readonly Revision: number;
  readonly Pages: readonly (readonly VersionedRow[])[];
}

/** Has room for the largest item. It also limits the items in their stored form, in which numbers are written out. */
const REQUEST_BYTES_MAX = STORED_ITEM_BYTES_MAX + 64 * 1024;

const COUNT = { kind: "integer", javaType: "Long", min: 0 } as const;
const WRITE = { Time: { ...COUNT, required: true }, Region: REGION_ID };
const ROW = structure("VersionedRow", {
  ...WRITE,
  Epoch: COUNT,
  Expired: BOOLEAN,
  Deleted: BOOLEAN,
  Seen: {
    kind: "list",
    required: true,
    terse: true,
    lengthMax: MERGED_REGIONS_MAX,
    of: structure("Write", WRITE),
  },
  Item: REQUIRED_ATTRIBUTES,
});

/** Merges pages of another region's queue. It passes admission, but consumes no capacity. */
export const mergeItems: Operation<MergeItemsRequest> = {
  ...LINK_TRAITS,
  name: "MergeItems",
  effect: "write",
  requestBytesMax: REQUEST_BYTES_MAX,
  itemCount: ({ Pages }) => rawList(Pages).length,
  shape: structure("MergeItemsInput", {
    ...REPLICA_MEMBERS,
    Revision: { ...COUNT, required: true },
    Pages: {
      kind: "list",
      required: true,
      terse: true,
      lengthMax: PAGES_MAX,
      of: { kind: "list", terse: true, lengthMax: PAGE_ROWS_MAX, of: ROW },
    },
  }),
  permissions: replicatePermission,

  async run(request, context, services) {
    const { deadlineMs } = context;
    // The ticket may come from a node with a newer catalog.
    if (addressedReplica(request, services).table.derived.revision < request.Revision)
      await services.tables.refresh();
    const { table, sender } = addressedReplica(request, services);
    if (table.derived.revision !== request.Revision || !takesItems(table, sender.id)) return emptyResponse();

    const pages = await checkedPages(request, table, services, services.sliceOf(context));
    const failed = await unlessStale(
      mergeRows(services.regions, { table, sender, rows: pages.flat(), deadlineMs }),
    );
    return jsonResponse({
      Failures: failed && pages.map((rows) => rows.map((row) => failed.get(row)).find(Boolean) ?? ""),
    });
  },
};

/** Checks all rows like puts before any is written (G18). An item that does not fit a global index only gets no row in it (G17). */
async function checkedPages(
  { Pages }: MergeItemsRequest,
  { derived: _derived, ...table }: GlobalTable,
  { regions }: Services,
  slice: TimeSlice,
): Promise<MergedRow[][]> {
  const pages = Pages.map((): MergedRow[] => []);
  let bytes = 0;
  for (const [i, rows] of Pages.entries())
    for (const row of rows) {
      while (slice.isUsedUp) await slice.nextTurn();
      checkTime(regions, row.Time);
      const checked = slice.measure(() => checkedRow(row, table));
      bytes += checked.stored?.length ?? 0;
      if (bytes > STORED_ITEM_BYTES_MAX) throw validationError("The items are too large for one request");
      pages[i]!.push(checked);
    }
  return pages;
}

function checkedRow(
  { Time, Region, Epoch = 0, Expired = false, Deleted, Seen, Item }: VersionedRow,
  table: TableDefinition,
): MergedRow {
  const seen = Seen.map((write) => ({ region: write.Region, timeMicros: write.Time }));
  const version = { timeMicros: Time, region: Region, recoveryEpoch: Epoch, isExpired: Expired, seen };
  if (Deleted === true)
    return { key: itemKey(addressOfKey(table, canonicalAttributes(Item))), version, stored: undefined };
  if (Expired) throw validationError("Only a deleted item can be expired");
  const { item, json, size } = canonicalItem(Item);
  if (size > ITEM_BYTES_MAX) throw validationError("Item size has exceeded the maximum allowed size");
  checkIndexKeys(table, item);
  return { key: itemKey(addressOfItem(table, item)), version, stored: storedItem(size, json) };
}
