/**
 * Converts requests and responses between the client's format (camelCase, native values) and DynamoDB JSON (PascalCase,
 * attribute values). Only members that hold attributes or user-chosen names get special handling. All others are
 * converted generically, so a new server-side member needs no change here.
 */
import type { Item } from "../core/items/attribute-value.js";
import {
  marshalItem,
  marshalValue,
  marshalVector,
  unmarshalItem,
  type NativeItem,
  type NativeValue,
} from "./marshalling.js";
import type { CallOptions } from "./requests.js";

export type Json = Record<string, unknown>;

/** Members that hold an item or a key, or a list of them. */
const ITEMS: ReadonlySet<string> = new Set([
  "Item",
  "Items",
  "Key",
  "Keys",
  "Attributes",
  "ExclusiveStartKey",
  "LastEvaluatedKey",
  "ItemCollectionKey",
  "ExpressionAttributeValues",
  "NewImage",
  "OldImage",
]);

/** Members that are maps keyed by table or index name. */
const BY_NAME: ReadonlySet<string> = new Set([
  "RequestItems",
  "Responses",
  "UnprocessedKeys",
  "UnprocessedItems",
  "ItemCollectionMetrics",
  "LocalSecondaryIndexes",
  "GlobalSecondaryIndexes",
  "VectorIndexes",
]);

/** Builds a PartiQL statement and its parameters from a tagged template. */
export function statementOf(
  texts: TemplateStringsArray,
  parameters: readonly NativeValue[],
): { readonly statement: string; readonly parameters?: readonly NativeValue[] } {
  return { statement: texts.join("?"), ...(parameters.length > 0 && { parameters }) };
}

/** Makes a new table on-demand by default. DynamoDB's default would need a throughput. */
export function withBillingMode(table: { readonly provisionedThroughput?: object }): object {
  return { billingMode: table.provisionedThroughput ? "PROVISIONED" : "PAY_PER_REQUEST", ...table };
}

/** Converts a request to DynamoDB JSON. Throws TypeError for values that cannot be stored. */
export function toWire(input: object): Json {
  const wire: Json = {};
  for (const [name, value] of Object.entries(input)) {
    if (value === undefined) continue;
    const wireName = name[0]!.toUpperCase() + name.slice(1);
    wire[wireName] = memberToWire(wireName, value, name);
  }
  return wire;
}

function memberToWire(wireName: string, value: unknown, path: string): unknown {
  if (wireName === "ExpressionAttributeNames") return value;
  // The key of a tag is text, not an item.
  if (wireName === "Key" && typeof value === "string") return value;
  if (ITEMS.has(wireName)) return itemsToWire(value, path);
  if (wireName === "SearchVector") return marshalVector(value, path);
  if (wireName === "Parameters") {
    return (value as readonly NativeValue[]).map((one, i) => marshalValue(one, `${path}[${i}]`));
  }
  if (BY_NAME.has(wireName) && isObject(value)) return mapValues(value, (member) => valueToWire(member));
  return valueToWire(value);
}

function itemsToWire(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((item, i) => marshalItem(item as NativeItem, `${path}[${i}]`));
  return marshalItem(value as NativeItem, path);
}

function valueToWire(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(valueToWire);
  if (value instanceof Date) return value.getTime() / 1000;
  return isObject(value) ? toWire(value) : value;
}

/** Converts a response from DynamoDB JSON to the client's format. */
export function fromWire(wire: Json): Json {
  const response: Json = {};
  for (const [wireName, value] of Object.entries(wire)) {
    response[wireName[0]!.toLowerCase() + wireName.slice(1)] = memberFromWire(wireName, value);
  }
  return response;
}

function memberFromWire(wireName: string, value: unknown): unknown {
  if (wireName === "ExpressionAttributeNames") return value;
  if (ITEMS.has(wireName)) return itemsFromWire(value);
  if (wireName.endsWith("Time")) return new Date((value as number) * 1000);
  // BatchGetItem returns bare items keyed by table, whereas TransactGetItems returns a list of `{ Item }`.
  if (wireName === "Responses" && isObject(value)) return mapValues(value, itemsFromWire);
  if (BY_NAME.has(wireName) && isObject(value)) return mapValues(value, valueFromWire);
  return valueFromWire(value);
}

function itemsFromWire(value: unknown): unknown {
  return Array.isArray(value) ? (value as Item[]).map(unmarshalItem) : unmarshalItem(value as Item);
}

function valueFromWire(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(valueFromWire);
  return isObject(value) ? fromWire(value) : value;
}

function mapValues(object: Json, change: (value: unknown) => unknown): Json {
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name, change(value)]));
}

function isObject(value: unknown): value is Json {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Runs an operation, converting its input to DynamoDB JSON and its response back to plain values. */
export async function runOperation<Result>(
  client: { raw(operation: string, input: Json, options?: CallOptions): Promise<Json> },
  operation: string,
  input: object,
  options?: CallOptions,
): Promise<Result> {
  return fromWire(await client.raw(operation, toWire(input), options)) as Result;
}
