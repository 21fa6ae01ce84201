/**
 * Decodes strings and caches short ones. The same few node ids appear in every message, and a cache hit costs a third
 * as much as decoding. The cache is a small fixed-size table whose slots are overwritten.
 */

const SLOTS = 256;
const LENGTH_MAX = 32;

export class StringCache {
  readonly #slots: string[] = new Array<string>(SLOTS).fill("");

  /** Decodes the UTF-8 string at `at`. Invalid bytes become U+FFFD. */
  read(bytes: Uint8Array, at: number, length: number): string {
    if (length > LENGTH_MAX) return decode(bytes, at, length);
    let hash = length;
    for (let i = at; i < at + length; i++) hash = (Math.imul(hash, 31) + bytes[i]!) | 0;
    const slot = (hash ^ (hash >>> 8) ^ (hash >>> 16)) & (SLOTS - 1);
    const candidate = this.#slots[slot]!;
    if (isAscii(candidate, bytes, at, length)) return candidate;
    const text = decode(bytes, at, length);
    this.#slots[slot] = text;
    return text;
  }
}

/** True when `text` is plain ASCII with exactly these bytes. */
function isAscii(text: string, bytes: Uint8Array, at: number, length: number): boolean {
  if (text.length !== length) return false;
  for (let i = 0; i < length; i++) {
    const unit = text.charCodeAt(i);
    if (unit !== bytes[at + i] || unit > 0x7f) return false;
  }
  return true;
}

function decode(bytes: Uint8Array, at: number, length: number): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset + at, length).toString("utf8");
}
