/**
 * Which rows a WHERE clause can be true for, as ranges of storage keys: a SELECT reads no others. Without an equality (or IN)
 * on the partition key there are no ranges, and the statement scans, as in DynamoDB.
 *
 * For each partition key that is named, every condition selects ranges of sort keys: AND intersects them, OR unites them,
 * and what is not about keys selects all. DynamoDB refuses clauses whose branches overlap; here they just unite.
 */
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { compareBytes } from "../../core/bytes.js";
import { validationError } from "../../core/errors.js";
import { compareValues, sameValue } from "../../core/items/value-comparison.js";
import type { BoundOperand, Condition } from "../expressions/condition.js";
import type { CompositeKeySchema, KeyAttribute, SortCondition } from "../expressions/expressions.js";
import { TURNED } from "../expressions/key-condition.js";
import { keyAfter, type KeyRange } from "../records/record-key.js";
import { queryRange, schemaOf, type QueryRange } from "../tables/query-range.js";
import type { TableDefinition, TableIndex } from "../tables/table-definition.js";
import { mistypedKey } from "./named-item.js";

/** Reads that one statement may take, as in DynamoDB. */
const RANGES_MAX = 50;

export interface KeyRanges {
  /** The partition keys that are named, each with a value for every attribute. */
  readonly partitionKeys: readonly (readonly AttributeValue[])[];
  /** For each partition key that is named, in their order: its ranges of sort keys, in order. None overlap. */
  readonly partitions: readonly (readonly QueryRange[])[];
  /** For each of the conditions: it is true for all rows of the ranges, and need not be evaluated again. */
  readonly isCovered: readonly boolean[];
}

/**
 * Of rows for which all `conditions` hold. `undefined`: no equality names the partition key. Throws ValidationException for
 * values that no key has, and for too many ranges.
 */
export function keyRangesOf(
  table: TableDefinition,
  index: TableIndex | undefined,
  conditions: readonly Condition[],
): KeyRanges | undefined {
  const schema = schemaOf(table, index);
  // With two conditions on the sort key, DynamoDB does not check the partition key's type: another type matches nothing.
  const onSortKey = conditions.filter((one) => schema.sort.some(({ name }) => sortConditionOf(one, name)));
  const isMistyped = (one: Condition): boolean =>
    schema.partition.some(({ name, type }) =>
      equalities(one, name)?.every((value) => value[type] === undefined),
    );
  if (onSortKey.length > 1 && conditions.some(isMistyped))
    return { partitionKeys: [], partitions: [], isCovered: conditions.map(() => true) };
  const all = conditions.reduce<Condition | undefined>(
    (left, right) => (left === undefined ? right : { kind: "and", left, right }),
    undefined,
  );
  let keys: readonly (readonly AttributeValue[])[] = [[]];
  for (const attribute of schema.partition) {
    const values = all && namedValues(all, attribute);
    if (values === undefined) return undefined;
    const sorted = [...values].sort((a, b) => compareValues(a, b)!);
    keys = keys.flatMap((key) => sorted.map((value) => [...key, value]));
    if (keys.length > RANGES_MAX) throw tooManyReads();
  }
  let rangeCount = 0;
  const partitions = keys.map((key) => {
    const collection = new Collection(table, index, key);
    const ranges = collection.select(all!);
    rangeCount += ranges.length;
    if (rangeCount > RANGES_MAX) throw tooManyReads();
    return ranges.map((range) => ({ ...range, token: collection.all.token }));
  });
  return {
    partitionKeys: keys,
    partitions,
    isCovered: conditions.map((condition) => isAboutKeys(condition, schema)),
  };
}

function tooManyReads(): Error {
  return validationError("Too many decomposed read operations for a given query.");
}

/** The values of a key attribute for which the condition can hold; `undefined`: it does not say. */
function namedValues(condition: Condition, attribute: KeyAttribute): readonly AttributeValue[] | undefined {
  switch (condition.kind) {
    case "and": {
      const left = namedValues(condition.left, attribute);
      const right = namedValues(condition.right, attribute);
      if (left === undefined || right === undefined) return left ?? right;
      return left.filter((value) => right.some((other) => sameValue(value, other)));
    }
    case "or": {
      const left = namedValues(condition.left, attribute);
      const right = left && namedValues(condition.right, attribute);
      return right && distinct([...left!, ...right]);
    }
    default: {
      const values = equalities(condition, attribute.name);
      if (values?.some((value) => value[attribute.type] === undefined)) throw mistypedKey(attribute);
      return values && distinct(values);
    }
  }
}

function distinct(values: readonly AttributeValue[]): readonly AttributeValue[] {
  return values.filter((value, i) => values.findIndex((other) => sameValue(value, other)) === i);
}

/** The values that `=` or IN compares the attribute with; `undefined`: the condition says something else. */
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

/** Whether ranges say all that the condition says. */
function isAboutKeys(condition: Condition, schema: CompositeKeySchema): boolean {
  if (condition.kind === "and" || condition.kind === "or") {
    return isAboutKeys(condition.left, schema) && isAboutKeys(condition.right, schema);
  }
  const [sort] = schema.sort;
  return (
    schema.partition.some(({ name }) => equalities(condition, name) !== undefined) ||
    (sort !== undefined &&
      (equalities(condition, sort.name) ?? sortConditionOf(condition, sort.name)) !== undefined)
  );
}

/** What the condition says of the attribute, if a range can say it. */
function sortConditionOf(condition: Condition, name: string): SortCondition | undefined {
  switch (condition.kind) {
    case "comparison": {
      const { comparator, left, right } = condition;
      if (comparator === "<>") return undefined;
      if (isAttribute(left, name) && right.kind === "value") {
        return { operator: comparator, value: right.value };
      }
      return isAttribute(right, name) && left.kind === "value"
        ? { operator: TURNED[comparator], value: left.value }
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

/** The rows of one partition key. */
class Collection {
  readonly all: QueryRange;
  readonly #table: TableDefinition;
  readonly #index: TableIndex | undefined;
  readonly #schema: CompositeKeySchema;
  readonly #partition: readonly AttributeValue[];

  constructor(table: TableDefinition, index: TableIndex | undefined, partition: readonly AttributeValue[]) {
    this.#table = table;
    this.#index = index;
    this.#schema = schemaOf(table, index);
    this.#partition = partition;
    const range = queryRange(table, index, { partition, sort: [] });
    // Without sort keys there is one item at most: a page that has it is the last one.
    const isOneItem = index === undefined && this.#schema.sort.length === 0;
    this.all = isOneItem ? { ...range, lt: keyAfter(range.gte) } : range;
  }

  /** In order. */
  select(condition: Condition): readonly KeyRange[] {
    switch (condition.kind) {
      case "and":
        return intersection(this.select(condition.left), this.select(condition.right));
      case "or":
        return union([...this.select(condition.left), ...this.select(condition.right)]);
      default:
        return this.#isOther(condition) ? [] : this.#sortKeys(condition);
    }
  }

  /** Whether the condition names other partition keys than this one. */
  #isOther(condition: Condition): boolean {
    return this.#schema.partition.some(({ name }, i) => {
      const values = equalities(condition, name);
      return values !== undefined && !values.some((value) => sameValue(value, this.#partition[i]!));
    });
  }

  #sortKeys(condition: Condition): readonly KeyRange[] {
    const [attribute] = this.#schema.sort;
    if (attribute === undefined) return [this.all];
    const values = equalities(condition, attribute.name);
    if (values !== undefined) {
      return union(values.map((value) => this.#range(attribute, { operator: "=", value })));
    }
    const term = sortConditionOf(condition, attribute.name);
    return term === undefined ? [this.all] : nonEmpty([this.#range(attribute, term)]);
  }

  #range(attribute: KeyAttribute, term: SortCondition): KeyRange {
    const values = term.operator === "between" ? [term.low, term.high] : [term.value];
    if (values.some((value) => value[attribute.type] === undefined)) throw mistypedKey(attribute);
    const { gte, lt } = queryRange(this.#table, this.#index, { partition: this.#partition, sort: [term] });
    return { gte, lt };
  }
}

function nonEmpty(ranges: readonly KeyRange[]): readonly KeyRange[] {
  return ranges.filter(({ gte, lt }) => compareBytes(gte, lt) < 0);
}

/** Each list is in order and without overlaps. */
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

/** Ranges that overlap become one. */
function union(ranges: readonly KeyRange[]): readonly KeyRange[] {
  const merged: KeyRange[] = [];
  for (const range of [...nonEmpty(ranges)].sort((a, b) => compareBytes(a.gte, b.gte))) {
    const last = merged.at(-1);
    if (last === undefined || compareBytes(range.gte, last.lt) >= 0) merged.push(range);
    else if (compareBytes(range.lt, last.lt) > 0) merged[merged.length - 1] = { gte: last.gte, lt: range.lt };
  }
  return merged;
}
