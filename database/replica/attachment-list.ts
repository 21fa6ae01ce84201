/**
 * Which attachments a write feeds (X1). The partition's own record decides, because the proposer's catalog may be old: a new
 * index would be forgotten, and its old rows would stay for ever.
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
  /** The entry adopts what the proposer knows. */
  readonly adopts: AttachmentList | undefined;
}

/** What the partition adopts from a catalog that has `table`. */
export function attachmentListOf(table: TableDefinition): AttachmentList {
  const attachments = attachmentsOf(table);
  const { revision, lastId } = attachments;
  return { revision, lastId, numbers: numbersOf(openAttachments(attachments)) };
}

/**
 * `record` is the table's statistics record, of a table that is not closed. `undefined`: nothing is fed. "outdated": this node's
 * catalog is older than the record, so it does not know what it would have to feed.
 *
 * A partition adopts what the proposer knows with its first entry for the table, and again when it had adopted something
 * newer, as the catalog says, and has lost that with the end of its log. A stream would lack what is written until the repair.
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

/** Asked for with every write to the table. */
function openOf(attachments: Attachments): FedAttachments {
  let open = OPEN.get(attachments);
  if (open === undefined) OPEN.set(attachments, (open = openAttachments(attachments)));
  return open;
}
