/**
 * Parses the lines of an import file into DynamoDB JSON, which the caller still has to validate.
 *
 * Source: "Amazon S3 import formats for DynamoDB" in the Amazon DynamoDB Developer Guide.
 */
import { setAttribute, type AttributeValue, type MutableItem } from "../../../core/items/attribute-value.js";
import type { KeyAttribute } from "../../expressions/expressions.js";
import { InvalidInput } from "./invalid-input.js";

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

/** The parser of one file. Its methods throw InvalidInput. */
export interface LineParser {
  /** Present if the file's first line is a header, which must then be passed here. */
  readonly readHeader?: (text: string) => void;
  parse(text: string): unknown;
}

/** Loads the format's library, and returns a parser for a new file. */
export async function newLineParser(format: ImportFormat): Promise<LineParser> {
  switch (format.name) {
    case "DYNAMODB_JSON":
      return { parse: parseJsonLine };
    case "ION":
      return { parse: (await import("./ion-line.js")).parseIonLine };
    case "CSV":
      return await newCsvParser(format);
  }
}

function parseJsonLine(text: string): unknown {
  let line: { readonly Item?: unknown } | null;
  try {
    line = JSON.parse(text) as typeof line;
  } catch {
    throw new InvalidInput("The line is not valid JSON");
  }
  if (line?.Item === undefined || line.Item === null) throw new InvalidInput('The line has no member "Item"');
  return line.Item;
}

function castField(field: string, { quoting, index }: { quoting: boolean; index: number }): string | null {
  if (index >= COLUMNS_MAX) throw new InvalidInput(`The line has more than ${COLUMNS_MAX} fields`);
  return quoting ? field : field || null;
}

async function newCsvParser({ delimiter, header, keys }: ImportFormat): Promise<LineParser> {
  const { parse, CsvError } = await import("csv-parse/sync");
  /** An empty field is null, unless it is in quotes. */
  const fieldsOf = (text: string): (string | null)[] => {
    // A cast makes the parser several times slower, so only lines that may need it get one.
    const cast = (text.includes('""') || text.length > COLUMNS_MAX) && castField;
    try {
      const [fields = []] = parse(text, { delimiter, record_delimiter: "\n", cast });
      return cast ? fields : fields.map((field) => field || null);
    } catch (error) {
      if (error instanceof CsvError)
        throw new InvalidInput("The line is not valid CSV: a quote is misplaced or never closed");
      throw error;
    }
  };
  const types = new Map(keys.map(({ name, type }) => [name, type]));
  let columns = header ?? [];
  const readHeader = (text: string): void => {
    columns = fieldsOf(text).map((name) => name ?? "");
    if (columns.some((name) => name.includes("\r")))
      throw new InvalidInput("Lines must end with a line feed, not only a carriage return");
    if (new Set(columns).size < columns.length) throw new InvalidInput("Two columns have the same name");
  };
  return {
    ...(header === undefined && { readHeader }),
    parse(text) {
      const fields = fieldsOf(text);
      if (fields.length !== columns.length)
        throw new InvalidInput(`The header has ${columns.length} fields, but this line has ${fields.length}`);
      const item: MutableItem = {};
      for (const [i, field] of fields.entries()) {
        const name = columns[i]!;
        const type = types.get(name);
        // A key cannot be empty, so the item is left out of that index.
        if (field === null || (field === "" && type !== undefined)) continue;
        setAttribute(item, name, { [type ?? "S"]: field } as AttributeValue);
      }
      return item;
    },
  };
}
