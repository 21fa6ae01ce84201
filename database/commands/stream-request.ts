/**
 * Read requests for a stream in one partition, and their results.
 *
 *     code, 0, table id, stream id, from, limit, bytes limit     a page of records
 *          → fed, trimmed to, at end, record count, (point, head, new image) …
 *     code, 1, table id, stream id, time                         the first record at or after that time
 *          → point, trimmed to
 *
 * Both end with the shard's depth, unless that is 0. A point is 12 bytes. Heads and images are in their stored form (stream-record.ts). An empty image means there is
 * none.
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { decodePoint, encodePoint, POINT_BYTES, type StreamPoint } from "../records/stream-record.js";
import { ReadCode } from "./codes.js";

interface StreamRequest {
  readonly tableId: number;
  readonly streamId: number;
  /** The shard has the records that the partition wrote at this depth (L12). Default 0. */
  readonly depth?: number | undefined;
}

export interface StreamPageRequest extends StreamRequest {
  readonly kind: "streamPage";
  readonly from: StreamPoint;
  /** Maximum number of records. */
  readonly limit: number;
  /** Maximum size of the page. The first record is returned even if it is larger. */
  readonly bytesMax: number;
}

export interface StreamTimeRequest extends StreamRequest {
  readonly kind: "streamTime";
  /** The time to seek to, in milliseconds since the epoch. `undefined` seeks to just after the last record. */
  readonly timeMs: number | undefined;
}

export interface StreamPageRecord {
  readonly point: StreamPoint;
  readonly head: Uint8Array;
  /** Present only if the item still exists after the change and the stream includes new images. */
  readonly newImage: Uint8Array | undefined;
}

export interface StreamPage {
  /** Whether the partition still adds records to the stream. */
  readonly isFed: boolean;
  /** Records before this point have been deleted. */
  readonly trimmedTo: StreamPoint;
  /** True if the page reaches the end of the records that this replica has. */
  readonly isAtEnd: boolean;
  readonly records: readonly StreamPageRecord[];
}

export interface StreamSeekResult {
  readonly point: StreamPoint;
  readonly trimmedTo: StreamPoint;
}

const PAGE = 0;
const TIME = 1;
/** Wire value for an undefined `timeMs`. It is later than any record's timestamp. */
const TIME_END = 2 ** 48 - 1;
const NO_BYTES = new Uint8Array(0);

export function encodeStreamRequest(request: StreamPageRequest | StreamTimeRequest): Uint8Array {
  const { tableId, streamId, depth = 0 } = request;
  const writer = new ByteWriter(48).byte(ReadCode.stream).byte(request.kind === "streamPage" ? PAGE : TIME);
  writer.uint32(tableId).uint16(streamId);
  if (request.kind === "streamTime") writer.uint48(request.timeMs ?? TIME_END);
  else writer.raw(encodePoint(request.from)).varint(request.limit).varint(request.bytesMax);
  return (depth === 0 ? writer : writer.byte(depth)).finish();
}

/** Decodes the fields after the request code. */
export function readStreamRequest(reader: ByteReader): StreamPageRequest | StreamTimeRequest {
  const isPage = reader.byte() === PAGE;
  const tableId = reader.uint32();
  const streamId = (reader.byte() << 8) | reader.byte();
  if (!isPage) {
    const timeMs = reader.uint48();
    return {
      kind: "streamTime",
      tableId,
      streamId,
      timeMs: timeMs === TIME_END ? undefined : timeMs,
      ...readDepth(reader),
    };
  }
  const from = readPoint(reader);
  return {
    kind: "streamPage",
    tableId,
    streamId,
    from,
    limit: reader.varint(),
    bytesMax: reader.varint(),
    ...readDepth(reader),
  };
}

export function encodeStreamPage({ isFed, trimmedTo, isAtEnd, records }: StreamPage): Uint8Array {
  let capacity = 32;
  for (const { head, newImage } of records) capacity += 24 + head.length + (newImage?.length ?? 0);
  const writer = new ByteWriter(capacity)
    .byte(isFed ? 1 : 0)
    .raw(encodePoint(trimmedTo))
    .byte(isAtEnd ? 1 : 0)
    .varint(records.length);
  for (const { point, head, newImage } of records)
    writer
      .raw(encodePoint(point))
      .bytes(head)
      .bytes(newImage ?? NO_BYTES);
  return writer.finish();
}

/** Decodes a stream page; its byte arrays alias `bytes`. */
export function decodeStreamPage(bytes: Uint8Array): StreamPage {
  const reader = new ByteReader(bytes);
  const isFed = reader.byte() === 1;
  const trimmedTo = readPoint(reader);
  const isAtEnd = reader.byte() === 1;
  const records = Array.from({ length: reader.count() }, (): StreamPageRecord => {
    const point = readPoint(reader);
    const head = reader.bytes();
    const newImage = reader.bytes();
    return { point, head, newImage: newImage.length === 0 ? undefined : newImage };
  });
  return { isFed, trimmedTo, isAtEnd, records };
}

export function encodeStreamPlace({ point, trimmedTo }: StreamSeekResult): Uint8Array {
  return new ByteWriter(24).raw(encodePoint(point)).raw(encodePoint(trimmedTo)).finish();
}

export function decodeStreamPlace(bytes: Uint8Array): StreamSeekResult {
  const reader = new ByteReader(bytes);
  return { point: readPoint(reader), trimmedTo: readPoint(reader) };
}

function readDepth(reader: ByteReader): Pick<StreamRequest, "depth"> {
  return reader.atEnd ? {} : { depth: reader.byte() };
}

function readPoint(reader: ByteReader): StreamPoint {
  return decodePoint(reader.raw(POINT_BYTES));
}
