/**
 * Reads the protobuf wire format from untrusted peer data. Every length is bounds-checked. Malformed input throws a
 * WireError, which `readFrame` converts to a `FrameRefusal`.
 *
 * Nothing is copied. Byte fields are views into the received buffer, so holding one keeps the whole buffer in memory.
 */
import type { StringCache } from "./string-cache.js";
import { DELIMITED, FIXED32, VARINT } from "./peer-fields.js";

/** Thrown for malformed input. `readFrame` always catches it. */
export class WireError extends Error {}

/** The value of an absent byte field. */
export const NO_BYTES: Uint8Array = new Uint8Array(0);

const FIXED64 = 1;

export class WireReader {
  readonly #bytes: Uint8Array;
  /** The memory of `#bytes`. Asking a typed array for it calls into the runtime every time. */
  readonly #memory: ArrayBufferLike;
  readonly #strings: StringCache;
  #position = 0;
  #end: number;
  /** The last key that `next` consumed or skipped. */
  #passed = 0;

  constructor(bytes: Uint8Array, strings: StringCache) {
    this.#bytes = bytes;
    this.#memory = bytes.buffer;
    this.#strings = strings;
    this.#end = bytes.length;
  }

  /** True while the message that is being read has more fields. */
  get more(): boolean {
    return this.#position < this.#end;
  }

  /** Reads the next field's key, which combines number and wire type as in `fieldKey`. */
  key(): number {
    const key = this.unsigned();
    if (key < 8 || key > 0xffffffff) throw new WireError(`field key ${key}`);
    return key;
  }

  /**
   * Consumes `key` and returns true if it is the next field. Fields must be read in ascending order. Unknown fields
   * with lower numbers are skipped.
   */
  next(key: number): boolean {
    const at = this.#position;
    if (at >= this.#end) return false;
    const first = this.#bytes[at]!;
    if (first >= 0x80 || first < key) return this.#seek(key);
    if (first !== key) return false;
    this.#position = at + 1;
    this.#passed = key;
    return true;
  }

  /** An integer from 0 to 2^53 - 1. */
  unsigned(): number {
    const bytes = this.#bytes;
    const end = this.#end;
    let at = this.#position;
    let byte = at < end ? bytes[at++]! : truncated();
    let value = byte & 0x7f;
    let shift = 7;
    while (byte >= 0x80 && shift < 28) {
      byte = at < end ? bytes[at++]! : truncated();
      value |= (byte & 0x7f) << shift;
      shift += 7;
    }
    let scale = 0x10000000;
    while (byte >= 0x80) {
      byte = at < end ? bytes[at++]! : truncated();
      value += (byte & 0x7f) * scale;
      scale *= 0x80;
      if (value > Number.MAX_SAFE_INTEGER || scale > 2 ** 70) throw new WireError("integer too large");
    }
    this.#position = at;
    return value;
  }

  unsigned32(): number {
    const value = this.unsigned();
    if (value > 0xffffffff) throw new WireError("integer too large");
    return value;
  }

  boolean(): boolean {
    return this.unsigned() !== 0;
  }

  fixed32(): number {
    const at = this.#advance(4);
    const bytes = this.#bytes;
    return (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;
  }

  /** Returns a view into the received buffer. */
  bytes(): Uint8Array {
    const length = this.unsigned();
    const at = this.#advance(length);
    return new Uint8Array(this.#memory, this.#bytes.byteOffset + at, length);
  }

  string(bytesMax: number): string {
    const length = this.unsigned();
    if (length > bytesMax) throw new WireError(`string of ${length} bytes`);
    return this.#strings.read(this.#bytes, this.#advance(length), length);
  }

  /** Enters the nested message whose key was just read. Returns the outer message's end, to pass to `leave`. */
  enter(): number {
    const length = this.unsigned();
    const outerEnd = this.#end;
    if (length > outerEnd - this.#position) truncated();
    this.#end = this.#position + length;
    this.#passed = 0;
    return outerEnd;
  }

  leave(outerEnd: number): void {
    this.#end = outerEnd;
  }

  /**
   * Skips the remaining fields of a message that was read with `next`, and leaves it. `key` is the message's own key.
   */
  finish(outerEnd: number, key: number): void {
    while (this.more) this.#skipField(this.key());
    this.#end = outerEnd;
    this.#passed = key;
  }

  /** Skips the value of an unknown field. */
  skip(key: number): void {
    switch (key & 7) {
      case VARINT:
        this.#skipVarint();
        return;
      case FIXED64:
        this.#advance(8);
        return;
      case DELIMITED:
        this.#advance(this.unsigned());
        return;
      case FIXED32:
        this.#advance(4);
        return;
      default:
        throw new WireError(`wire type ${key & 7}`);
    }
  }

  #seek(key: number): boolean {
    while (this.more) {
      const at = this.#position;
      const found = this.key();
      if (found === key) {
        this.#passed = key;
        return true;
      }
      if (found >>> 3 > key >>> 3) {
        this.#position = at;
        return false;
      }
      this.#skipField(found);
    }
    return false;
  }

  #skipField(key: number): void {
    if (key >>> 3 < this.#passed >>> 3) throw new WireError("fields out of order");
    this.#passed = key;
    this.skip(key);
  }

  #skipVarint(): void {
    for (let i = 0; i < 10; i++) if (this.#bytes[this.#advance(1)]! < 0x80) return;
    throw new WireError("integer too large");
  }

  #advance(length: number): number {
    const at = this.#position;
    if (length > this.#end - at) truncated();
    this.#position = at + length;
    return at;
  }
}

function truncated(): never {
  throw new WireError("truncated");
}
