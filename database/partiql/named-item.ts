/** Finds the single item that a WHERE clause identifies with an equality on every key attribute. */
import {
  setAttribute,
  type AttributeValue,
  type Item,
  type MutableItem,
} from "../../core/items/attribute-value.js";
import { validationError, type CoveyError } from "../../core/errors.js";
import { conjunctsOf } from "../../core/expressions/joined.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { ConditionNode, OperandNode } from "../../core/expressions/syntax.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { UnfitItemError } from "../tables/unfit-item.js";
import type { StatementValues } from "./statement-values.js";

export interface NamedItem {
  readonly key: Item;
  /** The clause's remaining conditions, all of which must hold. */
  readonly rest: readonly ConditionNode[];
}

/**
 * Returns the item's key and the remaining conditions, or `undefined` if a key attribute has no equality. Throws
 * ValidationException if a key value has the wrong type.
 */
export function namedItem(
  { key: { partition, sort } }: TableDefinition,
  where: ConditionNode | undefined,
  values: StatementValues,
): NamedItem | undefined {
  const key: MutableItem = {};
  const rest = conjunctsOf(where);
  for (const attribute of sort === undefined ? [partition] : [partition, sort]) {
    const at = rest.findIndex((node) => equalValue(node, attribute, values) !== undefined);
    if (at < 0) return undefined;
    const value = equalValue(rest[at]!, attribute, values)!;
    setAttribute(key, attribute.name, value);
    rest.splice(at, 1);
  }
  for (const attribute of sort === undefined ? [partition] : [partition, sort])
    if (key[attribute.name]![attribute.type] === undefined) throw mistypedKey(attribute);
  return { key, rest };
}

/** Throws ValidationException if a key attribute has a second equality, because a write targets exactly one item. */
export function refuseRepeatedKeys(
  { key: { partition, sort } }: TableDefinition,
  rest: readonly ConditionNode[],
  values: StatementValues,
): void {
  for (const attribute of sort === undefined ? [partition] : [partition, sort]) {
    if (!rest.some((node) => equalValue(node, attribute, values) !== undefined)) continue;
    throw validationError(
      `Multiple conditions on same key ${attribute.name}. Only single item Update/Insert/Delete are supported`,
    );
  }
}

export function mistypedKey({ name }: KeyAttribute): CoveyError {
  return new UnfitItemError(
    `Key attribute's data type should match its data type in table's schema: Key ${name}`,
  );
}

/** The inverse of `conjunctsOf`. */
export function joinedByAnd(nodes: readonly ConditionNode[]): ConditionNode | undefined {
  if (nodes.length === 0) return undefined;
  return nodes.reduce((left, right) => ({ kind: "and", left, right }));
}

function equalValue(
  node: ConditionNode,
  { name }: KeyAttribute,
  values: StatementValues,
): AttributeValue | undefined {
  const isAttribute = (operand: OperandNode): boolean =>
    operand.kind === "path" && operand.elements.length === 1 && operand.elements[0] === name;
  const valueOf = (operand: OperandNode | undefined): AttributeValue | undefined =>
    operand?.kind === "value" ? values[operand.alias] : undefined;
  if (node.kind === "in") {
    return isAttribute(node.operand) && node.candidates.length === 1
      ? valueOf(node.candidates[0])
      : undefined;
  }
  if (node.kind !== "comparison" || node.comparator !== "=") return undefined;
  if (isAttribute(node.left)) return valueOf(node.right);
  return isAttribute(node.right) ? valueOf(node.left) : undefined;
}
