/**
 * Validates item keys against the table's key schema, using DynamoDB's error messages, and converts between key
 * attributes and storage addresses.
 */
import {
  attributeOf,
  setAttribute,
  typeOf,
  type AttributeValue,
  type Item,
  type KeyType,
  type MutableItem,
} from "../../core/items/attribute-value.js";
import { CoveyError, validationError } from "../../core/errors.js";
import { decodeKeyValue, encodeKeyValue } from "../../core/items/key-encoding.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { Collection, ItemAddress } from "../records/record-key.js";
import { cachedPartitionKey, plainPartitionKey } from "./partition-key.js";
import type { TableDefinition } from "./table-definition.js";
import { UnfitItemError } from "./unfit-item.js";

export const PARTITION_KEY_BYTES_MAX = 2048;
export const SORT_KEY_BYTES_MAX = 1024;
const NO_BYTES = new Uint8Array(0);

/**
 * Returns the address of the item with this key. Throws ValidationException unless `key` has exactly the table's key
 * attributes, each of the right type and neither empty nor too long.
 */
export function addressOfKey(table: TableDefinition, key: Item): ItemAddress {
  const { partition, sort } = table.key;
  if (Object.keys(key).length !== (sort === undefined ? 1 : 2)) throw keyMismatch();
  const value = attributeOf(key, partition.name);
  const partitionKey = keyValue(partition, value, keyMismatch);
  const sortKey = sort && keyValue(sort, attributeOf(key, sort.name), keyMismatch);
  return addressOf(table, value!, partitionKey, sortKey);
}

/**
 * Returns the address of a new item. Throws ValidationException if a key attribute is missing or has the wrong type. As
 * in DynamoDB, the message names the attribute except in a batch.
 */
export function addressOfItem(
  table: TableDefinition,
  item: Item,
  options: { readonly inBatch?: boolean } = {},
): ItemAddress {
  const { partition, sort } = table.key;
  const encode = (attribute: KeyAttribute): Uint8Array => {
    const value = attributeOf(item, attribute.name);
    return keyValue(attribute, value, () =>
      options.inBatch === true ? keyMismatch() : itemKeyMismatch(attribute, value),
    );
  };
  return addressOf(table, attributeOf(item, partition.name)!, encode(partition), sort && encode(sort));
}

/**
 * Returns the collection for a partition key. Throws ValidationException if the key is empty, too long or of the wrong
 * type.
 */
export function collectionOf(table: TableDefinition, partitionKey: AttributeValue): Collection {
  return addressOf(table, partitionKey, keyValue(table.key.partition, partitionKey, keyMismatch), undefined);
}

/**
 * Encodes one partition attribute of a global index. Throws ValidationException if it is empty, too long or of the
 * wrong type.
 */
export function partitionKeyPart(attribute: KeyAttribute, value: AttributeValue): Uint8Array {
  const part = keyValue(attribute, value, keyMismatch);
  if (attribute.type !== "N" && part.length > PARTITION_KEY_BYTES_MAX) throw partitionKeyTooLong();
  return part;
}

/** Converts a storage address back to key attributes. */
export function keyItemOf(table: TableDefinition, address: ItemAddress): Item {
  const schema = table.key;
  const partitionKey = plainPartitionKey(table, address.partitionKey);
  const key: MutableItem = {};
  setAttribute(key, schema.partition.name, decodeKeyValue(schema.partition.type, partitionKey));
  if (schema.sort) setAttribute(key, schema.sort.name, decodeKeyValue(schema.sort.type, address.sortKey));
  return key;
}

function addressOf(
  table: TableDefinition,
  partitionValue: AttributeValue,
  partitionKey: Uint8Array,
  sortKey: Uint8Array | undefined,
): ItemAddress {
  if (table.key.partition.type !== "N" && partitionKey.length > PARTITION_KEY_BYTES_MAX) {
    throw partitionKeyTooLong();
  }
  if (sortKey !== undefined && table.key.sort!.type !== "N" && sortKey.length > SORT_KEY_BYTES_MAX) {
    throw sortKeyTooLong();
  }
  const stored = cachedPartitionKey(table, table.key.partition.type, partitionValue, partitionKey);
  return {
    tableId: table.id,
    token: stored.token,
    partitionKey: stored.partitionKey,
    sortKey: sortKey ?? NO_BYTES,
  };
}

function keyValue(
  attribute: KeyAttribute,
  value: AttributeValue | undefined,
  mismatch: () => CoveyError,
): Uint8Array {
  const content = value?.[attribute.type];
  if (content === undefined) throw mismatch();
  if (content === "") {
    throw validationError(
      "One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty " +
        `${emptyName(attribute.type)} value. Key: ${attribute.name}`,
    );
  }
  return encodeKeyValue(attribute.type, content);
}

export function keyMismatch(): CoveyError {
  return new UnfitItemError("The provided key element does not match the schema");
}

function itemKeyMismatch(attribute: KeyAttribute, value: AttributeValue | undefined): CoveyError {
  const what =
    value === undefined
      ? `Missing the key ${attribute.name} in the item`
      : `Type mismatch for key ${attribute.name} expected: ${attribute.type} actual: ${typeOf(value)}`;
  return new UnfitItemError(`One or more parameter values were invalid: ${what}`);
}

export function partitionKeyTooLong(): CoveyError {
  return validationError(
    "One or more parameter values were invalid: Size of hashkey has exceeded the maximum size limit of2048 bytes",
  );
}

/** Returns the error for partition attributes that are each short enough but too long together. */
export function partitionKeysTooLong(): CoveyError {
  return validationError(
    "One or more parameter values were invalid: Aggregated size of all hash keys has exceeded the size limit of 2048 bytes",
  );
}

export function sortKeyTooLong(): CoveyError {
  return validationError(
    "One or more parameter values were invalid: Aggregated size of all range keys has exceeded the size limit of 1024 bytes",
  );
}

export function emptyName(type: KeyType): string {
  return type === "B" ? "binary" : "string";
}

/** Returns the size in bytes of a string or binary value. */
export function contentBytes(type: KeyType, content: string): number {
  return Buffer.byteLength(content, type === "B" ? "base64" : "utf8");
}
