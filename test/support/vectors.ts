/** Shorthand for vector indexes in tests, and an exact search that shares no code with the product. */
import type { Item } from "../../core/items/attribute-value.js";
import type { DistanceFunction } from "../../database/tables/derived-data.js";
import { tableRequest } from "./tables.js";

/** The attributes that a search schema can have. `tenant` is the `HASH` attribute. */
const TYPES = { tenant: "S", color: "S", price: "N", tag: "B" } as const;
type SchemaAttribute = keyof typeof TYPES;

export interface SearchResult {
  readonly Item: Item;
  readonly Score: number;
}

/** Returns an index on the attribute `v`. */
export function vectorIndex(
  IndexName: string,
  distance: DistanceFunction,
  schema: readonly SchemaAttribute[] = [],
  Dimensions = 3,
) {
  const SearchSchema = schema.map((AttributeName) => ({
    AttributeName,
    SearchSchemaElementType: AttributeName === "tenant" ? "HASH" : "INLINE_FILTER",
  }));
  return {
    IndexName,
    VectorAttribute: { AttributeName: "v" },
    ...(schema.length > 0 && { SearchSchema }),
    Projection: { ProjectionType: "ALL" },
    Dimensions,
    DistanceFunction: distance,
  };
}

export type TestVectorIndex = ReturnType<typeof vectorIndex>;

export function vectorTable(name: string, VectorIndexes: readonly TestVectorIndex[], key = "pk:S") {
  const table = tableRequest(name, key);
  const names = new Set(
    VectorIndexes.flatMap(({ SearchSchema = [] }) => SearchSchema.map((one) => one.AttributeName)),
  );
  const more = [...names].map((AttributeName) => ({ AttributeName, AttributeType: TYPES[AttributeName] }));
  return {
    ...table,
    TableName: name,
    AttributeDefinitions: [...table.AttributeDefinitions!, ...more],
    VectorIndexes,
  };
}

export function listOf(numbers: readonly number[]): { L: { N: string }[] } {
  return { L: numbers.map((number) => ({ N: String(number) })) };
}

/** Returns the score of the item's `v`. */
export function exactScore(distance: DistanceFunction, query: readonly number[], item: Item): number {
  const [a, b] = [query.map(Math.fround), item["v"]!.L!.map(({ N }) => Math.fround(Number(N)))];
  if (distance === "EUCLIDEAN") return Math.hypot(...a.map((x, i) => x - b[i]!));
  const product = a.reduce((sum, x, i) => sum + x * b[i]!, 0);
  return distance === "DOT_PRODUCT" ? product : 1 - product / (Math.hypot(...a) * Math.hypot(...b) || 1);
}

/** Returns the items with their scores, best first. */
export function exactSearch(
  distance: DistanceFunction,
  query: readonly number[],
  items: Iterable<Item>,
): SearchResult[] {
  const sign = distance === "DOT_PRODUCT" ? -1 : 1;
  return Array.from(items, (Item) => ({ Item, Score: exactScore(distance, query, Item) })).sort(
    (a, b) => sign * (a.Score - b.Score),
  );
}
