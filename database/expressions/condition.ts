/**
 * Evaluates bound conditions, meaning conditions whose aliases have been resolved. Expressions and legacy parameters
 * are converted to the same form, so they share one evaluator.
 */
import type { AttributeType, AttributeValue, Item } from "../../core/items/attribute-value.js";
import { typeOf } from "../../core/items/attribute-value.js";
import { base64Size } from "../../core/items/base64.js";
import { hasSubstring } from "../../core/items/substring.js";
import { compareValues, sameText, sameValue } from "../../core/items/value-comparison.js";
import { Cost, WorkBudget } from "../../core/items/work-budget.js";
import { valueAt, type Path } from "./path.js";
import type { Comparison, ConditionKind, Joined } from "../../core/expressions/syntax.js";
import type { Comparator } from "../../core/expressions/tokens.js";

export type BoundOperand =
  | { readonly kind: "path"; readonly path: Path }
  | { readonly kind: "value"; readonly value: AttributeValue }
  | { readonly kind: "size"; readonly operand: BoundOperand };

export type Predicate =
  | Comparison<BoundOperand>
  | { readonly kind: "exists"; readonly operand: BoundOperand }
  | { readonly kind: "type"; readonly operand: BoundOperand; readonly type: AttributeType }
  | { readonly kind: "beginsWith"; readonly operand: BoundOperand; readonly prefix: BoundOperand }
  | { readonly kind: "contains"; readonly operand: BoundOperand; readonly part: BoundOperand };

export type Condition = Joined<Predicate>;

export interface BoundCondition {
  readonly kind: ConditionKind;
  /** `undefined` means always true, which is how an empty legacy parameter behaves. */
  readonly root: Condition | undefined;
  /** Every path that the condition reads, in source order. */
  readonly paths: readonly Path[];
}

const NO_ATTRIBUTES: Item = Object.freeze({});

/** Returns true if the item, which may be missing, satisfies the condition. Throws WorkExceededError. */
export function evaluateCondition(
  condition: BoundCondition,
  item: Item | undefined,
  work = new WorkBudget(),
): boolean {
  return condition.root === undefined || holds(condition.root, item ?? NO_ATTRIBUTES, work);
}

function holds(condition: Condition, item: Item, work: WorkBudget): boolean {
  switch (condition.kind) {
    case "and":
      return holds(condition.left, item, work) && holds(condition.right, item, work);
    case "or":
      return holds(condition.left, item, work) || holds(condition.right, item, work);
    case "not":
      return !holds(condition.condition, item, work);
    case "comparison":
      return compare(
        condition.comparator,
        read(condition.left, item, work),
        read(condition.right, item, work),
        work,
      );
    case "between": {
      const value = read(condition.operand, item, work);
      const low = read(condition.low, item, work);
      return compare(">=", value, low, work) && compare("<=", value, read(condition.high, item, work), work);
    }
    case "in": {
      const value = read(condition.operand, item, work);
      return (
        value !== undefined &&
        condition.candidates.some((candidate) => compare("=", value, read(candidate, item, work), work))
      );
    }
    case "exists":
      return read(condition.operand, item, work) !== undefined;
    case "type": {
      const value = read(condition.operand, item, work);
      return value !== undefined && typeOf(value) === condition.type;
    }
    case "beginsWith":
      return beginsWith(read(condition.operand, item, work), read(condition.prefix, item, work), work);
    case "contains":
      return contains(read(condition.operand, item, work), read(condition.part, item, work), work);
  }
}

/** Returns an operand's value, or `undefined` if it has none. */
function read(operand: BoundOperand, item: Item, work: WorkBudget): AttributeValue | undefined {
  work.spend(operand.kind === "path" ? Cost.value * operand.path.length : Cost.value);
  switch (operand.kind) {
    case "path":
      return valueAt(item, operand.path);
    case "value":
      return operand.value;
    case "size": {
      const value = read(operand.operand, item, work);
      const size = value && sizeOf(value, work);
      return size === undefined ? undefined : { N: String(size) };
    }
  }
}

/** Compares two values. If either or both are missing, only `<>` is true. */
function compare(
  comparator: Comparator,
  left: AttributeValue | undefined,
  right: AttributeValue | undefined,
  work: WorkBudget,
): boolean {
  if (left === undefined || right === undefined) return comparator === "<>";
  if (comparator === "=") return sameValue(left, right, work);
  if (comparator === "<>") return !sameValue(left, right, work);
  work.spend(Cost.character * Math.min(textLength(left), textLength(right)));
  const order = compareValues(left, right);
  if (order === undefined) return false;
  switch (comparator) {
    case "<":
      return order < 0;
    case "<=":
      return order <= 0;
    case ">":
      return order > 0;
    case ">=":
      return order >= 0;
  }
}

/**
 * Counts UTF-16 units for a string, bytes for a binary, and elements for a collection. Numbers, booleans and null have
 * no size.
 */
function sizeOf(value: AttributeValue, work: WorkBudget): number | undefined {
  if (value.S !== undefined) return value.S.length;
  if (value.B !== undefined) return base64Size(value.B);
  if (value.M !== undefined) {
    const { length } = Object.keys(value.M);
    work.spend(Cost.mapMember * length);
    return length;
  }
  return (value.L ?? value.SS ?? value.NS ?? value.BS)?.length;
}

function textLength(value: AttributeValue): number {
  return (value.S ?? value.N ?? value.B ?? "").length;
}

function beginsWith(
  value: AttributeValue | undefined,
  prefix: AttributeValue | undefined,
  work: WorkBudget,
): boolean {
  if (value === undefined || prefix === undefined) return false;
  work.spend(Cost.character * textLength(prefix));
  if (value.S !== undefined) return prefix.S !== undefined && value.S.startsWith(prefix.S);
  if (value.B === undefined || prefix.B === undefined) return false;
  const start = Buffer.from(prefix.B, "base64");
  return Buffer.from(value.B.slice(0, prefix.B.length), "base64").subarray(0, start.length).equals(start);
}

/** Tests for a substring, a byte sequence, a set member or a list element, depending on the value's type. */
function contains(
  value: AttributeValue | undefined,
  part: AttributeValue | undefined,
  work: WorkBudget,
): boolean {
  if (value === undefined || part === undefined) return false;
  if (value.L !== undefined) {
    const sizes = new Map<Item, number>();
    return value.L.some((element) => sameValue(element, part, work, sizes));
  }
  if (value.S !== undefined || value.B !== undefined) {
    work.spend(Cost.character * (textLength(value) + textLength(part)));
    if (value.S !== undefined) return part.S !== undefined && hasSubstring(value.S, part.S);
    return part.B !== undefined && hasSubstring(byteString(value.B), byteString(part.B));
  }
  const wanted = value.SS ? part.S : value.NS ? part.N : part.B;
  const members = value.SS ?? value.NS ?? value.BS;
  if (wanted === undefined || members === undefined) return false;
  work.spend(Cost.element * members.length);
  return members.some((member) => sameText(member, wanted, work));
}

/** Decodes base64 to a string with one character per byte. */
function byteString(base64: string): string {
  return Buffer.from(base64, "base64").toString("latin1");
}
