/**
 * Tracks the successive tables with one name and checks responses against them (F1 to F5). All times are simulation
 * time.
 */
import type { ErrorCode } from "../../../core/errors.js";
import { InvariantViolation } from "../../checkers/violation.js";

/** One table in the sequence. Each timestamp is Infinity until its event happens. */
export class Incarnation {
  createSentMs = Infinity;
  createdMs = Infinity;
  /** When the last of its fixed items was acknowledged. */
  filledMs = Infinity;
  deleteSentMs = Infinity;
  readonly number: number;
  /** Name of the partition key attribute. */
  readonly keyName: string;

  constructor(number: number, keyName: string) {
    this.number = number;
    this.keyName = keyName;
  }
}

export interface Observation {
  /** Describes the request in error messages. */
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

  /**
   * Checks a read. For each requested fixed item, `numbers` holds the number of the table it came from, or undefined if
   * the item was missing.
   */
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

  /** Checks the rejection of a request that is valid for `table` and was sent after `table` was created. */
  checkRefusal({ what, returnedMs }: Observation, table: Incarnation, code: ErrorCode): void {
    if (NO_VERDICT.has(code) || table.deleteSentMs <= returnedMs) return;
    throw new InvariantViolation("F3", `${what} is valid, but got ${code}`);
  }
}
