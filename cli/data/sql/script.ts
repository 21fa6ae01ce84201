/** Splits what the user types or pipes into statements. */
import { tokenize } from "../../../core/partiql/statement-reader.js";
import { CommandError } from "../../command-context.js";

/** Far more than a statement may have. It keeps an unclosed quote from swallowing a large file. */
const PENDING_LENGTH_MAX = 100_000;

export interface Statement {
  /** From the first token to the last, without the semicolon. */
  readonly text: string;
  /** The line of the input on which it starts, from 1. */
  readonly line: number;
}

export class Script {
  /** The text of the statement that has not ended yet. */
  pending = "";
  #line = 1;

  /** Adds a line and returns the statements that it ends. Throws CommandError if a statement is far too long. */
  add(line: string): Statement[] {
    const text = `${this.pending}${line}\n`;
    const statements: Statement[] = [];
    let start: number | undefined;
    let end = 0;
    let counted = 0;
    const advanceTo = (offset: number): number => {
      this.#line += text.slice(counted, offset).split("\n").length - 1;
      counted = offset;
      return this.#line;
    };
    for (const token of tokenize(text).slice(0, -1)) {
      if (token.text !== ";") [start, end] = [start ?? token.start, token.end];
      else if (start !== undefined) {
        statements.push({ text: text.slice(start, end), line: advanceTo(start) });
        start = undefined;
      }
    }
    advanceTo(start ?? text.length);
    this.pending = text.slice(start ?? text.length);
    if (this.pending.length <= PENDING_LENGTH_MAX) return statements;
    this.pending = "";
    throw new CommandError(
      `the statement on line ${this.#line} does not end; is a quote or semicolon missing?`,
    );
  }

  /** Returns the last statement if it has no semicolon. */
  end(): Statement[] {
    const text = this.pending.trimEnd();
    this.pending = "";
    return text === "" ? [] : [{ text, line: this.#line }];
  }
}

/** Returns a statement on one line and without comments, or undefined if one of its strings has a line break. */
export function onOneLine(text: string): string | undefined {
  const tokens = tokenize(text).slice(0, -1);
  const line = tokens
    .map(({ text, start }, i) => (i > 0 && tokens[i - 1]!.end < start ? ` ${text}` : text))
    .join("");
  return line.includes("\n") ? undefined : line;
}
