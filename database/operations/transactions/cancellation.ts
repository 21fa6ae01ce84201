/** How a transaction that did not happen says why: one reason for each action, in the order of the request. */
import { CoveyError, type ErrorCode } from "../../../core/errors.js";
import { decodeItem } from "../../../core/items/item-codec.js";
import { decodeWriteResult } from "../../commands/write-result.js";
import { UnfitItemError } from "../../tables/unfit-item.js";

export interface CancellationReason {
  readonly Code: string;
  readonly Message?: string;
  /** The item whose condition failed, if the action asked for it. */
  readonly Item?: unknown;
}

export const NO_REASON: CancellationReason = { Code: "None" };

/** The service names reasons differently from the errors of single operations. */
const CODES: Partial<Record<ErrorCode, string>> = {
  ValidationException: "ValidationError",
  TransactionConflictException: "TransactionConflict",
  ItemCollectionSizeLimitExceededException: "ItemCollectionSizeLimitExceeded",
  ThrottlingException: "ThrottlingError",
};

export const CONFLICT: CancellationReason = {
  Code: "TransactionConflict",
  Message: "Transaction is ongoing for the item",
};

export function canceled(reasons: readonly CancellationReason[]): CoveyError {
  const codes = reasons.map(({ Code }) => Code).join(", ");
  return new CoveyError(
    "TransactionCanceledException",
    `Transaction cancelled, please refer cancellation reasons for specific reasons [${codes}]`,
    { details: { CancellationReasons: reasons } },
  );
}

/** Checks every action with `place`. Throws its errors, but TransactionCanceledException for those that are UnfitItemError. */
export function placeOrCancel<Action, Placed>(
  actions: readonly Action[],
  place: (action: Action, position: number) => Placed,
): readonly Placed[] {
  const placed: Placed[] = [];
  const reasons = actions.map((action, position) => {
    try {
      placed.push(place(action, position));
      return NO_REASON;
    } catch (error) {
      if (!(error instanceof UnfitItemError)) throw error;
      return { Code: "ValidationError", Message: error.message };
    }
  });
  if (placed.length < actions.length) throw canceled(reasons);
  return placed;
}

/** `result`: see write-result.ts; empty when it is not known. Throws CoveyError when it concerns the whole request. */
export function reasonOf(result: Uint8Array): CancellationReason {
  if (result.length === 0) return NO_REASON;
  const decoded = decodeWriteResult(result);
  switch (decoded.kind) {
    case "written":
      return NO_REASON;
    case "conditionFailed":
      return {
        Code: "ConditionalCheckFailed",
        Message: "The conditional request failed",
        ...(decoded.item && { Item: decodeItem(decoded.item) }),
      };
    case "refused": {
      const { code, message } = decoded;
      if (code === "ResourceNotFoundException") throw new CoveyError(code, message);
      return { Code: CODES[code] ?? code, Message: message };
    }
  }
}
