/**
 * Writes some records of a bulk load to a table that clients are using (B24).
 *
 *     command  code, table id, order (3 numbers), put count, (record number, put as in item-command.ts) …
 *
 * The result and the partition's progress are JSON. Neither holds any part of an item.
 */
import { ByteWriter, type ByteReader } from "../../core/byte-writer.js";
import { asBuffer } from "../../core/bytes.js";
import type { Position } from "../../core/position.js";
import { WriteCode } from "./codes.js";

/** The batch that ends a bulk load. It has no puts. */
export const FINAL_BATCH = 2 ** 48 - 1;

/** Orders all batches of all bulk loads of a table. An unsafe recovery can take terms back, so its epoch comes first. */
export type BatchOrder = readonly [recoveryEpoch: number, firstTerm: number, batch: number];

export interface NumberedPut {
  /** Rises from one record of the input to the next. */
  readonly number: number;
  /** An encoded PutCommand. */
  readonly command: Uint8Array;
}

export interface BulkPutCommand {
  readonly kind: "bulkPut";
  readonly tableId: number;
  readonly order: BatchOrder;
  /** Puts of different items, in the order of their numbers. The partition must have evaluated all its earlier ones. */
  readonly puts: readonly NumberedPut[];
}

/** The puts that were evaluated and not written. */
export interface Rejections {
  /** The size is that of the existing item, or 0 if there was none. */
  readonly conditions: [number: number, size: number][];
  readonly errors: [reason: string, numbers: number[]][];
}

export type BulkPutResult =
  /** The first `count` puts have been evaluated, now or earlier. The others must be sent again. */
  | (Rejections & {
      readonly kind: "evaluated";
      readonly count: number;
      /** The write units of the puts that were evaluated now, with their indexes. */
      readonly units: number;
      readonly position: Position;
    })
  /** The partition has seen a later batch, or the table is deleted. */
  | { readonly kind: "refused" };

export function encodeBulkPut({ tableId, order, puts }: BulkPutCommand): Uint8Array {
  const writer = new ByteWriter(puts.reduce((sum, { command }) => sum + command.length + 12, 32));
  writer.byte(WriteCode.bulkPut).uint32(tableId);
  for (const number of [...order, puts.length]) writer.varint(number);
  for (const { number, command } of puts) writer.varint(number).bytes(command);
  return writer.finish();
}

/** Decodes the fields after the command code. */
export function readBulkPut(reader: ByteReader): BulkPutCommand {
  return {
    kind: "bulkPut",
    tableId: reader.uint32(),
    order: [reader.varint(), reader.varint(), reader.varint()],
    puts: Array.from({ length: reader.count() }, () => ({
      number: reader.varint(),
      command: reader.bytes(),
    })),
  };
}

export function encodeBulkPutResult(result: BulkPutResult): Uint8Array {
  return Buffer.from(JSON.stringify(result));
}

export function decodeBulkPutResult(bytes: Uint8Array): BulkPutResult {
  return JSON.parse(asBuffer(bytes).toString()) as BulkPutResult;
}
