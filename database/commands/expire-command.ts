/**
 * Deletes an expired item, provided that its expiry time is unchanged (X15) and has passed (X16).
 *
 *     code, key, expiry index id, second
 */
import type { ByteReader } from "../../core/byte-writer.js";
import { ByteWriter } from "../../core/byte-writer.js";
import { WriteCode } from "./codes.js";

export interface ExpireCommand {
  readonly kind: "expire";
  /** The item's storage key. */
  readonly key: Uint8Array;
  /** Id of the table's expiry index. */
  readonly derivedId: number;
  /** Expiry time recorded in the index, in seconds since the epoch. */
  readonly second: number;
}

export function encodeExpire({ key, derivedId, second }: ExpireCommand): Uint8Array {
  return new ByteWriter(24 + key.length)
    .byte(WriteCode.expire)
    .bytes(key)
    .varint(derivedId)
    .varint(second)
    .finish();
}

/** Decodes the fields after the command code. */
export function readExpire(reader: ByteReader): ExpireCommand {
  return {
    kind: "expire",
    key: reader.bytes(),
    derivedId: reader.varint(),
    second: reader.varint(),
  };
}
