/**
 * Converts between storage keys and the pagination keys that clients see, LastEvaluatedKey and ExclusiveStartKey. For
 * an index, these contain the key attributes of both the index and the table.
 */
import { attributeOf, setAttribute, type Item, type MutableItem } from "../../core/items/attribute-value.js";
import { CoveyError, validationError } from "../../core/errors.js";
import { decodeKeyValue, encodeKeyValue } from "../../core/items/key-encoding.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import {
  addressOfGlobalIndexKey,
  compositePartitionKey,
  globalIndexKey,
  partsOfPartitionKey,
} from "../records/derived-key.js";
import { addressOfItemKey, addressOfLocalIndexKey, itemKey, localIndexKey } from "../records/record-key.js";
import { plainPartitionKey, storedPartitionKey } from "./partition-key.js";
import type { GlobalIndex } from "./derived-data.js";
import { addressOfKey, keyItemOf, PARTITION_KEY_BYTES_MAX, SORT_KEY_BYTES_MAX } from "./table-key.js";
import {
  indexKeys,
  isGlobalIndex,
  keyNames,
  type TableDefinition,
  type TableIndex,
} from "./table-definition.js";

/** Converts the storage key of a table or index row to a LastEvaluatedKey. */
export function lastEvaluatedKey(
  table: TableDefinition,
  index: TableIndex | undefined,
  storageKey: Uint8Array,
): Item {
  if (index === undefined) return keyItemOf(table, addressOfItemKey(storageKey));
  if (isGlobalIndex(index)) return globalIndexKeyItem(table, index, storageKey);
  const address = addressOfLocalIndexKey(storageKey);
  const key: MutableItem = { ...keyItemOf(table, address) };
  setAttribute(key, index.sort.name, decodeKeyValue(index.sort.type, address.indexSortKey));
  return key;
}

function globalIndexKeyItem(table: TableDefinition, index: GlobalIndex, storageKey: Uint8Array): Item {
  const { tableId, token, partitionKey, sortKeys, item } = addressOfGlobalIndexKey(
    storageKey,
    index.sort.length,
  );
  const key: MutableItem = { ...keyItemOf(table, { tableId, token, ...item }) };
  const values = [
    ...partsOfPartitionKey(plainPartitionKey(table, partitionKey), index.partition.length),
    ...sortKeys,
  ];
  indexKeys(index).forEach(({ name, type }, i) => {
    setAttribute(key, name, decodeKeyValue(type, values[i]!));
  });
  return key;
}

export interface StartKey {
  readonly storageKey: Uint8Array;
  readonly token: number;
}

/**
 * Converts an ExclusiveStartKey to a storage key. Throws ValidationException if it is not a valid key of the table or
 * index.
 */
export function startKeyOf(table: TableDefinition, index: TableIndex | undefined, key: Item): StartKey {
  const names = new Set(keyNames(table.key));
  if (index !== undefined) for (const { name } of indexKeys(index)) names.add(name);
  if (Object.keys(key).length !== names.size) throw invalidStartKey(undefined);
  const tableKey: MutableItem = {};
  for (const name of keyNames(table.key)) {
    const value = attributeOf(key, name);
    if (value !== undefined) setAttribute(tableKey, name, value);
  }
  const address = invalidWhenRefused(() => addressOfKey(table, tableKey));
  if (index === undefined) return { storageKey: itemKey(address), token: address.token };
  if (isGlobalIndex(index)) {
    const partitionKey = compositePartitionKey(
      index.partition.map((attribute) => encodedKey(key, attribute, PARTITION_KEY_BYTES_MAX)),
    );
    const sortKeys = index.sort.map((attribute) => encodedKey(key, attribute, SORT_KEY_BYTES_MAX));
    const stored = storedPartitionKey(table, partitionKey);
    const row = { tableId: table.id, indexId: index.id, ...stored, sortKeys, item: address };
    return { storageKey: globalIndexKey(row), token: stored.token };
  }
  const indexSortKey = encodedKey(key, index.sort, SORT_KEY_BYTES_MAX);
  return {
    storageKey: localIndexKey({ ...address, indexId: index.id, indexSortKey }),
    token: address.token,
  };
}

/** Encodes one index key attribute. Throws ValidationException if it is missing or invalid. */
function encodedKey(key: Item, { name, type }: KeyAttribute, bytesMax: number): Uint8Array {
  const content = attributeOf(key, name)?.[type];
  if (content === undefined || content === "") throw invalidStartKey(undefined);
  const bytes = encodeKeyValue(type, content);
  if (bytes.length > bytesMax) throw invalidStartKey(undefined);
  return bytes;
}

function invalidWhenRefused<T>(make: () => T): T {
  try {
    return make();
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ValidationException")
      throw invalidStartKey(error.message);
    throw error;
  }
}

export function invalidStartKey(why: string | undefined): CoveyError {
  return validationError(`The provided starting key is invalid${why === undefined ? "" : `: ${why}`}`);
}
