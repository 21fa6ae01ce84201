/**
 * The command and the reads with which archives are made.
 *
 *     mark     code, second, the second below which to delete change rows; the result is the recovery epoch
 *     clock    code; the result is clock, trimmed, and the lowest lock plus 1, or 0 without locks
 *     changes  code, from, to, bytes limit, cursor or empty
 *     items    code, table id, bytes limit, cursor or empty
 *
 * The result of `changes` and `items` is trimmed, the cursor or empty, and then a key and JSON for each row.
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { Epoch } from "../../core/ids.js";
import type { Row } from "../../replication/machine.js";
import { ReadCode, WriteCode } from "./codes.js";

/** Raises the partition's clock to `second` (B5), and deletes its change rows before the second `trimBelow` (B7). */
export interface MarkCommand {
  readonly kind: "mark";
  readonly second: number;
  readonly trimBelow: number;
}

/** All values are Unix seconds. */
export interface ClockState {
  /** No later write to the partition gets an earlier second, except for a transaction that is already prepared (B1). */
  readonly clock: number;
  /** The change rows before this second have been deleted. */
  readonly trimmed: number;
  /** The lowest second that a prepared transaction can still get (B6). Undefined if there is none. */
  readonly lowestLock: number | undefined;
}

interface Paged {
  /** The page ends with the item or change that brings it to this size. */
  readonly bytesMax: number;
  /** `next` of the previous page. */
  readonly after: Uint8Array | undefined;
}

export interface ChangesRequest extends Paged {
  readonly kind: "changes";
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
}

export interface ItemsRequest extends Paged {
  readonly kind: "items";
  readonly tableId: number;
}

export type ArchiveRead = { readonly kind: "clock" } | ChangesRequest | ItemsRequest;

export interface OpenedPage {
  /** Each value is an item's JSON, or empty in a change row without an item. */
  readonly rows: readonly Row[];
  /** Undefined on the last page. */
  readonly next: Uint8Array | undefined;
  /** As in `ClockState`, but read after the rows (B8). 0 in a page of items. */
  readonly trimmed: number;
}

const NO_BYTES = new Uint8Array(0);

export function encodeMark({ second, trimBelow }: MarkCommand): Uint8Array {
  return new ByteWriter(16).byte(WriteCode.mark).varint(second).varint(trimBelow).finish();
}

/** Decodes the fields after the command code. */
export function readMark(reader: ByteReader): MarkCommand {
  return { kind: "mark", second: reader.varint(), trimBelow: reader.varint() };
}

export function encodeMarkResult(recoveryEpoch: Epoch): Uint8Array {
  return new ByteWriter(8).varint(recoveryEpoch).finish();
}

export function decodeMarkResult(bytes: Uint8Array): Epoch {
  return new ByteReader(bytes).varint();
}

export function encodeArchiveRead(request: ArchiveRead): Uint8Array {
  const writer = new ByteWriter(64).byte(ReadCode[request.kind]);
  if (request.kind === "clock") return writer.finish();
  if (request.kind === "changes") writer.varint(request.from).varint(request.to);
  else writer.uint32(request.tableId);
  return writer
    .varint(request.bytesMax)
    .bytes(request.after ?? NO_BYTES)
    .finish();
}

/** Decodes the fields after the request code. */
export function readChangesRequest(reader: ByteReader): ChangesRequest {
  return { kind: "changes", from: reader.varint(), to: reader.varint(), ...readPaged(reader) };
}

/** Decodes the fields after the request code. */
export function readItemsRequest(reader: ByteReader): ItemsRequest {
  return { kind: "items", tableId: reader.uint32(), ...readPaged(reader) };
}

export function encodeClockState({ clock, trimmed, lowestLock = -1 }: ClockState): Uint8Array {
  return new ByteWriter(24)
    .varint(clock)
    .varint(trimmed)
    .varint(lowestLock + 1)
    .finish();
}

export function decodeClockState(bytes: Uint8Array): ClockState {
  const reader = new ByteReader(bytes);
  const [clock, trimmed, lock] = [reader.varint(), reader.varint(), reader.varint()];
  return { clock, trimmed, lowestLock: lock === 0 ? undefined : lock - 1 };
}

export function encodeOpenedPage({ rows, next = NO_BYTES, trimmed }: OpenedPage): Uint8Array {
  const bytes = rows.reduce((sum, { key, value }) => sum + 8 + key.length + value.length, 16 + next.length);
  const writer = new ByteWriter(bytes).varint(trimmed).bytes(next);
  for (const { key, value } of rows) writer.bytes(key).bytes(value);
  return writer.finish();
}

/** Decodes a page; its byte arrays alias `bytes`. */
export function decodeOpenedPage(bytes: Uint8Array): OpenedPage {
  const reader = new ByteReader(bytes);
  const trimmed = reader.varint();
  const next = readCursor(reader);
  const rows: Row[] = [];
  while (!reader.atEnd) rows.push({ key: reader.bytes(), value: reader.bytes() });
  return { rows, next, trimmed };
}

function readPaged(reader: ByteReader): Paged {
  return { bytesMax: reader.varint(), after: readCursor(reader) };
}

function readCursor(reader: ByteReader): Uint8Array | undefined {
  const cursor = reader.bytes();
  return cursor.length === 0 ? undefined : cursor;
}
