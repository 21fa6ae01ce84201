/**
 * Statements run as requests of other operations, whose messages name expressions that the client never wrote. PartiQL has
 * the same sentences without them.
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

/** Runs a statement. Throws its ValidationExceptions in PartiQL's words. */
export async function inPartiqlWords<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    throw reworded(error, "");
  }
}

/** Checks the statement at `position` (from 0) of a transaction. Its ValidationExceptions name the position. */
export function atStatement<T>(position: number, check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof UnfitItemError) throw error;
    // DynamoDB reads the numbers in parameters before it looks at any statement.
    if (error instanceof CoveyError && error.message.startsWith(NOT_NUMERIC)) throw error;
    throw reworded(error, `Validation failed in TransactStatements[${position}]: `);
  }
}

function reworded(error: unknown, prefix: string): unknown {
  if (!(error instanceof CoveyError) || error.code !== "ValidationException") return error;
  const message = REWRITTEN.reduce((text, [from, to]) => text.replace(from, to), error.message);
  return new CoveyError(error.code, prefix + olderMessage(message), {
    outcome: error.outcome,
    cause: error,
    ...(error.details && { details: error.details }),
  });
}
