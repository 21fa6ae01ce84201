/**
 * Handles GlobalSecondaryIndexUpdates and VectorIndexUpdates in UpdateTable. Only one index can be created or deleted at a time, but any
 * number can change their throughput.
 */
import { CoveyError, validationError } from "../../../core/errors.js";
import type { KeyAttribute } from "../../expressions/expressions.js";
import {
  addGlobalIndex,
  derivedDataOf,
  changeGlobalIndex,
  secondaryIndexesOf,
  vectorIndexesOf,
  filtersOf,
  withDerivedData,
  type DerivedData,
  type GlobalIndex,
} from "../../tables/derived-data.js";
import { localIndexNamed, usedAttributes, type TableDefinition } from "../../tables/table-definition.js";
import {
  changedThroughput,
  checkNewIndexThroughput,
  checkOnDemand,
  checkThroughputBounds,
  onDemandThroughputOf,
  type IndexThroughput,
} from "../../validation/billing.js";
import {
  checkGlobalKeySchema,
  checkIncludedCount,
  checkKeyCount,
  checkProjection,
  GLOBAL_INDEXES_MAX,
  globalIndexOf,
  refuseRepeatedDefinitions,
  type AttributeDefinition,
  type GlobalIndexSpec,
} from "../../validation/index-spec.js";
import { invalid } from "../../validation/problems.js";
import { vectorIndexOf, type VectorIndexSpec } from "../../validation/vector-spec.js";

interface IndexUpdate {
  readonly Create?: GlobalIndexSpec;
  readonly Update?: IndexThroughput;
  readonly Delete?: { readonly IndexName: string };
}

export interface IndexUpdates {
  readonly AttributeDefinitions?: readonly AttributeDefinition[];
  readonly GlobalSecondaryIndexUpdates?: readonly IndexUpdate[];
  readonly VectorIndexUpdates?: readonly (Pick<IndexUpdate, "Delete"> & {
    readonly Create?: VectorIndexSpec;
  })[];
}

const IN_USE = "Attempt to change a resource which is still in use: ";

/**
 * Runs the checks that do not depend on the table. Throws ValidationException, or LimitExceededException if more than
 * one index is created or deleted.
 */
export function checkIndexUpdates(request: IndexUpdates): void {
  const { GlobalSecondaryIndexUpdates: updates, VectorIndexUpdates: vectorUpdates = [] } = request;
  if (updates !== undefined) checkGlobalUpdates(updates);
  if (vectorUpdates.some(({ Create, Delete }) => (Create === undefined) === (Delete === undefined)))
    throw invalid("A VectorIndexUpdate must have exactly one of Create and Delete");
  const changes = updates?.filter(({ Update }) => Update === undefined) ?? [];
  if (changes.length + vectorUpdates.length > 1) throw oneAtATime();
}

function checkGlobalUpdates(updates: readonly IndexUpdate[]): void {
  if (updates.length === 0) throw invalid("List of GlobalSecondaryIndexUpdates is empty");
  const names = new Set<string>();
  for (const { Create, Update, Delete } of updates) {
    const actions = [Create, Update, Delete].filter((action) => action !== undefined);
    if (actions.length === 0) {
      throw invalid(
        "One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, " +
          "GlobalSecondaryIndexUpdate.Delete must not be null",
      );
    }
    if (actions.length > 1) {
      throw invalid(
        "Only one global secondary index action is allowed per GlobalSecondaryIndexUpdate object",
      );
    }
    const name = actions[0]!.IndexName;
    if (names.has(name)) {
      throw invalid(
        `Only one global secondary index update per index is allowed simultaneously. Index: ${name}`,
      );
    }
    names.add(name);
    if (Create !== undefined) checkKeyCount(Create, "global");
  }
}

/**
 * Returns `table` with the index updates applied. `before` is the stored definition, and `table` already has the new
 * billing mode. Throws CoveyError.
 */
export function withIndexUpdates(
  before: TableDefinition,
  table: TableDefinition,
  request: IndexUpdates,
  nowMs: number,
): TableDefinition {
  const { GlobalSecondaryIndexUpdates: updates = [], VectorIndexUpdates: vectorUpdates = [] } = request;
  let derived = derivedDataOf(table);
  if (updates.length + vectorUpdates.length + derived.globalIndexes.length === 0) return table;
  if (before.billingMode !== table.billingMode) derived = withNewBilling(table, derived, updates);
  for (const { Update: update } of updates) {
    if (update === undefined) continue;
    const index = indexToChange(table, update.IndexName, "update");
    derived = changeGlobalIndex(derived, index.id, updatedThroughput(table, index, update, nowMs));
  }
  for (const { Create: create, Delete: remove } of [...updates, ...vectorUpdates]) {
    if (create !== undefined) return withNewIndex(table, derived, create, request.AttributeDefinitions ?? []);
    if (remove === undefined) continue;
    const index =
      vectorUpdates.length > 0
        ? liveIndex(table, vectorIndexesOf(table), remove.IndexName)
        : indexToChange(table, remove.IndexName, "delete");
    return withClosedIndex(table, derived, index);
  }
  // No index was added or removed, so skip `withDerivedData`. Partitions maintain the same indexes as before and do not
  // need a new revision.
  return { ...table, derived };
}

function withNewIndex(
  table: TableDefinition,
  derived: DerivedData,
  spec: GlobalIndexSpec | VectorIndexSpec,
  definitions: readonly AttributeDefinition[],
): TableDefinition {
  const { globalIndexes } = derived;
  const isNamed = ({ name }: { readonly name: string }): boolean => name === spec.IndexName;
  if (globalIndexes.some(isNamed) || table.localIndexes.some(isNamed)) {
    throw validationError("Attempting to create an index which already exists");
  }
  if (globalIndexes.some(({ state }) => state !== "active")) throw oneAtATime();
  const index =
    "KeySchema" in spec ? newGlobalIndex(table, spec, definitions) : newVectorIndex(table, spec, definitions);
  checkIncludedCount([...table.localIndexes, ...globalIndexes, index]);
  const attributes = mergedAttributes(table, index);
  return withDerivedData({ ...table, attributes }, addGlobalIndex(derived, index));
}

/** The search schema may also use attributes that the table has defined before. */
function newVectorIndex(
  table: TableDefinition,
  spec: VectorIndexSpec,
  definitions: readonly AttributeDefinition[],
): Omit<GlobalIndex, "id"> {
  refuseRepeatedDefinitions(definitions);
  const known = usedAttributes(table).map(({ name, type }) => ({ AttributeName: name, AttributeType: type }));
  return vectorIndexOf(spec, [...definitions, ...known], "building");
}

function newGlobalIndex(
  table: TableDefinition,
  spec: GlobalIndexSpec,
  definitions: readonly AttributeDefinition[],
): Omit<GlobalIndex, "id"> {
  if (secondaryIndexesOf(table).length >= GLOBAL_INDEXES_MAX) {
    throw new CoveyError(
      "LimitExceededException",
      `Subscriber limit exceeded: Number of global secondary indexes exceeds per-table limit of ${GLOBAL_INDEXES_MAX}`,
    );
  }
  if (definitions.length === 0) {
    throw invalid(`AttributeDefinitions is not specified for index: ${spec.IndexName}`);
  }
  refuseRepeatedDefinitions(definitions);
  checkGlobalKeySchema(spec, definitions);
  checkProjection(spec);
  checkNewIndexThroughput(spec, table.billingMode, "UpdateTable");
  return globalIndexOf(spec, definitions, "building");
}

function mergedAttributes(table: TableDefinition, index: IndexKey): KeyAttribute[] {
  const known = usedAttributes(table);
  const added: KeyAttribute[] = [];
  for (const key of attributesOf(index)) {
    const same = known.find(({ name }) => name === key.name);
    if (same === undefined) added.push(key);
    else if (same.type !== key.type) throw redefined(keyWith(table, key.name), index);
  }
  return [...known, ...added];
}

type IndexKey = Pick<GlobalIndex, "partition" | "sort" | "vector">;

function attributesOf(key: IndexKey): readonly KeyAttribute[] {
  return [...key.partition, ...key.sort, ...filtersOf(key)];
}

/** Returns the first table or index key that uses the attribute. */
function keyWith(table: TableDefinition, attribute: string): IndexKey {
  const { partition, sort } = table.key;
  const keys: readonly IndexKey[] = [
    { partition: [partition], sort: sort === undefined ? [] : [sort] },
    ...table.localIndexes.map((index) => ({ partition: [partition], sort: [index.sort] })),
    ...derivedDataOf(table).globalIndexes,
  ];
  return keys.find((key) => attributesOf(key).some(({ name }) => name === attribute))!;
}

function redefined(before: IndexKey, asked: IndexKey): CoveyError {
  return invalid(
    "Attributes cannot be redefined. Please check that your attribute has the same type as previously defined. " +
      `Existing schema: ${schemaText(before)} New schema: ${schemaText(asked)}`,
  );
}

function schemaText(key: IndexKey): string {
  const { partition, sort } = key;
  const elements = [
    ...partition.map(({ name, type }) => `${name}:${type}:HASH`),
    ...sort.map(({ name, type }) => `${name}:${type}:RANGE`),
    ...filtersOf(key).map(({ name, type }) => `${name}:${type}:INLINE_FILTER`),
  ];
  return `Schema:[${elements.map((element) => `SchemaElement: key{${element}}`).join(", ")}]`;
}

/** Marks the index as closing, which stops writes to it. `SchemaChanger` then deletes its rows. */
function withClosedIndex(table: TableDefinition, derived: DerivedData, index: GlobalIndex): TableDefinition {
  if (index.state === "building" && index.backfilling !== true) {
    throw inUse(
      table,
      index,
      "Index creation is in resource allocation phase. Retry deletion during backfilling phase or when the index is active.",
    );
  }
  if (derived.globalIndexes.some(({ id, state }) => state !== "active" && id !== index.id)) {
    throw oneAtATime();
  }
  return withDerivedData(table, changeGlobalIndex(derived, index.id, { state: "closing" }));
}

function indexToChange(table: TableDefinition, name: string, action: "update" | "delete"): GlobalIndex {
  if (localIndexNamed(table, name) !== undefined) {
    throw validationError(`Cannot ${action} an index that is not a GlobalSecondaryIndex: ${name}`);
  }
  return liveIndex(table, secondaryIndexesOf(table), name);
}

function liveIndex(table: TableDefinition, indexes: readonly GlobalIndex[], name: string): GlobalIndex {
  const index = indexes.find((one) => one.name === name);
  if (index === undefined) {
    throw new CoveyError(
      "ResourceNotFoundException",
      `Requested resource not found: Index ${name} for table ${table.name}`,
    );
  }
  if (index.state === "closing") throw inUse(table, index, "Index is being deleted.");
  return index;
}

function updatedThroughput(
  table: TableDefinition,
  index: GlobalIndex,
  update: NonNullable<IndexUpdate["Update"]>,
  nowMs: number,
): Partial<GlobalIndex> {
  const { ProvisionedThroughput: provisioned, OnDemandThroughput: onDemand } = update;
  if (provisioned === undefined && onDemand === undefined && update.WarmThroughput === undefined) {
    throw invalid(`ProvisionedThroughput or OnDemandThroughput must be specified for index: ${index.name}`);
  }
  if (onDemand !== undefined) checkOnDemand(index.name, onDemand, table.billingMode, { isNew: false });
  if (provisioned !== undefined) {
    if (table.billingMode === "PAY_PER_REQUEST") {
      throw invalid(
        `The only Updates for index: ${index.name} when TableThroughputMode is PAY_PER_REQUEST can be to ` +
          "OnDemandThroughput, WarmThroughput",
      );
    }
    checkThroughputBounds(provisioned);
  }
  return {
    ...(onDemand && { onDemandThroughput: onDemandThroughputOf(onDemand, index.onDemandThroughput) }),
    ...(provisioned && {
      throughput: changedThroughput(index.throughput, provisioned, index.name, nowMs),
      replacedThroughput: { atRevision: table.revision + 1, ...index.throughput },
    }),
  };
}

/**
 * Applies a billing mode change to the indexes. Switching to provisioned requires a throughput for every index.
 * Switching to on-demand clears it.
 */
function withNewBilling(
  table: TableDefinition,
  derived: DerivedData,
  updates: readonly IndexUpdate[],
): DerivedData {
  const onDemand = table.billingMode === "PAY_PER_REQUEST";
  const updated = updates.map(({ Update: update }) => update?.IndexName);
  const silent = secondaryIndexesOf(table).filter(
    ({ name, state }) => state !== "closing" && !updated.includes(name),
  );
  if (!onDemand && silent.length > 0) {
    throw invalid(
      `ProvisionedThroughput must be specified for index: ${silent.map(({ name }) => name).join(",")}`,
    );
  }
  return {
    ...derived,
    globalIndexes: derived.globalIndexes.map((index) => ({
      ...index,
      throughput: onDemand ? { readUnits: 0, writeUnits: 0 } : index.throughput,
      onDemandThroughput: undefined,
    })),
  };
}

function oneAtATime(): CoveyError {
  return new CoveyError(
    "LimitExceededException",
    "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table",
  );
}

function inUse(table: TableDefinition, index: GlobalIndex, why: string): CoveyError {
  return new CoveyError(
    "ResourceInUseException",
    `${IN_USE}${why} Table: ${table.name} Index: ${index.name}`,
  );
}
