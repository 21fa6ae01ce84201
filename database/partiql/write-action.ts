/**
 * Converts write statements to TransactWriteItems actions, which are also valid PutItem, UpdateItem and DeleteItem
 * requests. So a statement behaves the same alone, in a batch or in a transaction.
 *
 * INSERT requires that the item does not exist, UPDATE requires that it does, and DELETE accepts either.
 */
import { attributeOf, type AttributeValue, type Item } from "../../core/items/attribute-value.js";
import { validationError } from "../../core/errors.js";
import { canonicalAttributes } from "../../core/items/item-codec.js";
import type { ActionNode, ConditionNode } from "../../core/expressions/syntax.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { UnfitItemError } from "../tables/unfit-item.js";
import { ExpressionWriter, type Substituted } from "./expression-writer.js";
import { joinedByAnd, mistypedKey, namedItem, refuseRepeatedKeys, type NamedItem } from "./named-item.js";
import type { ExistsStatement, ParsedStatement, WriteStatement } from "../../core/partiql/statement.js";
import { valuesOf, type StatementValues } from "./statement-values.js";

interface Action extends Substituted {
  readonly TableName: string;
  readonly ConditionExpression?: string;
  readonly ReturnValuesOnConditionCheckFailure?: string;
}

/** One element of `TransactItems`. If a Put's condition fails, the item already exists. */
export type WriteAction =
  | { readonly Put: Action & { readonly Item: Item } }
  | { readonly Update: Action & { readonly Key: Item; readonly UpdateExpression: string } }
  | { readonly Delete: Action & { readonly Key: Item } }
  | { readonly ConditionCheck: Action & { readonly Key: Item; readonly ConditionExpression: string } };

export interface ActionOptions {
  /** Must be in canonical form. */
  readonly parameters: readonly AttributeValue[];
  /** The request's ReturnValuesOnConditionCheckFailure. */
  readonly onFailure?: string | undefined;
}

/**
 * Converts a statement to a write action. Throws ValidationException if it does not identify a single item of `table`,
 * or if its values do not fit the table.
 */
export function writeActionOf<Kind extends WriteStatement | ExistsStatement>(
  parsed: ParsedStatement<Kind>,
  table: TableDefinition,
  { parameters, onFailure }: ActionOptions,
): WriteAction {
  const statement: WriteStatement | ExistsStatement = parsed.statement;
  const values = valuesOf(parsed, parameters);
  const writer = new ExpressionWriter(values);
  const exists = `(${writer.name(table.key.partition.name)})`;
  const common = {
    TableName: table.name,
    ...(onFailure !== undefined && { ReturnValuesOnConditionCheckFailure: onFailure }),
  };
  switch (statement.kind) {
    case "insert": {
      const ConditionExpression = `attribute_not_exists${exists}`;
      const Item = newItem(table, values[statement.item.alias]!);
      return { Put: { ...common, Item, ConditionExpression, ...writer.substituted } };
    }
    case "update": {
      const { key: Key, rest } = writtenItem(table, statement.where, values);
      requireSetOperands(statement.actions, values);
      const UpdateExpression = writer.update(statement.actions);
      const condition = rest.map((node) => ` AND ${writer.condition(node, AND_POWER)}`).join("");
      const ConditionExpression = `attribute_exists${exists}${condition}`;
      return { Update: { ...common, Key, UpdateExpression, ConditionExpression, ...writer.substituted } };
    }
    case "delete": {
      const { key: Key, rest } = writtenItem(table, statement.where, values);
      const condition = joinedByAnd(rest);
      if (condition === undefined) return { Delete: { ...common, Key } };
      const ConditionExpression = `attribute_not_exists${exists} OR ${writer.condition(condition)}`;
      return { Delete: { ...common, Key, ConditionExpression, ...writer.substituted } };
    }
    case "exists": {
      if (statement.index !== undefined) {
        throw validationError("Operations on indices are not supported in transactions");
      }
      const named = namedItem(table, statement.where, values);
      const condition = named && joinedByAnd(named.rest);
      if (condition === undefined) {
        throw validationError("EXISTS() must contain a single item read with additional condition");
      }
      const ConditionExpression = `attribute_exists${exists} AND ${writer.condition(condition, AND_POWER)}`;
      return { ConditionCheck: { ...common, Key: named!.key, ConditionExpression, ...writer.substituted } };
    }
  }
}

/** Precedence for a condition that is appended after AND. */
const AND_POWER = 3;

function newItem(table: TableDefinition, value: AttributeValue): Item {
  if (value.M === undefined) throw validationError("INSERT needs a tuple of attributes");
  const item = canonicalAttributes(value.M);
  const { partition, sort } = table.key;
  for (const attribute of sort === undefined ? [partition] : [partition, sort]) {
    const value = attributeOf(item, attribute.name);
    if (value === undefined) {
      throw new UnfitItemError(`Key attribute should be present in the item: Key ${attribute.name}`);
    }
    if (value[attribute.type] === undefined) throw mistypedKey(attribute);
  }
  return item;
}

function writtenItem(
  table: TableDefinition,
  where: ConditionNode | undefined,
  values: StatementValues,
): NamedItem {
  const named = namedItem(table, where, values);
  if (named === undefined) {
    throw new UnfitItemError("Where clause does not contain a mandatory equality on all key attributes");
  }
  refuseRepeatedKeys(table, named.rest, values);
  return named;
}

/**
 * Rejects SET_ADD and SET_DELETE operands that are not sets. This needs its own check because ADD in an update
 * expression also accepts numbers.
 */
function requireSetOperands(actions: readonly ActionNode[], values: StatementValues): void {
  for (const action of actions) {
    if (action.kind !== "add" && action.kind !== "delete") continue;
    const { SS, NS, BS } = values[action.value.alias]!;
    if ((SS ?? NS ?? BS) !== undefined) continue;
    throw validationError(
      `The second argument to SET_${action.kind.toUpperCase()} must be a value with type SET`,
    );
  }
}
