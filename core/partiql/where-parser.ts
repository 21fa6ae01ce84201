/**
 * The grammar of WHERE clauses. It produces the same trees as condition expressions; for example, `x IS MISSING`
 * becomes `attribute_not_exists(x)`. Keywords and function names are case-insensitive.
 *
 *     predicate  =  operand comparator operand | operand [ NOT ] BETWEEN operand AND operand
 *                |  operand [ NOT ] IN ( "[" operand, … "]" | "(" operand, … ")" ) | path IS [ NOT ] type
 *                |  function "(" operand, … ")" [ = TRUE | = FALSE ] | "(" condition ")"
 *     operand    =  path | value | SIZE "(" path ")"
 */
import { parseJoined, type Node, type PredicateGrammar } from "../expressions/joined.js";
import type { CallNode, ConditionNode, OperandNode, ValueNode } from "../expressions/syntax.js";
import { COMPARATORS, type Comparator } from "../expressions/tokens.js";
import type { StatementReader } from "./statement-reader.js";

const FUNCTIONS: ReadonlySet<string> = new Set([
  "attribute_exists",
  "attribute_not_exists",
  "attribute_type",
  "begins_with",
  "contains",
  "size",
]);

/** Maps the type names allowed after IS to attribute types. MISSING is handled separately. */
const TYPES: Readonly<Record<string, string>> = {
  NULL: "NULL",
  BOOL: "BOOL",
  BOOLEAN: "BOOL",
  STRING: "S",
  NUMERIC: "N",
  BLOB: "B",
  LIST: "L",
  STRUCT: "M",
  TUPLE: "M",
};

/** Maximum depth of nested parentheses. Stops a malicious statement from overflowing the stack. */
const PARENTHESES_MAX = 300;

/** Parses the condition of a WHERE clause. Throws ValidationException. */
export function parseWhere(reader: StatementReader): ConditionNode {
  return new WhereParser(reader).parse();
}

class WhereParser implements PredicateGrammar {
  readonly #reader: StatementReader;
  #open = 0;

  constructor(reader: StatementReader) {
    this.#reader = reader;
  }

  parse(): ConditionNode {
    return this.condition(parseJoined(this));
  }

  isKeyword(word: string): boolean {
    return this.#reader.isKeyword(word);
  }

  advance(): void {
    this.#reader.advance();
  }

  countOperator(): void {
    this.#reader.countOperator();
  }

  condition(node: Node): ConditionNode {
    if (node.kind === "path" || node.kind === "value") throw this.#reader.syntaxError("Expected a condition");
    if (node.kind === "call" && node.name === "size") throw this.#misused(node);
    return node;
  }

  predicate(): Node {
    const reader = this.#reader;
    const left = reader.isSymbol("(") ? this.#group() : this.#operand();
    const comparator = this.#comparator();
    if (comparator !== undefined) return this.#comparison(left, comparator);
    if (reader.takeKeyword("IS")) return this.#type(this.#comparable(left));
    const isNegated =
      reader.isKeyword("NOT") && (reader.isKeyword("IN", 1) || reader.isKeyword("BETWEEN", 1));
    if (isNegated) reader.advance();
    let made: ConditionNode;
    if (reader.takeKeyword("BETWEEN")) made = this.#between(this.#comparable(left));
    else if (reader.takeKeyword("IN")) made = this.#in(this.#comparable(left));
    else return left;
    return isNegated ? { kind: "not", condition: made } : made;
  }

  #comparator(): Comparator | undefined {
    if (this.#reader.isSymbol("!=")) return "<>";
    return COMPARATORS.find((text) => this.#reader.isSymbol(text));
  }

  #group(): Node {
    this.#reader.expectSymbol("(");
    if (++this.#open > PARENTHESES_MAX) throw this.#reader.syntaxError("Too many parentheses");
    const node = parseJoined(this);
    this.#open--;
    this.#reader.expectSymbol(")");
    return node;
  }

  #comparison(left: Node, comparator: Comparator): ConditionNode {
    const reader = this.#reader;
    reader.advance();
    reader.countOperator();
    const isTrue = reader.isKeyword("TRUE");
    if (left.kind === "call" && left.name !== "size" && (isTrue || reader.isKeyword("FALSE"))) {
      reader.advance();
      if (comparator === "=" || comparator === "<>") {
        return isTrue === (comparator === "=") ? left : { kind: "not", condition: left };
      }
    }
    return { kind: "comparison", comparator, left: this.#comparable(left), right: this.#right() };
  }

  #between(operand: OperandNode): ConditionNode {
    this.#reader.countOperator();
    const low = this.#right();
    this.#reader.expectKeyword("AND");
    return { kind: "between", operand, low, high: this.#right() };
  }

  #in(operand: OperandNode): ConditionNode {
    const reader = this.#reader;
    reader.countOperator();
    const closing = reader.takeSymbol("[") ? "]" : ")";
    if (closing === ")") reader.expectSymbol("(");
    const candidates = reader.listUntil(closing, () => this.#right());
    if (candidates.length === 0) throw reader.syntaxError("Expected an operand of IN");
    return { kind: "in", operand, candidates };
  }

  #type(operand: OperandNode): ConditionNode {
    const reader = this.#reader;
    reader.countOperator();
    const isNegated = reader.takeKeyword("NOT");
    if (reader.takeKeyword("MISSING")) {
      return call(isNegated ? "attribute_exists" : "attribute_not_exists", [operand]);
    }
    const { kind, text } = reader.token;
    const word = text.toUpperCase();
    const type = kind === "name" && Object.hasOwn(TYPES, word) ? TYPES[word]! : undefined;
    if (type === undefined) throw reader.syntaxError("Expected type name");
    reader.advance();
    const made = call("attribute_type", [operand, this.#constant(type)]);
    return isNegated ? { kind: "not", condition: made } : made;
  }

  #constant(text: string): ValueNode {
    const { values } = this.#reader;
    values.push({ kind: "scalar", value: { S: text } });
    return { kind: "value", alias: `:${values.length - 1}` };
  }

  #operand(): OperandNode {
    const reader = this.#reader;
    if (reader.isValue()) return reader.value();
    return reader.token.kind === "name" && reader.isSymbol("(", 1) ? this.#call() : reader.path();
  }

  /** Parses the operand after an operator. */
  #right(): OperandNode {
    return this.#comparable(this.#reader.isSymbol("(") ? this.#group() : this.#operand());
  }

  #call(): CallNode {
    const reader = this.#reader;
    const token = reader.advance();
    const name = token.text.toLowerCase();
    if (!FUNCTIONS.has(name)) throw reader.errorAt(`Unrecognized function: ${name}`, token);
    reader.countOperator();
    reader.expectSymbol("(");
    return call(
      name,
      reader.listUntil(")", () => this.#right()),
    );
  }

  /**
   * Returns `node` as an operand. Throws if it is a condition or a call to any function except `size`, the only one
   * whose result can be compared.
   */
  #comparable(node: Node): OperandNode {
    if (node.kind === "call" && node.name !== "size") throw this.#misused(node);
    if (node.kind === "path" || node.kind === "value" || node.kind === "call") return node;
    throw this.#reader.syntaxError("Expected an operand");
  }

  #misused({ name }: CallNode): Error {
    return this.#reader.error(
      `The function is not allowed to be used this way in an expression; function: ${name}`,
    );
  }
}

function call(name: string, operands: readonly OperandNode[]): CallNode {
  return { kind: "call", name, operands };
}
