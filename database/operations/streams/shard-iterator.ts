/**
 * Shard iterators: the stream's ARN, a version, and in base64url the partition (4 bytes), the place from which to read
 * (12 bytes) and the time of issue (6 bytes).
 */
import { ByteReader, ByteWriter } from "../../../core/byte-writer.js";
import { CoveyError, validationError } from "../../../core/errors.js";
import { decodePoint, encodePoint, POINT_BYTES, type StreamPoint } from "../../records/stream-record.js";

const SEPARATOR = "|1|";
const ENCODED_BYTES = 4 + POINT_BYTES + 6;
const LIFETIME_MS = 15 * 60 * 1000;

export interface ShardIterator {
  readonly arn: string;
  readonly partition: number;
  readonly from: StreamPoint;
}

export function encodeShardIterator({ arn, partition, from }: ShardIterator, nowMs: number): string {
  const bytes = new ByteWriter(ENCODED_BYTES).uint32(partition).raw(encodePoint(from)).uint48(nowMs).finish();
  return arn + SEPARATOR + bytes.toString("base64url");
}

/** Throws ValidationException, or ExpiredIteratorException when it was issued too long ago. */
export function decodeShardIterator(text: string, nowMs: number): ShardIterator {
  const { issuedMs, ...iterator } = decode(text);
  if (nowMs - issuedMs < LIFETIME_MS) return iterator;
  throw new CoveyError("ExpiredIteratorException", "Shard iterator has expired");
}

/** An iterator for the same place that is valid from now on, whenever `text` was issued. Throws ValidationException. */
export function renewedShardIterator(text: string, nowMs: number): string {
  return encodeShardIterator(decode(text), nowMs);
}

/** Throws ValidationException. */
export function partitionOfIterator(text: string): number {
  return decode(text).partition;
}

function decode(text: string): ShardIterator & { readonly issuedMs: number } {
  const at = text.lastIndexOf(SEPARATOR);
  const bytes = Buffer.from(text.slice(at + SEPARATOR.length), "base64url");
  if (at < 0 || bytes.length !== ENCODED_BYTES) throw validationError("Invalid ShardIterator");
  const reader = new ByteReader(bytes);
  const partition = reader.uint32();
  const from = decodePoint(reader.raw(POINT_BYTES));
  return { arn: text.slice(0, at), partition, from, issuedMs: reader.uint48() };
}
