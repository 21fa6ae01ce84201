/**
 * Computes the storage key ranges that can match a WHERE clause, so that a SELECT reads only those. As in DynamoDB, a
 * statement without an equality or IN on the partition key falls back to a scan.
 *
 * For each partition key in the clause, every condition selects ranges of sort keys. AND intersects the ranges, OR
 * merges them, and a non-key condition selects everything. As in DynamoDB, overlapping branches are rejected.
 */
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { compareBytes, keyAfter } from "../../core/bytes.js";
import { validationError } from "../../core/errors.js";
import { compareValues, sameValue } from "../../core/items/value-comparison.js";
import type { BoundOperand, Condition } from "../expressions/condition.js";
import type { KeyAttribute, SortCondition } from "../expressions/expressions.js";
import { FLIPPED } from "../expressions/key-condition.js";
import { type KeyRange } from "../records/record-key.js";
import { queryRange, schemaOf, type QueryRange } from "../tables/query-range.js";
import type { TableDefinition, TableIndex } from "../tables/table-definition.js";
import { mistypedKey } from "./named-item.js";

/** Maximum range reads per statement, as in DynamoDB. */
const RANGES_MAX = 50;
/**
 * Limit on the number of sort key comparisons multiplied by the number of partition keys. Enough for 50 full keys
 * joined by OR.
 */
const SORT_TERMS_MAX = RANGES_MAX * RANGES_MAX;

interface KeySchema {
  readonly partition: KeyAttribute;
  readonly sort: KeyAttribute | undefined;
}

export interface KeyRanges {
  /** The partition keys in the clause, sorted. */
  readonly partitionKeys: readonly AttributeValue[];
  /** The sorted, non-overlapping sort key ranges for each entry of `partitionKeys`. */
  readonly partitions: readonly (readonly QueryRange[])[];
  /** For each condition, whether the ranges already guarantee it, so that it need not be evaluated as a filter. */
  readonly isCovered: readonly boolean[];
}

/**
 * Returns the key ranges that can satisfy all `conditions`, or `undefined` if there is no equality on the partition
 * key. Throws ValidationException for multi-attribute keys, invalid key values, too many ranges, or overlapping
 * branches.
 */
export function keyRangesOf(
  table: TableDefinition,
  index: TableIndex | undefined,
  conditions: readonly Condition[],
): KeyRanges | undefined {
  const schema = keySchemaOf(table, index);
  const { partition, sort } = schema;
  // Match a DynamoDB quirk: if there are two or more conditions on the sort key, a partition key value of the wrong
  // type matches nothing instead of causing an error.
  const onSortKey = conditions.filter((one) => sort !== undefined && sortConditionOf(one, sort.name));
  const isMistyped = (one: Condition): boolean | undefined =>
    equalities(one, partition.name)?.every((value) => value[partition.type] === undefined);
  if (onSortKey.length > 1 && conditions.some(isMistyped))
    return { partitionKeys: [], partitions: [], isCovered: conditions.map(() => true) };
  if (conditions.length === 0) return undefined;
  const all = conditions.reduce((left, right) => ({ kind: "and", left, right }));
  const values = namedValues(all, partition);
  if (values === undefined) return undefined;
  if (values.size > RANGES_MAX || values.size * sortTermCount(all, sort) > SORT_TERMS_MAX)
    throw tooManyReads();
  const partitionKeys = [...values]
    .map((text) => valueOf(partition, text))
    .sort((a, b) => compareValues(a, b)!);
  // DynamoDB rejects overlaps only if each OR branch has at most one sort key condition, and that condition is a range.
  const allowsOverlaps = sort !== undefined && conditionsPerBranch(all, sort.name) > 1;
  let rangeCount = 0;
  const partitions = partitionKeys.map((key) => {
    const collection = new Collection(table, index, schema, key);
    const { ranges, overlaps } = collection.select(all);
    if (overlaps && !allowsOverlaps)
      throw validationError("Overlapping conditions with range keys are not supported in where clause");
    rangeCount += ranges.length;
    if (rangeCount > RANGES_MAX) throw tooManyReads();
    return ranges.map((range) => ({ ...range, token: collection.all.token }));
  });
  return { partitionKeys, partitions, isCovered: conditions.map((one) => isKeyOnly(one, schema)) };
}

function keySchemaOf(table: TableDefinition, index: TableIndex | undefined): KeySchema {
  const { partition, sort } = schemaOf(table, index);
  if (partition.length > 1 || sort.length > 1) {
    throw validationError(
      "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or multi-attribute RANGE keys.",
    );
  }
  return { partition: partition[0]!, sort: sort[0] };
}

/**
 * Returns the largest number of conditions on the attribute in any OR branch, or Infinity if one is negated or is not a
 * range.
 */
function conditionsPerBranch(condition: Condition, name: string): number {
  switch (condition.kind) {
    case "and":
      return conditionsPerBranch(condition.left, name) + conditionsPerBranch(condition.right, name);
    case "or":
      return Math.max(conditionsPerBranch(condition.left, name), conditionsPerBranch(condition.right, name));
    case "not":
      return conditionsPerBranch(condition.condition, name) > 0 ? Infinity : 0;
    default: {
      if (equalities(condition, name) ?? sortConditionOf(condition, name)) return 1;
      const operands = "operand" in condition ? [condition.operand] : [condition.left, condition.right];
      return operands.some((operand) => isAttribute(operand, name)) ? Infinity : 0;
    }
  }
}

function tooManyReads(): Error {
  return validationError("Too many decomposed read operations for a given query.");
}

function valueOf({ type }: KeyAttribute, text: string): AttributeValue {
  return type === "S" ? { S: text } : type === "N" ? { N: text } : { B: text };
}

/** Returns the number of ranges that `Collection.select` computes per partition key. */
function sortTermCount(condition: Condition, attribute: KeyAttribute | undefined): number {
  if (attribute === undefined) return 0;
  if (condition.kind === "and" || condition.kind === "or")
    return sortTermCount(condition.left, attribute) + sortTermCount(condition.right, attribute);
  return (
    equalities(condition, attribute.name)?.length ?? (sortConditionOf(condition, attribute.name) ? 1 : 0)
  );
}

/**
 * Returns the raw values that the condition allows for a key attribute, or `undefined` if it does not restrict the
 * attribute.
 */
function namedValues(condition: Condition, attribute: KeyAttribute): Set<string> | undefined {
  switch (condition.kind) {
    case "and": {
      const left = namedValues(condition.left, attribute);
      const right = namedValues(condition.right, attribute);
      if (left === undefined || right === undefined) return left ?? right;
      return new Set([...left].filter((text) => right.has(text)));
    }
    case "or": {
      const left = namedValues(condition.left, attribute);
      const right = left && namedValues(condition.right, attribute);
      right?.forEach((text) => left!.add(text));
      return right && left;
    }
    default: {
      const values = equalities(condition, attribute.name);
      if (values?.some((value) => value[attribute.type] === undefined)) throw mistypedKey(attribute);
      return values && new Set(values.map((value) => value[attribute.type]!));
    }
  }
}

/** Returns the values that `=` or IN compares the attribute with, or `undefined` for any other condition. */
function equalities(condition: Condition, name: string): readonly AttributeValue[] | undefined {
  if (condition.kind === "in") {
    const values = condition.candidates.flatMap((one) => (one.kind === "value" ? [one.value] : []));
    return isAttribute(condition.operand, name) && values.length === condition.candidates.length
      ? values
      : undefined;
  }
  const term = sortConditionOf(condition, name);
  return term?.operator === "=" ? [term.value] : undefined;
}

/** Whether key ranges fully express the condition. */
function isKeyOnly(condition: Condition, schema: KeySchema): boolean {
  if (condition.kind === "and" || condition.kind === "or") {
    return isKeyOnly(condition.left, schema) && isKeyOnly(condition.right, schema);
  }
  const { partition, sort } = schema;
  return (
    equalities(condition, partition.name) !== undefined ||
    (sort !== undefined &&
      (equalities(condition, sort.name) ?? sortConditionOf(condition, sort.name)) !== undefined)
  );
}

/** Returns the condition as a range on the attribute, or `undefined` if it is not one. */
function sortConditionOf(condition: Condition, name: string): SortCondition | undefined {
  switch (condition.kind) {
    case "comparison": {
      const { comparator, left, right } = condition;
      if (comparator === "<>") return undefined;
      if (isAttribute(left, name) && right.kind === "value") {
        return { operator: comparator, value: right.value };
      }
      return isAttribute(right, name) && left.kind === "value"
        ? { operator: FLIPPED[comparator], value: left.value }
        : undefined;
    }
    case "between": {
      const { operand, low, high } = condition;
      return isAttribute(operand, name) && low.kind === "value" && high.kind === "value"
        ? { operator: "between", low: low.value, high: high.value }
        : undefined;
    }
    case "beginsWith": {
      const { operand, prefix } = condition;
      return isAttribute(operand, name) && prefix.kind === "value"
        ? { operator: "begins_with", value: prefix.value }
        : undefined;
    }
    default:
      return undefined;
  }
}

function isAttribute(operand: BoundOperand, name: string): boolean {
  return operand.kind === "path" && operand.path.length === 1 && operand.path[0] === name;
}

/** The rows that a condition selects within one partition key. */
interface Selection {
  /** Sorted by key. */
  readonly ranges: readonly KeyRange[];
  /** True if two OR branches or two IN values select the same key. */
  readonly overlaps: boolean;
  /**
   * False if the condition does not involve a key attribute. OR branches of such a condition never count as
   * overlapping.
   */
  readonly usesKeys: boolean;
}

/** Evaluates conditions to key ranges within a single partition key. */
class Collection {
  readonly all: QueryRange;
  readonly #table: TableDefinition;
  readonly #index: TableIndex | undefined;
  readonly #schema: KeySchema;
  readonly #key: AttributeValue;

  constructor(table: TableDefinition, index: TableIndex | undefined, schema: KeySchema, key: AttributeValue) {
    this.#table = table;
    this.#index = index;
    this.#schema = schema;
    this.#key = key;
    const range = queryRange(table, index, { partition: [key], sort: [] });
    // Without a sort key there is at most one item, so end the range right after it to avoid an extra page.
    const isOneItem = index === undefined && schema.sort === undefined;
    this.all = isOneItem ? { ...range, lt: keyAfter(range.gte) } : range;
  }

  select(condition: Condition): Selection {
    if (condition.kind !== "and" && condition.kind !== "or") return this.#selectOne(condition);
    const [left, right] = [this.select(condition.left), this.select(condition.right)];
    const common = intersection(left.ranges, right.ranges);
    const usesKeys = left.usesKeys || right.usesKeys;
    const overlaps = left.overlaps || right.overlaps;
    if (condition.kind === "and")
      return { ranges: common, overlaps: overlaps && common.length > 0, usesKeys };
    const ranges = union([...left.ranges, ...right.ranges]);
    return { ranges, overlaps: overlaps || (usesKeys && common.length > 0), usesKeys };
  }

  #selectOne(condition: Condition): Selection {
    const { partition, sort } = this.#schema;
    const matches = equalities(condition, partition.name)?.filter((value) => sameValue(value, this.#key));
    if (matches !== undefined)
      return { ranges: matches.length > 0 ? [this.all] : [], overlaps: matches.length > 1, usesKeys: true };
    const values = sort && equalities(condition, sort.name);
    if (values !== undefined) {
      const ranges = union(values.map((value) => this.#range(sort!, { operator: "=", value })));
      return { ranges, overlaps: ranges.length < values.length, usesKeys: true };
    }
    const term = sort && sortConditionOf(condition, sort.name);
    const ranges = term === undefined ? [this.all] : nonEmpty([this.#range(sort!, term)]);
    return { ranges, overlaps: false, usesKeys: term !== undefined };
  }

  #range(attribute: KeyAttribute, term: SortCondition): KeyRange {
    const values = term.operator === "between" ? [term.low, term.high] : [term.value];
    if (values.some((value) => value[attribute.type] === undefined)) throw mistypedKey(attribute);
    const { gte, lt } = queryRange(this.#table, this.#index, { partition: [this.#key], sort: [term] });
    return { gte, lt };
  }
}

function nonEmpty(ranges: readonly KeyRange[]): readonly KeyRange[] {
  return ranges.filter(({ gte, lt }) => compareBytes(gte, lt) < 0);
}

/** Returns the ranges covered by both lists. Each list must be sorted and non-overlapping. */
function intersection(a: readonly KeyRange[], b: readonly KeyRange[]): readonly KeyRange[] {
  const later = (x: Uint8Array, y: Uint8Array): Uint8Array => (compareBytes(x, y) < 0 ? y : x);
  const common: KeyRange[] = [];
  for (let i = 0, j = 0; i < a.length && j < b.length;) {
    const gte = later(a[i]!.gte, b[j]!.gte);
    const endsFirst = compareBytes(a[i]!.lt, b[j]!.lt) < 0 ? a[i++]! : b[j++]!;
    common.push({ gte, lt: endsFirst.lt });
  }
  return nonEmpty(common);
}

/** Sorts the ranges and merges those that overlap. */
function union(ranges: readonly KeyRange[]): readonly KeyRange[] {
  const merged: KeyRange[] = [];
  for (const range of [...nonEmpty(ranges)].sort((a, b) => compareBytes(a.gte, b.gte))) {
    const last = merged.at(-1);
    if (last === undefined || compareBytes(range.gte, last.lt) >= 0) merged.push(range);
    else if (compareBytes(range.lt, last.lt) > 0) merged[merged.length - 1] = { gte: last.gte, lt: range.lt };
  }
  return merged;
}
