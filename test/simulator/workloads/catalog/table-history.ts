/**
 * Tracks the series of tables that are created under the same name, and checks responses against that history (F1 to
 * F5). All times are in simulation time.
 */
import type { ErrorCode } from "../../../../core/errors.js";
import { InvariantViolation } from "../../../checkers/violation.js";

/** One table in the sequence. Each timestamp is Infinity until its event happens. */
export class Incarnation {
  createSentMs = Infinity;
  createdMs = Infinity;
  /**
   * When the last of the table's initial items was acknowledged. Every table is populated with the same keys right
   * after it is created.
   */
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
   * Checks a read of the table's initial items. `numbers` has one element per requested item: the number of the table
   * that the item came from, or undefined if the item was missing.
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

  /**
   * Checks that an error is acceptable for a request that is valid for `table` and was sent after `table` was created.
   * The error must be transient, unless the table's deletion has begun.
   */
  checkRefusal({ what, returnedMs }: Observation, table: Incarnation, code: ErrorCode): void {
    if (NO_VERDICT.has(code) || table.deleteSentMs <= returnedMs) return;
    throw new InvariantViolation("F3", `${what} is valid, but got ${code}`);
  }
}
