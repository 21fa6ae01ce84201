/** Validates the vector indexes of CreateTable and UpdateTable, and converts them to definitions. */
import { DIMENSIONS_MAX } from "../records/vector-value.js";
import { vectorIndexesOf, type DistanceFunction, type GlobalIndex } from "../tables/derived-data.js";
import { usedAttributes, type TableProperties } from "../tables/table-definition.js";
import { attributeNamed, checkProjection, type AttributeDefinition, type IndexSpec } from "./index-spec.js";
import { invalid } from "./problems.js";

export interface VectorIndexSpec extends Omit<IndexSpec, "KeySchema"> {
  readonly VectorAttribute: { readonly AttributeName: string };
  readonly Dimensions: number;
  readonly DistanceFunction: DistanceFunction;
  readonly SearchSchema?: readonly {
    readonly AttributeName: string;
    readonly SearchSchemaElementType: string;
  }[];
}

const VECTOR_INDEXES_MAX = 5;
const FILTERS_MAX = 18;
const NON_KEY_ATTRIBUTES_MAX = 20;

/** Returns the index's definition. Throws ValidationException. */
export function vectorIndexOf(
  spec: VectorIndexSpec,
  definitions: readonly AttributeDefinition[],
  state: GlobalIndex["state"],
): Omit<GlobalIndex, "id"> {
  const { Dimensions: dimensions, SearchSchema: elements = [] } = spec;
  const attribute = spec.VectorAttribute.AttributeName;
  const isDefined = (name: string): boolean =>
    definitions.some(({ AttributeName }) => AttributeName === name);
  if (dimensions < 1 || dimensions > DIMENSIONS_MAX)
    throw invalid(`Number of dimensions must be between 1 and ${DIMENSIONS_MAX} inclusive.`);
  const hashes = elements.filter(({ SearchSchemaElementType: type }) => type === "HASH");
  if (hashes.length > 1 || elements.length - hashes.length > FILTERS_MAX)
    throw invalid(`SearchSchema can have at most 1 HASH and ${FILTERS_MAX} INLINE_FILTER elements`);
  const names = elements.map(({ AttributeName }) => AttributeName);
  if (new Set(names).size < names.length) throw invalid("SearchSchema names an attribute more than once");
  if (!names.every(isDefined))
    throw invalid("One element in SearchSchema is not defined in attribute definitions");
  if (isDefined(attribute)) throw definedVector(attribute);
  checkProjection(spec);
  const filters = names.filter((name) => name !== hashes[0]?.AttributeName);
  if (
    new Set([attribute, ...filters, ...(spec.Projection.NonKeyAttributes ?? [])]).size >
    NON_KEY_ATTRIBUTES_MAX
  )
    throw invalid(
      `A vector index can project at most ${NON_KEY_ATTRIBUTES_MAX} non-key attributes, including its vector and INLINE_FILTER attributes`,
    );
  const schema = names.map((name) => attributeNamed(definitions, name));
  return {
    name: spec.IndexName,
    state,
    partition: schema.filter(({ name }) => name === hashes[0]?.AttributeName),
    sort: [],
    projection: spec.Projection.ProjectionType!,
    included: spec.Projection.NonKeyAttributes ?? [],
    throughput: { readUnits: 0, writeUnits: 0 },
    vector: { attribute, dimensions, distance: spec.DistanceFunction, schema },
  };
}

export function checkVectorIndexCount(count: number): void {
  if (count > VECTOR_INDEXES_MAX)
    throw invalid(`VectorIndex count exceeds the per-table limit of ${VECTOR_INDEXES_MAX}`);
}

/** Throws ValidationException unless the vector indexes of a new or changed table fit that table. */
export function checkVectorIndexes(table: TableProperties): void {
  const vectors = vectorIndexesOf(table).map(({ vector }) => vector);
  if (vectors.length === 0) return;
  if (table.billingMode !== "PAY_PER_REQUEST")
    throw invalid("Vector indexes are only supported for PAY_PER_REQUEST tables");
  checkVectorIndexCount(vectors.length);
  for (const { attribute, dimensions } of vectors) {
    if (usedAttributes(table).some(({ name }) => name === attribute)) throw definedVector(attribute);
    if (vectors.some((other) => other.attribute === attribute && other.dimensions !== dimensions))
      throw invalid(
        `All vector indexes on the attribute ${attribute} must have the same number of dimensions`,
      );
  }
}

function definedVector(attribute: string): Error {
  return invalid(`The vector attribute ${attribute} cannot be a key or appear in AttributeDefinitions`);
}
