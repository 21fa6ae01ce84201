/**
 * Rewrites error messages in PartiQL's wording. Statements are translated into other operations, whose errors would
 * otherwise mention expressions that the client never wrote.
 */
import { CoveyError } from "../../../core/errors.js";
import { NOT_NUMERIC } from "../../../core/items/decimal.js";
import { UnfitItemError } from "../../tables/unfit-item.js";
import { olderMessage } from "../../validation/older-messages.js";

const REWRITTEN: readonly (readonly [RegExp, string])[] = [
  [/^\d+ validation errors? detected: /, ""],
  [/^Invalid \w+Expression: /, ""],
  [/^The table does not have the specified index: .*/s, "The table does not have the specified index"],
  [
    /^Consistent reads are not supported on global secondary indexes$/,
    "Strongly consistent read is not supported on Global Secondary Indexes",
  ],
];

/** Runs a statement and rewrites any ValidationException in PartiQL's wording. */
export async function withPartiqlMessages<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw reworded(error, "");
  }
}

/** Runs `check` for a transaction's statement, and adds its zero-based `position` to any ValidationException. */
export function atStatement<T>(position: number, check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof UnfitItemError) throw error;
    // DynamoDB parses numeric parameters before any statement, so this error has no position.
    if (error instanceof CoveyError && error.message.startsWith(NOT_NUMERIC)) throw error;
    throw reworded(error, `Validation failed in TransactStatements[${position}]: `);
  }
}

function reworded(error: unknown, prefix: string): unknown {
  if (!(error instanceof CoveyError) || error.code !== "ValidationException") return error;
  const message = REWRITTEN.reduce((text, [from, to]) => text.replace(from, to), olderMessage(error));
  return new CoveyError(error.code, prefix + message, {
    outcome: error.outcome,
    cause: error,
    ...(error.details && { details: error.details }),
  });
}
