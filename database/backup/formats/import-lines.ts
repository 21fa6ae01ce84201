/**
 * Parses the lines of an import file into DynamoDB JSON, which the caller still has to validate.
 *
 * Source: "Amazon S3 import formats for DynamoDB" in the Amazon DynamoDB Developer Guide.
 */
import { CsvError, csvFields } from "../../../core/csv-fields.js";
import { InvalidInput, nameCounter, type Within } from "../../../core/formats/invalid-input.js";
import { ValueSplitter } from "../../../core/formats/value-splitter.js";
import { setAttribute, type AttributeValue, type MutableItem } from "../../../core/items/attribute-value.js";
import { RecordSplitter, type Splitter } from "../../../core/record-splitter.js";
import type { KeyAttribute } from "../../expressions/expressions.js";

/** Limits how long one line of CSV can keep the event loop busy. */
const COLUMNS_MAX = 10_000;

export interface ImportFormat {
  readonly name: "DYNAMODB_JSON" | "ION" | "CSV";
  /** For CSV: the delimiter, and the column names if the files have no header line. */
  readonly delimiter: string;
  readonly header: readonly string[] | undefined;
  /** For CSV: the keys of the table and its indexes. All other columns are strings. */
  readonly keys: readonly KeyAttribute[];
}

/** The members of a record, as in JSON. Only bulk loads use any but `Item`. */
export type ParsedRecord = Readonly<Record<string, unknown>> & { readonly Item: unknown };

/** The parser of one file. Its methods throw InvalidInput. */
export interface LineParser {
  /** Present if the file's first line is a header, which must then be passed here. */
  readonly readHeader?: (text: string) => void;
  parse(text: string): ParsedRecord;
}

/** Loads the files of core/formats that need a library. Most nodes never do. */
export interface LazyFormats {
  readonly within: Within;
  ion(): Promise<{ readonly parseIonLine: (text: string, within: Within) => ParsedRecord }>;
  zstd(): Promise<{
    readonly unzstd: (chunks: AsyncIterable<Uint8Array>, within: Within) => AsyncIterable<Uint8Array>;
  }>;
}

/** Returns a splitter for a new file. An item in JSON or Ion may share its line with others, or span many. */
export function newSplitter({ name, delimiter }: Pick<ImportFormat, "name" | "delimiter">): Splitter {
  return name === "CSV" ? new RecordSplitter(delimiter) : new ValueSplitter(name === "ION" ? "ion" : "json");
}

/** Loads the format's library, and returns a parser for a new file. */
export async function newLineParser(format: ImportFormat, lazy: LazyFormats): Promise<LineParser> {
  switch (format.name) {
    case "DYNAMODB_JSON":
      return { parse: parseJsonLine };
    case "ION": {
      const { parseIonLine } = await lazy.ion();
      return { parse: (text) => parseIonLine(text, lazy.within) };
    }
    case "CSV":
      return newCsvParser(format);
  }
}

function parseJsonLine(text: string): ParsedRecord {
  if (text.trimStart().startsWith("["))
    throw new InvalidInput(
      'The line starts a JSON array, not an object with "Item"; load arrays with "covey import"',
    );
  let line: ParsedRecord | null;
  try {
    line = JSON.parse(text) as typeof line;
  } catch {
    throw new InvalidInput("The line is not valid JSON");
  }
  if (line?.Item === undefined || line.Item === null) throw new InvalidInput('The line has no member "Item"');
  return line;
}

function newCsvParser({ delimiter, header, keys }: ImportFormat): LineParser {
  const types = new Map(keys.map(({ name, type }) => [name, type]));
  let columns = header ?? [];
  const readHeader = (text: string): void => {
    columns = fieldsOf(text, delimiter).map((name) => name ?? "");
    if (columns.some((name) => name.includes("\r")))
      throw new InvalidInput("Lines must end with a line feed, not only a carriage return");
    if (new Set(columns).size < columns.length) throw new InvalidInput("Two columns have the same name");
  };
  return {
    ...(header === undefined && { readHeader }),
    parse(text) {
      const fields = fieldsOf(text, delimiter);
      if (fields.length !== columns.length)
        throw new InvalidInput(`The header has ${columns.length} fields, but this line has ${fields.length}`);
      const item: MutableItem = {};
      const counted = nameCounter();
      for (const [i, field] of fields.entries()) {
        const name = columns[i]!;
        const type = types.get(name);
        // A key cannot be empty, so the item is left out of that index.
        if (field === undefined || (field === "" && type !== undefined)) continue;
        setAttribute(item, counted(name), { [type ?? "S"]: field } as AttributeValue);
      }
      return { Item: item };
    },
  };
}

function fieldsOf(text: string, delimiter: string): (string | undefined)[] {
  try {
    const fields = text === "" ? [] : csvFields(text, { delimiter, isStrict: true, countMax: COLUMNS_MAX });
    if (fields.length > COLUMNS_MAX) throw new InvalidInput(`The line has more than ${COLUMNS_MAX} fields`);
    return fields;
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new InvalidInput("The line is not valid CSV: a quote is misplaced or never closed");
  }
}
