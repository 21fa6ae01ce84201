/** Reads the items of a file for an import. A bad line is reported in its place, and does not affect the others. */
import { CsvError, csvFields } from "../../core/csv-fields.js";
import { RECORD_BYTES_MAX, RecordSplitter, type InputRecord } from "../../core/record-splitter.js";
import type { AttributeValue, Item, TableDescription } from "./api.js";
import type { Write } from "./batch-write.js";
import { checkKey, keySchemaOf, type KeySchema } from "./keys.js";
import { fromPlain, InputError, isBase64, isNumber, isObject, itemOf, parseJson } from "./values.js";
import type { FileFormat } from "./write-items.js";

const COLUMN_TYPES = ["S", "N", "B", "BOOL", "JSON"] as const;
export type ColumnType = (typeof COLUMN_TYPES)[number];

/** DynamoDB allows 32 levels, which are 66 in DynamoDB JSON. This limit only protects the stack. */
const DEPTH_MAX = 100;
/** It drops a byte order mark. */
const UTF8 = new TextDecoder("utf-8", { fatal: true });

export interface ReadOptions {
  /** By default, each line is plain JSON or DynamoDB JSON, whichever its partition key is written in. */
  readonly format?: FileFormat | undefined;
  /** For CSV. Keys and indexed vectors get their types from the table, and any other column is a string. */
  readonly types?: ReadonlyMap<string, ColumnType> | undefined;
  /** Skips the records that end on or before this line. */
  readonly afterLine?: number | undefined;
}

/** One record of the input, with either a write or a problem. It is an `Entry` for a `BatchWriter`. */
export interface Line {
  readonly record: InputRecord;
  readonly bytes: number;
  readonly write?: Write;
  readonly problem?: string;
}

export class ItemReader {
  readonly #options: ReadOptions;
  readonly #schema: KeySchema;
  readonly #keyTypes: ReadonlyMap<string, ColumnType>;
  readonly #splitter: RecordSplitter;
  #header: readonly string[] | undefined;

  constructor(table: TableDescription, options: ReadOptions = {}) {
    this.#options = options;
    this.#schema = keySchemaOf(table);
    this.#keyTypes = new Map<string, ColumnType>([
      ...table.AttributeDefinitions!.map((one) => [one.AttributeName!, one.AttributeType!] as const),
      ...(table.VectorIndexes ?? []).map((one) => [one.VectorAttribute!.AttributeName!, "JSON"] as const),
    ]);
    this.#splitter = new RecordSplitter(options.format === "csv" ? "," : undefined);
  }

  /**
   * Yields the lines that end in this chunk, except blank ones. Take them all before the next call. Throws InputError
   * only for a CSV header that is not usable.
   */
  read(chunk: Uint8Array): Iterable<Line> {
    return this.#linesOf(this.#splitter.split(chunk));
  }

  /** Like `read`, for the end of the input. */
  end(): Iterable<Line> {
    return this.#linesOf(this.#splitter.end());
  }

  *#linesOf(records: Iterable<InputRecord>): Generator<Line> {
    const { format, afterLine = 0 } = this.#options;
    for (const record of records) {
      if (format === "csv" && this.#header === undefined) this.#header = this.#parseHeader(record);
      else if (record.lastLine > afterLine) {
        const line = this.#parse(record);
        if (line !== undefined) yield line;
      }
    }
  }

  #parse(record: InputRecord): Line | undefined {
    const bytes = record.bytes?.length ?? 0;
    try {
      const text = textOf(record);
      if (this.#header ? text === "" : text.trim() === "") return undefined;
      const Item = this.#header ? this.#parseCsv(text, this.#header) : this.#parseJson(text);
      checkKey(this.#schema, Item);
      return { record, bytes, write: { PutRequest: { Item } } };
    } catch (error) {
      if (!(error instanceof InputError || error instanceof CsvError)) throw error;
      return { record, bytes, problem: error.message };
    }
  }

  #parseJson(text: string): Item {
    const { format } = this.#options;
    if (format !== "jsonl") {
      const { name } = this.#schema.attributes[0]!;
      const hasTypedKey = (json: unknown): boolean =>
        isObject(json) && Object.hasOwn(json, name) && isObject(json[name]);
      // JSON.parse is much faster, and DynamoDB JSON has no numbers that it could round.
      const json = shallow(parseQuickly(text), text);
      const inner = isObject(json) && Object.keys(json).length === 1 ? json["Item"] : undefined;
      const isWrapped = name === "Item" ? hasTypedKey(inner) : isObject(inner);
      if (isWrapped) return itemOf(inner, true);
      if (format === "dynamodb-json" || hasTypedKey(json)) return itemOf(json, true);
    }
    return itemOf(shallow(parseJson(text), text), false);
  }

  #parseHeader(record: InputRecord): string[] {
    try {
      const text = textOf(record);
      // The whole file would be taken for the header, and nothing would be imported.
      if (text.replace(/"[^"]*"/g, "").includes("\r"))
        throw new InputError("lines must end with a line feed, not only a carriage return");
      const names = csvFields(text).map((name) => name ?? "");
      const needed = [
        ...this.#schema.attributes.map(({ name }) => name),
        ...(this.#options.types?.keys() ?? []),
      ];
      const missing = needed.find((name) => !names.includes(name));
      if (missing !== undefined) throw new InputError(`there is no column ${JSON.stringify(missing)}`);
      if (new Set(names).size < names.length) throw new InputError("two columns have the same name");
      return names;
    } catch (error) {
      if (!(error instanceof InputError || error instanceof CsvError)) throw error;
      throw new InputError(`the first line is not a usable CSV header: ${error.message}`);
    }
  }

  /** An empty field means that the item lacks the attribute. Only "" in quotes is an empty string. */
  #parseCsv(text: string, header: readonly string[]): Item {
    const fields = csvFields(text);
    if (fields.length !== header.length)
      throw new InputError(`the header has ${header.length} fields, but this line has ${fields.length}`);
    const entries: [string, AttributeValue][] = [];
    header.forEach((name, i) => {
      const [field, keyType] = [fields[i], this.#keyTypes.get(name)];
      const type = keyType ?? this.#options.types?.get(name) ?? "S";
      if (field === undefined || (field === "" && (type !== "S" || keyType !== undefined))) return;
      entries.push([name, parseField(name, type, field)]);
    });
    return Object.fromEntries(entries);
  }
}

/** Parses a list such as "age:N,tags:JSON". Throws InputError. */
export function parseColumnTypes(text: string): Map<string, ColumnType> {
  return new Map(
    text.split(",").map((part) => {
      const [, name, given] = /^(.+):(\w+)$/.exec(part.trim()) ?? [];
      const type = COLUMN_TYPES.find((one) => one === given);
      if (type === undefined)
        throw new InputError(
          `"${part}" is not a column such as age:N; the types are ${COLUMN_TYPES.join(", ")}`,
        );
      return [name!, type];
    }),
  );
}

function textOf({ bytes }: InputRecord): string {
  if (bytes === undefined) throw new InputError(`the line is longer than ${RECORD_BYTES_MAX >> 20} MiB`);
  try {
    const text = UTF8.decode(bytes);
    return text.endsWith("\r") ? text.slice(0, -1) : text;
  } catch {
    throw new InputError("the line is not valid UTF-8");
  }
}

function parseQuickly(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Its error has the position.
    return parseJson(text);
  }
}

/** Returns `json`, the parsed form of `text`. Throws InputError if it is nested too deeply. */
function shallow(json: unknown, text: string): unknown {
  const exceeds = (value: unknown, depth: number): boolean =>
    typeof value === "object" &&
    value !== null &&
    (depth === 0 || Object.values(value).some((one) => exceeds(one, depth - 1)));
  if (text.length > 2 * DEPTH_MAX && exceeds(json, DEPTH_MAX))
    throw new InputError("the item is nested too deeply");
  return json;
}

function parseField(name: string, type: ColumnType, text: string): AttributeValue {
  if (type === "S") return { S: text };
  if (type === "N" && isNumber(text)) return { N: text };
  if (type === "B" && isBase64(text)) return { B: text };
  if (type === "BOOL" && /^(true|false)$/i.test(text)) return { BOOL: text.toLowerCase() === "true" };
  if (type === "JSON") return fromPlain(shallow(parseJson(text), text));
  const expected = { N: "a number", B: "binary (base64)", BOOL: "true or false" }[type];
  throw new InputError(`${name} must be ${expected}, not ${JSON.stringify(text.slice(0, 50))}`);
}
