import { CoveyError } from "../../core/errors.js";

/**
 * A ValidationException for a well-formed item that does not fit its table: a key attribute is missing, has the wrong
 * type or would change, or an update makes the item too large. A transaction reports it as one action's cancellation
 * reason rather than as a request error.
 */
export class UnfitItemError extends CoveyError {
  constructor(message: string) {
    super("ValidationException", message);
  }
}
