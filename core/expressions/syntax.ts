/**
 * Syntax trees of parsed expressions. They contain aliases rather than a request's names and values, so one tree serves
 * every request with the same text. Trees are shared and must not be modified.
 */
import type { Comparator } from "./tokens.js";

/** Maximum number of comparators, logical keywords, arithmetic operators and function calls. */
export const OPERATORS_MAX = 300;

export type ConditionKind =
  | "ConditionExpression"
  | "FilterExpression"
  | "KeyConditionExpression"
  | "SearchConditionExpression";
export type ExpressionKind = ConditionKind | "UpdateExpression" | "ProjectionExpression";

/** A literal name, a list index, or an alias such as `#name`. A path never starts with an index. */
export type PathElement = string | number | Alias;

export interface Alias {
  /** Includes the leading `#`. */
  readonly alias: string;
}

export interface PathNode {
  readonly kind: "path";
  readonly elements: readonly PathElement[];
  readonly hasAlias: boolean;
}

export interface ValueNode {
  readonly kind: "value";
  /** Includes the leading `:`. */
  readonly alias: string;
}

/** A function call. The parser accepts only functions that are valid for the kind of expression. */
export interface CallNode {
  readonly kind: "call";
  readonly name: string;
  readonly operands: readonly OperandNode[];
}

export type OperandNode = PathNode | ValueNode | CallNode;

/** A comparison, BETWEEN or IN. Used with both parsed and bound operands. */
export type Comparison<Operand> =
  | {
      readonly kind: "comparison";
      readonly comparator: Comparator;
      readonly left: Operand;
      readonly right: Operand;
    }
  | { readonly kind: "between"; readonly operand: Operand; readonly low: Operand; readonly high: Operand }
  | { readonly kind: "in"; readonly operand: Operand; readonly candidates: readonly Operand[] };

/** Predicates joined by AND, OR and NOT. */
export type Joined<Predicate> =
  | Predicate
  | { readonly kind: "and" | "or"; readonly left: Joined<Predicate>; readonly right: Joined<Predicate> }
  | { readonly kind: "not"; readonly condition: Joined<Predicate> };

export type PredicateNode = Comparison<OperandNode> | CallNode;
export type ConditionNode = Joined<PredicateNode>;

export interface ArithmeticNode {
  readonly kind: "arithmetic";
  readonly operator: "+" | "-";
  readonly left: OperandNode;
  readonly right: OperandNode;
}

export type ActionNode =
  | { readonly kind: "set"; readonly path: PathNode; readonly value: OperandNode | ArithmeticNode }
  | { readonly kind: "remove"; readonly path: PathNode }
  | { readonly kind: "add" | "delete"; readonly path: PathNode; readonly value: ValueNode };

export interface ConditionExpression {
  readonly kind: ConditionKind;
  readonly root: ConditionNode;
}

export interface UpdateExpression {
  readonly kind: "UpdateExpression";
  /** In source order. */
  readonly actions: readonly ActionNode[];
}

export interface ProjectionExpression {
  readonly kind: "ProjectionExpression";
  readonly paths: readonly PathNode[];
}

/** Compares paths that contain no aliases. */
export function samePath(a: readonly PathElement[], b: readonly PathElement[]): boolean {
  return a.length === b.length && a.every((element, index) => element === b[index]);
}
