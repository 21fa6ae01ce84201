/**
 * The commands that schema changes and index repairs send to partitions.
 *
 *     adopt  code, table id, revision
 *     fill   code, table id, attachment, purpose, item count, (item key, key of a row as seen or nothing) …
 *
 * The answer to `fill`:
 *
 *     filled      0, item count, position of the entry
 *     paused      1
 *     notAdopted  2
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { decodePosition, encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";
import { WriteCode } from "./codes.js";

/** The partition is to feed what its proposer's catalog says, which must have this revision of the attachments (X1). */
export interface AdoptCommand {
  readonly kind: "adopt";
  readonly tableId: number;
  readonly revision: number;
}

/**
 * `page`: the next items of a backfill, whose progress the partition keeps. `lastPage`: there are none after them. `repair`:
 * any items, again.
 */
const PURPOSES = ["page", "lastPage", "repair"] as const;

export interface FilledItem {
  readonly key: Uint8Array;
  /** Of a row that somebody has found for this item: it is deleted if it is not the item's row now. */
  readonly seen?: Uint8Array | undefined;
}

/** Makes the rows that items have in an attachment, as they are at that point in the log (X9). */
export interface FillCommand {
  readonly kind: "fill";
  readonly tableId: number;
  readonly attachmentId: number;
  readonly purpose: (typeof PURPOSES)[number];
  readonly items: readonly FilledItem[];
}

export type FillResult =
  /** The first `count` items are done; the others were too many for one entry. */
  | { readonly kind: "filled"; readonly count: number; readonly position: Position }
  /** Too much waits in the partition's outbox. */
  | { readonly kind: "paused" }
  /** The partition does not feed this attachment. */
  | { readonly kind: "notAdopted" };

const NO_BYTES = new Uint8Array(0);
const RESULTS = ["filled", "paused", "notAdopted"] as const;

export function encodeAdopt({ tableId, revision }: AdoptCommand): Uint8Array {
  return new ByteWriter(16).byte(WriteCode.adopt).uint32(tableId).varint(revision).finish();
}

/** Reads what follows the code. */
export function readAdopt(reader: ByteReader): AdoptCommand {
  return { kind: "adopt", tableId: reader.uint32(), revision: reader.varint() };
}

export function encodeFill({ tableId, attachmentId, purpose, items }: FillCommand): Uint8Array {
  const writer = new ByteWriter(16 + 64 * items.length)
    .byte(WriteCode.fill)
    .uint32(tableId)
    .varint(attachmentId)
    .byte(PURPOSES.indexOf(purpose))
    .varint(items.length);
  for (const { key, seen } of items) writer.bytes(key).bytes(seen ?? NO_BYTES);
  return writer.finish();
}

/** Reads what follows the code. */
export function readFill(reader: ByteReader): FillCommand {
  const tableId = reader.uint32();
  const attachmentId = reader.varint();
  const purpose = PURPOSES[reader.byte()]!;
  const items = Array.from({ length: reader.varint() }, (): FilledItem => {
    const key = reader.bytes();
    const seen = reader.bytes();
    return seen.length === 0 ? { key } : { key, seen };
  });
  return { kind: "fill", tableId, attachmentId, purpose, items };
}

export function encodeFillResult(result: FillResult): Uint8Array {
  const writer = new ByteWriter(16).byte(RESULTS.indexOf(result.kind));
  if (result.kind === "filled") writer.varint(result.count).raw(encodePosition(result.position));
  return writer.finish();
}

export function decodeFillResult(bytes: Uint8Array): FillResult {
  const reader = new ByteReader(bytes);
  const kind = RESULTS[reader.byte()]!;
  if (kind !== "filled") return { kind };
  return { kind, count: reader.varint(), position: decodePosition(reader.raw(POSITION_BYTES)) };
}
