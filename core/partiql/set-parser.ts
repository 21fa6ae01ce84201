/**
 * Parses SET assignments. In PartiQL, `s = SET_ADD(s, …)` and `s = SET_DELETE(s, …)` add and remove set members. They
 * become the ADD and DELETE actions of an update expression.
 *
 *     assignment  =  path "=" ( operand [ ( "+" | "-" ) operand ] | SET_ADD "(" path "," value ")" | SET_DELETE … )
 *     operand     =  path | value | ( LIST_APPEND | IF_NOT_EXISTS ) "(" operand, … ")"
 */
import { samePath, type ActionNode, type OperandNode, type PathNode } from "../expressions/syntax.js";
import type { StatementReader } from "./statement-reader.js";

const FUNCTIONS: ReadonlySet<string> = new Set(["list_append", "if_not_exists"]);

/** Parses one assignment. Throws ValidationException. */
export function parseSetAction(reader: StatementReader): ActionNode {
  const path = reader.path();
  reader.expectSymbol("=");
  if (reader.isSymbol("(", 1)) {
    if (reader.isKeyword("SET_ADD")) return parseSetChange(reader, path, "add");
    if (reader.isKeyword("SET_DELETE")) return parseSetChange(reader, path, "delete");
  }
  const left = parseOperand(reader);
  const operator = reader.isSymbol("+") ? "+" : reader.isSymbol("-") ? "-" : undefined;
  if (operator === undefined) return { kind: "set", path, value: left };
  reader.advance();
  reader.countOperator();
  return { kind: "set", path, value: { kind: "arithmetic", operator, left, right: parseOperand(reader) } };
}

function parseOperand(reader: StatementReader): OperandNode {
  if (reader.isValue()) return reader.value();
  if (!reader.isSymbol("(", 1)) return reader.path();
  const token = reader.advance();
  const name = token.text.toLowerCase();
  if (!FUNCTIONS.has(name)) throw reader.errorAt(`Unrecognized function: ${name}`, token);
  reader.countOperator();
  reader.expectSymbol("(");
  return { kind: "call", name, operands: reader.listUntil(")", () => parseOperand(reader)) };
}

function parseSetChange(reader: StatementReader, path: PathNode, kind: "add" | "delete"): ActionNode {
  const token = reader.advance();
  const name = token.text.toUpperCase();
  reader.countOperator();
  reader.expectSymbol("(");
  const start = reader.token;
  const operands = reader.listUntil(")", () => parseOperand(reader));
  const [target, value] = operands;
  if (target === undefined || value === undefined || operands.length !== 2) {
    throw reader.errorAt(`${name} must have exactly two arguments`, token);
  }
  if (target.kind !== "path" || !samePath(target.elements, path.elements)) {
    throw reader.errorAt(`The first argument to ${name} must equal the assignment value`, token);
  }
  const template = value.kind === "value" ? reader.values[Number(value.alias.slice(1))]! : undefined;
  if (value.kind !== "value" || (template!.kind !== "set" && template!.kind !== "parameter")) {
    throw reader.errorAt(`The second argument to ${name} must be a value with type SET`, start);
  }
  return { kind, path, value };
}
