/** The attributes in the result of a write. The log keeps results for retries (R11), so only the coordinator opens them (E1). */
import { CoveyError } from "../../core/errors.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { decodeWriteResult, encodeWriteResult } from "../commands/write-result.js";
import type { TableDefinition } from "../tables/table-definition.js";

/** No row is bound to bytes that begin like this, so a result cannot pass for one. */
const RESULT = Buffer.from("result");

/** Throws as TableKeyring does. */
export function sealShown(
  { keyring }: TableDefinition,
  itemKey: Uint8Array,
  json: Uint8Array | undefined,
): Uint8Array | undefined {
  return keyring === undefined || json === undefined ? json : keyring.seal(json, placeOf(itemKey));
}

/** The result with its attributes in plaintext; an empty one stays empty. Throws CoveyError. */
export function openResult(
  { keyring }: TableDefinition,
  { key, returns, failsWithItem }: ItemWriteCommand,
  bytes: Uint8Array,
): Uint8Array {
  if (keyring === undefined || (returns === "NONE" && !failsWithItem) || bytes.length === 0) return bytes;
  const open = (sealed: Uint8Array | undefined): Uint8Array | undefined =>
    sealed && keyring.open(sealed, placeOf(key));
  const result = decodeWriteResult(bytes);
  if (result.kind === "refused") return bytes;
  if (result.kind === "conditionFailed") return encodeWriteResult({ ...result, item: open(result.item) });
  try {
    return encodeWriteResult({ ...result, attributes: open(result.attributes) });
  } catch (cause) {
    if (!(cause instanceof CoveyError)) throw cause;
    // ServiceUnavailable would say that nothing was written (R10).
    throw new CoveyError("InternalServerError", `the result of the write cannot be shown: ${cause.message}`, {
      outcome: "unknown",
      cause,
    });
  }
}

function placeOf(itemKey: Uint8Array): Uint8Array {
  return Buffer.concat([RESULT, itemKey]);
}
