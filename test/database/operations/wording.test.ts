/**
 * Tests DynamoDB's validation messages as of mid-2026, and which error wins when there are several. The expectations
 * come from responses recorded between June and November 2026. Where regions differed, we follow the majority.
 */
import { beforeAll, describe, expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const ONE = "1 validation error detected: ";
const INVALID = "One or more parameter values were invalid: ";
const pk = { pk: { S: "a" } };
const key = { Key: pk };
const item = { Item: pk };
const long = "x".repeat(65_536);
const path = (levels: number) => Array.from({ length: levels }, () => "a").join(".");
const emoji = "😀";

const EMPTY_TABLE_NAME =
  "Value at 'TableName' failed to satisfy constraint: Member must have length greater than or equal to 1";
const CAPACITY =
  "Value 'X' at 'returnConsumedCapacity' failed to satisfy constraint: Member must satisfy enum value set: [INDEXES, TOTAL, NONE]";
const METRICS =
  "Value 'X' at 'returnItemCollectionMetrics' failed to satisfy constraint: Member must satisfy enum value set: [SIZE, NONE]";
const RETURN_VALUES =
  "Failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATE_NEW, NONE]";
const ON_FAILURE =
  "Value 'X' at 'returnValuesOnConditionCheckFailure' failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, NONE]";
const SELECT =
  "Value 'X' at 'select' failed to satisfy constraint: Member must satisfy enum value set: [SPECIFIC_ATTRIBUTES, COUNT, ALL_ATTRIBUTES, ALL_PROJECTED_ATTRIBUTES]";
const NO_KEY = "Value null at 'key' failed to satisfy constraint: Member must not be null";
const TABLE_NAMES =
  "Map keys must satisfy constraint: [Member must have length less than or equal to 255, Member must have length greater than or equal to 3, Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+]";
const badName = (name: string, rule: string) =>
  `Value '${name}' at 'tableName' failed to satisfy constraint: Member must ${rule}`;
const PATTERN = "satisfy regular expression pattern: [a-zA-Z0-9_.-]+";
const TOO_SHORT = "have length greater than or equal to 3";
const TOO_LONG = "have length less than or equal to 255";
const NO_FILTER = "ConditionalOperator cannot be used without Filter or Expected";
const ONE_CONDITION = "ConditionalOperator can only be used when Filter or Expected has two or more elements";
const TOO_BIG = "Item size to update has exceeded the maximum allowed size";

const isThere = { ComparisonOperator: "NOT_NULL" };
const keyConditions = {
  KeyConditions: { pk: { ComparisonOperator: "EQ", AttributeValueList: [{ S: "a" }] } },
};
const set = (value: object) => ({
  UpdateExpression: "SET v = :v",
  ExpressionAttributeValues: { ":v": value },
});
const startingAt = (ExclusiveStartKey: object) => ({ ExclusiveStartKey });

type Case = readonly [operation: string, input: Record<string, unknown>, message: string];

const CASES: Readonly<Record<string, readonly Case[]>> = {
  "errors in a write request start with the count of validation errors": [
    [
      "PutItem",
      { Item: { ...pk, v: { N: "b" } } },
      `${ONE}The parameter cannot be converted to a numeric value: b`,
    ],
    [
      "PutItem",
      { Item: { ...pk, v: { SS: ["b", "a", "b"] } } },
      `${ONE}${INVALID}Input collection ["a", "b", "b"] contains duplicates.`,
    ],
    [
      "UpdateItem",
      { ...key, ...set({ NS: ["1", "1"] }) },
      `${ONE}${INVALID}Input collection contains duplicates.`,
    ],
    [
      "DeleteItem",
      { ...key, ConditionExpression: "" },
      `${ONE}Invalid ConditionExpression: The expression can not be empty;`,
    ],
    [
      "DeleteItem",
      { ...key, ExpressionAttributeNames: { "#a": "a" } },
      `${ONE}ExpressionAttributeNames can only be specified when using expressions`,
    ],
    [
      "PutItem",
      { ...item, Expected: { a: { Exists: true } } },
      `${ONE}${INVALID}Value must be provided when Exists is true for Attribute: a`,
    ],
  ],
  "errors from reads and from key schema checks do not start with the count of validation errors": [
    ["GetItem", { Key: { pk: { N: "b" } } }, "The parameter cannot be converted to a numeric value: b"],
    [
      "Query",
      { KeyConditionExpression: "pk = :v", ExpressionAttributeValues: { ":v": { N: "b" } } },
      "The parameter cannot be converted to a numeric value: b",
    ],
    [
      "UpdateItem",
      { ...key, UpdateExpression: "SET pk = :v", ExpressionAttributeValues: { ":v": { S: "b" } } },
      `${INVALID}Cannot update attribute pk. This attribute is part of the key`,
    ],
    ["PutItem", { Item: { v: { S: "a" } } }, `${INVALID}Missing the key pk in the item`],
  ],
  "a write with several invalid parameters reports only the errors of the first validation stage that fails":
    [
      ["PutItem", { ...item, TableName: "", ReturnConsumedCapacity: "X" }, `${ONE}${EMPTY_TABLE_NAME}`],
      [
        "PutItem",
        { ...item, TableName: "a!", ReturnConsumedCapacity: "X" },
        `2 validation errors detected: ${badName("a!", TOO_SHORT)}; ${CAPACITY}`,
      ],
      [
        "DeleteItem",
        { ...key, ReturnValues: "X", ReturnItemCollectionMetrics: "X", ReturnConsumedCapacity: "X" },
        `3 validation errors detected: ${CAPACITY}; ${RETURN_VALUES}; ${METRICS}`,
      ],
    ],
  "UpdateItem with several invalid enum parameters reports only one of them": [
    ["UpdateItem", { ...key, ReturnValues: "X", ReturnConsumedCapacity: "X" }, `${ONE}${RETURN_VALUES}`],
    [
      "UpdateItem",
      { ...key, ReturnItemCollectionMetrics: "X", ReturnConsumedCapacity: "X" },
      `${ONE}${METRICS}`,
    ],
    [
      "UpdateItem",
      { ...key, ReturnItemCollectionMetrics: "X", ReturnValuesOnConditionCheckFailure: "X" },
      ON_FAILURE,
    ],
    ["UpdateItem", { ...key, ReturnConsumedCapacity: "X" }, CAPACITY],
    ["UpdateItem", { ReturnConsumedCapacity: "X" }, `2 validation errors detected: ${CAPACITY}; ${NO_KEY}`],
  ],
  "names of attributes are neither empty nor over 65,535 bytes": [
    ["PutItem", { Item: { ...pk, "": { S: "a" } } }, `${ONE}Empty attribute name`],
    ["UpdateItem", { ...key, AttributeUpdates: { "": { Value: { S: "a" } } } }, `${ONE}Empty attribute name`],
    [
      "UpdateItem",
      { ...key, AttributeUpdates: { [long]: { Value: { S: "a" } } } },
      `${ONE}Attribute name is too large, must be less than 65536 bytes`,
    ],
    [
      "UpdateItem",
      { ...key, UpdateExpression: "REMOVE #a", ExpressionAttributeNames: { "#a": long } },
      `${ONE}Attribute name is too large, must be less than 65536 bytes for key #a`,
    ],
    [
      "GetItem",
      { ...key, ProjectionExpression: "#a", ExpressionAttributeNames: { "#a": long } },
      "Attribute name is too large, must be less than 65536 bytes for key #a",
    ],
    [
      "GetItem",
      { ...key, AttributesToGet: [long] },
      "Attribute name is too large, must be less than 65536 bytes",
    ],
    ["GetItem", { ...key, AttributesToGet: [""] }, "Empty attribute name"],
    [
      "DeleteItem",
      { ...key, Expected: { [long]: { Exists: false } } },
      `${ONE}Attribute name is too large, must be less than 65536 bytes`,
    ],
    [
      "Scan",
      { ScanFilter: { [long]: isThere } },
      "Attribute name is too large, must be less than 65536 bytes",
    ],
  ],
  "an attribute path with more than 32 levels is refused": [
    [
      "GetItem",
      { ...key, ProjectionExpression: path(33) },
      "Invalid ProjectionExpression: The document path has too many nesting levels; nesting levels: 33",
    ],
    [
      "PutItem",
      { ...item, ConditionExpression: `attribute_exists(${path(34)})` },
      `${ONE}Invalid ConditionExpression: The document path has too many nesting levels; nesting levels: 34`,
    ],
  ],
  "ConditionalOperator is refused unless it is AND or OR and joins at least two conditions": [
    ["PutItem", { ...item, Expected: {}, ConditionalOperator: "AND" }, `${ONE}${NO_FILTER}`],
    [
      "PutItem",
      { ...item, Expected: { a: { Exists: false } }, ConditionalOperator: "AND" },
      `${ONE}${ONE_CONDITION}`,
    ],
    ["Scan", { ConditionalOperator: "OR" }, NO_FILTER],
    [
      "Scan",
      { ScanFilter: { a: isThere, b: isThere }, ConditionalOperator: "XOR" },
      "Value 'XOR' at 'conditionalOperator' failed to satisfy constraint: Member must satisfy enum value set: [AND, OR]",
    ],
  ],
  "a number whose exponent is out of range is refused, even if the number is zero": [
    [
      "PutItem",
      { Item: { ...pk, v: { N: "0e126" } } },
      `${ONE}Number overflow. Attempting to store a number with magnitude larger than supported range`,
    ],
    [
      "PutItem",
      { Item: { ...pk, v: { N: "0e-131" } } },
      `${ONE}Number underflow. Attempting to store a number with magnitude smaller than supported range`,
    ],
    [
      "PutItem",
      { Item: { ...pk, v: { N: "1e99999999999" } } },
      `${ONE}Number overflow. Attempting to store a number with magnitude larger than supported range`,
    ],
  ],
  "UpdateItem refuses expression values over the item size limit, even if they would not be stored": [
    [
      "UpdateItem",
      {
        ...key,
        UpdateExpression: "SET v = if_not_exists(pk, :v)",
        ExpressionAttributeValues: { ":v": { S: "x".repeat(409_600) } },
      },
      TOO_BIG,
    ],
    [
      "UpdateItem",
      {
        ...key,
        UpdateExpression: "SET v = if_not_exists(pk, :v), w = if_not_exists(pk, :v)",
        ConditionExpression: "attribute_exists(w)",
        ExpressionAttributeValues: { ":v": { S: "x".repeat(204_800) } },
      },
      TOO_BIG,
    ],
  ],
  "Query and Scan validate filters first, then Select, then keys": [
    [
      "Scan",
      { FilterExpression: "", Select: "X", ...startingAt({ pk: { N: "b" } }) },
      "Invalid FilterExpression: The expression can not be empty;",
    ],
    [
      "Scan",
      { AttributesToGet: ["a", "a"], Segment: 5, TotalSegments: 5 },
      `${INVALID}Duplicate value in attribute name: a`,
    ],
    ["Scan", { Select: "X", Segment: 5, TotalSegments: 5 }, `${ONE}${SELECT}`],
    [
      "Scan",
      { Segment: 5, TotalSegments: 5, ...startingAt({ pk: { N: "b" } }) },
      "The Segment parameter is zero-based and must be less than parameter TotalSegments",
    ],
    [
      "Scan",
      { FilterExpression: "", ...startingAt({ pk: {} }) },
      "The provided starting key is invalid: Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
    ],
    [
      "Query",
      { QueryFilter: { a: { ComparisonOperator: "EQ" } }, ...startingAt({ pk: { N: "b" } }) },
      `${INVALID}Invalid number of argument(s) for the EQ ComparisonOperator`,
    ],
    [
      "Query",
      { KeyConditionExpression: "pk = :k", FilterExpression: "a = :f" },
      "Invalid FilterExpression: An expression attribute value used in expression is not defined; attribute value: :f",
    ],
    ["Query", startingAt({ pk: { N: "b" } }), "The parameter cannot be converted to a numeric value: b"],
    [
      "Query",
      { ...keyConditions, Select: "SPECIFIC_ATTRIBUTES" },
      `${ONE}Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES`,
    ],
    [
      "Scan",
      { Limit: 0, TableName: "", ReturnConsumedCapacity: "X" },
      `2 validation errors detected: Value at 'Limit' failed to satisfy constraint: Member must have value greater than or equal to 1; ${EMPTY_TABLE_NAME}`,
    ],
  ],
  "Query refuses key conditions or an ExclusiveStartKey that do not fit the key schema": [
    [
      "Query",
      {
        TableName: "Ordered",
        KeyConditionExpression: "pk = :a AND sk > :a AND sk < :a",
        ExpressionAttributeValues: { ":a": { S: "a" } },
      },
      "Invalid KeyConditionExpression: KeyConditionExpressions must only contain one condition per key",
    ],
    [
      "Query",
      {
        TableName: "Ordered",
        KeyConditionExpression: "pk = :a AND sk > :a AND v = :a",
        ExpressionAttributeValues: { ":a": { S: "a" } },
      },
      "The number of query conditions (3) exceeds the number of key attributes defined in the schema (2)",
    ],
    [
      "Query",
      { ...keyConditions, ...startingAt(pk) },
      "The provided exclusive start key is invalid: ExclusiveStartKey: {pk=AttributeValue: {S:a}}",
    ],
  ],
  "a batch with an invalid table name or no tables is refused": [
    [
      "BatchGetItem",
      { RequestItems: { "bad!": { Keys: [pk] } }, ReturnConsumedCapacity: "X" },
      `2 validation errors detected: Value '{"bad!":{"Keys":[{"pk":{"S":"a"}}]}}' at 'requestItems' failed to satisfy constraint: ${TABLE_NAMES}; ${CAPACITY}`,
    ],
    [
      "BatchWriteItem",
      { RequestItems: { "bad!": [{ DeleteRequest: key }] }, ReturnConsumedCapacity: "X" },
      `${ONE}${CAPACITY}`,
    ],
    [
      "BatchGetItem",
      { RequestItems: {} },
      `${ONE}Value at 'RequestItems' failed to satisfy constraint: Member must have length greater than or equal to 1`,
    ],
  ],
  "table name length is counted in characters, except by DescribeTable and DeleteTable": [
    ["PutItem", { ...item, TableName: emoji.repeat(2) }, `${ONE}${badName(emoji.repeat(2), TOO_SHORT)}`],
    ["GetItem", { ...key, TableName: emoji.repeat(128) }, `${ONE}${badName(emoji.repeat(128), PATTERN)}`],
    [
      "UpdateItem",
      { ...key, TableName: emoji.repeat(2) },
      `2 validation errors detected: ${badName(emoji.repeat(2), PATTERN)}; ${badName(emoji.repeat(2), TOO_SHORT)}`,
    ],
    ["DescribeTable", { TableName: emoji.repeat(2) }, `${ONE}${badName(emoji.repeat(2), PATTERN)}`],
    [
      "DeleteTable",
      { TableName: emoji.repeat(128) },
      `2 validation errors detected: ${badName(emoji.repeat(128), TOO_LONG)}; ${badName(emoji.repeat(128), PATTERN)}`,
    ],
    [
      "ListTables",
      { ExclusiveStartTableName: emoji.repeat(128) },
      `${ONE}Value '${emoji.repeat(128)}' at 'exclusiveStartTableName' failed to satisfy constraint: Member must ${PATTERN}`,
    ],
  ],
};

describe("validation errors match DynamoDB's as of mid-2026", () => {
  const node = new SingleNode();
  beforeAll(async () => {
    await createTable(node, "Plain", "pk:S");
    await createTable(node, "Ordered", "pk:S sk:S");
  });

  for (const [rule, cases] of Object.entries(CASES)) {
    it(rule, async () => {
      for (const [operation, input, message] of cases) {
        const table =
          operation.startsWith("Batch") || operation === "ListTables" ? {} : { TableName: "Plain" };
        const error = await node.error(operation, { ...table, ...input });
        expect({ operation, input, message: error.message }).toEqual({ operation, input, message });
      }
    });
  }
});
