/** Reads the API model from the schemas that the installed AWS SDK exports. */
import * as dynamodb from "@aws-sdk/client-dynamodb";
import * as streams from "@aws-sdk/client-dynamodb-streams";

/**
 * The members of a structure. Lists and maps are represented by their elements. Scalars and attribute values have no
 * members.
 */
export type Members = ReadonlyMap<string, Members>;

/** The kinds of schema, as stored in a schema's first element. */
const KIND = { list: 1, map: 2, structure: 3, union: 4, operation: 9 };
const EXPORTS: readonly unknown[] = [...Object.values(dynamodb), ...Object.values(streams)];

/** Request members, keyed by operation name. */
export const SDK_REQUESTS: ReadonlyMap<string, Members> = new Map(
  EXPORTS.flatMap((schema) =>
    Array.isArray(schema) && schema[0] === KIND.operation ? [[schema[2], membersOf(schema[4])] as const] : [],
  ),
);

/** Returns the other values of every enum that contains `value`. */
export function otherEnumValues(value: string): readonly string[] {
  const enumerations = EXPORTS.filter((one) => one?.constructor === Object).map((one) =>
    Object.values(one as Record<string, string>),
  );
  return enumerations.flatMap((values) => (values.includes(value) ? values.filter((v) => v !== value) : []));
}

function membersOf(schema: unknown): Members {
  if (typeof schema === "function") return membersOf(schema());
  if (!Array.isArray(schema)) return new Map();
  const [kind, , name, , first, second] = schema;
  // A member with traits is a [schema, traits] pair.
  if (schema.length === 2) return membersOf(kind);
  if (kind === KIND.list) return membersOf(first);
  if (kind === KIND.map) return membersOf(second);
  if (name === "AttributeValue" || kind === 0) return new Map();
  if (kind !== KIND.structure && kind !== KIND.union) throw new Error(`unknown kind of schema: ${name}`);
  return new Map((first as string[]).map((member, i) => [member, membersOf(second[i])]));
}
