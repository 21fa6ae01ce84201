/**
 * Replication's own records in a partition's column family: the log, the operations trimmed from it, and the replica's
 * local state (its promise and applied index). All other rows belong to the layer above. Their values are prefixed with
 * a version, which is the index of the entry that wrote them.
 *
 * Promises, applied indexes and log entries are prefixed with their own CRC-32, because they determine what a majority
 * has agreed on (R15). The database's checksums would not catch data that was corrupted in memory before it was
 * written.
 */
import { crc32 } from "node:zlib";
import {
  BALLOT_NONE,
  ballotBytes,
  compareBallots,
  readBallot,
  writeBallot,
  type Ballot,
} from "../../core/ballot.js";
import { ByteReader, ByteWriter, MalformedRecordError, varintBytes } from "../../core/byte-writer.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import { isCorruption } from "../../storage/errors.js";
import type { LogEntry } from "../messages.js";
import type { KnownOperation } from "./recent-operations.js";

const LOG = 0x10;
/** Operations whose entries were trimmed. They are part of the partition's state, so transfers include them (R11). */
const OPERATIONS = 0x21;
/** State local to this replica, which is never transferred. */
const LOCAL = 0x30;

/** Entries kept for replicas on other nodes, stored in the node's own column family (see stand-ins.ts). */
const HINT = 0x31;

export const PROMISE_KEY = Uint8Array.of(LOCAL, 1);
export const APPLIED_KEY = Uint8Array.of(LOCAL, 2);
/** Present while a transfer is being installed, to mark the replica's data as incomplete (R16). */
export const INSTALLING_KEY = Uint8Array.of(LOCAL, 3);

/** Present while the family holds a twin instead of a replica (L2). */
export const TWIN_KEY = Uint8Array.of(LOCAL, 4);
export const LOG_START = Uint8Array.of(LOG);
export const LOG_END = Uint8Array.of(LOG + 1);
export const HINTS_START = Uint8Array.of(HINT);
export const HINTS_END = Uint8Array.of(HINT + 1);
export const OPERATIONS_START = Uint8Array.of(OPERATIONS);
export const OPERATIONS_END = Uint8Array.of(OPERATIONS + 1);

/**
 * The key ranges of a partition's replicated state, in key order. They cover everything except the log and the local
 * records.
 */
export const STATE_RANGES: readonly { readonly gte: Uint8Array; readonly lt: Uint8Array }[] = [
  { gte: Uint8Array.of(0), lt: LOG_START },
  { gte: LOG_END, lt: Uint8Array.of(LOCAL) },
];

/**
 * The key ranges that are identical on all replicas at the same applied index. They exclude the trimmed operations,
 * because each replica trims its log on its own schedule.
 */
export const SCRUBBED_RANGES: typeof STATE_RANGES = [
  { gte: Uint8Array.of(0), lt: LOG_START },
  { gte: LOG_END, lt: OPERATIONS_START },
  { gte: OPERATIONS_END, lt: Uint8Array.of(LOCAL) },
];

/** Length of the version prefix on every stored value. */
export const VERSION_BYTES = 6;

const CHECKSUM_BYTES = 4;

export function logKey(index: LogIndex): Buffer {
  return new ByteWriter(7).byte(LOG).uint48(index).finish();
}

/** Identifies a hint by its partition, target node, log index, and the configuration epoch in which it was fetched. */
export interface HintPosition {
  readonly partition: PartitionId;
  readonly target: NodeId;
  readonly epoch: Epoch;
  readonly index: LogIndex;
}

/**
 * Returns a hint's key. The hints for one partition, target and epoch are adjacent and sorted by index. The value is an
 * encoded log entry.
 */
export function hintKey({ partition, target, epoch, index }: HintPosition): Buffer {
  const writer = new ByteWriter(24 + target.length).byte(HINT).uint32(partition).string(target);
  return writer.uint48(epoch).uint48(index).finish();
}

export function hintOf(key: Uint8Array): HintPosition {
  const reader = new ByteReader(key, 1);
  const [partition, target] = [reader.uint32(), reader.string()];
  return { partition, target, epoch: reader.uint48(), index: reader.uint48() };
}

/** Thrown when a replication record fails its checksum or a required record is missing. */
export class CorruptRecordError extends MalformedRecordError {
  override readonly name = "CorruptRecordError";
}

/** Whether a read failed because the stored data is corrupt, so that a retry would fail too. */
export function isCorrupt(error: unknown): boolean {
  return error instanceof CorruptRecordError || isCorruption(error);
}

/** Encodes an entry. The index seeds the checksum, so an entry stored under the wrong key is detected. */
export function encodeLogEntry(entry: LogEntry): Buffer {
  const writer = new ByteWriter(CHECKSUM_BYTES + ballotBytes(entry.ballot) + entry.bytes.length).uint32(0);
  return withChecksum(writeBallot(writer, entry.ballot).raw(entry.bytes).finish(), seedOf(entry.index));
}

/** Decodes an entry, whose bytes are a view into `value`. Throws CorruptRecordError. */
export function decodeLogEntry(key: Uint8Array, value: Uint8Array): LogEntry {
  const index = indexOfLogKey(key);
  const reader = verifyChecksum(value, seedOf(index), `log entry ${index}`);
  const ballot = readBallot(reader);
  return { index, ballot, bytes: value.subarray(reader.position) };
}

/** Returns the index in a log key. Also works for the key of an operation record. */
export function indexOfLogKey(key: Uint8Array): LogIndex {
  return new ByteReader(key, 1).uint48();
}

export function encodeBallot(ballot: Ballot): Buffer {
  return withChecksum(writeBallot(new ByteWriter(CHECKSUM_BYTES + 48).uint32(0), ballot).finish(), 0);
}

/** Decodes a stored promise. Throws CorruptRecordError. */
export function decodeBallot(value: Uint8Array | undefined): Ballot {
  return value === undefined ? BALLOT_NONE : readBallot(verifyChecksum(value, 0, "promise"));
}

/** How far a replica has applied its log. */
export interface Applied {
  readonly index: LogIndex;
  /** The ballot of the entry at `index`. */
  readonly ballot: Ballot;
}

/**
 * Compares two log ends (R2). Returns a negative number if `a` is behind `b`.
 *
 * If the log that is ahead ends in a committed entry, it contains every committed entry of the log that is behind. Any
 * entries from older ballots beyond its end can never be committed.
 */
export function compareEnds(a: Applied, b: Applied): number {
  return compareBallots(a.ballot, b.ballot) || (a.index === b.index ? 0 : a.index - b.index);
}

export function encodeApplied({ index, ballot }: Applied): Buffer {
  const writer = new ByteWriter(CHECKSUM_BYTES + varintBytes(index) + ballotBytes(ballot));
  return withChecksum(writeBallot(writer.uint32(0).varint(index), ballot).finish(), 0);
}

/** Decodes a stored applied index and ballot. Throws CorruptRecordError. */
export function decodeApplied(value: Uint8Array | undefined): Applied {
  if (value === undefined) return { index: 0, ballot: BALLOT_NONE };
  const reader = verifyChecksum(value, 0, "applied index");
  return { index: reader.varint(), ballot: readBallot(reader) };
}

/** The state of a twin; see `partition/twin.ts`. */
export interface TwinRecord {
  /** The id of the split whose begin the twin belongs to (L3). */
  readonly begin: number;
  readonly isComplete: boolean;
  /** The twin has the parent's operations up to this index (L4). */
  readonly operationsTo: LogIndex;
  /** The last entry whose effects the twin gets. Undefined until the cutover. */
  readonly cutoverAt: Applied | undefined;
}

export function encodeTwin({ begin, isComplete, operationsTo, cutoverAt }: TwinRecord): Buffer {
  const writer = new ByteWriter(96).uint32(0).varint(begin).byte(Number(isComplete)).varint(operationsTo);
  if (cutoverAt !== undefined) writeBallot(writer.varint(cutoverAt.index), cutoverAt.ballot);
  return withChecksum(writer.finish(), 0);
}

/** Throws CorruptRecordError. */
export function decodeTwin(value: Uint8Array): TwinRecord {
  const reader = verifyChecksum(value, 0, "twin");
  const [begin, isComplete, operationsTo] = [reader.varint(), reader.byte() === 1, reader.varint()];
  const cutoverAt = reader.atEnd ? undefined : { index: reader.varint(), ballot: readBallot(reader) };
  return { begin, isComplete, operationsTo, cutoverAt };
}

export function withVersion(index: LogIndex, value: Uint8Array): Buffer {
  const stored = Buffer.allocUnsafe(VERSION_BYTES + value.length);
  stored.writeUIntBE(index, 0, VERSION_BYTES);
  stored.set(value, VERSION_BYTES);
  return stored;
}

export function versionOf(stored: Uint8Array): LogIndex {
  return new ByteReader(stored).uint48();
}

export function withoutVersion(stored: Uint8Array): Uint8Array {
  return stored.subarray(VERSION_BYTES);
}

export function operationsKey(firstIndex: LogIndex): Buffer {
  return new ByteWriter(7).byte(OPERATIONS).uint48(firstIndex).finish();
}

/** Returns an upper bound on an operation's encoded size. Its result can hold a whole item. */
export function operationBytes({ operationId, result }: KnownOperation): number {
  return 20 + 3 * operationId.length + result.length;
}

export function encodeOperations(operations: readonly KnownOperation[]): Buffer {
  const writer = new ByteWriter(64 * operations.length + 8).varint(operations.length);
  for (const operation of operations) {
    writer
      .uint48(operation.index)
      .uint32(operation.commandHash)
      .string(operation.operationId)
      .bytes(operation.result);
  }
  return writer.finish();
}

export function decodeOperations(value: Uint8Array): KnownOperation[] {
  const reader = new ByteReader(value);
  const operations: KnownOperation[] = [];
  for (let count = reader.varint(); count > 0; count--) {
    const index = reader.uint48();
    const commandHash = reader.uint32();
    const operationId = reader.string();
    operations.push({ operationId, index, commandHash, result: reader.bytes() });
  }
  return operations;
}

/** Writes the checksum into the space reserved at the start of `record`. */
function withChecksum(record: Buffer, seed: number): Buffer {
  record.writeUInt32BE(crc32(record.subarray(CHECKSUM_BYTES), seed), 0);
  return record;
}

/** Verifies the checksum and returns a reader positioned after it. */
function verifyChecksum(value: Uint8Array, seed: number, what: string): ByteReader {
  if (value.length > CHECKSUM_BYTES) {
    const reader = new ByteReader(value);
    if (reader.uint32() === crc32(value.subarray(CHECKSUM_BYTES), seed)) return reader;
  }
  throw new CorruptRecordError(`stored ${what} has an invalid checksum`);
}

function seedOf(index: LogIndex): number {
  return ((index % 2 ** 32) ^ Math.floor(index / 2 ** 32)) >>> 0;
}
