/**
 * Records which keys exist in the cached ranges of one collection (M4). The rows themselves are cached individually.
 *
 * A list is a sorted sequence of marks. Each mark describes the range from its key (inclusive) to the next mark or the
 * end of the collection. The range before the first mark is unknown. Keys are stored without the collection's common
 * prefix.
 *
 *     mark   kind (1 byte) · length of the key (2) · key
 */
import { ByteWriter } from "../../core/byte-writer.js";

const Kind = {
  unknown: 0,
  /** The range contains no rows. */
  empty: 1,
  /** The range contains exactly one row, at the mark's key. */
  row: 2,
} as const;
const HEADER_BYTES = 3;

/** A non-empty key range within a collection. */
export interface Span {
  readonly gte: Uint8Array;
  /** Undefined means the end of the collection. */
  readonly lt: Uint8Array | undefined;
}

export class KeyList {
  readonly #bytes: Uint8Array;
  /** The start offset of each mark, followed by the end offset of the last one. */
  readonly #offsets = [0];

  /** Wraps `bytes` without copying. By default the list is empty, so every range is unknown. */
  constructor(bytes: Uint8Array = new Uint8Array(0)) {
    this.#bytes = bytes;
    for (let at = 0; at < bytes.length;) {
      at += HEADER_BYTES + ((bytes[at + 1]! << 8) | bytes[at + 2]!);
      this.#offsets.push(at);
    }
  }

  /**
   * Returns the marks of the span's first `limit` rows (or last, if `reverse`) in scan order. Returns undefined if the
   * scan reaches an unknown range.
   */
  rowsIn({ gte, lt }: Span, limit: number, reverse: boolean): number[] | undefined {
    const first = this.#markOver(gte);
    const last = this.#countBelow(lt) - 1;
    const marks: number[] = [];
    for (let i = 0; i <= last - first && marks.length < limit; i++) {
      const mark = reverse ? last - i : first + i;
      const kind = this.#kindOf(mark);
      if (kind === Kind.unknown) return undefined;
      if (kind === Kind.row && (mark > first || this.#isAt(mark, gte))) marks.push(mark);
    }
    return marks;
  }

  /** Copies a mark's key into `target` at offset `start`, and returns the end offset. */
  copyKey(mark: number, target: Uint8Array, start: number): number {
    let to = start;
    const end = this.#offsets[mark + 1]!;
    for (let at = this.#offsets[mark]! + HEADER_BYTES; at < end; at++) target[to++] = this.#bytes[at]!;
    return to;
  }

  /** Returns the list updated for a written or deleted row, or undefined if it is unchanged. */
  withWrite(key: Uint8Array, exists: boolean): Uint8Array | undefined {
    const mark = this.#markOver(key);
    const kind = this.#kindOf(mark);
    if (kind === Kind.unknown) return undefined;
    const isAtKey = this.#isAt(mark, key);
    if (exists === (isAtKey && kind === Kind.row)) return undefined;
    const writer = this.#copyBefore(isAtKey ? mark : mark + 1);
    if (exists) writeMark(writer, Kind.row, key);
    else if (this.#kindOf(mark - 1) === Kind.unknown) writeMark(writer, Kind.empty, key);
    return this.#finishFrom(mark + 1, writer);
  }

  /** Returns the list updated to record that the span contains exactly `keys`, which must be in ascending order. */
  withSpan({ gte, lt }: Span, keys: readonly Uint8Array[]): Uint8Array {
    const before = this.#countBelow(gte);
    const after = this.#countBelow(lt);
    const writer = this.#copyBefore(before);
    const beginsWithRow = keys.length > 0 && Buffer.compare(keys[0]!, gte) === 0;
    if (!beginsWithRow && this.#kindOf(before - 1) === Kind.unknown) writeMark(writer, Kind.empty, gte);
    for (const key of keys) writeMark(writer, Kind.row, key);
    if (lt !== undefined && !this.#isAt(after, lt) && this.#kindOf(after - 1) === Kind.unknown)
      writeMark(writer, Kind.unknown, lt);
    return this.#finishFrom(after, writer);
  }

  get #count(): number {
    return this.#offsets.length - 1;
  }

  #kindOf(mark: number): number {
    return mark < 0 ? Kind.unknown : this.#bytes[this.#offsets[mark]!]!;
  }

  /** Returns the mark whose range contains the key, or -1 if the key precedes all marks. */
  #markOver(key: Uint8Array): number {
    const below = this.#countBelow(key);
    return this.#isAt(below, key) ? below : below - 1;
  }

  #countBelow(key: Uint8Array | undefined): number {
    if (key === undefined) return this.#count;
    let low = 0;
    for (let high = this.#count; low < high;) {
      const middle = (low + high) >> 1;
      if (this.#compare(middle, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #isAt(mark: number, key: Uint8Array): boolean {
    return mark < this.#count && this.#compare(mark, key) === 0;
  }

  #compare(mark: number, key: Uint8Array): number {
    const at = this.#offsets[mark]! + HEADER_BYTES;
    const length = this.#offsets[mark + 1]! - at;
    for (let i = 0; i < length && i < key.length; i++) {
      const difference = this.#bytes[at + i]! - key[i]!;
      if (difference !== 0) return difference;
    }
    return length - key.length;
  }

  #copyBefore(mark: number): ByteWriter {
    return new ByteWriter(this.#bytes.length + 256).raw(this.#bytes.subarray(0, this.#offsets[mark]));
  }

  #finishFrom(mark: number, writer: ByteWriter): Uint8Array {
    return writer.raw(this.#bytes.subarray(this.#offsets[mark])).finish();
  }
}

function writeMark(writer: ByteWriter, kind: number, key: Uint8Array): void {
  writer.byte(kind).uint16(key.length).raw(key);
}
