/**
 * Splits bytes into numbered CSV records, which may span lines. The CSV libraries cannot do this for an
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
  /** Set if more may follow in its last line: its number, from 1, among the records that end there. */
  readonly part?: number;
}

/** A place to resume from: after this many whole lines, and after `part` records that end in the next line. */
export interface FilePosition {
  readonly line: number;
  readonly part?: number | undefined;
}

export function positionAfter({ lastLine, part }: InputRecord): FilePosition {
  return { line: part === undefined ? lastLine : lastLine - 1, part };
}

export function isAfter(record: InputRecord, position: FilePosition): boolean {
  const { line, part = 0 } = positionAfter(record);
  return line === position.line ? part > (position.part ?? 0) : line > position.line;
}

export interface Splitter {
  /** Yields the records that end in this chunk. The caller must not change the chunk afterwards. */
  split(chunk: Uint8Array): Iterable<InputRecord>;
  /** Yields the last record if only the end of the input completes it. */
  end(): Iterable<InputRecord>;
}

/** The start of a record, from earlier chunks. It keeps at most RECORD_BYTES_MAX. */
export class PartialRecord {
  #parts: Uint8Array[] = [];
  #length = 0;

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  add(part: Uint8Array): void {
    this.#length += part.length;
    if (this.#length > RECORD_BYTES_MAX) this.#parts = [];
    else if (part.length > 0) this.#parts.push(part);
  }

  /** Completes the record, and starts the next one. */
  take(last: Uint8Array): Pick<InputRecord, "bytes" | "length"> {
    const length = this.#length + last.length;
    const bytes =
      length > RECORD_BYTES_MAX ? undefined : this.isEmpty ? last : joinBytes([...this.#parts, last]);
    this.#parts = [];
    this.#length = 0;
    return { bytes, length };
  }
}

export class RecordSplitter implements Splitter {
  readonly #delimiter: number;
  readonly #record = new PartialRecord();
  #firstLine = 1;
  #line = 1;
  /** A quote opens a quoted field at the start of a field, and reopens it straight after a closing quote. */
  #state: "mayOpen" | "quoted" | "bare" = "mayOpen";
  #markBytes = 0;

  /** The delimiter is one ASCII character. */
  constructor(delimiter: string) {
    this.#delimiter = delimiter.charCodeAt(0);
  }

  *split(chunk: Uint8Array): Generator<InputRecord> {
    let start = 0;
    for (let end; (end = this.#endOfRecord(chunk, start)) >= 0; start = end + 1)
      yield this.#take(chunk.subarray(start, end));
    this.#record.add(chunk.subarray(start));
  }

  *end(): Generator<InputRecord> {
    if (!this.#record.isEmpty) yield this.#take(new Uint8Array());
  }

  #endOfRecord(chunk: Uint8Array, start: number): number {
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
    const record = { line: this.#firstLine, lastLine: this.#line, ...this.#record.take(last) };
    this.#firstLine = ++this.#line;
    this.#state = "mayOpen";
    return record;
  }
}

/** Like `Buffer.concat`, which a browser lacks. */
export function joinBytes(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
