/**
 * The commands that schema changes and index repairs send to partitions.
 *
 *     adopt     code, table id, revision
 *     backfill  code, table id, index id, purpose, item count, (item key, key of an observed row or empty) …
 *
 * The result of `backfill`:
 *
 *     backfilled  0, item count, position of the entry
 *     paused      1
 *     notAdopted  2
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { decodePosition, encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";
import { WriteCode } from "./codes.js";

/**
 * Makes the partition adopt the indexes and streams in its leader's catalog, which must have reached `revision` (X1).
 */
export interface AdoptCommand {
  readonly kind: "adopt";
  readonly tableId: number;
  readonly revision: number;
}

/**
 * Why a backfill command is sent. `page` and `lastPage` carry the next and the final page of a backfill, and the
 * partition records its progress. `repair` rebuilds the rows of arbitrary items.
 */
const PURPOSES = ["page", "lastPage", "repair"] as const;

export interface BackfilledItem {
  readonly key: Uint8Array;
  /** Key of an index row that a repair found for this item. The row is deleted unless it is the item's current row. */
  readonly seen?: Uint8Array | undefined;
}

/** Builds the index rows for the given items from their state at this point in the log (X9). */
export interface BackfillCommand {
  readonly kind: "backfill";
  readonly tableId: number;
  readonly derivedId: number;
  readonly purpose: (typeof PURPOSES)[number];
  readonly items: readonly BackfilledItem[];
}

export type BackfillResult =
  /** The first `count` items were processed; the rest did not fit in the entry. */
  | { readonly kind: "backfilled"; readonly count: number; readonly position: Position }
  /** The partition's outbox is too full. */
  | { readonly kind: "paused" }
  /** The partition has not adopted this index. */
  | { readonly kind: "notAdopted" };

const NO_BYTES = new Uint8Array(0);
const RESULTS = ["backfilled", "paused", "notAdopted"] as const;

export function encodeAdopt({ tableId, revision }: AdoptCommand): Uint8Array {
  return new ByteWriter(16).byte(WriteCode.adopt).uint32(tableId).varint(revision).finish();
}

/** Decodes the fields after the command code. */
export function readAdopt(reader: ByteReader): AdoptCommand {
  return { kind: "adopt", tableId: reader.uint32(), revision: reader.varint() };
}

export function encodeBackfill({ tableId, derivedId, purpose, items }: BackfillCommand): Uint8Array {
  const writer = new ByteWriter(16 + 64 * items.length)
    .byte(WriteCode.backfill)
    .uint32(tableId)
    .varint(derivedId)
    .byte(PURPOSES.indexOf(purpose))
    .varint(items.length);
  for (const { key, seen } of items) writer.bytes(key).bytes(seen ?? NO_BYTES);
  return writer.finish();
}

/** Decodes the fields after the command code. */
export function readBackfill(reader: ByteReader): BackfillCommand {
  const tableId = reader.uint32();
  const derivedId = reader.varint();
  const purpose = PURPOSES[reader.byte()]!;
  const items = Array.from({ length: reader.count() }, (): BackfilledItem => {
    const key = reader.bytes();
    const seen = reader.bytes();
    return seen.length === 0 ? { key } : { key, seen };
  });
  return { kind: "backfill", tableId, derivedId, purpose, items };
}

export function encodeBackfillResult(result: BackfillResult): Uint8Array {
  const writer = new ByteWriter(16).byte(RESULTS.indexOf(result.kind));
  if (result.kind === "backfilled") writer.varint(result.count).raw(encodePosition(result.position));
  return writer.finish();
}

export function decodeBackfillResult(bytes: Uint8Array): BackfillResult {
  const reader = new ByteReader(bytes);
  const kind = RESULTS[reader.byte()]!;
  if (kind !== "backfilled") return { kind };
  return { kind, count: reader.varint(), position: decodePosition(reader.raw(POSITION_BYTES)) };
}
