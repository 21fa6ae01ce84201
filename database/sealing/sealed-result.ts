/**
 * Seals the attributes in a write's result. The log keeps results for retries (R11), so they stay sealed until they
 * reach the coordinator (E1).
 */
import { CoveyError } from "../../core/errors.js";
import type { ItemWriteCommand } from "../commands/item-command.js";
import { decodeWriteResult, encodeWriteResult } from "../commands/write-result.js";
import type { TableDefinition } from "../tables/table-definition.js";

/** No row's associated data starts with this prefix, so a sealed result cannot be passed off as a row. */
const RESULT = Buffer.from("result");

/** Seals a result's attributes. Throws the same errors as `TableKeyring`. */
export function sealResultAttributes(
  { keyring }: TableDefinition,
  itemKey: Uint8Array,
  json: Uint8Array | undefined,
): Uint8Array | undefined {
  return keyring === undefined || json === undefined ? json : keyring.seal(json, associatedData(itemKey));
}

/** Returns the result with its attributes decrypted. An empty result is returned as is. Throws CoveyError. */
export function openResult(
  { keyring }: TableDefinition,
  { key, returns, failsWithItem }: ItemWriteCommand,
  bytes: Uint8Array,
): Uint8Array {
  if (keyring === undefined || (returns === "NONE" && !failsWithItem) || bytes.length === 0) return bytes;
  const open = (sealed: Uint8Array | undefined): Uint8Array | undefined =>
    sealed && keyring.open(sealed, associatedData(key));
  const result = decodeWriteResult(bytes);
  if (result.kind === "refused") return bytes;
  if (result.kind === "conditionFailed") return encodeWriteResult({ ...result, item: open(result.item) });
  try {
    return encodeWriteResult({ ...result, attributes: open(result.attributes) });
  } catch (cause) {
    if (!(cause instanceof CoveyError)) throw cause;
    // Report an unknown outcome. The write succeeded, and ServiceUnavailable would imply that it had no effect (R10).
    throw new CoveyError(
      "InternalServerError",
      `the result of the write cannot be decrypted: ${cause.message}`,
      {
        outcome: "unknown",
        cause,
      },
    );
  }
}

function associatedData(itemKey: Uint8Array): Uint8Array {
  return Buffer.concat([RESULT, itemKey]);
}
