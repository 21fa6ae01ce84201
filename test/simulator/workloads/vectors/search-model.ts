/** Compares searches with an exact search of the items' versions. */
import type { Item } from "../../../../core/items/attribute-value.js";
import { InvariantViolation } from "../../../checkers/violation.js";
import { exactScore, type SearchResult, type TestVectorIndex } from "../../../support/vectors.js";

/** The model and the product round differently. */
const TOLERANCE = 1e-9;

export interface ModelSearch {
  readonly index: TestVectorIndex;
  readonly query: readonly number[];
  readonly topK: number;
  readonly passes: (item: Item) => boolean;
}

/** The versions that each item may show, by its key. Undefined stands for a deleted item. */
export type Versions = ReadonlyMap<string, readonly (Item | undefined)[]>;

/** The times are Infinity until they are known. */
export interface Write {
  readonly item: Item | undefined;
  readonly beganMs: number;
  acknowledgedMs: number;
  /** When it was known to be in the indexes. */
  indexedMs: number;
}

/** Returns the versions of one item that a search may show if it must reflect all that was indexed before `sinceMs`. */
export function versionsSince(writes: readonly Write[], sinceMs: number): (Item | undefined)[] {
  const last = writes.findLast(({ indexedMs }) => indexedMs < sinceMs);
  const items = writes
    .filter(({ acknowledgedMs }) => acknowledgedMs >= (last?.beganMs ?? 0))
    .map(({ item }) => item);
  return last === undefined ? [undefined, ...items] : items;
}

/** Returns what is wrong with the results, if no choice of one version of each item explains them. */
export function violationOf(
  search: ModelSearch,
  results: readonly SearchResult[],
  versions: Versions,
): InvariantViolation | undefined {
  const { index, query, topK, passes } = search;
  const sign = index.DistanceFunction === "DOT_PRODUCT" ? -1 : 1;
  const distanceOf = (item: Item | undefined): number =>
    item?.["v"] !== undefined && passes(item)
      ? sign * exactScore(index.DistanceFunction, query, item)
      : Infinity;
  const what = `the search of ${index.IndexName} for the ${topK} nearest to [${query.join()}]`;
  const others = new Map(versions);
  let worst = -Infinity;
  for (const { Item, Score } of results) {
    const pk = Item["pk"]!.S!;
    const version = others.get(pk)?.find((item) => item?.["n"]!.N === Item["n"]!.N);
    if (
      Math.abs(distanceOf(version) - sign * Score) > TOLERANCE ||
      sign * Score < worst ||
      results.length > topK
    )
      return new InvariantViolation(
        "V7",
        `${what} wrongly has ${JSON.stringify(Item)} with the score ${Score}`,
      );
    worst = sign * Score;
    others.delete(pk);
  }
  const limit = results.length < topK ? Infinity : worst - TOLERANCE;
  const missed = [...others.values()].find((items) => items.every((item) => distanceOf(item) < limit));
  return missed && new InvariantViolation("V6", `${what} misses ${JSON.stringify(missed)}`);
}
