/**
 * Small binary records: unsigned varints (LEB128, up to 2^53 - 1), fixed 48-bit integers and length-prefixed byte
 * strings. The writer grows one buffer by doubling, so a record costs one allocation and one copy.
 */

/** Strings up to this length are written by a loop: cheaper than a call into the engine's encoder. */
const SHORT_STRING = 64;

export class ByteWriter {
  protected buffer: Buffer;
  protected used = 0;

  constructor(capacity = 256) {
    this.buffer = Buffer.allocUnsafe(capacity);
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
    this.reserve(8);
    const buffer = this.buffer;
    if (value < 0x80) {
      buffer[this.used++] = value;
      return this;
    }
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

  /** A 48-bit unsigned integer, most significant byte first, so that it orders as bytes. */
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

  /** Least significant byte first. */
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

  /** A byte string behind its length. */
  bytes(bytes: Uint8Array): this {
    return this.varint(bytes.length).raw(bytes);
  }

  /** A string behind its length, in UTF-8. */
  string(text: string): this {
    if (text.length <= SHORT_STRING) {
      this.reserve(1 + SHORT_STRING);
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
   * Opens a part that is to stand behind its length: all that is written until `end` with the returned mark. Leaves
   * `room` bytes for the length; a wrong guess costs a move of the part.
   */
  begin(room: number): number {
    this.reserve(room);
    this.used += room;
    return this.used;
  }

  /** Closes the part that `begin` opened with the same `room`. Returns the bytes that its length took. */
  end(mark: number, room: number): number {
    const length = this.used - mark;
    if (length < 0x80 && room === 1) {
      this.buffer[mark - 1] = length;
      return 1;
    }
    const taken = varintBytes(length);
    // What `varint` wants, and while the part still counts as written: growing copies no more than that.
    this.reserve(8);
    if (taken !== room) this.buffer.copyWithin(mark + taken - room, mark, this.used);
    this.used = mark - room;
    this.varint(length);
    this.used += length;
    return taken;
  }

  /** Forgets everything after the first `length` bytes. */
  truncate(length: number): void {
    this.used = length;
  }

  /** The record. The writer must not be used afterwards: the bytes are not copied. */
  finish(): Buffer {
    return this.buffer.subarray(0, this.used);
  }

  /** A copy of the record; the writer starts afresh and keeps its buffer, unless that grew beyond `keepBytes`. */
  take(keepBytes: number): Buffer {
    const taken = Buffer.allocUnsafe(this.used);
    this.buffer.copy(taken, 0, 0, this.used);
    if (this.buffer.length > keepBytes) this.buffer = Buffer.allocUnsafe(keepBytes);
    this.used = 0;
    return taken;
  }

  protected reserve(more: number): void {
    const needed = this.used + more;
    if (needed <= this.buffer.length) return;
    const grown = Buffer.allocUnsafe(Math.max(needed, this.buffer.length * 2));
    this.buffer.copy(grown, 0, 0, this.used);
    this.buffer = grown;
  }
}

function varintBytes(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  if (value < 0x200000) return 3;
  return value < 0x10000000 ? 4 : 5;
}

/** Thrown when a record ends too early or carries an impossible length. */
export class MalformedRecordError extends Error {}

/** Reads what ByteWriter wrote. Byte strings alias the given buffer. */
export class ByteReader {
  readonly #buffer: Buffer;
  #position: number;

  constructor(bytes: Uint8Array, position = 0) {
    this.#buffer = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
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

  raw(length: number): Buffer {
    this.#need(length);
    const bytes = this.#buffer.subarray(this.#position, this.#position + length);
    this.#position += length;
    return bytes;
  }

  bytes(): Buffer {
    return this.raw(this.varint());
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
