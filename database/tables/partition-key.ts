/** Partition keys of tables and global indexes as they appear in storage keys (E3). Throws as TableKeyring does. */
import { tokenOf } from "../../core/token.js";
import type { TableDefinition } from "./table-definition.js";

/** The bits of a token that name one of at most 1,024 partitions. Clients compute them too. */
const PARTITION_BITS = 0xffc00000;

/** The other bits of the token are keyed: they confirm no guess, and still spread rows evenly over the segments of a Scan. */
export function storedPartitionKey(
  { keyring }: TableDefinition,
  plain: Uint8Array,
): { readonly token: number; readonly partitionKey: Uint8Array } {
  const token = tokenOf(plain);
  if (keyring === undefined) return { token, partitionKey: plain };
  const partitionKey = keyring.lookup.seal(plain);
  return {
    token: ((token & PARTITION_BITS) | (partitionKey.readUInt32BE() & ~PARTITION_BITS)) >>> 0,
    partitionKey,
  };
}

export function plainPartitionKey({ keyring }: TableDefinition, stored: Uint8Array): Uint8Array {
  return keyring === undefined ? stored : keyring.openLookup(stored);
}
