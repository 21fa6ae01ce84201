import { validationError, type CoveyError } from "../../core/errors.js";

/** Builds DynamoDB's generic error for an invalid parameter. */
export function invalid(what: string): CoveyError {
  return validationError(`One or more parameter values were invalid: ${what}`);
}
