/**
 * Collects an expression's semantic errors. DynamoDB reports only one: the first error of the highest-priority
 * category, which may not be the first in the text. So errors are recorded as they are found, and the winner is thrown
 * at the end.
 */
import { validationError } from "../../core/errors.js";
import type { CoveyError } from "../../core/errors.js";
import type { ExpressionKind } from "../../core/expressions/syntax.js";

export class Problems<Sort extends string> {
  readonly #kind: ExpressionKind;
  readonly #sorts: readonly Sort[];
  #rank: number;
  #message = "";

  /** `sorts` lists the error categories, highest priority first. */
  constructor(kind: ExpressionKind, sorts: readonly Sort[]) {
    this.#kind = kind;
    this.#sorts = sorts;
    this.#rank = sorts.length;
  }

  /** Records an error. Within a category, the first one wins. */
  note(sort: Sort, message: string): void {
    const rank = this.#sorts.indexOf(sort);
    if (rank >= this.#rank) return;
    this.#rank = rank;
    this.#message = message;
  }

  /** Throws the highest-priority error, if any. */
  throwIfAny(): void {
    if (this.#rank < this.#sorts.length) throw invalidExpression(this.#kind, this.#message);
  }
}

export function invalidExpression(kind: ExpressionKind, message: string): CoveyError {
  return validationError(`Invalid ${kind}: ${message}`);
}
