/**
 * The rows from which archives are made; see B1 to B4 in docs/protocol.md.
 *
 *     change  kind second(5) position(10) number(2) part(1) item key   the stored item, or empty if there is none
 *     clock   kind "second"                                            `PartitionClock`
 *
 * Every change has a part 0 with the new item. Part 1 has the old item, if the archive asks for it (B10). `number` counts
 * the items of one log entry. The items stay sealed as they are in their own rows.
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { asBuffer } from "../../core/bytes.js";
import { encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";
import { RecordKind } from "../../core/record-kind.js";
import type { Effect } from "../../replication/machine.js";
import { type KeyRange, ITEM_TOKEN_AT } from "./record-key.js";

const SECOND_BYTES = 5;
const POSITION_AT = 1 + SECOND_BYTES;
const NUMBER_AT = POSITION_AT + POSITION_BYTES;
const PART_AT = NUMBER_AT + 2;
const ITEM_KEY_AT = PART_AT + 1;
export const CHANGE_TOKEN_AT = ITEM_KEY_AT + ITEM_TOKEN_AT;

export const CLOCK_KEY: Uint8Array = Buffer.from([RecordKind.meta, ...Buffer.from("second", "latin1")]);

/** All values are Unix seconds, and none of them ever decreases. */
export interface PartitionClock {
  /** No later write gets an earlier second, except for a transaction that is already prepared (B1, B2). */
  readonly clock: number;
  /** The change rows before this second have been deleted. */
  readonly trimmed: number;
  /** Every change so far is before this second. */
  readonly changesEnd: number;
}

const NEW_CLOCK: PartitionClock = { clock: 0, trimmed: 0, changesEnd: 0 };

export function decodeClock(value: Uint8Array | undefined): PartitionClock {
  if (value === undefined) return NEW_CLOCK;
  const reader = new ByteReader(value);
  return { clock: reader.varint(), trimmed: reader.varint(), changesEnd: reader.varint() };
}

/** Returns the effect that raises the clock row to at least the values in `to`, or no effect if it is already there. */
export function raiseClock(now: PartitionClock, to: Partial<PartitionClock>): Effect[] {
  const clock = Math.max(now.clock, to.clock ?? 0);
  const trimmed = Math.max(now.trimmed, to.trimmed ?? 0);
  const changesEnd = Math.max(now.changesEnd, to.changesEnd ?? 0);
  if (clock === now.clock && trimmed === now.trimmed && changesEnd === now.changesEnd) return [];
  const value = new ByteWriter(24).varint(clock).varint(trimmed).varint(changesEnd).finish();
  return [{ key: CLOCK_KEY, value }];
}

export interface ChangeAddress {
  readonly second: number;
  readonly position: Position;
  readonly number: number;
  readonly itemKey: Uint8Array;
}

export function changeKey({ second, position, number, itemKey }: ChangeAddress, part: 0 | 1): Uint8Array {
  const key = secondPrefix(second, ITEM_KEY_AT + itemKey.length);
  key.set(encodePosition(position), POSITION_AT);
  key.writeUInt16BE(number, NUMBER_AT);
  key[PART_AT] = part;
  key.set(itemKey, ITEM_KEY_AT);
  return key;
}

export function isChangeKey(key: Uint8Array): boolean {
  return key[0] === RecordKind.change;
}

/** Whether the row holds the old item of the change in the row before it. */
export function isOldItemKey(key: Uint8Array): boolean {
  return isChangeKey(key) && key[PART_AT] === 1;
}

export function secondOfChangeKey(key: Uint8Array): number {
  return asBuffer(key).readUIntBE(1, SECOND_BYTES);
}

export function itemKeyOfChangeKey(key: Uint8Array): Uint8Array {
  return key.subarray(ITEM_KEY_AT);
}

/** Returns the key range of the changes from second `from` (inclusive) to second `to` (exclusive). */
export function rangeOfChanges(from: number, to: number): KeyRange {
  return { gte: secondPrefix(from, POSITION_AT), lt: secondPrefix(to, POSITION_AT) };
}

function secondPrefix(second: number, keyBytes: number): Buffer {
  const key = Buffer.allocUnsafe(keyBytes);
  key[0] = RecordKind.change;
  key.writeUIntBE(second, 1, SECOND_BYTES);
  return key;
}
