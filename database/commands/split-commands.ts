/**
 * The commands and the reads with which a partition splits; see L1 to L22 in docs/protocol.md.
 *
 *     split      code, step, split id, depth; the result is the time of the cutover, or empty
 *     sweepHalf  code, 1 if these are the last rows, key count, keys
 *     otherHalf  code, first key; the result is a list of keys, of which the last is the next first key, or empty at the end
 *     unswept    code, key count, keys; the result is keys and values in turn. From cluster version 4 on
 *     refill     code, keys and values in turn. From cluster version 4 on
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { Row } from "../../replication/machine.js";
import { ReadCode, WriteCode } from "./codes.js";

const STEPS = ["begin", "cutover", "cancel", "repeatCutover"] as const;

/** Changes the partition's range row. Each is safe to repeat, and may come late. */
export interface SplitCommand {
  readonly kind: "split";
  /** `repeatCutover` repeats the cutovers up to the one at `depth`, which the topology lists and the log has lost (L19). */
  readonly step: (typeof STEPS)[number];
  readonly id: number;
  /** The partition's depth before the cutover. */
  readonly depth: number;
}

/** Deletes rows of the partition's other half, and subtracts them from its statistics (L16). */
export interface SweepHalfCommand {
  readonly kind: "sweepHalf";
  readonly keys: readonly Uint8Array[];
  readonly isLast: boolean;
}

/** Looks for rows of the other half among the next few hundred rows. */
export interface OtherHalfRequest {
  readonly kind: "otherHalf";
  readonly gte: Uint8Array;
}

/** Asks a parent for rows of its other half (L22). */
export interface UnsweptRequest {
  readonly kind: "unswept";
  readonly keys: readonly Uint8Array[];
}

/** Adds such rows to a child that has started empty, unless it has them or is cut over (L22). */
export interface RefillCommand {
  readonly kind: "refill";
  readonly rows: readonly Row[];
}

export function encodeSplit({ step, id, depth }: SplitCommand): Uint8Array {
  return new ByteWriter(16).byte(WriteCode.split).byte(STEPS.indexOf(step)).varint(id).varint(depth).finish();
}

/** Decodes the fields after the command code. */
export function readSplit(reader: ByteReader): SplitCommand {
  return { kind: "split", step: STEPS[reader.byte()]!, id: reader.varint(), depth: reader.varint() };
}

/** `cutoverAtMs` is a Unix time that is no earlier than the cutover, or undefined if the partition is not cut over. */
export function encodeCutoverTime(cutoverAtMs: number | undefined): Uint8Array {
  return cutoverAtMs === undefined
    ? new Uint8Array(0)
    : new ByteWriter(6).uint48(Math.ceil(cutoverAtMs)).finish();
}

export function decodeCutoverTime(result: Uint8Array): number | undefined {
  return result.length === 0 ? undefined : new ByteReader(result).uint48();
}

export function encodeSweepHalf({ keys, isLast }: SweepHalfCommand): Uint8Array {
  return new ByteWriter(1024).byte(WriteCode.sweepHalf).byte(Number(isLast)).bytesList(keys).finish();
}

/** Decodes the fields after the command code. */
export function readSweepHalf(reader: ByteReader): SweepHalfCommand {
  const isLast = reader.byte() === 1;
  return { kind: "sweepHalf", isLast, keys: reader.bytesList() };
}

export function encodeOtherHalf({ gte }: OtherHalfRequest): Uint8Array {
  return new ByteWriter(64).byte(ReadCode.otherHalf).bytes(gte).finish();
}

export function encodeUnswept({ keys }: UnsweptRequest): Uint8Array {
  return new ByteWriter(1024).byte(ReadCode.unswept).bytesList(keys).finish();
}

export function encodeRows(rows: readonly Row[]): Uint8Array {
  return writeRows(new ByteWriter(1024), rows);
}

export function decodeRows(result: Uint8Array): Row[] {
  return readRows(new ByteReader(result));
}

export function encodeRefill({ rows }: RefillCommand): Uint8Array {
  return writeRows(new ByteWriter(1024).byte(WriteCode.refill), rows);
}

/** Decodes the fields after the command code. */
export function readRefill(reader: ByteReader): RefillCommand {
  return { kind: "refill", rows: readRows(reader) };
}

function writeRows(writer: ByteWriter, rows: readonly Row[]): Uint8Array {
  for (const { key, value } of rows) writer.bytes(key).bytes(value);
  return writer.finish();
}

function readRows(reader: ByteReader): Row[] {
  const rows: Row[] = [];
  while (!reader.atEnd) rows.push({ key: reader.bytes(), value: reader.bytes() });
  return rows;
}
