/**
 * Checks that a global index and its stats match the projection of its table, once writes have stopped and all changes
 * have arrived (I9).
 */
import type { Item, KeyType } from "../../core/items/attribute-value.js";
import { itemSize } from "../../core/items/item-size.js";
import { textOfItem, textOfKey } from "./item-text.js";
import { InvariantViolation } from "./violation.js";

export interface ProjectedIndex {
  readonly name: string;
  readonly tableKeys: readonly string[];
  /** The index's key attributes. An item has no index row if one of them is missing or has a different type. */
  readonly keys: readonly { readonly name: string; readonly type: KeyType }[];
  /** Attributes projected in addition to the table and index keys. */
  readonly projects: "ALL" | readonly string[];
}

export interface IndexContent {
  readonly rows: readonly Item[];
  /** Stats reported by the index. Omit to skip checking them. */
  readonly stats?: { readonly count: number; readonly bytes: number };
}

/**
 * Compares the index's content with the projection of `items`. Pass all of the table's items, or none if the index was
 * deleted. Throws InvariantViolation.
 */
export function checkIndexProjection(
  index: ProjectedIndex,
  items: readonly Item[],
  { rows, stats }: IndexContent,
): void {
  const { name, tableKeys } = index;
  const violation = (what: string): InvariantViolation => new InvariantViolation("I9", `${name} ${what}`);
  const found = new Map<string, string>();
  for (const row of rows) {
    const key = textOfKey(row, tableKeys);
    if (found.has(key)) throw violation(`has two rows of ${key}: ${found.get(key)} and ${textOfItem(row)}`);
    found.set(key, textOfItem(row));
  }
  const projected = items.map((item) => rowOf(index, item)).filter((row) => row !== undefined);
  for (const row of projected) {
    const key = textOfKey(row, tableKeys);
    const text = textOfItem(row);
    if (!found.has(key)) throw violation(`lacks the row ${text}`);
    if (found.get(key) !== text) throw violation(`has the row ${found.get(key)}, and the item gives ${text}`);
    found.delete(key);
  }
  for (const row of found.values()) throw violation(`has the row ${row}, which no item gives`);
  if (stats === undefined) return;
  const bytes = projected.reduce((sum, row) => sum + itemSize(row), 0);
  if (stats.count !== projected.length || stats.bytes !== bytes)
    throw violation(
      `counts ${stats.count} rows of ${stats.bytes} bytes, and has ${projected.length} of ${bytes}`,
    );
}

function rowOf({ tableKeys, keys, projects }: ProjectedIndex, item: Item): Item | undefined {
  for (const { name, type } of keys) {
    const content = item[name]?.[type];
    if (content === undefined || content === "") return undefined;
  }
  if (projects === "ALL") return item;
  const names = new Set([...tableKeys, ...keys.map(({ name }) => name), ...projects]);
  return Object.fromEntries(Object.entries(item).filter(([name]) => names.has(name)));
}
