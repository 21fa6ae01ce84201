/** Shorthand for defining tables in tests. */
import type { CreateTableInput } from "@aws-sdk/client-dynamodb";
import type { SingleNode } from "./single-node.js";

interface TableMembers {
  readonly localIndexes?: readonly string[];
  readonly globalIndexes?: readonly string[];
  readonly request?: object;
}

/**
 * Creates a table from a compact description. `more.request` adds fields to the request.
 * - `key` is `name:type` or `name:type name:type`.
 * - A local index is `indexName name:type projection`.
 * - A global index is `indexName name:type,… name:type,… projection`, with `-` for no sort key.
 * - A projection is ALL, KEYS_ONLY or a comma-separated list of included attributes.
 */
export async function createTable(
  node: SingleNode,
  name: string,
  key: string,
  more: TableMembers = {},
): Promise<void> {
  await node.run("CreateTable", tableRequest(name, key, more));
}

export function tableRequest(name: string, key: string, more: TableMembers = {}): CreateTableInput {
  const attributes = key.split(" ").map((part) => part.split(":") as [string, string]);
  const definitions = new Map(attributes);
  const hash = { AttributeName: attributes[0]![0], KeyType: "HASH" };
  const indexes = (more.localIndexes ?? []).map((text) => {
    const [indexName, sort, projection] = text.split(" ") as [string, string, string];
    const [sortName, sortType] = sort.split(":") as [string, string];
    definitions.set(sortName, sortType);
    return {
      IndexName: indexName,
      KeySchema: [hash, { AttributeName: sortName, KeyType: "RANGE" }],
      Projection: projectionOf(projection),
    };
  });
  const globalIndexes = (more.globalIndexes ?? []).map((text) => {
    const { index, attributes: used } = globalIndex(text);
    for (const [attribute, type] of used) definitions.set(attribute, type);
    return index;
  });
  return {
    TableName: name,
    BillingMode: "PAY_PER_REQUEST",
    AttributeDefinitions: [...definitions].map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    })),
    KeySchema: attributes.map(([AttributeName], i) => ({
      AttributeName,
      KeyType: i === 0 ? "HASH" : "RANGE",
    })),
    ...(indexes.length > 0 && { LocalSecondaryIndexes: indexes }),
    ...(globalIndexes.length > 0 && { GlobalSecondaryIndexes: globalIndexes }),
    ...more.request,
  } as CreateTableInput;
}

/** Parses a global index description into its CreateTable or UpdateTable form and its typed key attributes. */
export function globalIndex(text: string): {
  readonly index: object;
  readonly attributes: readonly (readonly [string, string])[];
} {
  const [IndexName, partition, sort, projection] = text.split(" ") as [string, string, string, string];
  const keys = (part: string): (readonly [string, string])[] =>
    part === "-" ? [] : part.split(",").map((key) => key.split(":") as [string, string]);
  const elements = (part: string, KeyType: string): object[] =>
    keys(part).map(([AttributeName]) => ({ AttributeName, KeyType }));
  return {
    index: {
      IndexName,
      KeySchema: [...elements(partition, "HASH"), ...elements(sort, "RANGE")],
      Projection: projectionOf(projection),
    },
    attributes: [...keys(partition), ...keys(sort)],
  };
}

function projectionOf(text: string): object {
  return text === "ALL" || text === "KEYS_ONLY"
    ? { ProjectionType: text }
    : { ProjectionType: "INCLUDE", NonKeyAttributes: text.split(",") };
}
