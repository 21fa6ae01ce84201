import { CoveyError } from "../../core/errors.js";

/**
 * A ValidationException about a well-formed item that its table cannot take: a key attribute is missing, has another type or
 * would change, or an update makes the item too large. A transaction reports it as the reason of one action, not as an error
 * of the request.
 */
export class UnfitItemError extends CoveyError {
  constructor(message: string) {
    super("ValidationException", message);
  }
}
