/** An error in the text of a statement. Its position is sent beside DynamoDB's message, in a field that SDKs ignore. */
import { CoveyError } from "../errors.js";

/** Offsets in the statement, in UTF-16 code units. `end` is exclusive. Both are the text's length if it ends too soon. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** `line` and `column` start at 1, and `length` is at least 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
  readonly length: number;
}

export class StatementError extends CoveyError {
  readonly span: Span;

  constructor(message: string, text: string, { start, end }: Span) {
    super("ValidationException", message, { details: { position: positionOf(text, { start, end }) } });
    this.span = { start, end };
  }
}

export function positionOf(text: string, { start, end }: Span): TextPosition {
  const before = text.slice(0, start);
  return {
    line: before.split("\n").length,
    column: start - before.lastIndexOf("\n"),
    length: Math.max(1, end - start),
  };
}
