/** Parses AND, OR and NOT, for both expressions and PartiQL. NOT binds tighter than AND, and AND tighter than OR. */
import type { ConditionNode, OperandNode } from "./syntax.js";

const OR_POWER = 1;
const AND_POWER = 2;

export type Node = ConditionNode | OperandNode;

/** The hooks needed to parse AND, OR and NOT. PartiQL supplies its own, because its predicates differ. */
export interface PredicateGrammar {
  isKeyword(word: string): boolean;
  advance(): unknown;
  countOperator(): void;
  /** Parses a predicate, a parenthesized group, or a bare operand. */
  predicate(): Node;
  /** Returns `node` as a condition. Throws ValidationException if it is not one. */
  condition(node: Node): ConditionNode;
}

/** Parses predicates joined by operators whose precedence is at least `power`. */
export function parseJoined(grammar: PredicateGrammar, power = OR_POWER): Node {
  let left = parseNegation(grammar);
  for (;;) {
    const kind = grammar.isKeyword("OR") ? "or" : grammar.isKeyword("AND") ? "and" : undefined;
    if (kind === undefined) return left;
    const own = kind === "or" ? OR_POWER : AND_POWER;
    if (own < power) return left;
    const condition = grammar.condition(left);
    grammar.advance();
    grammar.countOperator();
    const right = grammar.condition(parseJoined(grammar, own + 1));
    left = { kind, left: condition, right };
  }
}

function parseNegation(grammar: PredicateGrammar): Node {
  let negations = 0;
  while (grammar.isKeyword("NOT")) {
    grammar.advance();
    grammar.countOperator();
    negations++;
  }
  let node = grammar.predicate();
  for (; negations > 0; negations--) node = { kind: "not", condition: grammar.condition(node) };
  return node;
}

/** Flattens a tree of ANDs into a new list of conditions. */
export function conjunctsOf(node: ConditionNode | undefined): ConditionNode[] {
  if (node === undefined) return [];
  return node.kind === "and" ? [...conjunctsOf(node.left), ...conjunctsOf(node.right)] : [node];
}
