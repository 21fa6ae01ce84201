/** Helpers shared by the transaction operations. */
import { bytesToMapKey } from "../../../core/bytes.js";
import { validationError } from "../../../core/errors.js";
import type { Shape, StructureShape } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";

export const ACTIONS_MAX = 100;
export const TRANSACTION_BYTES_MAX = 4 * 1024 * 1024;
/** Transactions consume twice the capacity of a plain write or strong read. */
export const UNITS_FACTOR = 2;

export const CLIENT_REQUEST_TOKEN: Shape = { kind: "string", lengthMin: 1, lengthMax: 36 };

/** Returns the distinct table names in a transaction's actions. `items` has not been validated. */
export function tablesOfActions(items: unknown): readonly string[] {
  if (!Array.isArray(items)) return [];
  const names = items
    .slice(0, ACTIONS_MAX)
    .flatMap((item: unknown) =>
      typeof item === "object" && item !== null
        ? Object.values(item).map((action) => (action as { readonly TableName?: unknown } | null)?.TableName)
        : [],
    );
  return [...new Set(names.filter((name) => typeof name === "string"))];
}

/**
 * Converts an action to a request for the matching single-item operation. Members outside the action's shape, such as
 * `Expected`, are dropped because they have not been validated.
 */
export function requestOf<Action extends { readonly TableName: string }>(
  action: Action,
  shape: StructureShape,
): Action {
  const request: Record<string, unknown> = {};
  for (const [name] of shape.members) request[name] = action[name as keyof Action];
  request["TableName"] = tableNameOf(action.TableName);
  return request as Action;
}

/** Throws ValidationException if any storage key appears twice. */
export function refuseRepeatedItems(keys: readonly Uint8Array[]): void {
  if (new Set(keys.map((key) => bytesToMapKey(key))).size === keys.length) return;
  throw validationError("Transaction request cannot include multiple operations on one item");
}
