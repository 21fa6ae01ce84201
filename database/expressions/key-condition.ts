/**
 * Converts a key condition into a query's partition key and optional sort key range. Only the table knows which
 * attributes are keys, so this takes two steps: extract the terms, then match them against a key schema.
 */
import type { AttributeValue, KeyType } from "../../core/items/attribute-value.js";
import { validationError } from "../../core/errors.js";
import type { BoundCondition, BoundOperand, Condition, Predicate } from "./condition.js";
import { invalidExpression } from "./problems.js";

export interface KeyAttribute {
  readonly name: string;
  readonly type: KeyType;
}

export interface KeySchema {
  readonly partition: KeyAttribute;
  readonly sort?: KeyAttribute | undefined;
}

export type SortCondition =
  | { readonly operator: "=" | "<" | "<=" | ">" | ">=" | "begins_with"; readonly value: AttributeValue }
  | { readonly operator: "between"; readonly low: AttributeValue; readonly high: AttributeValue };

/**
 * Tables and local indexes have one partition attribute and at most one sort attribute. Global indexes can have up to
 * four of each.
 */
export interface CompositeKeySchema {
  readonly partition: readonly KeyAttribute[];
  readonly sort: readonly KeyAttribute[];
}

export interface KeyCondition {
  /** One value per partition attribute. */
  readonly partition: readonly AttributeValue[];
  /** Conditions on the leading sort attributes, in order. All but the last are equalities. */
  readonly sort: readonly SortCondition[];
}

/**
 * Conditions keyed by attribute name. The value is `undefined` if the operator cannot be used in a key lookup, which
 * can only happen with the legacy `KeyConditions` parameter.
 */
export type KeyTerms = ReadonlyMap<string, SortCondition | undefined>;

const INVALID = "Invalid condition in KeyConditionExpression: ";
const INVALID_OPERATOR = "Invalid operator used in KeyConditionExpression: ";
/** Maps each comparator to its equivalent with the operands swapped. */
export const FLIPPED = { "=": "=", "<": ">", "<=": ">=", ">": "<", ">=": "<=" } as const;

/**
 * Splits a bound key condition into one term per attribute. Throws ValidationException if it cannot be a valid key
 * condition for any table.
 */
export function keyTermsOf(condition: BoundCondition): KeyTerms {
  const terms = new Map<string, SortCondition>();
  if (condition.root !== undefined) collect(condition.root, terms);
  refuseNoTerms(terms);
  return terms;
}

/** Throws ValidationException if there are no terms. */
export function refuseNoTerms(terms: KeyTerms): void {
  if (terms.size === 0) throw validationError("Conditions can be of length 1 or 2 only");
}

/** Matches the terms against the key schema of a table or index. Throws ValidationException if they do not fit. */
export function keyConditionOf(terms: KeyTerms, schema: CompositeKeySchema): KeyCondition {
  const attributes = schema.partition.length + schema.sort.length;
  if (terms.size > attributes) {
    throw validationError(
      `The number of query conditions (${terms.size}) exceeds the number of key attributes defined in the schema (${attributes})`,
    );
  }
  const [partition, sort] = [schema.partition[0]!, schema.sort[0]];
  if (schema.partition.length > 1 || schema.sort.length > 1) return compositeConditionOf(terms, schema);
  const partitionTerm = termOn(terms, partition);
  if (partitionTerm === "absent") throw missed(partition);
  if (partitionTerm.operator !== "=") throw validationError("Query key condition not supported");
  if (sort === undefined || terms.size === 1) return { partition: [partitionTerm.value], sort: [] };
  const sortTerm = termOn(terms, sort);
  if (sortTerm === "absent") throw missed(sort);
  return { partition: [partitionTerm.value], sort: [sortTerm] };
}

/** Handles multi-attribute keys, for which DynamoDB uses different error messages. */
function compositeConditionOf(terms: KeyTerms, schema: CompositeKeySchema): KeyCondition {
  const partition = schema.partition.map((attribute) => termOn(terms, attribute));
  const sort = schema.sort.map((attribute) => termOn(terms, attribute));
  const values = partition.flatMap((term) => (isEquality(term) ? [term.value] : []));
  if (values.length < partition.length) {
    const missing = schema.partition.filter((_, i) => !isEquality(partition[i]!));
    throw validationError(
      `HASH key attributes ${namesOf(missing)} must have equality conditions specified in the query`,
    );
  }
  const conditions = sort.filter((term) => term !== "absent");
  if (partition.length + conditions.length < terms.size) throw missed(schema.sort[sort.indexOf("absent")]!);
  const last = sort.findLastIndex((term) => term !== "absent");
  const unequal = schema.sort.filter((_, i) => i < last && !isEquality(sort[i]!));
  if (unequal.length > 0) {
    throw validationError(
      `RANGE key attributes ${namesOf(unequal)} must have equality conditions specified in the query ` +
        `because a condition is present on key attribute ${schema.sort[last]!.name}`,
    );
  }
  return { partition: values, sort: conditions };
}

function isEquality(
  term: SortCondition | "absent",
): term is SortCondition & { readonly operator: "="; readonly value: AttributeValue } {
  return term !== "absent" && term.operator === "=";
}

function namesOf(attributes: readonly KeyAttribute[]): string {
  return attributes.map(({ name }) => name).join(", ");
}

function missed({ name }: KeyAttribute): Error {
  return validationError(`Query condition missed key schema element: ${name}`);
}

function termOn(terms: KeyTerms, { name, type }: KeyAttribute): SortCondition | "absent" {
  if (!terms.has(name)) return "absent";
  const term = terms.get(name);
  if (term === undefined) {
    throw validationError("Attempted conditional constraint is not an indexable operation");
  }
  const values = term.operator === "between" ? [term.low, term.high] : [term.value];
  if (values.some((value) => value[type] === undefined)) {
    throw validationError(
      "One or more parameter values were invalid: Condition parameter type does not match schema type",
    );
  }
  return term;
}

function collect(condition: Condition, terms: Map<string, SortCondition>): void {
  switch (condition.kind) {
    case "and":
      collect(condition.left, terms);
      collect(condition.right, terms);
      return;
    case "or":
      throw validationError(`${INVALID_OPERATOR}OR`);
    case "not":
      // The binder rewrites attribute_not_exists as NOT attribute_exists, so report that case under its original name.
      throw validationError(
        `${INVALID_OPERATOR}${condition.condition.kind === "exists" ? "attribute_not_exists" : "NOT"}`,
      );
    default: {
      const [name, term] = termOf(condition);
      if (terms.has(name)) {
        throw invalidExpression(
          "KeyConditionExpression",
          "KeyConditionExpressions must only contain one condition per key",
        );
      }
      terms.set(name, term);
    }
  }
}

function termOf(predicate: Predicate): [name: string, term: SortCondition] {
  switch (predicate.kind) {
    case "comparison": {
      const { comparator, left, right } = predicate;
      if (comparator === "<>") throw validationError(`${INVALID_OPERATOR}<>`);
      const name = nameAmong([left, right]);
      return left.kind === "path"
        ? [name, { operator: comparator, value: literal(right) }]
        : [name, { operator: FLIPPED[comparator], value: literal(left) }];
    }
    case "between": {
      const { operand, low, high } = predicate;
      requireFirst("BETWEEN", operand);
      const name = nameAmong([operand, low, high]);
      return [name, { operator: "between", low: literal(low), high: literal(high) }];
    }
    case "beginsWith": {
      const { operand, prefix } = predicate;
      requireFirst("begins_with", operand);
      const name = nameAmong([operand, prefix]);
      return [name, { operator: "begins_with", value: literal(prefix) }];
    }
    case "in":
      throw validationError(`${INVALID_OPERATOR}IN`);
    case "exists":
      throw validationError(`${INVALID_OPERATOR}attribute_exists`);
    case "type":
      throw validationError(`${INVALID_OPERATOR}attribute_type`);
    case "contains":
      throw validationError(`${INVALID_OPERATOR}contains`);
  }
}

function requireFirst(operator: string, operand: BoundOperand): void {
  if (operand.kind === "path") return;
  throw validationError(`${INVALID}${operator} operator must have the key attribute as its first operand`);
}

/** Returns the single attribute name among a condition's operands. */
function nameAmong(operands: readonly BoundOperand[]): string {
  let name: string | undefined;
  for (const operand of operands) {
    if (operand.kind === "size") {
      throw validationError("KeyConditionExpressions cannot contain nested operations");
    }
    if (operand.kind === "value") continue;
    if (name !== undefined) throw validationError(`${INVALID}Multiple attribute names used in one condition`);
    if (operand.path.length > 1) {
      throw validationError("KeyConditionExpressions cannot have conditions on nested attributes");
    }
    name = operand.path[0] as string;
  }
  if (name === undefined) throw validationError(`${INVALID}No key attribute specified`);
  return name;
}

/** Returns an operand's value. After `nameAmong` succeeds, every operand except the key attribute is a value. */
function literal(operand: BoundOperand): AttributeValue {
  if (operand.kind !== "value") throw new Error(`expected a value in a key condition, not a ${operand.kind}`);
  return operand.value;
}
