/**
 * Determines which indexes and streams a write must update (X1). The partition's own record is authoritative, because a
 * leader with a stale catalog would skip a new index and leave outdated rows in it forever.
 */
import {
  attachmentsOf,
  numbersOf,
  openAttachments,
  type Attachments,
  type FedAttachments,
} from "../tables/attachments.js";
import { readAttachmentList, type AttachmentList } from "../records/table-statistics-record.js";
import type { TableDefinition } from "../tables/table-definition.js";

export interface AdoptedAttachments {
  readonly fed: FedAttachments;
  /** Set if this entry must also adopt the list from the leader's catalog. */
  readonly adopts: AttachmentList | undefined;
}

/** Returns the list that a partition would adopt for this table definition. */
export function attachmentListOf(table: TableDefinition): AttachmentList {
  const attachments = attachmentsOf(table);
  const { revision, lastId } = attachments;
  return { revision, lastId, numbers: numbersOf(openAttachments(attachments)) };
}

/**
 * Returns the indexes and streams that a write must update, or `undefined` if there are none. Returns "outdated" if
 * this node's catalog is older than the partition's record and so may be missing some. `record` is the table's
 * statistics record; the table must not be closed.
 *
 * A partition adopts the leader's list with its first entry for the table. It does so again if the catalog shows that
 * it had adopted a newer list, which an unsafe recovery has since rolled back. Otherwise a stream would miss every
 * write until the repair.
 */
export function adoptedAttachments(
  record: Uint8Array | undefined,
  table: TableDefinition,
): AdoptedAttachments | "outdated" | undefined {
  const list = readAttachmentList(record);
  if (table.attachments !== undefined) {
    const { adopted = 0 } = table.attachments;
    if (record === undefined || (list?.revision ?? 0) < adopted)
      return { fed: openOf(table.attachments), adopts: attachmentListOf(table) };
  }
  if (list === undefined) return undefined;
  const known = attachmentsOf(table);
  if (known.revision < list.revision) return "outdated";
  if (list.numbers.length === 0) return undefined;
  if (known.revision === list.revision) return { fed: openOf(known), adopts: undefined };
  const isFed = ({ id }: { readonly id: number }): boolean => list.numbers.includes(id);
  const { globalIndexes, streams, expiry } = known;
  return {
    fed: {
      globalIndexes: globalIndexes.filter(isFed),
      stream: streams.find(isFed),
      expiry: expiry !== undefined && isFed(expiry) ? expiry : undefined,
    },
    adopts: undefined,
  };
}

const OPEN = new WeakMap<Attachments, FedAttachments>();

/** Cached, because every write to the table calls it. */
function openOf(attachments: Attachments): FedAttachments {
  let open = OPEN.get(attachments);
  if (open === undefined) OPEN.set(attachments, (open = openAttachments(attachments)));
  return open;
}
