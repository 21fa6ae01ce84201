/** Converts a put to the form in which it travels to another node, and back (E13). */
import { crc32 } from "node:zlib";
import { MalformedRecordError } from "../../core/byte-writer.js";
import { compactItem, expandItem } from "../../core/items/compact-item.js";
import { reached } from "../../core/reached.js";
import { WriteCode } from "../commands/codes.js";
import {
  COMPACT_PUT_JSON_BYTES_MAX,
  encodeCompactPut,
  type CompactPutCommand,
} from "../commands/compact-put-command.js";
import { decodeItemCommand, type PutCommand } from "../commands/item-command.js";
import { tableIdOfItemKey } from "../records/record-key.js";
import type { TableLookup } from "../tables/table-catalog.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { unlessUnreadable } from "./sealed-item.js";

/** Returns the compact form of a small put to a table with a dictionary, and any other command as it is. */
export function shortenedCommand(bytes: Uint8Array, tables: TableLookup): Uint8Array {
  if (bytes[0] !== WriteCode.put || bytes.length > COMPACT_PUT_JSON_BYTES_MAX) return bytes;
  const put = decodeItemCommand(bytes) as PutCommand;
  const keyring = tables.byId(tableIdOfItemKey(put.key))?.keyring;
  if (keyring === undefined) return bytes;
  const keyId = keyring.currentId;
  const dictionary = unlessUnreadable(() => keyring.dictionaryOf(keyId));
  const json = dictionary && compactItem(put.json, dictionary);
  if (json === undefined) return bytes;
  const [hash, jsonBytes] = [crc32(bytes), put.json.length];
  return encodeCompactPut({ kind: "compactPut", hash, keyId, jsonBytes, put: { ...put, json } });
}

/** Returns the original put, or undefined if this node cannot use the key yet (E8). Throws MalformedRecordError. */
export function expandedPut(
  { keyId, jsonBytes, put }: CompactPutCommand,
  { keyring }: TableDefinition,
): PutCommand | undefined {
  const dictionary = unlessUnreadable(() => keyring?.dictionaryOf(keyId));
  if (dictionary === undefined) return undefined;
  reached("a put arrives in its compact form");
  const json = expandItem(put.json, dictionary, jsonBytes);
  if (json.length !== jsonBytes) throw new MalformedRecordError("a compact put has the wrong length");
  return { ...put, json, compact: { dictionary, bytes: put.json } };
}
