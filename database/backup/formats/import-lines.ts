/**
 * Parses the lines of an import file into DynamoDB JSON, which the caller still has to validate.
 *
 * Source: "Amazon S3 import formats for DynamoDB" in the Amazon DynamoDB Developer Guide.
 */
import type { KeyAttribute } from "../../expressions/expressions.js";
import { InvalidInput, type Within } from "./invalid-input.js";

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

/** Loads the files of this folder that need a library. Most nodes never do. */
export interface LazyFormats {
  readonly within: Within;
  csv(): Promise<{ readonly newCsvParser: (format: ImportFormat) => LineParser }>;
  ion(): Promise<{ readonly parseIonLine: (text: string, within: Within) => unknown }>;
  zstd(): Promise<{
    readonly unzstd: (chunks: AsyncIterable<Uint8Array>, within: Within) => AsyncIterable<Uint8Array>;
  }>;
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
      return (await lazy.csv()).newCsvParser(format);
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
