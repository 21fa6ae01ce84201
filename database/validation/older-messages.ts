/** Converts errors about invalid values to DynamoDB's older wording, which BatchWriteItem and PartiQL still use. */
import { CoveyError, validationError } from "../../core/errors.js";
import { DuplicateMembersError } from "../../core/items/canonical-set.js";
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

export function olderMessage(error: CoveyError): string {
  if (!(error instanceof DuplicateMembersError))
    return error.message.replace(/(converted to a numeric value): $/, "$1");
  if (error.type === "NS") return "Input collection contains duplicates";
  const collection = `[${error.members.join(", ")}]${error.type === "BS" ? "of type BS" : ""}`;
  return `One or more parameter values were invalid: Input collection ${collection} contains duplicates.`;
}

/** Runs `check` and converts any ValidationException to the older wording. */
export function withOlderMessages<T>(check: () => T): T {
  try {
    return check();
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ValidationException")
      throw validationError(olderMessage(error));
    throw error;
  }
}
