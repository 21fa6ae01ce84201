/** Reads fields written by `PacketWriter`. Every method throws MalformedRecordError on invalid input. */
import { ByteReader, MalformedRecordError } from "../../core/byte-writer.js";
import { PACKED_ID } from "./packet-writer.js";

export class PacketReader extends ByteReader {
  uint16(): number {
    return this.raw(2).readUInt16BE();
  }

  override varint(max = Number.MAX_SAFE_INTEGER): number {
    const value = super.varint();
    if (value > max) throw new MalformedRecordError(`${value} is above ${max}`);
    return value;
  }

  /** Reads up to `bytesMax` bytes of printable ASCII without spaces, which is safe to print and log. */
  text(bytesMax: number): string {
    return this.#printable(this.byte(), bytesMax);
  }

  id(bytesMax: number): string {
    const length = this.byte();
    return length === PACKED_ID ? this.raw(8).toString("hex") : this.#printable(length, bytesMax);
  }

  #printable(length: number, bytesMax: number): string {
    const text = this.raw(length).toString("latin1");
    if (length > bytesMax || !/^[\x21-\x7e]*$/.test(text))
      throw new MalformedRecordError(`not printable ASCII of at most ${bytesMax} bytes`);
    return text;
  }
}
