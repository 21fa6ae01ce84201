/** Converts errors about invalid values to DynamoDB's older wording, which BatchWriteItem and PartiQL still use. */
import { CoveyError, validationError } from "../../core/errors.js";
import {
  hasHugeExponent,
  NOT_NUMERIC,
  UNDERFLOW,
  INT32_EXPONENT_MAX,
  type NumberRangeError,
} from "../../core/items/decimal.js";

/**
 * Returns the error for an out-of-range PartiQL parameter. DynamoDB stores the exponent in 32 bits, so the maximum
 * exponent wraps around and is reported as an underflow.
 */
export function parameterRangeError(error: NumberRangeError): CoveyError {
  if (hasHugeExponent(error.text)) return validationError(`${NOT_NUMERIC}: ${error.text}`);
  return error.exponent >= INT32_EXPONENT_MAX ? validationError(UNDERFLOW) : error;
}

export function olderMessage(message: string): string {
  return message
    .replace(/(converted to a numeric value): $/, "$1")
    .replace(/(?<=^[^"]{0,80}Input collection \[)".*"(?=\])/s, (members) =>
      members.slice(1, -1).replaceAll('", "', ", "),
    );
}

/** Runs `check` and converts any ValidationException to the older wording. */
export function withOlderMessages<T>(check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ValidationException")
      throw validationError(olderMessage(error.message));
    throw error;
  }
}
