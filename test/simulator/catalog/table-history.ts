/** The tables that had one name in turn, and which responses they allow (F1 to F5). Times are the world's. */
import type { ErrorCode } from "../../../core/errors.js";
import { InvariantViolation } from "../../checkers/violation.js";

/** Each time is Infinity until it has happened. */
export class Incarnation {
  createSentMs = Infinity;
  createdMs = Infinity;
  /** When the writes of all its fixed items were acknowledged. */
  filledMs = Infinity;
  deleteSentMs = Infinity;
  readonly number: number;
  /** The name of its partition key. */
  readonly keyName: string;

  constructor(number: number, keyName: string) {
    this.number = number;
    this.keyName = keyName;
  }
}

export interface Observation {
  /** The request, for messages. */
  readonly what: string;
  readonly calledMs: number;
  readonly returnedMs: number;
}

const NO_VERDICT: ReadonlySet<ErrorCode> = new Set([
  "ServiceUnavailable",
  "InternalServerError",
  "ThrottlingException",
]);

/** All checks throw InvariantViolation. */
export class TableHistory {
  readonly all: Incarnation[] = [];

  /** The newest table whose creation was acknowledged. */
  get current(): Incarnation | undefined {
    return this.all.findLast(({ createdMs }) => createdMs < Infinity);
  }

  /** `numbers` has, for each fixed item that was asked for, the number of the table that it came from; undefined if it was missing. */
  checkRead({ what, calledMs, returnedMs }: Observation, numbers: readonly (number | undefined)[]): void {
    const mayBeMissing = this.all.some((one) => one.createSentMs <= returnedMs && calledMs <= one.filledMs);
    for (const number of numbers) {
      if (number === undefined && !mayBeMissing)
        throw new InvariantViolation("F2", `${what} missed an acknowledged write`);
      if (number !== undefined && this.all.some((one) => one.number > number && one.createdMs < calledMs))
        throw new InvariantViolation(
          "F2",
          `${what} returned data of table ${number}, which had been replaced`,
        );
    }
  }

  /** For a request that is valid for `table`, which had been created when it was sent. */
  checkRefusal({ what, returnedMs }: Observation, table: Incarnation, code: ErrorCode): void {
    if (NO_VERDICT.has(code) || table.deleteSentMs <= returnedMs) return;
    throw new InvariantViolation("F3", `${what} is valid, but got ${code}`);
  }
}
