/**
 * The rows that a global table keeps in each partition. `derived-key.ts` has their keys.
 *
 *     version  position(10), deleted, time, region, recovery epoch, expired, count, (region, time) …
 *     queue    item bytes, time, source, pass
 *     cursor   pass, sent, complete
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { Epoch } from "../../core/ids.js";
import { decodePosition, encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";

/** Orders the writes of one item across regions (G1). */
export interface Version {
  readonly timeMicros: number;
  /** The id of the region that made the write. */
  readonly region: number;
  readonly recoveryEpoch: Epoch;
  /** Set in the tombstone that TTL leaves for the item with the otherwise same version (G3). */
  readonly isExpired: boolean;
  /** The latest write of each other region in the item's history (G6). It does not affect the order. */
  readonly seen: readonly Pick<Version, "region" | "timeMicros">[];
}

export interface VersionRow extends Version {
  /** Locates the item's queue row. */
  readonly position: Position;
  /** True in a tombstone. */
  readonly isDeleted: boolean;
}

/** Holds enough data to size a page and to find tombstones without reading other rows. */
export interface QueueRow {
  /** The stored size of the item, or 0 for a tombstone. */
  readonly itemBytes: number;
  /** When the row was written, or its version's time if that is later. The tombstone of an expired item is much newer than its version. */
  readonly timeMicros: number;
  /** The region that sent the version, or 0 if it was written here. It counts only in this `pass` (G8). */
  readonly source: number;
  readonly pass: number;
}

/** How far a region has received a queue (G7). Both are queue keys, or empty at the start. */
export interface Cursor {
  /** The region has every row that is now at or before this key. */
  readonly sent: Uint8Array;
  /** The region has every item at least as it was when the queue ended at this key. */
  readonly complete: Uint8Array;
}

export const QUEUE_START: Uint8Array = new Uint8Array(0);
export const NO_CURSOR: Cursor = { sent: QUEUE_START, complete: QUEUE_START };

/** No region has this id. Its cursor is the key up to which the queue has no tombstones. */
export const COLLECTOR = 0;

/** Negative if `a` loses to `b`, 0 if they are the same, and positive if `a` wins. */
export function compareVersions(a: Version, b: Version): number {
  return (
    a.timeMicros - b.timeMicros ||
    a.region - b.region ||
    a.recoveryEpoch - b.recoveryEpoch ||
    Number(a.isExpired) - Number(b.isExpired)
  );
}

export function writeVersion(writer: ByteWriter, version: Version): ByteWriter {
  writer.varint(version.timeMicros).uint48(version.region).varint(version.recoveryEpoch);
  writer.byte(Number(version.isExpired)).varint(version.seen.length);
  for (const { region, timeMicros } of version.seen) writer.uint48(region).varint(timeMicros);
  return writer;
}

export function readVersion(reader: ByteReader): Version {
  return {
    timeMicros: reader.varint(),
    region: reader.uint48(),
    recoveryEpoch: reader.varint(),
    isExpired: reader.byte() === 1,
    seen: Array.from({ length: reader.count() }, () => ({
      region: reader.uint48(),
      timeMicros: reader.varint(),
    })),
  };
}

export function encodeVersionRow(version: Version, position: Position, isDeleted: boolean): Uint8Array {
  return writeVersion(
    new ByteWriter(64).raw(encodePosition(position)).byte(Number(isDeleted)),
    version,
  ).finish();
}

export function decodeVersionRow(bytes: Uint8Array): VersionRow {
  const reader = new ByteReader(bytes);
  return {
    position: decodePosition(reader.raw(POSITION_BYTES)),
    isDeleted: reader.byte() === 1,
    ...readVersion(reader),
  };
}

export function encodeQueueRow({ itemBytes, timeMicros, source, pass }: QueueRow): Uint8Array {
  return new ByteWriter(32).varint(itemBytes).varint(timeMicros).varint(source).varint(pass).finish();
}

export function decodeQueueRow(bytes: Uint8Array): QueueRow {
  const reader = new ByteReader(bytes);
  return {
    itemBytes: reader.varint(),
    timeMicros: reader.varint(),
    source: reader.varint(),
    pass: reader.varint(),
  };
}

export function encodeCursor({ sent, complete }: Cursor, pass: number): Uint8Array {
  return new ByteWriter(128).varint(pass).bytes(sent).bytes(complete).finish();
}

/** A cursor from another pass counts as none (G13). */
export function decodeCursor(bytes: Uint8Array | undefined, pass: number): Cursor {
  const reader = bytes && new ByteReader(bytes);
  return reader?.varint() === pass ? { sent: reader.bytes(), complete: reader.bytes() } : NO_CURSOR;
}
