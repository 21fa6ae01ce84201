/** Writes the fields of packets that `core` has no form for. */
import { ByteWriter } from "../../core/byte-writer.js";

const PLAIN_ID = /^[0-9a-f]{16}$/;
/** The length byte that announces a 16-digit id as 8 raw bytes; lengths of text stay below it. */
export const PACKED_ID = 0xff;

export class PacketWriter extends ByteWriter {
  /** Printable ASCII of at most 254 bytes, after its length. */
  text(value: string): this {
    if (value.length >= PACKED_ID) throw new RangeError(`a string of ${value.length} bytes is too long`);
    return this.byte(value.length).raw(Buffer.from(value, "latin1"));
  }

  /** An id: 9 bytes when it has the usual 16 hex digits, otherwise as text. */
  id(value: string): this {
    return PLAIN_ID.test(value) ? this.byte(PACKED_ID).raw(Buffer.from(value, "hex")) : this.text(value);
  }
}
