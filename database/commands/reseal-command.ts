/**
 * Seals rows of a table and its indexes again, with the current key (E5).
 *
 *     command  code, table id, key id, row count, row keys
 *     result   rows done, resealed, unreadable
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import { WriteCode } from "./codes.js";

export interface ResealCommand {
  readonly kind: "reseal";
  readonly tableId: number;
  /** Id of the oldest key that the leader may use to reseal the rows. */
  readonly keyId: number;
  readonly keys: readonly Uint8Array[];
}

export interface ResealResult {
  /** The first `count` rows were processed; the rest did not fit in the entry. */
  readonly count: number;
  readonly resealed: number;
  /** Number of rows that were altered on disk and cannot be decrypted. They are left unchanged. */
  readonly unreadable: number;
}

export function encodeReseal({ tableId, keyId, keys }: ResealCommand): Uint8Array {
  return new ByteWriter(16 + 64 * keys.length)
    .byte(WriteCode.reseal)
    .uint32(tableId)
    .uint32(keyId)
    .bytesList(keys)
    .finish();
}

/** Decodes the fields after the command code. */
export function readReseal(reader: ByteReader): ResealCommand {
  return {
    kind: "reseal",
    tableId: reader.uint32(),
    keyId: reader.uint32(),
    keys: reader.bytesList(),
  };
}

export function encodeResealResult({ count, resealed, unreadable }: ResealResult): Uint8Array {
  return new ByteWriter(8).varint(count).varint(resealed).varint(unreadable).finish();
}

export function decodeResealResult(bytes: Uint8Array): ResealResult {
  const reader = new ByteReader(bytes);
  return { count: reader.varint(), resealed: reader.varint(), unreadable: reader.varint() };
}
