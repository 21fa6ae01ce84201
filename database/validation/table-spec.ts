/** Validates the keys and indexes of a CreateTable request and converts them to definitions. */
import { validationError } from "../../core/errors.js";
import type { KeySchema } from "../expressions/expressions.js";
import type { GlobalIndex } from "../tables/derived-data.js";
import type { BillingMode, LocalIndex } from "../tables/table-definition.js";
import { checkNewIndexThroughput } from "./billing.js";
import {
  attributeNamed,
  checkGlobalKeySchema,
  checkIncludedCount,
  checkKeyCount,
  checkKeyTypes,
  checkProjection,
  GLOBAL_INDEXES_MAX,
  globalIndexOf,
  refuseRepeatedDefinitions,
  refuseUndefinedKeys,
  type AttributeDefinition,
  type GlobalIndexSpec,
  type IndexSpec,
  type KeySchemaElement,
} from "./index-spec.js";
import { invalid } from "./problems.js";
import { checkVectorIndexCount, vectorIndexOf, type VectorIndexSpec } from "./vector-spec.js";

export interface TableSpec {
  readonly AttributeDefinitions: readonly AttributeDefinition[];
  readonly KeySchema: readonly KeySchemaElement[];
  readonly LocalSecondaryIndexes?: readonly IndexSpec[];
  readonly GlobalSecondaryIndexes?: readonly GlobalIndexSpec[];
  readonly VectorIndexes?: readonly VectorIndexSpec[];
}

export interface TableKeys {
  readonly key: KeySchema;
  /** Ids start at 1. */
  readonly localIndexes: readonly LocalIndex[];
  readonly globalIndexes: readonly Omit<GlobalIndex, "id">[];
}

export const LOCAL_INDEXES_MAX = 5;

/**
 * Validates and returns the table's key and indexes. As in DynamoDB, attribute checks come first. Throws
 * ValidationException.
 */
export function checkedKeys(spec: TableSpec, mode: BillingMode): TableKeys {
  const { AttributeDefinitions: definitions } = spec;
  const local = spec.LocalSecondaryIndexes ?? [];
  const global = spec.GlobalSecondaryIndexes ?? [];
  for (const index of local) checkKeyCount(index, "local");
  for (const index of global) checkKeyCount(index, "global");
  const key = checkedKeySchema(spec);
  checkLocalKeySchemas(spec);
  if (spec.GlobalSecondaryIndexes?.length === 0) throw invalid("List of GlobalSecondaryIndexes is empty");
  for (const index of global) checkGlobalKeySchema(index, definitions);
  const vectorIndexes = checkedVectorIndexes(spec);
  const all = [...local, ...global, ...(spec.VectorIndexes ?? [])];
  if (all.length > 0) refuseUnusedDefinitions(spec, all);

  const names = new Set<string>();
  for (const index of all) {
    checkProjection(index);
    if (names.has(index.IndexName)) throw invalid(`Duplicate index name: ${index.IndexName}`);
    names.add(index.IndexName);
  }
  for (const index of global) checkNewIndexThroughput(index, mode, "CreateTable");
  if (local.length > LOCAL_INDEXES_MAX) {
    throw invalid(`Number of LocalSecondaryIndexes exceeds per-table limit of ${LOCAL_INDEXES_MAX}`);
  }
  if (global.length > GLOBAL_INDEXES_MAX) {
    throw invalid(`GlobalSecondaryIndex count exceeds the per-table limit of ${GLOBAL_INDEXES_MAX}`);
  }
  const localIndexes = local.map((index, i): LocalIndex => ({
    id: i + 1,
    name: index.IndexName,
    sort: attributeNamed(definitions, index.KeySchema[1]!.AttributeName),
    projection: index.Projection.ProjectionType!,
    included: index.Projection.NonKeyAttributes ?? [],
  }));
  const globalIndexes = [
    ...global.map((index) => globalIndexOf(index, definitions, "active")),
    ...vectorIndexes,
  ];
  checkIncludedCount([...localIndexes, ...globalIndexes]);
  return { key, localIndexes, globalIndexes };
}

function checkedVectorIndexes({
  VectorIndexes: specs,
  AttributeDefinitions,
}: TableSpec): TableKeys["globalIndexes"] {
  if (specs === undefined) return [];
  if (specs.length === 0) throw invalid("List of VectorIndexes is empty");
  checkVectorIndexCount(specs.length);
  return specs.map((spec) => vectorIndexOf(spec, AttributeDefinitions, "active"));
}

function checkedKeySchema(spec: TableSpec): KeySchema {
  const { AttributeDefinitions: definitions, KeySchema: schema } = spec;
  const defined = definitions.map((definition) => definition.AttributeName);
  refuseRepeatedDefinitions(definitions);
  if (schema.length > defined.length) {
    throw validationError("Invalid KeySchema: Some index key attribute have no definition");
  }
  refuseUndefinedKeys(schema, definitions);
  checkKeyTypes(schema);
  const hasIndexes =
    (spec.LocalSecondaryIndexes ?? spec.GlobalSecondaryIndexes ?? spec.VectorIndexes) !== undefined;
  if (!hasIndexes && schema.length !== defined.length) {
    throw invalid(
      "Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions",
    );
  }
  const [partition, sort] = schema.map((element) => attributeNamed(definitions, element.AttributeName));
  return sort === undefined ? { partition: partition! } : { partition: partition!, sort };
}

function checkLocalKeySchemas(spec: TableSpec): void {
  const indexes = spec.LocalSecondaryIndexes;
  if (indexes === undefined) return;
  if (indexes.length === 0) throw invalid("List of LocalSecondaryIndexes is empty");
  if (spec.KeySchema.length !== 2) {
    throw invalid(
      "Table KeySchema does not have a range key, which is required when specifying a LocalSecondaryIndex",
    );
  }
  const tableHash = spec.KeySchema[0]!.AttributeName;
  for (const { IndexName: name, KeySchema: schema } of indexes) {
    refuseUndefinedKeys(schema, spec.AttributeDefinitions);
    checkKeyTypes(schema);
    if (schema.length !== 2) throw invalid(`Index KeySchema does not have a range key for index: ${name}`);
    const indexHash = schema[0]!.AttributeName;
    if (indexHash === tableHash) continue;
    throw invalid(
      `Index KeySchema does not have the same leading hash key as table KeySchema for index: ${name}. ` +
        `index hash key: ${indexHash}, table hash key: ${tableHash}`,
    );
  }
}

/** Returns the names of the attributes that a table and its indexes need in AttributeDefinitions. */
export function schemaAttributes(
  specs: readonly (Pick<IndexSpec, "KeySchema"> | VectorIndexSpec)[],
): ReadonlySet<string> {
  const schemas = specs.map((spec) => ("KeySchema" in spec ? spec.KeySchema : (spec.SearchSchema ?? [])));
  return new Set(schemas.flat().map((element) => element.AttributeName));
}

function refuseUnusedDefinitions(spec: TableSpec, indexes: readonly (IndexSpec | VectorIndexSpec)[]): void {
  const used = schemaAttributes([spec, ...indexes]);
  const defined = spec.AttributeDefinitions.map((definition) => definition.AttributeName);
  if (defined.every((name) => used.has(name))) return;
  throw invalid(
    `Some AttributeDefinitions are not used. AttributeDefinitions: [${defined.join(", ")}], keys used: [${[...used].join(", ")}]`,
  );
}
