/**
 * Encodes composite keys. An ordered component in the middle of a key is escaped and terminated: each zero byte becomes
 * `00 ff`, and `00 01` marks the end. Because 01 sorts below ff, a value sorts before any longer value that starts with
 * it, and no terminated value is a prefix of another.
 */
import { ByteWriter } from "../byte-writer.js";

const ESCAPE = 0x00;
const ESCAPED_ZERO = 0xff;
const TERMINATOR = 0x01;
const LENGTH_MAX = 0xffff;

/** Writes one key, component by component. */
export class KeyWriter extends ByteWriter {
  constructor() {
    super(64);
  }

  /** Writes big-endian, so that byte order matches numeric order. A signed integer is reinterpreted as unsigned. */
  override uint32(value: number): this {
    return super.uint32(value >>> 0);
  }

  /**
   * Writes an escaped, terminated component, which is order-preserving and prefix-free. Use it for components other
   * than the last.
   */
  terminated(bytes: Uint8Array): this {
    this.reserve(2 * bytes.length + 2);
    for (let i = 0; i < bytes.length; i++) {
      const byte = bytes[i]!;
      this.buffer[this.used++] = byte;
      if (byte === ESCAPE) this.buffer[this.used++] = ESCAPED_ZERO;
    }
    this.buffer[this.used++] = ESCAPE;
    this.buffer[this.used++] = TERMINATOR;
    return this;
  }

  /**
   * Writes a two-byte length and then the bytes (at most 65,535). Use it for components whose order does not matter.
   */
  lengthPrefixed(bytes: Uint8Array): this {
    if (bytes.length > LENGTH_MAX)
      throw new Error(`key component has ${bytes.length} bytes, more than ${LENGTH_MAX}`);
    return this.uint16(bytes.length).raw(bytes);
  }

  /** Returns the key, which the caller then owns. The writer must not be used again. */
  key(): Uint8Array {
    return new Uint8Array(this.buffer.buffer, this.buffer.byteOffset, this.used);
  }
}

/**
 * Reads components in the order that `KeyWriter` wrote them. Results share memory with the key, except those of
 * `terminated`. Throws Error if the key is truncated.
 */
export class KeyReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  byte(): number {
    return this.#take(1)[0]!;
  }

  uint16(): number {
    const two = this.#take(2);
    return (two[0]! << 8) | two[1]!;
  }

  uint32(): number {
    const four = this.#take(4);
    return ((four[0]! << 24) | (four[1]! << 16) | (four[2]! << 8) | four[3]!) >>> 0;
  }

  /** Reads `length` bytes, or by default the rest of the key. */
  raw(length: number = this.#bytes.length - this.#at): Uint8Array {
    return this.#take(length);
  }

  terminated(): Uint8Array {
    const value = new Uint8Array(this.#bytes.length - this.#at);
    let length = 0;
    for (;;) {
      const byte = this.byte();
      if (byte === ESCAPE) {
        const next = this.byte();
        if (next === TERMINATOR) return value.subarray(0, length);
        if (next !== ESCAPED_ZERO) throw new Error("key component contains an invalid escape");
      }
      value[length++] = byte;
    }
  }

  lengthPrefixed(): Uint8Array {
    return this.#take(this.uint16());
  }

  #take(length: number): Uint8Array {
    const end = this.#at + length;
    if (end > this.#bytes.length) throw new Error("key ends inside a component");
    const taken = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return taken;
  }
}
