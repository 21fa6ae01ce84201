/**
 * Steps through the tokens of a PartiQL statement and parses the elements common to all clauses: names, paths and
 * values. Every error is a StatementError that names a token.
 *
 *     path   =  name { "." name | "[" integer "]" | "[" string "]" }
 *     value  =  string | number | TRUE | FALSE | NULL | "?" | "[" value, … "]" | "{" string ":" value, … "}"
 *            |  "<<" value, … ">>"
 */
import type { AttributeValue } from "../items/attribute-value.js";
import { NESTING_LEVELS_MAX, TOO_DEEP } from "../items/nesting.js";
import { hasHugeExponent } from "../items/decimal.js";
import { KEYWORDS } from "./keywords.js";
import { OPERATORS_MAX, type PathElement, type PathNode, type ValueNode } from "../expressions/syntax.js";
import { tokenizer, type TokenOf } from "../expressions/tokens.js";
import { StatementError, positionOf } from "./statement-error.js";
import type { ValueTemplate } from "./statement.js";

const KINDS = ["name", "quotedName", "string", "number", "parameter", "symbol", "unknown"] as const;
/**
 * One capture group per token kind. Comments and whitespace are skipped; unterminated quotes and comments become
 * `unknown` tokens.
 */
const WORDS = new RegExp(
  [
    /--[^\n]*|\/\*[^]*?\*\//u,
    /([A-Za-z_$][\w$]*)/u,
    /("(?:[^"]|"")*")/u,
    /('(?:[^']|'')*')/u,
    /((?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?)/u,
    /(\?)/u,
    /(<<|>>|<>|[<>!]=|[()[\]{},.:;=<>*+-])/u,
    /(["'][^]*|\/\*[^]*|\S)/u,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gu",
);
/** Returns the tokens of a statement, followed by an `end` token. Accepts any text. */
export const tokenize = tokenizer(KINDS, WORDS);

export type Token = TokenOf<(typeof KINDS)[number]>;

/** Words that can be used as names only in double quotes. */
export const RESERVED: ReadonlySet<string> = new Set([
  ...["SELECT", "FROM", "WHERE", "ORDER", "SET", "REMOVE", "RETURNING"],
  ...["AND", "OR", "NOT", "IN", "BETWEEN", "LIKE", "IS", "MISSING", "NULL", "TRUE", "FALSE"],
]);
const OPERATOR = /^(AND|OR|IN|IS|LIKE|BETWEEN|<>|[<>!]?=|[<>])$/i;
const LIST_INDEX = /^\d{1,9}$/;

export class StatementReader {
  /** The values parsed so far. */
  readonly values: ValueTemplate[] = [];
  parameterCount = 0;
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #at = 0;
  #operators = 0;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = tokenize(text);
    const isUnreadable = (token: Token): boolean =>
      token.kind === "unknown" || (token.kind === "number" && hasHugeExponent(token.text));
    const unreadable = this.#tokens.find(isUnreadable);
    if (unreadable !== undefined) throw this.syntaxError("", unreadable);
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

  isSymbol(text: string, ahead = 0): boolean {
    const token = this.#tokens[this.#at + ahead];
    return token?.kind === "symbol" && token.text === text;
  }

  takeSymbol(text: string): boolean {
    const found = this.isSymbol(text);
    if (found) this.advance();
    return found;
  }

  expectSymbol(text: string): void {
    if (!this.takeSymbol(text)) throw this.syntaxError(`Expected ${text}`);
  }

  isKeyword(word: string, ahead = 0): boolean {
    const token = this.#tokens[this.#at + ahead];
    return token?.kind === "name" && token.text.toUpperCase() === word;
  }

  takeKeyword(word: string): boolean {
    const found = this.isKeyword(word);
    if (found) this.advance();
    return found;
  }

  expectKeyword(word: string): void {
    if (!this.takeKeyword(word)) throw this.syntaxError(`Expected ${word}`);
  }

  /** Returns an error about a token, by default the next unread one. */
  error(message: string, token = this.token): StatementError {
    return new StatementError(message, this.#text, token);
  }

  syntaxError(what: string, token = this.token): StatementError {
    return this.error(`Statement wasn't well formed, can't be processed: ${what}`, token);
  }

  /** Returns the error text for a token that cannot start an operand or table name. */
  #unexpected(): string {
    const { kind, text } = this.token;
    if (kind === "end" && OPERATOR.test(this.#tokens[this.#at - 1]?.text ?? ""))
      return "Missing right-hand side expression of infix operator";
    if (OPERATOR.test(text)) return "Unexpected operator";
    return RESERVED.has(text.toUpperCase()) ? "Unexpected keyword" : "Unexpected term";
  }

  /** Like `error`, for the few messages that DynamoDB ends with the position. */
  errorAt(message: string, token: Token): StatementError {
    const { line, column, length } = positionOf(this.#text, token);
    return this.error(`${message} at ${line}:${column}:${length}`, token);
  }

  /** Counts an operator. Throws ValidationException if there are too many. */
  countOperator(): void {
    if (++this.#operators <= OPERATORS_MAX) return;
    throw this.error(`The expression contains too many operators; operator count: ${this.#operators}`);
  }

  isName(): boolean {
    const { kind, text } = this.token;
    return kind === "quotedName" || (kind === "name" && !RESERVED.has(text.toUpperCase()));
  }

  name(problem?: string): string {
    if (!this.isName()) throw this.syntaxError(problem ?? this.#unexpected());
    const token = this.advance();
    return token.kind === "name" ? token.text : this.#nonEmpty(token);
  }

  path(): PathNode {
    const elements: PathElement[] = [this.name()];
    for (;;) {
      if (this.takeSymbol(".")) elements.push(this.#afterDot());
      else if (this.takeSymbol("[")) elements.push(this.#bracketed());
      else return { kind: "path", elements, hasAlias: false };
    }
  }

  isValue(): boolean {
    const { kind, text } = this.token;
    if (kind === "name") return ["TRUE", "FALSE", "NULL"].includes(text.toUpperCase());
    if (kind === "symbol") return ["[", "{", "<<", "-", "+"].includes(text);
    return kind === "string" || kind === "number" || kind === "parameter";
  }

  /**
   * Parses a value, appends it to `values`, and returns a node that refers to it. `level` is the nesting depth: 1 for
   * an attribute value, 0 for a whole item.
   */
  value(level = 1): ValueNode {
    this.values.push(this.#template(level));
    return { kind: "value", alias: `:${this.values.length - 1}` };
  }

  /** Parses a possibly empty comma-separated list and its closing symbol. */
  listUntil<T>(closing: string, read: () => T): T[] {
    const elements: T[] = [];
    if (this.takeSymbol(closing)) return elements;
    do elements.push(read());
    while (this.takeSymbol(","));
    this.expectSymbol(closing);
    return elements;
  }

  #afterDot(): string {
    const problem = "Invalid path dot component";
    if (KEYWORDS.has(this.token.text.toUpperCase())) throw this.syntaxError(problem);
    return this.name(problem);
  }

  #bracketed(): PathElement {
    const token = this.advance();
    if (token.kind === "string") {
      this.expectSymbol("]");
      return this.#nonEmpty(token);
    }
    if (token.kind !== "number" || !LIST_INDEX.test(token.text)) {
      throw this.syntaxError("Invalid path component", token);
    }
    this.expectSymbol("]");
    return Number(token.text);
  }

  #template(level: number): ValueTemplate {
    if (level > NESTING_LEVELS_MAX) throw this.error(TOO_DEEP);
    const token = this.advance();
    switch (token.kind) {
      case "string":
        return { kind: "scalar", value: { S: unquoted(token.text) } };
      case "number":
        return { kind: "scalar", value: { N: token.text } };
      case "parameter":
        return { kind: "parameter", index: this.parameterCount++ };
      case "name":
        if (this.isSymbol("("))
          throw this.errorAt(`Unsupported data type: ${token.text} under key root`, token);
        return { kind: "scalar", value: this.#wordValue(token) };
      case "symbol":
        return this.#composite(token, level);
      default:
        throw this.syntaxError("Unexpected term", token);
    }
  }

  #wordValue(token: Token): AttributeValue {
    switch (token.text.toUpperCase()) {
      case "TRUE":
        return { BOOL: true };
      case "FALSE":
        return { BOOL: false };
      case "NULL":
        return { NULL: true };
      default:
        throw this.syntaxError("Unexpected term", token);
    }
  }

  #composite(token: Token, level: number): ValueTemplate {
    switch (token.text) {
      case "-":
      case "+": {
        const number = this.advance();
        if (number.kind !== "number") throw this.syntaxError("Unexpected term", number);
        const sign = token.text === "-" ? "-" : "";
        return { kind: "scalar", value: { N: sign + number.text } };
      }
      case "[":
        return { kind: "list", elements: this.listUntil("]", () => this.#template(level + 1)) };
      case "{":
        return { kind: "map", entries: this.listUntil("}", () => this.#entry(level + 1)) };
      case "<<": {
        const members = this.listUntil(">>", () => this.#template(level + 1));
        if (members.length === 0) throw this.error("Empty bags are not supported", token);
        return { kind: "set", members };
      }
      default:
        throw this.syntaxError("Unexpected term", token);
    }
  }

  #nonEmpty(token: Token): string {
    const name = unquoted(token.text);
    if (name === "") throw this.error("Path component cannot be an empty string", token);
    return name;
  }

  #entry(level: number): readonly [string, ValueTemplate] {
    const token = this.advance();
    if (token.kind !== "string") throw this.syntaxError("Expected an attribute name in single quotes", token);
    this.expectSymbol(":");
    return [unquoted(token.text), this.#template(level)];
  }
}

/** Strips the outer quotes and unescapes doubled quotes. */
export function unquoted(text: string): string {
  const quote = text[0]!;
  return text.slice(1, -1).replaceAll(quote + quote, quote);
}
