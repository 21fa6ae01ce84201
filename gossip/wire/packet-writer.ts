/** Writes the packet field types that `ByteWriter` does not support. */
import { ByteWriter } from "../../core/byte-writer.js";

const PLAIN_ID = /^[0-9a-f]{16}$/;
/** This length byte marks a 16-digit hex id packed into 8 raw bytes. Text lengths are always smaller. */
export const PACKED_ID = 0xff;

export class PacketWriter extends ByteWriter {
  /** Writes up to 254 bytes of printable ASCII, prefixed with the length. */
  text(value: string): this {
    if (value.length >= PACKED_ID) throw new RangeError(`a string of ${value.length} bytes is too long`);
    return this.byte(value.length).raw(Buffer.from(value, "latin1"));
  }

  /** Writes an id in 9 bytes if it consists of 16 hex digits, and as text otherwise. */
  id(value: string): this {
    return PLAIN_ID.test(value) ? this.byte(PACKED_ID).raw(Buffer.from(value, "hex")) : this.text(value);
  }
}
