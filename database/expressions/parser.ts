/**
 * Code shared by the three expression grammars: token handling, and parsing and validation of paths and operands. The
 * grammars are in `condition-parser.ts`, `update-parser.ts` and `projection-parser.ts`.
 *
 *     path     =  name  { "." name | "[" integer "]" }
 *     name     =  NAME | "#alias"
 *     operand  =  path | ":value" | NAME "(" operand { "," operand } ")" | "(" operand ")"
 */
import type { CoveyError } from "../../core/errors.js";
import { NESTING_LEVELS_MAX } from "../../core/items/nesting.js";
import { invalidExpression, Problems } from "./problems.js";
import { isReservedWord } from "./reserved-words.js";
import {
  OPERATORS_MAX,
  type CallNode,
  type ExpressionKind,
  type OperandNode,
  type PathElement,
  type PathNode,
  type ValueNode,
} from "../../core/expressions/syntax.js";
import { tokenize, type Token } from "../../core/expressions/tokens.js";

/** Maximum size of the expression text as sent, in UTF-8 bytes. */
export const EXPRESSION_BYTES_MAX = 4096;
/**
 * Maximum depth of nested parentheses. Every non-redundant pair needs an operator, so no valid expression reaches this
 * limit. The limit only keeps invalid expressions from overflowing the stack.
 */
const NESTING_MAX = OPERATORS_MAX + 50;
const LIST_INDEX_MAX = 2 ** 31 - 1;

const CONDITION_FUNCTIONS = new Set([
  "attribute_exists",
  "attribute_not_exists",
  "attribute_type",
  "begins_with",
  "contains",
  "size",
]);
const UPDATE_FUNCTIONS = new Set(["if_not_exists", "list_append"]);

/** Categories of error that the parser can detect without the request's names and values. */
type ProblemCategory = "operators" | "parentheses" | "function" | "misuse" | "reserved" | "section" | "other";

/** DynamoDB's error precedence, which differs between conditions and updates. */
const CONDITION_PROBLEM_ORDER: readonly ProblemCategory[] = [
  "operators",
  "parentheses",
  "function",
  "misuse",
  "reserved",
  "other",
];
const UPDATE_PROBLEM_ORDER: readonly ProblemCategory[] = [
  "operators",
  "parentheses",
  "reserved",
  "function",
  "misuse",
  "section",
  "other",
];

export class Parser {
  readonly kind: ExpressionKind;
  readonly problems: Problems<ProblemCategory>;
  readonly #text: string;
  readonly #tokens: readonly Token[];
  /** The grammar's keywords, in upper case. They cannot be used as attribute names. */
  readonly #keywords: ReadonlySet<string>;
  #at = 0;
  #operators = 0;
  #nesting = 0;
  /** The contents of the most recently closed parentheses. */
  #grouped: unknown;

  /** Throws ValidationException if the text is empty or too long. */
  constructor(kind: ExpressionKind, text: string, keywords: ReadonlySet<string>) {
    const size = Buffer.byteLength(text, "utf8");
    if (text.trim() === "") throw invalidExpression(kind, "The expression can not be empty;");
    if (size > EXPRESSION_BYTES_MAX) {
      throw invalidExpression(
        kind,
        `Expression size has exceeded the maximum allowed size; expression size: ${size}`,
      );
    }
    this.kind = kind;
    this.problems = new Problems(
      kind,
      kind === "UpdateExpression" ? UPDATE_PROBLEM_ORDER : CONDITION_PROBLEM_ORDER,
    );
    this.#text = text;
    this.#tokens = tokenize(text);
    this.#keywords = keywords;
  }

  /** The next unread token. */
  get token(): Token {
    return this.#tokens[this.#at]!;
  }

  /** Consumes and returns the next token. */
  advance(): Token {
    const token = this.token;
    if (token.kind !== "end") this.#at++;
    return token;
  }

  isSymbol(text: string): boolean {
    return this.token.kind === "symbol" && this.token.text === text;
  }

  isKeyword(word: string): boolean {
    return this.token.kind === "name" && this.token.text.toUpperCase() === word;
  }

  /** Consumes the next token if it is this symbol, and returns whether it did. */
  takeSymbol(text: string): boolean {
    const found = this.isSymbol(text);
    if (found) this.advance();
    return found;
  }

  expectSymbol(text: string): void {
    if (!this.takeSymbol(text)) throw this.syntaxError();
  }

  /** Rejects trailing tokens, then throws the highest-priority recorded error, if any. */
  finish(): void {
    if (this.token.kind !== "end") throw this.syntaxError();
    this.problems.throwIfAny();
  }

  /** Builds a syntax error that quotes the offending token and its neighbors, as DynamoDB does. */
  syntaxError(): CoveyError {
    const token = this.token;
    const before = this.#tokens[this.#at - 1];
    const after = this.#tokens[this.#at + 1];
    const end =
      token.kind === "end" ? (before?.end ?? 0) : after && after.kind !== "end" ? after.end : token.end;
    const near = this.#text.slice((before ?? token).start, end);
    return invalidExpression(this.kind, `Syntax error; token: "${token.text}", near: "${near}"`);
  }

  countOperator(): void {
    this.#operators++;
    if (this.#operators === OPERATORS_MAX + 1) {
      this.problems.note(
        "operators",
        `The expression contains too many operators; operator count: ${this.#operators}`,
      );
    }
  }

  /** Parses `( inner )`. The parentheses are redundant if `inner` is itself just a parenthesized group. */
  group<T>(inner: () => T): T {
    this.expectSymbol("(");
    if (++this.#nesting > NESTING_MAX) {
      throw invalidExpression(this.kind, "The expression has redundant parentheses;");
    }
    const result = inner();
    this.#nesting--;
    this.expectSymbol(")");
    if (this.#grouped === result) {
      this.problems.note("parentheses", "The expression has redundant parentheses;");
    }
    this.#grouped = result;
    return result;
  }

  operand(): OperandNode {
    if (this.isSymbol("(")) return this.continuePath(this.group(() => this.operand()));
    const token = this.token;
    if (token.kind === "valueAlias") return this.value();
    if (token.kind !== "name" || this.#keywords.has(token.text.toUpperCase())) return this.path();
    const next = this.#tokens[this.#at + 1]!;
    return next.kind === "symbol" && next.text === "(" ? this.#call() : this.path();
  }

  value(): ValueNode {
    if (this.token.kind !== "valueAlias") throw this.syntaxError();
    return { kind: "value", alias: this.advance().text };
  }

  path(): PathNode {
    return this.#path([this.#name()]);
  }

  /** Parses the rest of a path that continues after a closing parenthesis, as in `(a).b`. */
  continuePath<T extends { readonly kind: string }>(node: T): T | PathNode {
    if (node.kind !== "path" || !(this.isSymbol(".") || this.isSymbol("["))) return node;
    return this.#path([...(node as unknown as PathNode).elements]);
  }

  #path(elements: PathElement[]): PathNode {
    for (;;) {
      if (this.takeSymbol(".")) elements.push(this.#name());
      else if (this.takeSymbol("[")) elements.push(this.#index());
      else break;
    }
    if (elements.length > NESTING_LEVELS_MAX) {
      this.problems.note(
        "other",
        `The document path has too many nesting levels; nesting levels: ${elements.length}`,
      );
    }
    return { kind: "path", elements, hasAlias: elements.some((element) => typeof element === "object") };
  }

  #name(): PathElement {
    const { kind, text } = this.token;
    if (kind === "nameAlias") return { alias: this.advance().text };
    if (kind !== "name" || this.#keywords.has(text.toUpperCase())) throw this.syntaxError();
    if (isReservedWord(text)) {
      this.problems.note("reserved", `Attribute name is a reserved keyword; reserved keyword: ${text}`);
    }
    return this.advance().text;
  }

  #index(): number {
    if (this.token.kind !== "integer") throw this.syntaxError();
    const { text } = this.advance();
    this.expectSymbol("]");
    const index = Number(text);
    if (index > LIST_INDEX_MAX) {
      this.problems.note("other", `List index is not within the allowable range; index: [${text}]`);
    }
    return index;
  }

  #call(): CallNode {
    const name = this.advance().text;
    this.countOperator();
    const operands: OperandNode[] = [];
    this.group(() => {
      do operands.push(this.operand());
      while (this.takeSymbol(","));
      return operands;
    });
    this.#checkFunction(name);
    for (const operand of operands) if (operand.kind === "call") this.#checkNested(operand.name);
    return { kind: "call", name, operands };
  }

  #checkFunction(name: string): void {
    const isUpdate = this.kind === "UpdateExpression";
    if ((isUpdate ? UPDATE_FUNCTIONS : CONDITION_FUNCTIONS).has(name)) return;
    if ((isUpdate ? CONDITION_FUNCTIONS : UPDATE_FUNCTIONS).has(name)) {
      const where = isUpdate ? "an update" : "a condition";
      this.problems.note("function", `The function is not allowed in ${where} expression; function: ${name}`);
    } else {
      this.problems.note("function", `Invalid function name; function: ${name}`);
    }
  }

  /** Only `size` and `if_not_exists` can be nested inside another function. */
  #checkNested(name: string): void {
    if (name !== "size" && name !== "if_not_exists") this.noteMisuse(name);
  }

  noteMisuse(name: string): void {
    this.problems.note(
      "misuse",
      `The function is not allowed to be used this way in an expression; function: ${name}`,
    );
  }
}
