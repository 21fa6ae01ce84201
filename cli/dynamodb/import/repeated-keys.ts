/** Tells the user if items of an import replace each other, as they do if a new table lacks its sort key. */
import type { TableDescription } from "../api.js";
import { formatKeySchema, keyIdentity, keySchemaOf } from "../keys.js";
import type { Line } from "./read-items.js";

/** Only the first keys are compared, up to this number and this total length. */
const KEYS_MAX = 10_000;
const LENGTH_MAX = 4 << 20;

/** Returns a function to call for each imported line. It calls `onNote` at most once. */
export function watchRepeatedKeys(
  table: TableDescription,
  onNote: (text: string) => void,
): (line: Line) => void {
  const schema = keySchemaOf(table);
  let seen: Set<string> | undefined = new Set();
  let length = 0;
  return ({ reader, record, write }) => {
    if (seen === undefined || write === undefined || !("PutRequest" in write)) return;
    const key = keyIdentity(schema, write.PutRequest.Item);
    const isRepeated = seen.has(key);
    if (isRepeated)
      onNote(
        `${reader.file.name}: items repeat a key (${formatKeySchema(schema)}), first in line ${record.line}; the table keeps only the last item for each key`,
      );
    seen.add(key);
    length += key.length;
    if (isRepeated || seen.size === KEYS_MAX || length > LENGTH_MAX) seen = undefined;
  };
}
