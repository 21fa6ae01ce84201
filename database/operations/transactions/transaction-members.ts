/** What the operations that run transactions have in common. */
import { bytesToMapKey } from "../../../core/bytes.js";
import { validationError } from "../../../core/errors.js";
import type { Shape, StructureShape } from "../../validation/shape.js";
import { tableNameOf } from "../../validation/table-name.js";

export const ACTIONS_MAX = 100;
export const TRANSACTION_BYTES_MAX = 4 * 1024 * 1024;
/** An item costs twice as much as in a single write or a strong read. */
export const UNITS_FACTOR = 2;

export const CLIENT_REQUEST_TOKEN: Shape = { kind: "string", lengthMin: 1, lengthMax: 36 };

/** The tables of a transaction's actions, each once. `items` may be anything: nobody has checked it. */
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
 * An action as a request of the single-item operation. That operation knows more members, such as `Expected`: they are left out,
 * since nobody has checked them.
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

/** `keys` are storage keys. Throws ValidationException. */
export function refuseRepeatedItems(keys: readonly Uint8Array[]): void {
  if (new Set(keys.map((key) => bytesToMapKey(key))).size === keys.length) return;
  throw validationError("Transaction request cannot include multiple operations on one item");
}
