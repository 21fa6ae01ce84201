/**
 * The row that says how often a partition has split, and whether it is splitting now. Begin, cancel and cutover are writes of
 * this row. Replicas keep it in memory, because every request is checked against it (L9). A partition that has never
 * begun to split has no such row.
 *
 *     sweep, 1 if forced, begin, canceled, the position of each cutover
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { PartitionId } from "../../core/ids.js";
import { firstDepthOf, tokensOf, type TokenRange } from "../../core/partition-map.js";
import { decodePosition, encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";

export const RANGE_KEY: Uint8Array = Buffer.from([RecordKind.meta, ...Buffer.from("range", "latin1")]);
const SWEEPS = ["done", "due", "begun"] as const;

export interface RangeRecord {
  /** The position of each cutover so far, also of those that the partition has inherited. Their number is its depth. */
  readonly cutovers: readonly Position[];
  /** Whether the last cutover only repeated one that the log had lost. No twin belongs to it (L19). */
  readonly isForced: boolean;
  /** How far the rows of the other half have been deleted (L16). */
  readonly sweep: (typeof SWEEPS)[number];
  /** The id of the split that has begun here and is neither cut over nor canceled, or 0. */
  readonly begin: number;
  /** No split up to this id may begin any more (L17). */
  readonly canceled: number;
}

export const NEVER_SPLIT: RangeRecord = {
  cutovers: [],
  isForced: false,
  sweep: "done",
  begin: 0,
  canceled: 0,
};

/** A partition's tokens at one point of its log. */
export interface PartitionRange extends RangeRecord, TokenRange {
  readonly partition: PartitionId;
  readonly foundingCount: number;
  readonly depth: number;
}

export function rangeOf(
  { partition, foundingCount }: Pick<PartitionRange, "partition" | "foundingCount">,
  record: RangeRecord,
): PartitionRange {
  const depth = record.cutovers.length;
  // A child that has started empty is shallower than it can be, until it is cut over again (L19).
  const tokens = tokensOf(foundingCount, partition, Math.max(depth, firstDepthOf(foundingCount, partition)));
  return { ...record, ...tokens, partition, foundingCount, depth };
}

export function isRangeKey(key: Uint8Array): boolean {
  return (
    key.length === RANGE_KEY.length && key[0] === RecordKind.meta && Buffer.compare(key, RANGE_KEY) === 0
  );
}

export function encodeRange({ cutovers, isForced, sweep, begin, canceled }: RangeRecord): Uint8Array {
  const writer = new ByteWriter(32).byte(SWEEPS.indexOf(sweep)).byte(Number(isForced));
  writer.varint(begin).varint(canceled);
  for (const position of cutovers) writer.raw(encodePosition(position));
  return writer.finish();
}

export function decodeRange(value: Uint8Array | undefined): RangeRecord {
  if (value === undefined) return NEVER_SPLIT;
  const reader = new ByteReader(value);
  const [sweep, isForced] = [SWEEPS[reader.byte()]!, reader.byte() === 1];
  const [begin, canceled] = [reader.varint(), reader.varint()];
  const cutovers: Position[] = [];
  while (!reader.atEnd) cutovers.push(decodePosition(reader.raw(POSITION_BYTES)));
  return { cutovers, isForced, sweep, begin, canceled };
}
