/** Renders items as canonical text, so that attribute order and set member order do not affect comparisons. */
import type { AttributeValue, Item } from "../../core/items/attribute-value.js";

const SETS: ReadonlySet<string> = new Set(["SS", "NS", "BS"]);

export function textOfItem(item: Item): string {
  return JSON.stringify(item, inOrder);
}

export function textOfKey(item: Item, keyNames: readonly string[]): string {
  return textOfItem(Object.fromEntries(keyNames.map((name) => [name, item[name]!])));
}

function inOrder(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return SETS.has(name) ? [...(value as string[])].sort() : value;
  if (typeof value !== "object" || value === null) return value;
  const members = Object.entries(value as Record<string, AttributeValue>);
  return Object.fromEntries(members.sort(([a], [b]) => (a < b ? -1 : 1)));
}
