/**
 * Syntax trees of parsed statements. Conditions, paths and updates use the node types of expressions, so
 * everything after parsing is shared. Values are kept in a list and referenced by position (`:0`, `:1`, …). One tree
 * serves every request with the same text, regardless of its parameters, and must not be modified.
 */
import type { AttributeValue } from "../items/attribute-value.js";
import type { ActionNode, ConditionNode, PathNode, ValueNode } from "../expressions/syntax.js";

/** A value as written in the statement, before parameters are substituted. */
export type ValueTemplate =
  | { readonly kind: "scalar"; readonly value: AttributeValue }
  /** A `?` placeholder. `index` is its zero-based position among the placeholders. */
  | { readonly kind: "parameter"; readonly index: number }
  | { readonly kind: "list"; readonly elements: readonly ValueTemplate[] }
  | { readonly kind: "map"; readonly entries: readonly (readonly [name: string, value: ValueTemplate])[] }
  | { readonly kind: "set"; readonly members: readonly ValueTemplate[] };

/** A RETURNING clause, as the `ReturnValues` of other operations. */
export type Returns = "NONE" | "ALL_OLD" | "UPDATED_OLD" | "ALL_NEW" | "UPDATED_NEW";

export interface OrderTerm {
  readonly path: PathNode;
  readonly descending: boolean;
}

export interface SelectStatement {
  readonly kind: "select";
  /** Undefined for `SELECT *`. */
  readonly paths: readonly PathNode[] | undefined;
  readonly table: string;
  readonly index: string | undefined;
  readonly where: ConditionNode | undefined;
  readonly order: readonly OrderTerm[];
}

export interface InsertStatement {
  readonly kind: "insert";
  readonly table: string;
  readonly item: ValueNode;
}

export interface UpdateStatement {
  readonly kind: "update";
  readonly table: string;
  readonly actions: readonly ActionNode[];
  readonly where: ConditionNode | undefined;
  readonly returns: Returns;
}

export interface DeleteStatement {
  readonly kind: "delete";
  readonly table: string;
  readonly where: ConditionNode | undefined;
  readonly returns: Returns;
}

/** `EXISTS(SELECT …)`, a transaction's condition check on an item that it does not write. */
export interface ExistsStatement {
  readonly kind: "exists";
  readonly table: string;
  readonly index: string | undefined;
  readonly where: ConditionNode | undefined;
}

export type WriteStatement = InsertStatement | UpdateStatement | DeleteStatement;
export type Statement = SelectStatement | WriteStatement | ExistsStatement;

export interface ParsedStatement<Kind extends Statement = Statement> {
  readonly statement: Kind;
  readonly values: readonly ValueTemplate[];
  readonly parameterCount: number;
}
