/** Where a page of a Query starts, and whether another can follow. */
import { compareBytes, keyAfter } from "../../../core/bytes.js";
import { validationError } from "../../../core/errors.js";
import type { Item } from "../../../core/items/attribute-value.js";
import type { KeyCondition } from "../../expressions/expressions.js";
import type { KeyRange } from "../../records/record-key.js";
import { schemaOf } from "../../tables/query-range.js";
import { startKeyOf } from "../../tables/start-key.js";
import type { ReadSource } from "./page-members.js";

export interface QueryPlan extends ReadSource {
  readonly key: KeyCondition;
  readonly range: KeyRange;
  readonly reverse: boolean;
}

interface Start {
  readonly item: Item;
  readonly storageKey: Uint8Array;
}

const OUTSIDE = "The provided starting key is outside query boundaries based on provided conditions";

/**
 * Whether no key after this one can match. Such a key is neither returned as LastEvaluatedKey nor accepted as a start.
 * An index has none, because its keys can repeat.
 */
export function endsRange({ table, index, range, reverse }: QueryPlan, storageKey: Uint8Array): boolean {
  if (index !== undefined) return false;
  if (table.key.sort === undefined) return true;
  return (reverse ? compareBytes(storageKey, range.gte) : compareBytes(keyAfter(storageKey), range.lt)) === 0;
}

/** Returns the part of the range after the start key. Throws ValidationException if a page cannot start there. */
export function rangeAfter(plan: QueryPlan, start: Start): KeyRange {
  const { range, reverse } = plan;
  const { storageKey } = start;
  if (!includes(range, storageKey) || endsRange(plan, storageKey))
    throw validationError(problemOf(plan, start));
  return reverse ? { gte: range.gte, lt: storageKey } : { gte: keyAfter(storageKey), lt: range.lt };
}

/** Returns DynamoDB's message for a refused start key. It judges the sort key first, whatever the partition key is. */
function problemOf(plan: QueryPlan, start: Start): string {
  const { table, index, key, range } = plan;
  const operator = key.sort.at(-1)?.operator;
  if (operator === undefined) return OUTSIDE;
  const queried = schemaOf(table, index).partition.map(({ name }, i) => [name, key.partition[i]!] as const);
  const moved = startKeyOf(table, index, { ...start.item, ...Object.fromEntries(queried) }).storageKey;
  const hasBound = operator !== "=" && operator !== "begins_with";
  if (!includes(range, moved) || (hasBound && endsRange(plan, moved)))
    return "The provided starting key does not match the range key predicate";
  if (compareBytes(moved, start.storageKey) !== 0)
    return "The query can return at most one row and cannot be restarted";
  return operator === "=" ? "The provided exclusive start key is invalid" : OUTSIDE;
}

function includes({ gte, lt }: KeyRange, key: Uint8Array): boolean {
  return compareBytes(key, gte) >= 0 && compareBytes(key, lt) < 0;
}
