/** Index validation for CreateTable and UpdateTable. */
import { validationError, type CoveyError } from "../../core/errors.js";
import type { KeyType } from "../../core/items/attribute-value.js";
import type { KeyAttribute } from "../expressions/expressions.js";
import type { GlobalIndex } from "../tables/derived-data.js";
import type { ProjectionType } from "../tables/index-settings.js";
import type { LocalIndex } from "../tables/table-definition.js";
import { onDemandThroughputOf, type IndexThroughput } from "./billing.js";
import { invalid } from "./problems.js";
import { renderValue } from "./render.js";
import { KEY_SCHEMA } from "./table-members.js";

export interface AttributeDefinition {
  readonly AttributeName: string;
  readonly AttributeType: KeyType;
}

export interface KeySchemaElement {
  readonly AttributeName: string;
  readonly KeyType: string;
}

export interface IndexSpec {
  readonly IndexName: string;
  readonly KeySchema: readonly KeySchemaElement[];
  readonly Projection: {
    readonly ProjectionType?: ProjectionType;
    readonly NonKeyAttributes?: readonly string[];
  };
}

export interface GlobalIndexSpec extends IndexSpec, IndexThroughput {}

const LOCAL_KEYS_MAX = 2;
/** A global index key can have up to this many partition attributes, and the same number of sort attributes. */
const GLOBAL_KEYS_MAX = 4;
const PROJECTED_ATTRIBUTES_MAX = 100;
export const GLOBAL_INDEXES_MAX = 20;

/**
 * Throws ValidationException unless the schema is a HASH key, optionally followed by a RANGE key with another name.
 * Applies to tables and local indexes.
 */
export function checkKeyTypes(schema: readonly KeySchemaElement[]): void {
  const [hash, range] = schema;
  if (hash!.AttributeName === range?.AttributeName) throw sameName();
  if (hash!.KeyType !== "HASH") throw firstIsNoHash();
  if (range !== undefined && range.KeyType !== "RANGE") {
    throw validationError("Invalid KeySchema: The second KeySchemaElement is not a RANGE key type");
  }
}

/** Throws ValidationException if an index has too many key attributes for its kind. */
export function checkKeyCount({ KeySchema: schema }: IndexSpec, kind: "local" | "global"): void {
  const max = kind === "local" ? LOCAL_KEYS_MAX : 2 * GLOBAL_KEYS_MAX;
  if (schema.length <= max) return;
  throw validationError(
    `1 validation error detected: Value '${renderValue(KEY_SCHEMA, schema)}' at 'keySchema' failed to satisfy constraint: ` +
      `Member must have length less than or equal to ${max}`,
  );
}

/** Throws ValidationException if a global index's key schema is invalid or uses undefined attributes. */
export function checkGlobalKeySchema(
  { KeySchema: schema }: IndexSpec,
  definitions: readonly AttributeDefinition[],
): void {
  refuseUndefinedKeys(schema, definitions);
  const names = new Set(schema.map((element) => element.AttributeName));
  if (names.size < schema.length) {
    if (schema.length === 2 && schema[1]!.KeyType === "RANGE") throw sameName();
    throw validationError("The KeySchema contains multiple key attributes with the same name");
  }
  if (schema[0]!.KeyType !== "HASH") throw firstIsNoHash();
  const types = schema.map((element) => element.KeyType);
  if (types.lastIndexOf("HASH") > types.indexOf("RANGE") && types.includes("RANGE")) {
    throw invalid("All HASH key attributes must precede RANGE key attributes in the KeySchema");
  }
  for (const type of ["HASH", "RANGE"]) {
    if (types.filter((one) => one === type).length > GLOBAL_KEYS_MAX) {
      throw invalid(`The KeySchema exceeds the maximum allowed number of ${type} key attributes`);
    }
  }
}

/** Throws ValidationException if a key attribute is missing from AttributeDefinitions. */
export function refuseUndefinedKeys(
  schema: readonly KeySchemaElement[],
  definitions: readonly AttributeDefinition[],
): void {
  const keys = schema.map((element) => element.AttributeName);
  const defined = definitions.map((definition) => definition.AttributeName);
  if (keys.every((key) => defined.includes(key))) return;
  throw invalid(
    "Some index key attributes are not defined in AttributeDefinitions. " +
      `Keys: [${keys.join(", ")}], AttributeDefinitions: [${defined.join(", ")}]`,
  );
}

/** Throws ValidationException if the index's projection is invalid. */
export function checkProjection({ Projection: projection }: Pick<IndexSpec, "Projection">): void {
  const { ProjectionType: type, NonKeyAttributes: included } = projection;
  if (type === undefined) throw invalid("Unknown ProjectionType: null");
  if (included !== undefined && type !== "INCLUDE") {
    throw invalid(`ProjectionType is ${type}, but NonKeyAttributes is specified`);
  }
  if (included === undefined && type === "INCLUDE") {
    throw invalid("ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
  }
  const repeated = included?.find((name, i) => included.indexOf(name) < i);
  if (repeated !== undefined) throw invalid(`Duplicate element in NonKeyAttributes: ${repeated}`);
}

/** Throws ValidationException if a table's indexes project too many non-key attributes in total. */
export function checkIncludedCount(indexes: readonly Pick<LocalIndex, "included">[]): void {
  if (indexes.reduce((sum, index) => sum + index.included.length, 0) <= PROJECTED_ATTRIBUTES_MAX) return;
  throw invalid(
    `Number of attributes projected into all of the indexes exceeds the limit of ${PROJECTED_ATTRIBUTES_MAX}`,
  );
}

/** Builds a global index definition from a validated spec. */
export function globalIndexOf(
  spec: GlobalIndexSpec,
  definitions: readonly AttributeDefinition[],
  state: GlobalIndex["state"],
): Omit<GlobalIndex, "id"> {
  const keysOf = (type: string): readonly KeyAttribute[] =>
    spec.KeySchema.filter((element) => element.KeyType === type).map((element) =>
      attributeNamed(definitions, element.AttributeName),
    );
  return {
    name: spec.IndexName,
    state,
    partition: keysOf("HASH"),
    sort: keysOf("RANGE"),
    projection: spec.Projection.ProjectionType!,
    included: spec.Projection.NonKeyAttributes ?? [],
    throughput: {
      readUnits: spec.ProvisionedThroughput?.ReadCapacityUnits ?? 0,
      writeUnits: spec.ProvisionedThroughput?.WriteCapacityUnits ?? 0,
    },
    ...(spec.OnDemandThroughput && { onDemandThroughput: onDemandThroughputOf(spec.OnDemandThroughput) }),
  };
}

export function attributeNamed(definitions: readonly AttributeDefinition[], name: string): KeyAttribute {
  const definition = definitions.find((one) => one.AttributeName === name)!;
  return { name, type: definition.AttributeType };
}

function sameName(): CoveyError {
  return validationError("Both the Hash Key and the Range Key element in the KeySchema have the same name");
}

function firstIsNoHash(): CoveyError {
  return validationError("Invalid KeySchema: The first KeySchemaElement is not a HASH key type");
}

/** Throws ValidationException if an attribute is defined twice, even with the same type. */
export function refuseRepeatedDefinitions(definitions: readonly AttributeDefinition[]): void {
  const names = new Set<string>();
  for (const { AttributeName: name } of definitions) {
    if (names.has(name)) throw validationError(`Attribute Name is duplicated: ${name}`);
    names.add(name);
  }
}
