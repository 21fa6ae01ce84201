/**
 * Storage format of a stream record. It takes one or two rows, so that the new image can reuse the item's bytes
 * unchanged:
 *
 *     part 0  flags, time (6 bytes), length and key of the item, origin if any, old image if any
 *     part 1  new image
 *
 * Images are stored items (`stored-item.ts`).
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import {
  comparePositions,
  decodePosition,
  encodePosition,
  POSITION_BYTES,
  POSITION_NONE,
  type Position,
} from "../../core/position.js";

/** A record's location in a partition's stream. Records are ordered by point. */
export interface StreamPoint {
  readonly position: Position;
  /** Orders the records of a log entry that changed several items. */
  readonly number: number;
}

/** Sorts before every record. */
export const STREAM_START: StreamPoint = Object.freeze({ position: POSITION_NONE, number: 0 });
/** Sorts after every record. */
export const STREAM_END: StreamPoint = Object.freeze({
  position: Object.freeze({ recoveryEpoch: 0xffffffff, index: 2 ** 48 - 1 }),
  number: 0xffff,
});

/** Returns the point immediately after the given one. */
export function pointAfter({ position, number }: StreamPoint): StreamPoint {
  return { position, number: number + 1 };
}

export const POINT_BYTES = POSITION_BYTES + 2;

export function encodePoint({ position, number }: StreamPoint): Uint8Array {
  const bytes = Buffer.allocUnsafe(POINT_BYTES);
  bytes.set(encodePosition(position));
  bytes.writeUInt16BE(number, POSITION_BYTES);
  return bytes;
}

/** Decodes a point from the start of `bytes`. Throws RangeError if the input is too short. */
export function decodePoint(bytes: Uint8Array): StreamPoint {
  const position = decodePosition(bytes);
  return { position, number: (bytes[POSITION_BYTES]! << 8) | bytes[POSITION_BYTES + 1]! };
}

/** Negative when `a` is before `b`, 0 when they are the same, positive when `a` is after `b`. */
export function comparePoints(a: StreamPoint, b: StreamPoint): number {
  return comparePositions(a.position, b.position) || a.number - b.number;
}

const Flag = { hadOld: 1, hasNew: 2, byService: 4, oldImage: 8, origin: 16, conflict: 32 } as const;

/** Marks a change that came from another region. */
export interface Origin {
  /** The name of the region that made the write. */
  readonly region: string;
  /** Whether it replaced a write of this region that it had not seen (G6). */
  readonly conflict: boolean;
}

export interface StreamRecordHead {
  /** The storage key of the item. */
  readonly itemKey: Uint8Array;
  /** Milliseconds since the epoch: the latest time that most voters' clocks had passed at the change (X16). */
  readonly timeMs: number;
  /** Whether the item existed before and after the change. */
  readonly hadOld: boolean;
  readonly hasNew: boolean;
  /** True if the item was deleted by TTL expiry rather than by a client. */
  readonly byService: boolean;
  /** Present only if the stream includes old images. */
  readonly oldImage: Uint8Array | undefined;
  readonly origin?: Origin | undefined;
}

export function encodeStreamRecordHead(head: StreamRecordHead): Uint8Array {
  const { itemKey, timeMs, hadOld, hasNew, byService, oldImage, origin } = head;
  const flags =
    (hadOld ? Flag.hadOld : 0) |
    (hasNew ? Flag.hasNew : 0) |
    (byService ? Flag.byService : 0) |
    (oldImage ? Flag.oldImage : 0) |
    (origin ? Flag.origin : 0) |
    (origin?.conflict ? Flag.conflict : 0);
  const writer = new ByteWriter(16 + itemKey.length + (oldImage?.length ?? 0))
    .byte(flags)
    .uint48(timeMs)
    .bytes(itemKey);
  if (origin !== undefined) writer.string(origin.region);
  return (oldImage ? writer.raw(oldImage) : writer).finish();
}

/** Decodes part 0 of a record; its byte arrays alias `bytes`. */
export function decodeStreamRecordHead(bytes: Uint8Array): StreamRecordHead {
  const reader = new ByteReader(bytes);
  const flags = reader.byte();
  const timeMs = reader.uint48();
  const itemKey = reader.bytes();
  return {
    itemKey,
    timeMs,
    hadOld: (flags & Flag.hadOld) !== 0,
    hasNew: (flags & Flag.hasNew) !== 0,
    byService: (flags & Flag.byService) !== 0,
    origin:
      flags & Flag.origin ? { region: reader.string(), conflict: (flags & Flag.conflict) !== 0 } : undefined,
    oldImage: flags & Flag.oldImage ? bytes.subarray(reader.position) : undefined,
  };
}
