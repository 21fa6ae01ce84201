/**
 * Splits bytes into numbered lines, or into CSV records, which may span lines. The CSV libraries cannot do this for an
 * import: it must continue after a record that is malformed, too long or not UTF-8, and keep that record as it was.
 */

/** An item has at most 400 KB, but a list of nulls that large takes over 3 MB as DynamoDB JSON. */
export const RECORD_BYTES_MAX = 4 << 20;

const [NEWLINE, QUOTE] = [0x0a, 0x22];
const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf];

export interface InputRecord {
  /** The numbers of its first and last line, from 1. */
  readonly line: number;
  readonly lastLine: number;
  /** Without the final line feed. Undefined if the record is longer than RECORD_BYTES_MAX. */
  readonly bytes: Uint8Array | undefined;
  readonly length: number;
}

export class RecordSplitter {
  readonly #delimiter: number | undefined;
  /** The start of the current record, from earlier chunks. */
  #parts: Uint8Array[] = [];
  #length = 0;
  #firstLine = 1;
  #line = 1;
  /** A quote opens a quoted field at the start of a field, and reopens it straight after a closing quote. */
  #state: "mayOpen" | "quoted" | "bare" = "mayOpen";
  #markBytes = 0;

  /** Splits CSV records if there is a `delimiter`, which is one ASCII character, and otherwise lines. */
  constructor(delimiter: string | undefined) {
    this.#delimiter = delimiter?.charCodeAt(0);
  }

  /** Yields the records that end in this chunk. The caller must not change the chunk afterwards. */
  *split(chunk: Uint8Array): Generator<InputRecord> {
    let start = 0;
    for (let end; (end = this.#endOfRecord(chunk, start)) >= 0; start = end + 1)
      yield this.#take(chunk.subarray(start, end));
    this.#length += chunk.length - start;
    if (this.#length > RECORD_BYTES_MAX) this.#parts = [];
    else if (start < chunk.length) this.#parts.push(chunk.subarray(start));
  }

  /** Yields the last record if no line feed follows it. */
  *end(): Generator<InputRecord> {
    if (this.#length > 0) yield this.#take(new Uint8Array());
  }

  #endOfRecord(chunk: Uint8Array, start: number): number {
    if (this.#delimiter === undefined) return chunk.indexOf(NEWLINE, start);
    for (let i = start; i < chunk.length; i++) {
      const byte = chunk[i];
      if (this.#markBytes < BYTE_ORDER_MARK.length) {
        if (byte === BYTE_ORDER_MARK[this.#markBytes++]) continue;
        this.#markBytes = BYTE_ORDER_MARK.length;
      }
      if (this.#state === "quoted") {
        if (byte === QUOTE) this.#state = "mayOpen";
        else if (byte === NEWLINE) this.#line++;
      } else if (byte === NEWLINE) return i;
      else if (byte === QUOTE && this.#state === "mayOpen") this.#state = "quoted";
      else this.#state = byte === this.#delimiter ? "mayOpen" : "bare";
    }
    return -1;
  }

  #take(last: Uint8Array): InputRecord {
    const length = this.#length + last.length;
    const bytes =
      length > RECORD_BYTES_MAX
        ? undefined
        : this.#length === 0
          ? last
          : join([...this.#parts, last], length);
    const record = { line: this.#firstLine, lastLine: this.#line, bytes, length };
    this.#firstLine = ++this.#line;
    this.#parts = [];
    this.#length = 0;
    this.#state = "mayOpen";
    return record;
  }
}

function join(parts: readonly Uint8Array[], length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
