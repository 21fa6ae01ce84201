/**
 * Commands that carry changes from a partition's outbox, in order, to the partition that holds the global index rows.
 *
 *     feed   code, source, position up to, change count, (position, key, value) …
 *     fence  code, count, (source, position) …
 *
 * An empty value deletes the row. After a fence, changes from each source up to the given position are ignored.
 */
import type { ByteReader } from "../../core/byte-writer.js";
import { ByteWriter } from "../../core/byte-writer.js";
import type { PartitionId } from "../../core/ids.js";
import { decodePosition, encodePosition, POSITION_BYTES, type Position } from "../../core/position.js";
import { WriteCode } from "./codes.js";

export interface FedChange {
  /** Position of the source's log entry that made the change. */
  readonly position: Position;
  /** Key of the index row. */
  readonly key: Uint8Array;
  /** The new row, or undefined to delete it. */
  readonly value: Uint8Array | undefined;
}

export interface FeedCommand {
  readonly kind: "feed";
  readonly source: PartitionId;
  /** Once this command is applied, the target has every change that the source made for it up to this position. */
  readonly upTo: Position;
  /** Oldest first. Changes after `upTo` belong to a single entry that continues in the next command. */
  readonly changes: readonly FedChange[];
}

/** Marks all changes up to these positions as delivered, so that late duplicates are ignored (X12). */
export interface FenceCommand {
  readonly kind: "fence";
  readonly positions: readonly { readonly source: PartitionId; readonly position: Position }[];
}

const NO_BYTES = new Uint8Array(0);

export function encodeFeed({ source, upTo, changes }: FeedCommand): Uint8Array {
  let capacity = 32;
  for (const { key, value } of changes) capacity += 20 + key.length + (value?.length ?? 0);
  const writer = new ByteWriter(capacity)
    .byte(WriteCode.feed)
    .varint(source)
    .raw(encodePosition(upTo))
    .varint(changes.length);
  for (const { position, key, value } of changes)
    writer
      .raw(encodePosition(position))
      .bytes(key)
      .bytes(value ?? NO_BYTES);
  return writer.finish();
}

/** Decodes the fields after the command code. */
export function readFeed(reader: ByteReader): FeedCommand {
  const source = reader.varint();
  const upTo = decodePosition(reader.raw(POSITION_BYTES));
  const changes = Array.from({ length: reader.count() }, (): FedChange => {
    const position = decodePosition(reader.raw(POSITION_BYTES));
    const key = reader.bytes();
    const value = reader.bytes();
    return { position, key, value: value.length === 0 ? undefined : value };
  });
  return { kind: "feed", source, upTo, changes };
}

export function encodeFenceCommand({ positions }: FenceCommand): Uint8Array {
  const writer = new ByteWriter(8 + 16 * positions.length).byte(WriteCode.fence).varint(positions.length);
  for (const { source, position } of positions) writer.varint(source).raw(encodePosition(position));
  return writer.finish();
}

/** Decodes the fields after the command code. */
export function readFenceCommand(reader: ByteReader): FenceCommand {
  const positions = Array.from({ length: reader.count() }, () => ({
    source: reader.varint(),
    position: decodePosition(reader.raw(POSITION_BYTES)),
  }));
  return { kind: "fence", positions };
}
