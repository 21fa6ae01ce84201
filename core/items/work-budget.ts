/**
 * Counts the work of evaluating expressions, so that no request holds the event loop for long. The count depends only on
 * the request and the item, never on a clock, so every replica comes to the same result. A unit is about a nanosecond.
 */
import { CoveyError } from "../errors.js";

/** For one page, one write, or all writes of a batch or transaction together. */
export const REQUEST_WORK_MAX = 24_000_000;

export const Cost = {
  /** Reading an operand, or comparing two scalars. */
  value: 16,
  mapMember: 128,
  /** Copying or measuring an element of a list. */
  element: 8,
  /** Searching or ordering text, per character. */
  character: 4,
  /** Testing text for equality, per character. */
  equalCharacter: 1 / 16,
  /** Merging a member into a set, or removing one. */
  setMember: 64,
} as const;

/** Each item adds this much to the budget per stored byte: enough to walk it once, however the budget is shared. */
const WORK_PER_ITEM_BYTE = 8;

export class WorkExceededError extends CoveyError {
  constructor() {
    super(
      "ValidationException",
      "The expressions of this request need too much work to evaluate; compare fewer large values, or split the request",
    );
  }
}

export class WorkBudget {
  readonly #max: number;
  spent = 0;

  /** For an item of `itemBytes` stored bytes, in a request whose budget is shared equally by `sharedBy` items. */
  constructor(itemBytes = 0, sharedBy = 1) {
    this.#max = REQUEST_WORK_MAX / sharedBy + WORK_PER_ITEM_BYTE * itemBytes;
  }

  /** Call it before doing the work. Throws WorkExceededError. */
  spend(units: number): void {
    this.spent += units;
    if (this.spent > this.#max) throw new WorkExceededError();
  }
}
