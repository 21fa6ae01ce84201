/**
 * Encodes small binary records from unsigned varints (LEB128, up to 2^53 - 1), fixed 48-bit integers and
 * length-prefixed byte strings. The writer uses a single buffer that doubles when full, so a record typically costs one
 * allocation and one copy.
 */
import { asBuffer } from "./bytes.js";

/** Strings up to this length are written in a loop, which is cheaper than calling the native encoder. */
const SHORT_STRING = 64;

/** Hold a writer rather than extend it. With five classes, V8 stops specializing its methods, which slows every record. */
export class ByteWriter {
  protected buffer: Buffer;
  protected used = 0;

  /** `memory` is the initial capacity in bytes, or a buffer to write into for as long as the record fits. */
  constructor(memory: number | Buffer = 256) {
    this.buffer = typeof memory === "number" ? Buffer.allocUnsafe(memory) : memory;
  }

  /** Bytes written so far. */
  get length(): number {
    return this.used;
  }

  byte(value: number): this {
    this.reserve(1);
    this.buffer[this.used++] = value;
    return this;
  }

  varint(value: number): this {
    if (value < 0x80) return this.byte(value);
    this.reserve(varintBytes(value));
    const buffer = this.buffer;
    let at = this.used;
    let rest = value;
    while (rest > 0x7fffffff) {
      buffer[at++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    while (rest > 0x7f) {
      buffer[at++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    buffer[at++] = rest;
    this.used = at;
    return this;
  }

  /** Writes a 48-bit unsigned integer in big-endian order, so that byte order matches numeric order. */
  uint48(value: number): this {
    this.reserve(6);
    this.used = this.buffer.writeUIntBE(value, this.used, 6);
    return this;
  }

  uint32(value: number): this {
    this.reserve(4);
    this.used = this.buffer.writeUInt32BE(value, this.used);
    return this;
  }

  uint32LE(value: number): this {
    this.reserve(4);
    this.used = this.buffer.writeUInt32LE(value, this.used);
    return this;
  }

  uint16(value: number): this {
    this.reserve(2);
    this.used = this.buffer.writeUInt16BE(value, this.used);
    return this;
  }

  raw(bytes: Uint8Array): this {
    this.reserve(bytes.length);
    this.buffer.set(bytes, this.used);
    this.used += bytes.length;
    return this;
  }

  /** Writes a length-prefixed byte string. */
  bytes(bytes: Uint8Array): this {
    return this.varint(bytes.length).raw(bytes);
  }

  /** Writes a count, and then that many length-prefixed byte strings. */
  bytesList(list: readonly Uint8Array[]): this {
    this.varint(list.length);
    for (const bytes of list) this.bytes(bytes);
    return this;
  }

  /** Writes a length-prefixed UTF-8 string. */
  string(text: string): this {
    if (text.length <= SHORT_STRING) {
      this.reserve(1 + text.length);
      const buffer = this.buffer;
      let at = this.used + 1;
      let unit = 0;
      for (let i = 0; i < text.length && unit < 0x80; i++) buffer[at++] = unit = text.charCodeAt(i);
      if (unit < 0x80) {
        buffer[this.used] = text.length;
        this.used = at;
        return this;
      }
    }
    const length = Buffer.byteLength(text);
    this.varint(length);
    this.reserve(length);
    this.used += this.buffer.write(text, this.used, length, "utf8");
    return this;
  }

  /**
   * Starts a length-prefixed section and returns the mark to pass to `end`. Reserves `room` bytes for the length. If
   * that guess is wrong, `end` has to move the section.
   */
  begin(room: number): number {
    this.reserve(room);
    this.used += room;
    return this.used;
  }

  /**
   * Ends the section that `begin` started. `room` must be the same in both calls. Returns the size of the length prefix
   * in bytes.
   */
  end(mark: number, room: number): number {
    const length = this.used - mark;
    if (length < 0x80 && room === 1) {
      this.buffer[mark - 1] = length;
      return 1;
    }
    const taken = varintBytes(length);
    // Reserve space for `varint` before rewinding `used`, because growing the buffer copies only the used bytes.
    this.reserve(8);
    if (taken !== room) this.buffer.copyWithin(mark + taken - room, mark, this.used);
    this.used = mark - room;
    this.varint(length);
    this.used += length;
    return taken;
  }

  /** Discards everything after the first `length` bytes. */
  truncate(length: number): void {
    this.used = length;
  }

  /** Returns the record so far without copying it, so `truncate` and `lend` spoil it. An exact capacity also saves a view. */
  finish(): Buffer {
    return this.used === this.buffer.length ? this.buffer : this.buffer.subarray(0, this.used);
  }

  /**
   * Returns a view of the record, which is valid until the next write, and resets the writer. The buffer is reused
   * unless it has grown beyond `keepBytes`.
   */
  lend(keepBytes: number): Buffer {
    const record = this.finish();
    if (this.buffer.length > keepBytes) this.buffer = Buffer.allocUnsafe(keepBytes);
    this.used = 0;
    return record;
  }

  protected reserve(more: number): void {
    const needed = this.used + more;
    if (needed <= this.buffer.length) return;
    const grown = Buffer.allocUnsafe(Math.max(needed, this.buffer.length * 2));
    this.buffer.copy(grown, 0, 0, this.used);
    this.buffer = grown;
  }
}

export function varintBytes(value: number): number {
  let bytes = 1;
  for (let limit = 0x80; value >= limit && bytes < 8; limit *= 0x80) bytes++;
  return bytes;
}

/** Thrown when a record is truncated or contains an invalid length. */
export class MalformedRecordError extends Error {}

/** Reads records written by `ByteWriter`. Returned byte strings share memory with the input buffer. */
export class ByteReader {
  readonly #buffer: Buffer;
  #position: number;

  constructor(bytes: Uint8Array, position = 0) {
    this.#buffer = asBuffer(bytes);
    this.#position = position;
  }

  get position(): number {
    return this.#position;
  }

  get atEnd(): boolean {
    return this.#position === this.#buffer.length;
  }

  byte(): number {
    this.#need(1);
    return this.#buffer[this.#position++]!;
  }

  varint(): number {
    let value = 0;
    let factor = 1;
    for (;;) {
      const byte = this.byte();
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) break;
      factor *= 0x80;
      if (factor > 2 ** 49) throw new MalformedRecordError("integer is too long");
    }
    return value;
  }

  /** Reads the length of a list whose elements take at least a byte each, and checks it before anything is allocated. */
  count(): number {
    const count = this.varint();
    this.#need(count);
    return count;
  }

  uint48(): number {
    this.#need(6);
    const value = this.#buffer.readUIntBE(this.#position, 6);
    this.#position += 6;
    return value;
  }

  uint32(): number {
    this.#need(4);
    const value = this.#buffer.readUInt32BE(this.#position);
    this.#position += 4;
    return value;
  }

  skip(length: number): void {
    this.#need(length);
    this.#position += length;
  }

  raw(length: number): Buffer {
    this.#need(length);
    const bytes = this.#buffer.subarray(this.#position, this.#position + length);
    this.#position += length;
    return bytes;
  }

  bytes(): Buffer {
    return this.raw(this.varint());
  }

  bytesList(): Buffer[] {
    return Array.from({ length: this.count() }, () => this.bytes());
  }

  string(): string {
    const length = this.varint();
    this.#need(length);
    this.#position += length;
    return this.#buffer.toString("utf8", this.#position - length, this.#position);
  }

  #need(length: number): void {
    if (length > this.#buffer.length - this.#position)
      throw new MalformedRecordError("record ends too early");
  }
}
