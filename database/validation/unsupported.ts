/**
 * Builds the error for a feature that Covey does not support yet. Such requests are always rejected, never silently
 * ignored.
 */
import { validationError, type CoveyError } from "../../core/errors.js";

export function unsupported(feature: string): CoveyError {
  return validationError(`${feature} are not supported by this version of Covey`);
}
