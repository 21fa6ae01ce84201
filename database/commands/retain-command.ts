/**
 * Deletes a stream's expired records in one partition.
 *
 *     code, table id, stream id, up to (12 bytes), newest (6 bytes), 1 for the whole stream or 0
 *
 * The result is 1 if the records were deleted, or 0 if it is too early to delete them.
 */
import { ByteWriter, type ByteReader } from "../../core/byte-writer.js";
import { decodePoint, encodePoint, POINT_BYTES, type StreamPoint } from "../records/stream-record.js";
import { WriteCode } from "./codes.js";

export interface RetainCommand {
  readonly kind: "retain";
  readonly tableId: number;
  readonly streamId: number;
  /** The first record to keep. */
  readonly upTo: StreamPoint;
  /** Upper bound on the timestamps of the records before `upTo`, in milliseconds since the epoch. */
  readonly newestMs: number;
  /** True if the stream is disabled and about to be removed from the catalog. */
  readonly isWhole: boolean;
}

export function encodeRetain(command: RetainCommand): Uint8Array {
  return new ByteWriter(32)
    .byte(WriteCode.retain)
    .uint32(command.tableId)
    .uint16(command.streamId)
    .raw(encodePoint(command.upTo))
    .uint48(command.newestMs)
    .byte(command.isWhole ? 1 : 0)
    .finish();
}

/** Decodes the fields after the command code. */
export function readRetain(reader: ByteReader): RetainCommand {
  return {
    kind: "retain",
    tableId: reader.uint32(),
    streamId: (reader.byte() << 8) | reader.byte(),
    upTo: decodePoint(reader.raw(POINT_BYTES)),
    newestMs: reader.uint48(),
    isWhole: reader.byte() === 1,
  };
}

export const RETAIN_DONE: Uint8Array = Uint8Array.of(1);
export const RETAIN_TOO_EARLY: Uint8Array = Uint8Array.of(0);

export function isRetainDone(result: Uint8Array): boolean {
  return result[0] === 1;
}
