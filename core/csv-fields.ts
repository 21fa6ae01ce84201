/** Splits a CSV record (RFC 4180) from a `RecordSplitter` into its fields. */

/** A quote is misplaced. The message says in which field. */
export class CsvError extends Error {}

export interface CsvOptions {
  /** One character. Default: a comma. */
  readonly delimiter?: string;
  /** Refuses a quote inside a field that does not start with one. By default, it is part of the value. */
  readonly isStrict?: boolean;
  /** Stops after one field more than this, so that the caller can refuse the record. */
  readonly countMax?: number;
}

/** An empty field without quotes is undefined. Throws CsvError. */
export function csvFields(
  text: string,
  { delimiter = ",", isStrict = false, countMax = Infinity }: CsvOptions = {},
): (string | undefined)[] {
  const fields: (string | undefined)[] = [];
  for (let start = 0, end; start <= text.length && fields.length <= countMax; start = end + 1) {
    if (text[start] === '"') {
      end = text.indexOf('"', start + 1) + 1;
      while (end > 0 && text[end] === '"') end = text.indexOf('"', end + 1) + 1;
      if (end === 0) throw new CsvError(`the quote that opens field ${fields.length + 1} is never closed`);
      if (end < text.length && text[end] !== delimiter)
        throw new CsvError(`field ${fields.length + 1} goes on after its closing quote`);
      fields.push(text.slice(start + 1, end - 1).replaceAll('""', '"'));
    } else {
      end = text.indexOf(delimiter, start);
      if (end < 0) end = text.length;
      const field = text.slice(start, end);
      if (isStrict && field.includes('"')) throw new CsvError(`field ${fields.length + 1} has a stray quote`);
      fields.push(field || undefined);
    }
  }
  return fields;
}
