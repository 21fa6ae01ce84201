/**
 * The grammar of conditions, filters and key conditions. Keywords are case-insensitive.
 *
 *     condition  =  condition OR condition | condition AND condition | NOT condition | predicate | "(" condition ")"
 *     predicate  =  operand comparator operand | operand BETWEEN operand AND operand
 *                |  operand IN "(" operand { "," operand } ")" | function "(" … ")"
 *
 * NOT binds tighter than AND, and AND tighter than OR. Parentheses can enclose either a condition or an operand, and
 * the parser cannot tell which until it reaches the closing one. A single rule therefore parses both, and callers that
 * need a condition check the result.
 */
import { parseJoined, type Node, type PredicateGrammar } from "../../core/expressions/joined.js";
import { Parser } from "./parser.js";
import type {
  ConditionExpression,
  ConditionKind,
  ConditionNode,
  OperandNode,
} from "../../core/expressions/syntax.js";
import { COMPARATORS, type Comparator } from "../../core/expressions/tokens.js";

/** Maximum number of candidates in an IN list. */
const IN_OPERANDS_MAX = 100;
const KEYWORDS = new Set(["AND", "OR", "NOT", "BETWEEN", "IN"]);

/** Parses a condition, filter or key condition expression. Throws ValidationException. */
export function parseConditionText(text: string, kind: ConditionKind): ConditionExpression {
  const parser = new Parser(kind, text, KEYWORDS);
  const grammar: PredicateGrammar = {
    isKeyword: (word) => parser.isKeyword(word),
    advance: () => parser.advance(),
    countOperator: () => parser.countOperator(),
    predicate: () => parsePredicate(parser, grammar),
    condition: (node) => requireCondition(parser, node),
  };
  const root = requireCondition(parser, parseJoined(grammar));
  parser.finish();
  return { kind, root };
}

/** Parses a predicate, a parenthesized group, or a bare operand. */
function parsePredicate(parser: Parser, grammar: PredicateGrammar): Node {
  const left: Node = parser.isSymbol("(")
    ? parser.continuePath(parser.group(() => parseJoined(grammar)))
    : parser.operand();
  const comparator = COMPARATORS.find((text) => parser.isSymbol(text));
  if (comparator !== undefined) return parseComparison(parser, requireOperand(parser, left), comparator);
  if (parser.isKeyword("BETWEEN")) return parseBetween(parser, requireOperand(parser, left));
  if (parser.isKeyword("IN")) return parseIn(parser, requireOperand(parser, left));
  return left;
}

function parseComparison(parser: Parser, left: OperandNode, comparator: Comparator): ConditionNode {
  parser.advance();
  parser.countOperator();
  const right = parser.operand();
  checkUses(parser, [left, right]);
  return { kind: "comparison", comparator, left, right };
}

function parseBetween(parser: Parser, operand: OperandNode): ConditionNode {
  parser.advance();
  parser.countOperator();
  const low = parser.operand();
  if (!parser.isKeyword("AND")) throw parser.syntaxError();
  parser.advance();
  const high = parser.operand();
  checkUses(parser, [operand, low, high]);
  return { kind: "between", operand, low, high };
}

function parseIn(parser: Parser, operand: OperandNode): ConditionNode {
  parser.advance();
  parser.countOperator();
  const candidates: OperandNode[] = [];
  parser.expectSymbol("(");
  do candidates.push(parser.operand());
  while (parser.takeSymbol(","));
  parser.expectSymbol(")");
  checkUses(parser, [operand, ...candidates]);
  if (candidates.length > IN_OPERANDS_MAX) {
    parser.problems.note(
      "other",
      `The IN operator is provided with too many operands; number of operands: ${candidates.length}`,
    );
  }
  return { kind: "in", operand, candidates };
}

/**
 * Records an error for any function call among the operands except `size`, the only function whose result can be
 * compared.
 */
function checkUses(parser: Parser, operands: readonly OperandNode[]): void {
  for (const operand of operands) {
    if (operand.kind === "call" && operand.name !== "size") parser.noteMisuse(operand.name);
  }
}

/** Rejects a bare path or value used as a condition. Like DynamoDB, it reports the error at the following token. */
function requireCondition(parser: Parser, node: Node): ConditionNode {
  if (node.kind === "path" || node.kind === "value") throw parser.syntaxError();
  if (node.kind === "call" && node.name === "size") parser.noteMisuse(node.name);
  return node;
}

function requireOperand(parser: Parser, node: Node): OperandNode {
  if (node.kind === "path" || node.kind === "value" || node.kind === "call") return node;
  throw parser.syntaxError();
}
