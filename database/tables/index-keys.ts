/**
 * Validates an item's index keys and vectors. An item that lacks one simply has no row in that index. A value that is
 * empty, too long or of the wrong type is rejected with DynamoDB's error message. Only a vector index's filter value may be empty.
 */
import {
  attributeOf,
  typeOf,
  type AttributeType,
  type AttributeValue,
  type Item,
} from "../../core/items/attribute-value.js";
import { validationError } from "../../core/errors.js";
import { encodeKeyValue } from "../../core/items/key-encoding.js";
import { sameValue } from "../../core/items/value-comparison.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import { floatsOfList } from "../records/vector-value.js";
import type { WriteOptions } from "../../replication/partitions.js";
import {
  derivedDataOf,
  filtersOf,
  isVectorIndex,
  type GlobalIndex,
  type VectorIndex,
} from "./derived-data.js";
import type { TableDefinition } from "./table-definition.js";
import {
  contentBytes,
  emptyName,
  PARTITION_KEY_BYTES_MAX,
  partitionKeyTooLong,
  partitionKeysTooLong,
  SORT_KEY_BYTES_MAX,
  sortKeyTooLong,
} from "./table-key.js";
import { UnfitItemError } from "./unfit-item.js";

/**
 * Returns the table definition that the coordinator validates a write against. For a retry, global indexes are left
 * out, because an earlier attempt may have succeeded before they were added. The partition knows whether that attempt
 * succeeded, so it checks the index keys itself (R11).
 */
export function checkedTable(
  table: TableDefinition,
  { operationId, retry }: Pick<WriteOptions, "operationId" | "retry">,
): TableDefinition {
  return retry !== true || operationId === undefined ? table : withoutGlobalIndexes(table);
}

export function withoutGlobalIndexes(table: TableDefinition): TableDefinition {
  const { derived, ...others } = table;
  return derived === undefined ? table : others;
}

/** One key attribute of one index. */
export interface IndexKey extends KeyAttribute {
  readonly indexName: string;
  readonly role: "partition" | "sort" | "filter";
}

interface CheckedIndexes {
  readonly keys: readonly IndexKey[];
  /** Multi-attribute indexes, whose combined key sizes are also limited. */
  readonly composite: readonly GlobalIndex[];
  readonly vectors: readonly VectorIndex[];
}

const CHECKED = new WeakMap<TableDefinition, CheckedIndexes>();

/**
 * Returns the index keys that writes are validated against. A new global index is included once every partition has
 * adopted it.
 */
export function checkedIndexKeys(table: TableDefinition): readonly IndexKey[] {
  return checkedIndexes(table).keys;
}

function checkedIndexes(table: TableDefinition): CheckedIndexes {
  let checked = CHECKED.get(table);
  if (checked === undefined) {
    const global = derivedDataOf(table).globalIndexes.filter(
      ({ state, backfilling }) => state === "active" || (state === "building" && backfilling === true),
    );
    const keysOf = (
      indexName: string,
      attributes: readonly KeyAttribute[],
      role: IndexKey["role"],
    ): IndexKey[] => attributes.map((attribute) => ({ ...attribute, indexName, role }));
    checked = {
      keys: [
        ...global.flatMap((index) => [
          ...keysOf(index.name, index.partition, "partition"),
          ...keysOf(index.name, index.sort, "sort"),
          ...keysOf(index.name, filtersOf(index), "filter"),
        ]),
        ...table.localIndexes.flatMap(({ name, sort }) => keysOf(name, [sort], "sort")),
      ],
      composite: global.filter(({ partition, sort }) => partition.length > 1 || sort.length > 1),
      vectors: global.filter(isVectorIndex),
    };
    CHECKED.set(table, checked);
  }
  return checked;
}

/** Throws ValidationException if a new item has an invalid index key or vector. */
export function checkIndexKeys(table: TableDefinition, item: Item): void {
  const { keys, composite, vectors } = checkedIndexes(table);
  for (const key of keys) {
    const value = attributeOf(item, key.name);
    if (value !== undefined) checkIndexKey(key, value);
  }
  for (const index of composite) checkKeySizes(index, item);
  for (const index of vectors) checkVector(index, item);
}

/**
 * Like `checkIndexKeys`, but for an updated item and with DynamoDB's messages for updates. Unchanged attributes are not
 * checked, because they may predate the index.
 */
export function checkUpdatedIndexKeys(table: TableDefinition, before: Item | undefined, after: Item): void {
  const { keys, composite, vectors } = checkedIndexes(table);
  const isChanged = ({ name }: Pick<KeyAttribute, "name">): boolean => {
    const value = attributeOf(after, name);
    if (value === undefined) return false;
    const old = before && attributeOf(before, name);
    return old === undefined || !sameValue(old, value);
  };
  for (const key of keys) {
    if (!isChanged(key)) continue;
    const value = attributeOf(after, key.name)!;
    if (value[key.type] === undefined) {
      throw validationError(
        "The update expression attempted to update the secondary index key to unsupported type",
      );
    }
    checkUpdatedIndexKey(key, value);
  }
  for (const index of composite) {
    if ([...index.partition, ...index.sort].some(isChanged)) checkKeySizes(index, after);
  }
  for (const index of vectors) if (isChanged({ name: index.vector.attribute })) checkVector(index, after);
}

function checkVector({ name, vector: { attribute, dimensions } }: VectorIndex, item: Item): void {
  const value = attributeOf(item, attribute);
  if (value === undefined) return;
  const unfit = (problem: string): Error =>
    new UnfitItemError(`One or more parameter values were invalid. Invalid ${problem} IndexName: ${name}`);
  const list = value.L;
  if (list === undefined)
    throw unfit(`type for parameter ${attribute}, Expected: 32-bit floating point number list`);
  if (list.length !== dimensions)
    throw unfit(`size for parameter ${attribute}, Expected: ${dimensions}, Actual: ${list.length}`);
  const at = floatsOfList(list);
  if (typeof at !== "number") return;
  const actual = list[at]!.N === undefined ? typeOf(list[at]!) : "a number outside of its range";
  throw unfit(
    `type for parameter ${attribute}[${at}], Expected: 32-bit floating point number, Actual: ${actual}.`,
  );
}

export function refuseIndexKeyType({ name, type, indexName }: IndexKey, actual: AttributeType): never {
  throw new UnfitItemError(
    `One or more parameter values were invalid: Type mismatch for Index Key ${name} Expected: ${type} ` +
      `Actual: ${actual} IndexName: ${indexName}`,
  );
}

/** Like `checkIndexKey`, but with DynamoDB's message for an update. */
export function checkUpdatedIndexKey(key: IndexKey, value: AttributeValue): void {
  if (value[key.type] === "" && key.role !== "filter") {
    throw validationError(
      "One or more parameter values are not valid. The update expression attempted to update a secondary index key to a " +
        `value that is not supported. The AttributeValue for a key attribute cannot contain an empty ${emptyName(key.type)} value.`,
    );
  }
  checkIndexKey(key, value);
}

/** Throws ValidationException if `value` is not valid for the index key. */
function checkIndexKey(key: IndexKey, value: AttributeValue): void {
  const { name, type, indexName, role } = key;
  const content = value[type];
  if (content === undefined) refuseIndexKeyType(key, typeOf(value));
  if (content === "" && role !== "filter") {
    throw validationError(
      "One or more parameter values are not valid. A value specified for a secondary index key is not supported. " +
        `The AttributeValue for a key attribute cannot contain an empty ${emptyName(type)} value. ` +
        `IndexName: ${indexName}, IndexKey: ${name}`,
    );
  }
  if (type === "N") return;
  const bytes = contentBytes(type, content);
  if (role === "partition" && bytes > PARTITION_KEY_BYTES_MAX) throw partitionKeyTooLong();
  if (role !== "partition" && bytes > SORT_KEY_BYTES_MAX) throw sortKeyTooLong();
}

function checkKeySizes({ partition, sort }: GlobalIndex, item: Item): void {
  if (keyBytes(partition, item) > PARTITION_KEY_BYTES_MAX) throw partitionKeysTooLong();
  if (keyBytes(sort, item) > SORT_KEY_BYTES_MAX) throw sortKeyTooLong();
}

function keyBytes(attributes: readonly KeyAttribute[], item: Item): number {
  let bytes = 0;
  for (const { name, type } of attributes) {
    const content = attributeOf(item, name)?.[type];
    if (content !== undefined) bytes += encodeKeyValue(type, content).length;
  }
  return bytes;
}
