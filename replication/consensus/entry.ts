/**
 * The contents of a log entry. Replication stores and sends entries as bytes, and decodes them only to apply them or to
 * detect a repeated operation.
 */
import { readBallot, writeBallot, type Ballot } from "../../core/ballot.js";
import { ByteReader, ByteWriter, MalformedRecordError } from "../../core/byte-writer.js";
import type { Effect } from "../machine.js";
import type { LogEntry } from "./messages.js";

/** The no-op that opens a ballot (R3). No older entry counts as committed until this one is. */
export interface OpenEntry {
  readonly kind: "open";
}

export interface WriteEntry {
  readonly kind: "write";
  /** The leader's wall clock when it evaluated the command (R24). */
  readonly timeMs: number;
  /** Empty if the client gave no id, in which case retries cannot be detected. */
  readonly operationId: string;
  /** Used to reject a different command with the same operation id (R11). */
  readonly commandHash: number;
  readonly result: Uint8Array;
  readonly effects: readonly Effect[];
}

export type Entry = OpenEntry | WriteEntry;

const OPEN = 1;
const WRITE = 2;

/** Offsets in a write entry, after kind and timestamp. */
const PAYLOAD_HASH_AT = 7;
const OPERATION_ID_AT = 11;

const PUT = 1;
const DELETE = 2;
const DELETE_RANGE = 3;
/**
 * Stores the first effect's value under another key. This saves space, because an index row or stream record is often
 * identical to the item.
 */
const PUT_FIRST = 4;

/**
 * Encodes an OPEN entry. It records the previous entry's ballot, so that it cannot be appended to a different log
 * (R40).
 */
export function encodeOpenEntry(previousBallot: Ballot): Uint8Array {
  return writeBallot(new ByteWriter(48).byte(OPEN), previousBallot).finish();
}

/** Returns the ballot of the preceding entry in the leader's log. Every ballot's first entry is an OPEN (R3). */
export function previousBallotOf({ ballot, bytes }: LogEntry): Ballot {
  return bytes[0] === OPEN ? readBallot(new ByteReader(bytes, 1)) : ballot;
}

export function encodeWriteEntry(entry: WriteEntry): Uint8Array {
  let capacity = 64 + entry.operationId.length + entry.result.length;
  for (const effect of entry.effects)
    capacity += 16 + effect.key.length + (effect.value?.length ?? effect.end?.length ?? 0);
  const writer = new ByteWriter(capacity)
    .byte(WRITE)
    .uint48(entry.timeMs)
    .uint32(entry.commandHash)
    .string(entry.operationId)
    .bytes(entry.result)
    .varint(entry.effects.length);
  const first = entry.effects[0];
  for (const effect of entry.effects) {
    if (effect !== first && effect.value !== undefined && effect.value === first?.value)
      writer.byte(PUT_FIRST).bytes(effect.key);
    else if (effect.value !== undefined) writer.byte(PUT).bytes(effect.key).bytes(effect.value);
    else if (effect.end !== undefined) writer.byte(DELETE_RANGE).bytes(effect.key).bytes(effect.end);
    else writer.byte(DELETE).bytes(effect.key);
  }
  return writer.finish();
}

/** Decodes an entry. The byte arrays in the result are views into `bytes`. Throws MalformedRecordError. */
export function decodeEntry(bytes: Uint8Array): Entry {
  const reader = new ByteReader(bytes);
  const kind = reader.byte();
  if (kind === OPEN) return { kind: "open" };
  if (kind !== WRITE) throw new MalformedRecordError(`unknown entry kind ${kind}`);
  const timeMs = reader.uint48();
  const commandHash = reader.uint32();
  const operationId = reader.string();
  const result = reader.bytes();
  return { kind: "write", timeMs, operationId, commandHash, result, effects: readEffects(reader) };
}

/** Like `decodeEntry`, but decodes only the effects. An OPEN has none. */
export function effectsOf(bytes: Uint8Array): readonly Effect[] {
  if (bytes[0] === OPEN) return [];
  if (bytes[0] !== WRITE) throw new MalformedRecordError(`unknown entry kind ${bytes[0]}`);
  const reader = new ByteReader(bytes);
  reader.skip(OPERATION_ID_AT);
  reader.skip(reader.varint());
  reader.skip(reader.varint());
  return readEffects(reader);
}

function readEffects(reader: ByteReader): Effect[] {
  const effects = new Array<Effect>(reader.count());
  for (let i = 0; i < effects.length; i++) {
    const effect = reader.byte();
    const key = reader.bytes();
    if (effect === PUT) effects[i] = { key, value: reader.bytes() };
    else if (effect === PUT_FIRST && i > 0) effects[i] = { key, value: effects[0]!.value };
    else if (effect === DELETE_RANGE) effects[i] = { key, end: reader.bytes() };
    else if (effect === DELETE) effects[i] = { key };
    else throw new MalformedRecordError(`unknown effect kind ${effect}`);
  }
  return effects;
}

/** Returns the leader's wall-clock time when it wrote the entry, or undefined for an OPEN. */
export function timeOf(bytes: Uint8Array): number | undefined {
  return bytes[0] === WRITE ? new ByteReader(bytes, 1).uint48() : undefined;
}

/**
 * Decodes only the fields that the operation table needs, skipping the effects. Returns undefined if the entry has no
 * operation id.
 */
export function operationOf(
  bytes: Uint8Array,
): { operationId: string; commandHash: number; result: Uint8Array } | undefined {
  if (bytes[0] !== WRITE) return undefined;
  const reader = new ByteReader(bytes, PAYLOAD_HASH_AT);
  const commandHash = reader.uint32();
  const operationId = reader.string();
  if (operationId === "") return undefined;
  return { operationId, commandHash, result: reader.bytes() };
}
