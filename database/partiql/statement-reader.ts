/**
 * Steps through the tokens of a PartiQL statement and parses the elements common to all clauses: names, paths and
 * values. Some errors include a location, as 1-based `line:column:length`.
 *
 *     path   =  name { "." name | "[" integer "]" | "[" string "]" }
 *     value  =  string | number | TRUE | FALSE | NULL | "?" | "[" value, … "]" | "{" string ":" value, … "}"
 *            |  "<<" value, … ">>"
 */
import type { AttributeValue } from "../../core/items/attribute-value.js";
import { validationError, type CoveyError } from "../../core/errors.js";
import { NESTING_LEVELS_MAX, TOO_DEEP } from "../../core/items/item-codec.js";
import { hasHugeExponent } from "../validation/older-messages.js";
import { KEYWORDS } from "./keywords.js";
import { OPERATORS_MAX } from "../expressions/parser.js";
import type { PathElement, PathNode, ValueNode } from "../expressions/syntax.js";
import { tokenizer, type TokenOf } from "../expressions/tokens.js";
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
const tokenize = tokenizer(KINDS, WORDS);

type Token = TokenOf<(typeof KINDS)[number]>;

/** Words that can be used as names only in double quotes. */
const RESERVED: ReadonlySet<string> = new Set([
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
    if (this.#tokens.some(isUnreadable)) throw this.syntaxError("");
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

  syntaxError(what: string): CoveyError {
    return validationError(`Statement wasn't well formed, can't be processed: ${what}`);
  }

  /** Returns the error text for a token that cannot start an operand or table name. */
  #unexpected(): string {
    const { kind, text } = this.token;
    if (kind === "end" && OPERATOR.test(this.#tokens[this.#at - 1]?.text ?? ""))
      return "Missing right-hand side expression of infix operator";
    if (OPERATOR.test(text)) return "Unexpected operator";
    return RESERVED.has(text.toUpperCase()) ? "Unexpected keyword" : "Unexpected term";
  }

  errorAt(message: string, { start, end }: Token): CoveyError {
    const before = this.#text.slice(0, start);
    const line = before.split("\n").length;
    const column = start - (before.lastIndexOf("\n") + 1) + 1;
    return validationError(`${message} at ${line}:${column}:${Math.max(1, end - start)}`);
  }

  /** Counts an operator. Throws ValidationException if there are too many. */
  countOperator(): void {
    if (++this.#operators <= OPERATORS_MAX) return;
    throw validationError(`The expression contains too many operators; operator count: ${this.#operators}`);
  }

  isName(): boolean {
    const { kind, text } = this.token;
    return kind === "quotedName" || (kind === "name" && !RESERVED.has(text.toUpperCase()));
  }

  name(problem?: string): string {
    if (!this.isName()) throw this.syntaxError(problem ?? this.#unexpected());
    const { kind, text } = this.advance();
    return kind === "name" ? text : nonEmpty(unquoted(text));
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
      return nonEmpty(unquoted(token.text));
    }
    if (token.kind !== "number" || !LIST_INDEX.test(token.text)) {
      throw this.syntaxError("Invalid path component");
    }
    this.expectSymbol("]");
    return Number(token.text);
  }

  #template(level: number): ValueTemplate {
    if (level > NESTING_LEVELS_MAX) throw validationError(TOO_DEEP);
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
        throw this.syntaxError("Unexpected term");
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
        throw this.syntaxError("Unexpected term");
    }
  }

  #composite(token: Token, level: number): ValueTemplate {
    switch (token.text) {
      case "-":
      case "+": {
        const number = this.advance();
        if (number.kind !== "number") throw this.syntaxError("Unexpected term");
        const sign = token.text === "-" ? "-" : "";
        return { kind: "scalar", value: { N: sign + number.text } };
      }
      case "[":
        return { kind: "list", elements: this.listUntil("]", () => this.#template(level + 1)) };
      case "{":
        return { kind: "map", entries: this.listUntil("}", () => this.#entry(level + 1)) };
      case "<<": {
        const members = this.listUntil(">>", () => this.#template(level + 1));
        if (members.length === 0) throw validationError("Empty bags are not supported");
        return { kind: "set", members };
      }
      default:
        throw this.syntaxError("Unexpected term");
    }
  }

  #entry(level: number): readonly [string, ValueTemplate] {
    const token = this.advance();
    if (token.kind !== "string") throw this.syntaxError("Expected an attribute name in single quotes");
    this.expectSymbol(":");
    return [unquoted(token.text), this.#template(level)];
  }
}

/** Strips the outer quotes and unescapes doubled quotes. */
function unquoted(text: string): string {
  const quote = text[0]!;
  return text.slice(1, -1).replaceAll(quote + quote, quote);
}

function nonEmpty(name: string): string {
  if (name === "") throw validationError("Path component cannot be an empty string");
  return name;
}
