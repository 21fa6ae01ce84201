/** Finds the delimiter and the header of a CSV file, and the types of its columns. No type is guessed, so 007 stays 007. */
import { CONVERTERS, type Converter } from "../../core/formats/csv/column-types.js";
import { DELIMITERS, firstNames, headerOf, type Dialect } from "../../core/formats/csv/header.js";
import { CsvReader, NO_HEADER } from "../../core/formats/csv/reader.js";
import { CsvSplitter } from "../../core/formats/csv/splitter.js";
import { InvalidInput, quotedName } from "../../core/formats/invalid-input.js";
import { textOf } from "../../core/formats/record-text.js";
import { hasCode, type DynamoApi, type Item, type TableDescription } from "../api.js";
import { keySchemaOf } from "../keys.js";
import { fromPlain, InputError, itemOf, parseJson } from "../values.js";
import { asInputError, orProblem, recordsOf, sampleOf, type Format, type Head } from "./format.js";
import { shallow } from "./json.js";

const { S, N, B, BOOL, SS, NS, BS } = CONVERTERS;
const COLUMN_TYPES = {
  ...{ S, N, B, BOOL, SS, NS, BS },
  JSON: (text) => fromPlain(shallow(parseJson(text), text)),
  // The AWS console writes a map or a list with the types of its members, but without its own.
  DYNAMODB_JSON: (text, name) => {
    const json = shallow(parseJson(text), text);
    return itemOf({ [name]: Array.isArray(json) ? { L: json } : { M: json } }, true)[name];
  },
} as const satisfies Record<string, Converter>;
type ColumnType = keyof typeof COLUMN_TYPES;
export type ColumnTypes = ReadonlyMap<string, ColumnType>;

/** Colons and spaces would make a table of any text. */
const DETECTED_DELIMITERS = [",", ";", "\t", "|"];
/** How many records at the start of a file are searched for the header. */
const HEADER_RECORDS_MAX = 20;

export interface CsvSettings {
  /** For the columns of CSV that are not strings. */
  readonly types?: ColumnTypes | undefined;
  /** Called only for CSV, where this column is a number. See `ttlLookup`. */
  readonly ttlAttribute?: (() => Promise<string | undefined>) | undefined;
}

export interface CsvHeader {
  readonly dialect: Dialect;
  readonly line: number;
  /** Empty if the line cannot be read. */
  readonly names: readonly string[];
  readonly isTyped: boolean;
  readonly hasKey: boolean;
}

/** Returns the first header that has the partition key, or else the first line, with the delimiter that yields the most columns. */
export function csvHeaderOf(head: Head, table: TableDescription, format: string | undefined): CsvHeader {
  const keys = keySchemaOf(table).attributes.map(({ name }) => name);
  const headers = DETECTED_DELIMITERS.map((delimiter) =>
    headerWith(head, { delimiter, keys, isRaw: format === "raw-csv" }),
  );
  return (
    headers.filter(({ hasKey }) => hasKey).sort((a, b) => a.line - b.line)[0] ??
    headers.sort((a, b) => b.names.length - a.names.length)[0]!
  );
}

/** Titles may stand above the header. They have fewer fields, which tells them from a header that lacks the key. */
function headerWith(head: Head, dialect: Dialect): CsvHeader {
  let first: CsvHeader | undefined;
  let titleFields = 0;
  for (const record of sampleOf(head, new CsvSplitter(dialect.delimiter), HEADER_RECORDS_MAX)) {
    const text = orProblem(() => textOf(record));
    if (typeof text === "string" && NO_HEADER.test(text)) continue;
    const read = orProblem(() => headerOf(record, dialect));
    const { names = [], types } = read instanceof InputError ? {} : read;
    const header = { dialect, line: record.line, names, isTyped: types !== undefined, hasKey: false };
    const fields = names.filter(Boolean).length;
    if (fields > titleFields && names.includes(dialect.keys[0]!)) return { ...header, hasKey: true };
    first ??= header;
    if (typeof text !== "string" || /^\s*[[{]/.test(text)) break;
    titleFields = Math.max(titleFields, fields, 1);
  }
  return first ?? { dialect, line: 1, names: [], isTyped: false, hasKey: false };
}

/** Keys, indexed vectors and the TTL attribute get their types from the table. Rejects with InputError. */
export async function csvFormat(
  head: Head,
  { dialect, line: headerLine, names, isTyped }: CsvHeader,
  table: TableDescription,
  { types = new Map<string, ColumnType>(), ttlAttribute }: CsvSettings,
): Promise<Format> {
  checkHeaderIn(head, new CsvReader({ ...dialect, headerLine, converters: new Map() }));
  const unknown = [...types.keys()].find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new InputError(
      `you gave a type for ${quotedName(unknown)}, but there is no such column; the first ones are ${firstNames(names)}`,
    );
  const ttl = await ttlAttribute?.();
  const known: (readonly [string, ColumnType])[] = [
    ...(ttl === undefined ? [] : [[ttl, "N"] as const]),
    ...types,
    ...table.AttributeDefinitions!.map((one) => [one.AttributeName!, one.AttributeType!] as const),
    ...(isTyped ? [] : (table.VectorIndexes ?? [])).map(
      (one) => [one.VectorAttribute!.AttributeName!, "JSON"] as const,
    ),
  ];
  const converters = new Map<string, Converter>(known.map(([name, type]) => [name, COLUMN_TYPES[type]]));
  return {
    name: `CSV with ${DELIMITERS.get(dialect.delimiter)}`,
    newSplitter: () =>
      new CsvReader({ ...dialect, headerLine, converters, convertCollection: COLUMN_TYPES.DYNAMODB_JSON }),
    parse: ({ skip, parse }, note) => skip ?? (parse?.(note) as Item | undefined),
  };
}

function checkHeaderIn(head: Head, reader: CsvReader): void {
  const unusable = (why: string): Error =>
    new InputError(`the first line is not a usable CSV header: ${why}`);
  try {
    for (const { skip } of recordsOf(head, reader)) if (skip === undefined) return;
  } catch (error) {
    throw error instanceof InvalidInput ? unusable(asInputError(error).message) : error;
  }
  if (!head.isWhole) throw unusable("it never ends");
}

/** Returns a function that asks for a table's TTL attribute at most once. A user who may not ask gets a note. */
export function ttlLookup(
  api: DynamoApi,
  tableName: string,
  onNote: (text: string) => void,
  signal: AbortSignal,
): () => Promise<string | undefined> {
  const find = async (): Promise<string | undefined> => {
    try {
      const { TimeToLiveDescription: ttl } = await api.call(
        "DescribeTimeToLive",
        { TableName: tableName },
        signal,
      );
      return ttl?.TimeToLiveStatus?.startsWith("ENABL") ? ttl.AttributeName : undefined;
    } catch (error) {
      if (!hasCode(error, "AccessDeniedException")) throw error;
      onNote(
        "you may not call DescribeTimeToLive; if the table has a TTL attribute, give its column the type N",
      );
      return undefined;
    }
  };
  let found: Promise<string | undefined> | undefined;
  return () => (found ??= find());
}

/** Parses a list such as "age:N,tags:JSON". Throws InputError. */
export function parseColumnTypes(text: string): Map<string, ColumnType> {
  const all = Object.keys(COLUMN_TYPES) as ColumnType[];
  return new Map(
    text.split(",").map((part) => {
      const [, name, given] = /^(.+):(\w+)$/.exec(part.trim()) ?? [];
      const type = all.find((one) => one === given);
      if (type === undefined)
        throw new InputError(`"${part}" is not a column such as age:N; the types are ${all.join(", ")}`);
      return [name!, type];
    }),
  );
}
