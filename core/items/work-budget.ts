/**
 * Counts the work of evaluating expressions, so that no request blocks the event loop for long. The count depends only
 * on the request and the item, never on a clock, so every replica gets the same result. One unit is about a nanosecond.
 */
import { CoveyError } from "../errors.js";

/** Budget for one page, one write, or all the writes of a batch or transaction combined. */
export const REQUEST_WORK_MAX = 24_000_000;
export const REQUEST_WORK_EXCEEDED =
  "The expressions of this request need too much work to evaluate; compare fewer large values, or split the request";

/**
 * Budget for parsing items and evaluating expressions in one partition of a transaction. That work cannot be paused.
 */
const TRANSACTION_WORK_MAX = 64_000_000;
/** Caps the cost of parsing one item, so that any item can be part of a transaction. */
const PARSE_WORK_MAX = 56_000_000;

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
  /** Parsing and re-encoding a stored value or set member. */
  parsedValue: 512,
} as const;

/**
 * Extra budget per stored byte of an item. It is enough to traverse the item once, no matter how many items share the
 * budget.
 */
const WORK_PER_ITEM_BYTE = 8;

const COMMA = 0x2c;
/** A value's JSON is at least this many bytes longer than its DynamoDB size. */
const JSON_BYTES_PER_VALUE_MIN = 3;

export class WorkExceededError extends CoveyError {
  constructor(message: string) {
    super("ValidationException", message);
  }
}

/** The work budget shared by all of a transaction's actions in one partition. Its methods throw WorkExceededError. */
export class TransactionBudget {
  #spent = 0;

  spend(units: number): void {
    this.#spent += units;
    if (this.#spent <= TRANSACTION_WORK_MAX) return;
    throw new WorkExceededError(
      "The items of this transaction need too much work in one partition; use fewer items with many values, or split the transaction",
    );
  }

  /**
   * Charges the cost of parsing an item whose DynamoDB size is `size`. Call it before parsing. The number of values is
   * estimated by counting commas.
   */
  spendOnParsing(json: Uint8Array, size: number): void {
    this.spend(json.length);
    const valuesMax = Math.min(
      (json.length - size) / JSON_BYTES_PER_VALUE_MIN,
      (PARSE_WORK_MAX - json.length) / Cost.parsedValue,
    );
    let values = 0;
    for (let at = json.indexOf(COMMA); at >= 0 && values < valuesMax; at = json.indexOf(COMMA, at + 1))
      values++;
    this.spend(values * Cost.parsedValue);
  }
}

export class WorkBudget {
  readonly #max: number;
  readonly #transaction: TransactionBudget | undefined;
  spent = 0;

  /**
   * Creates the budget for an item of `itemBytes` stored bytes. The request's budget is split equally among `sharedBy`
   * items.
   */
  constructor(itemBytes = 0, sharedBy = 1, transaction?: TransactionBudget) {
    this.#transaction = transaction;
    this.#max = REQUEST_WORK_MAX / sharedBy + WORK_PER_ITEM_BYTE * itemBytes;
  }

  /**
   * Charges `units` to the budget. Call it before doing the work. Throws WorkExceededError if the budget is exceeded.
   */
  spend(units: number): void {
    this.spent += units;
    if (this.spent > this.#max) {
      throw new WorkExceededError(REQUEST_WORK_EXCEEDED);
    }
    this.#transaction?.spend(units);
  }
}
