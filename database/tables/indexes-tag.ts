/** The tag `covey:indexes` says whether writes to a table wait for its global indexes. */
import type { TableDefinition } from "./table-definition.js";

export const INDEXES_TAG = "covey:indexes";
export const INDEX_MODES = ["synchronous", "asynchronous"] as const;
export type IndexMode = (typeof INDEX_MODES)[number];

/** Whether the table's global indexes are synchronous. `defaultMode` applies if the table does not have the tag. */
export function hasSynchronousIndexes({ tags }: TableDefinition, defaultMode: IndexMode): boolean {
  for (const { Key, Value } of tags) if (Key === INDEXES_TAG) return Value === "synchronous";
  return defaultMode === "synchronous";
}
