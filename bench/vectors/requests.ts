/** The tables, items and searches of the vector benchmarks. Each index is named after its distance function. */
import { nextInteger, SeededRandom } from "../../core/random.js";
import { BATCH_ITEMS, type Call } from "../load/http-table.js";

export const DIMENSIONS = 384;
export const TOP_K = 10;
export const DISTANCES = ["COSINE", "EUCLIDEAN", "DOT_PRODUCT"] as const;
/** An item's `category` is its id modulo this, so a filter on one category passes 1% of the items. */
export const CATEGORIES = 100;

const DIGITS = Array.from({ length: 19 }, (_, i) => ({ N: String(i - 9) }));

export type Distance = (typeof DISTANCES)[number];
export type WireVector = readonly { readonly N: string }[];
/** What the attribute `category` is to an index. */
type Role = "HASH" | "INLINE_FILTER";

export interface Search {
  readonly table: string;
  readonly distance: Distance;
  readonly category?: number | undefined;
}

export const ATTRIBUTES = ["batch", "id", "category"].map((AttributeName) => ({
  AttributeName,
  AttributeType: "N",
}));

export function tableInput(
  TableName: string,
  distances: readonly Distance[],
  role?: Role,
): Record<string, unknown> {
  return {
    TableName,
    AttributeDefinitions: role === undefined ? ATTRIBUTES.slice(0, 2) : ATTRIBUTES,
    KeySchema: [
      { AttributeName: "batch", KeyType: "HASH" },
      { AttributeName: "id", KeyType: "RANGE" },
    ],
    BillingMode: "PAY_PER_REQUEST",
    ...(distances.length > 0 && { VectorIndexes: distances.map((distance) => indexInput(distance, role)) }),
  };
}

export function indexInput(distance: Distance, role?: Role): object {
  return {
    IndexName: distance,
    VectorAttribute: { AttributeName: "embedding" },
    Dimensions: DIMENSIONS,
    DistanceFunction: distance,
    Projection: { ProjectionType: "KEYS_ONLY" },
    ...(role && { SearchSchema: [{ AttributeName: "category", SearchSchemaElementType: role }] }),
  };
}

/** The items of a batch share a partition key, which makes them cheaper to write. Their index rows still spread (V2). */
export function vectorItem(id: number, vector = randomVector(id), category = id % CATEGORIES): object {
  return {
    batch: { N: String(Math.floor(id / BATCH_ITEMS)) },
    id: { N: String(id) },
    category: { N: String(category) },
    embedding: { L: vector },
  };
}

/** Its numbers have one digit, which makes the table cheaper to fill. An index stores floats either way. */
export function randomVector(seed: number): WireVector {
  const random = new SeededRandom(seed);
  return Array.from({ length: DIMENSIONS }, () => DIGITS[nextInteger(random, DIGITS.length)]!);
}

export function searchInput({ table, distance, category }: Search, SearchVector: WireVector): object {
  return {
    TableName: table,
    IndexName: distance,
    SearchVector,
    TopK: TOP_K,
    ...(category !== undefined && {
      SearchConditionExpression: "category = :category",
      ExpressionAttributeValues: { ":category": { N: String(category) } },
    }),
  };
}

/** Resolves to the ids of the results, best first. */
export async function searchIds(call: Call, search: Search, vector: WireVector): Promise<number[]> {
  type Output = { SearchResults: { Item: { id: { N: string } } }[] };
  const { SearchResults } = await call<Output>("SearchVectors", searchInput(search, vector));
  return SearchResults.map(({ Item }) => Number(Item.id.N));
}
