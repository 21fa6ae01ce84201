/** Converts the records of a CSV file to DynamoDB JSON. Load this file lazily. */
import { CsvError, parse } from "csv-parse/sync";
import { setAttribute, type AttributeValue, type MutableItem } from "../../../core/items/attribute-value.js";
import type { ImportFormat, LineParser } from "./import-lines.js";
import { InvalidInput, nameCounter } from "./invalid-input.js";

/** Limits how long one line of CSV can keep the event loop busy. */
const COLUMNS_MAX = 10_000;

function castField(field: string, { quoting, index }: { quoting: boolean; index: number }): string | null {
  if (index >= COLUMNS_MAX) throw new InvalidInput(`The line has more than ${COLUMNS_MAX} fields`);
  return quoting ? field : field || null;
}

export function newCsvParser({ delimiter, header, keys }: ImportFormat): LineParser {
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
      const counted = nameCounter();
      for (const [i, field] of fields.entries()) {
        const name = columns[i]!;
        const type = types.get(name);
        // A key cannot be empty, so the item is left out of that index.
        if (field === null || (field === "" && type !== undefined)) continue;
        setAttribute(item, counted(name), { [type ?? "S"]: field } as AttributeValue);
      }
      return item;
    },
  };
}
