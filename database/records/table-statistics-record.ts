/**
 * One partition's share of a table's figures: how many items there are and their bytes, and the same for each local
 * index. It changes in the same log entry as the items do, so it is exact.
 *
 * The record is also where a dropped table is closed for good: the last entry that a drop makes in a partition marks it,
 * and a read or write from a node whose catalog is behind finds the mark and is refused (F2). Table ids are never used
 * twice, so the mark stays.
 *
 * And it says which attachments the partition feeds (X1): the record decides that, not the catalog of whoever proposes,
 * because a catalog may be old. A table that never had attachments has the short form.
 *
 *     closed    0x00
 *     open      0x01, figures
 *     attached  0x02, revision (6 bytes), last id (2 bytes), count (1 byte), numbers of the attachments (2 bytes each), figures
 *
 * Figures are, for the table and each local index: count (6 bytes), bytes (6 bytes). Behind them is the log index of the last
 * deletion of an item (6 bytes), once there was one: the version of all items that are not there (T16).
 */
import { ByteWriter } from "../../core/byte-writer.js";
import { CoveyError } from "../../core/errors.js";

const CLOSED = 0x00;
const OPEN = 0x01;
const ATTACHED = 0x02;
const FIGURE_BYTES = 12;
const REVISION_BYTES = 6;
const DELETION_BYTES = 6;
const LAST_ID_AT = 1 + REVISION_BYTES;
/** Of the attached form, before the numbers. */
const LIST_AT = LAST_ID_AT + 2 + 1;

export interface Figures {
  readonly count: number;
  readonly bytes: number;
}

/** The table's own figures first, then those of its local indexes by index id (1, 2, …). */
export type TableFigures = readonly Figures[];

export const CLOSED_TABLE_RECORD: Uint8Array = Uint8Array.of(CLOSED);

export function isClosedTable(record: Uint8Array | undefined): boolean {
  return record?.[0] === CLOSED;
}

/**
 * Throws ResourceNotFoundException for a closed table. Read `record` after the table's rows: a table is closed before they
 * are deleted, so if it is still open then, the read missed none (F2).
 */
export function refuseClosedTable(record: Uint8Array | undefined): void {
  if (isClosedTable(record))
    throw new CoveyError("ResourceNotFoundException", "Requested resource not found");
}

/** The attachments that a partition feeds. */
export interface AttachmentList {
  /** Of the table when the partition adopted them. */
  readonly revision: number;
  /** The highest attachment id that the table had given out by then. */
  readonly lastId: number;
  readonly numbers: readonly number[];
}

/** `undefined`: the partition has never adopted any. */
export function readAttachmentList(record: Uint8Array | undefined): AttachmentList | undefined {
  if (record?.[0] !== ATTACHED) return undefined;
  const buffer = bufferOf(record);
  const numbers = Array.from({ length: record[LIST_AT - 1]! }, (_, i) =>
    buffer.readUInt16BE(LIST_AT + 2 * i),
  );
  return { revision: buffer.readUIntBE(1, REVISION_BYTES), lastId: buffer.readUInt16BE(LAST_ID_AT), numbers };
}

/** The record with another list and the same figures. Not for a closed table. */
export function withAttachmentList(record: Uint8Array | undefined, list: AttachmentList): Uint8Array {
  const figures = record?.subarray(figuresAt(record)) ?? new Uint8Array(0);
  const writer = new ByteWriter(LIST_AT + 2 * list.numbers.length + figures.length)
    .byte(ATTACHED)
    .uint48(list.revision)
    .uint16(list.lastId)
    .byte(list.numbers.length);
  for (const number of list.numbers) writer.uint16(number);
  return writer.raw(figures).finish();
}

/** The figures in a record; zeros when there is none yet, or the table is closed. */
export function readTableFigures(record: Uint8Array | undefined, indexCount: number): TableFigures {
  const figures: Figures[] = [];
  const bytes = record && bufferOf(record);
  const first = figuresAt(record);
  for (let i = 0; i <= indexCount; i++) {
    const at = first + i * FIGURE_BYTES;
    figures.push(
      bytes === undefined || bytes.length < at + FIGURE_BYTES
        ? { count: 0, bytes: 0 }
        : { count: bytes.readUIntBE(at, 6), bytes: bytes.readUIntBE(at + 6, 6) },
    );
  }
  return figures;
}

/** The log index of the last deletion in this partition; 0: there was none. */
export function readLastDeletion(record: Uint8Array | undefined): number {
  if (record === undefined || (record.length - figuresAt(record)) % FIGURE_BYTES !== DELETION_BYTES) return 0;
  return bufferOf(record).readUIntBE(record.length - DELETION_BYTES, DELETION_BYTES);
}

/** A change of figures by what one write adds and takes away. */
export interface FigureChange {
  /** 0 is the table. */
  readonly indexId: number;
  readonly count: number;
  readonly bytes: number;
}

/** The record after `changes`; `undefined` when they change nothing. `deletedAt`: the log index, if an item was deleted. */
export function changedTableRecord(
  record: Uint8Array | undefined,
  indexCount: number,
  changes: readonly FigureChange[],
  deletedAt = readLastDeletion(record),
): Uint8Array | undefined {
  if (changes.every((change) => change.count === 0 && change.bytes === 0)) return undefined;
  const first = figuresAt(record);
  const end = first + (indexCount + 1) * FIGURE_BYTES;
  const changed = Buffer.alloc(deletedAt === 0 ? end : end + DELETION_BYTES);
  if (record === undefined) changed[0] = OPEN;
  else changed.set(record.subarray(0, end));
  if (deletedAt !== 0) changed.writeUIntBE(deletedAt, end, DELETION_BYTES);
  for (const change of changes) {
    const at = first + change.indexId * FIGURE_BYTES;
    changed.writeUIntBE(changed.readUIntBE(at, 6) + change.count, at, 6);
    changed.writeUIntBE(changed.readUIntBE(at + 6, 6) + change.bytes, at + 6, 6);
  }
  return changed;
}

function figuresAt(record: Uint8Array | undefined): number {
  return record?.[0] === ATTACHED ? LIST_AT + 2 * record[LIST_AT - 1]! : 1;
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
