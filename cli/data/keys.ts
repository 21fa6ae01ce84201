/** Reads keys and key conditions from the command line. Their types come from the table. */
import type {
  AttributeValue,
  QueryInput,
  ScalarAttributeType,
  TableDescription,
} from "@aws-sdk/client-dynamodb";
import { CommandError } from "../command-context.js";
import { fromBase64, type Item } from "./values.js";

const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
const TYPE_NAMES = { S: "a string", N: "a number", B: "binary (base64)" };
const OPERAND = String.raw`("(?:[^"\\]|\\.)*"|.+?)`;
const BETWEEN = new RegExp(String.raw`^between\s+${OPERAND}\s+and\s+${OPERAND}$`, "is");

export interface KeyAttribute {
  readonly name: string;
  readonly type: ScalarAttributeType;
}

export interface KeySchema {
  /** For messages, such as `table "chat"`. */
  readonly owner: string;
  /** The partition key, then the sort key if there is one. */
  readonly attributes: readonly KeyAttribute[];
}

/** Returns the key of a table or of one of its indexes. Throws CommandError if there is no such index. */
export function keySchemaOf(table: TableDescription, indexName?: string): KeySchema {
  const indexes = [...(table.GlobalSecondaryIndexes ?? []), ...(table.LocalSecondaryIndexes ?? [])];
  const source = indexName === undefined ? table : indexes.find(({ IndexName }) => IndexName === indexName);
  if (source === undefined) {
    const names = indexes.map(({ IndexName }) => IndexName).join(", ") || "none";
    throw new CommandError(`table "${table.TableName}" has no index "${indexName}"; it has ${names}`);
  }
  const types = new Map(table.AttributeDefinitions!.map((one) => [one.AttributeName, one.AttributeType!]));
  return {
    owner: indexName === undefined ? `table "${table.TableName}"` : `index "${indexName}"`,
    attributes: source.KeySchema!.map(({ AttributeName }) => ({
      name: AttributeName!,
      type: types.get(AttributeName)!,
    })),
  };
}

/** Parses a key such as "chat_id:S,message_id:N". Throws CommandError. */
export function parseKeyAttributes(text: string): KeyAttribute[] {
  const matches = text.split(",").map((part) => /^(.+):([SNB])$/.exec(part.trim()));
  if (matches.length > 2 || matches.includes(null))
    throw new CommandError(
      `"${text}" is not a key such as id:S or chat_id:S,message_id:N; the types are S, N and B`,
    );
  return matches.map((match) => ({ name: match![1]!, type: match![2] as ScalarAttributeType }));
}

export function formatKeySchema({ attributes }: KeySchema): string {
  return attributes.map(({ name, type }) => `${name}:${type}`).join(",");
}

/** Returns the key for one value per key attribute. Throws CommandError, which names the table's key. */
export function parseKey(schema: KeySchema, values: readonly string[]): Item {
  const { attributes } = schema;
  if (values.length !== attributes.length)
    throw keyError(schema, attributes.length === 1 ? "give one key value" : "give two key values");
  return Object.fromEntries(attributes.map(({ name }, i) => [name, parseValue(schema, i, values[i]!)]));
}

/** Throws CommandError, which names the table's key, if a key attribute is missing or has the wrong type. */
export function checkKey(schema: KeySchema, item: Item): void {
  for (const { name, type } of schema.attributes) {
    if (!Object.hasOwn(item, name)) throw keyError(schema, `the item lacks ${name}`);
    if (item[name]![type] === undefined)
      throw keyError(
        schema,
        `${name} must be ${TYPE_NAMES[type]}${type === "B" ? ", with --dynamodb-json" : ""}`,
      );
  }
}

/** Builds a query's condition from a partition key and a condition such as ">= 7". Throws CommandError. */
export function keyCondition(
  schema: KeySchema,
  partition: string,
  sort: string | undefined,
): Pick<QueryInput, "KeyConditionExpression" | "ExpressionAttributeNames" | "ExpressionAttributeValues"> {
  const [partitionKey, sortKey] = schema.attributes;
  if (sort !== undefined && sortKey === undefined) throw keyError(schema, "--sort needs a sort key");
  const [condition, ...operands] = sort === undefined ? [] : parseSort(sort.trim());
  return {
    KeyConditionExpression: condition === undefined ? "#p = :p" : `#p = :p AND ${condition}`,
    ExpressionAttributeNames: { "#p": partitionKey!.name, ...(condition && { "#s": sortKey!.name }) },
    ExpressionAttributeValues: {
      ":p": parseValue(schema, 0, partition),
      ...Object.fromEntries(operands.map((text, i) => [`:s${i}`, parseValue(schema, 1, unquote(text))])),
    },
  };
}

/** Returns the expression, followed by its operands. */
function parseSort(text: string): string[] {
  const comparison = /^(<=|>=|[<>=])(?![<>=])\s*(.+)$/s.exec(text);
  if (comparison) return [`#s ${comparison[1]} :s0`, comparison[2]!];
  const prefix = /^begins_with\s+(.+)$/is.exec(text);
  if (prefix) return ["begins_with(#s, :s0)", prefix[1]!];
  const range = BETWEEN.exec(text);
  if (range) return ["#s BETWEEN :s0 AND :s1", range[1]!, range[2]!];
  throw new CommandError("--sort must be one of: = V, < V, <= V, > V, >= V, between A and B, begins_with P");
}

function unquote(text: string): string {
  if (!text.startsWith('"')) return text;
  try {
    return JSON.parse(text) as string;
  } catch {
    throw new CommandError(`${text} starts with a quote, but is not a JSON string`);
  }
}

function parseValue(schema: KeySchema, position: number, text: string): AttributeValue {
  const { name, type } = schema.attributes[position]!;
  if (type === "S") return { S: text };
  if (type === "N" && NUMBER.test(text)) return { N: text };
  const bytes = type === "B" ? fromBase64(text) : undefined;
  if (bytes !== undefined) return { B: bytes };
  throw keyError(schema, `${name} must be ${TYPE_NAMES[type]}, not ${JSON.stringify(text)}`);
}

function keyError(schema: KeySchema, problem: string): CommandError {
  return new CommandError(`${problem}; the key of ${schema.owner} is ${formatKeySchema(schema)}`);
}
