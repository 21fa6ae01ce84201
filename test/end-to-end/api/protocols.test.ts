/**
 * Sends the same valid and invalid requests to one node over HTTP, unary gRPC and the gRPC pipeline. Responses, error
 * codes and messages must match. Each transport uses its own table, so only the table name may differ. Empty lists and
 * maps are dropped before comparing, because protobuf cannot distinguish them from absent ones.
 */
import { Client, credentials, type ServiceError } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { errorFromMessage, errorFromStatus } from "../../../client/errors.js";
import { CoveyError } from "../../../core/errors.js";
import { conversionOf } from "../../../node/grpc/conversions.js";
import { databaseMethods, type Method, type UnaryOperation } from "../../../proto/services.js";
import { callUnary, collectFrames, openPipeline, type PipelineClient } from "../../node/grpc/grpc-fixture.js";
import { signedRequest } from "../../node/http/endpoint.js";
import { allow, policy, TABLES } from "../../support/policies.js";
import { tableRequest } from "../../support/tables.js";
import { useNodes } from "../support/use-nodes.js";

/** Placeholder for the table name. */
const T = "TABLE";

type Json = Record<string, unknown>;
type Send = (operation: UnaryOperation, input: Json) => Promise<unknown>;

const Key = { pk: { S: "a" }, sk: { N: "1" } };
const Item = {
  ...Key,
  v: { N: "-1.50" },
  b: { B: "AAH/" },
  yes: { BOOL: false },
  none: { NULL: true },
  m: { M: { l: { L: [{ S: "" }, { M: {} }, { L: [] }] } } },
  ss: { SS: ["b", "a"] },
  ns: { NS: ["1", "2e1"] },
  bs: { BS: ["AA==", "AQ=="] },
};
const all = { ReturnConsumedCapacity: "INDEXES", ReturnItemCollectionMetrics: "SIZE" };

const BOOKS = { TableName: `${T}.books` };
const vector = [{ N: "0.6" }, { N: "0.8" }];
const search = { ...BOOKS, IndexName: "Similar", SearchVector: vector.toReversed(), TopK: 1 };
const similar = {
  IndexName: "Similar",
  VectorAttribute: { AttributeName: "vector" },
  SearchSchema: [{ AttributeName: "sk", SearchSchemaElementType: "INLINE_FILTER" }],
  Projection: { ProjectionType: "ALL" },
  Dimensions: 2,
  DistanceFunction: "DOT_PRODUCT",
};

const REQUESTS: readonly (readonly [operation: UnaryOperation, input: Json])[] = [
  ["DescribeTable", { TableName: T }],
  ["DescribeTable", { TableName: `${T}.not` }],
  ["PutItem", { TableName: T, Item, ReturnValues: "ALL_OLD", ...all }],
  ["PutItem", { TableName: T, Item: { ...Item, v: { N: "2" } }, ReturnValues: "ALL_OLD", ...all }],
  ["PutItem", { TableName: T, Item: { pk: { S: "" }, sk: { N: "1" } } }],
  ["PutItem", { TableName: T, Item: { pk: { S: "a" }, sk: { S: "1" } } }],
  ["PutItem", { TableName: T, Item: { ...Key, n: { N: "1e200" } } }],
  ["PutItem", { TableName: T, Item: { ...Key, n: { N: "x" } } }],
  ["PutItem", { TableName: T, Item: { ...Key, s: { SS: ["a", "a"] } } }],
  ["PutItem", { TableName: T, Item: { ...Key, s: { NS: [] } } }],
  ["PutItem", { TableName: T, Item: { ...Key, big: { S: "x".repeat(409_600) } } }],
  ["PutItem", { TableName: T, Item, ReturnValues: "ALL_NEW" }],
  [
    "PutItem",
    {
      TableName: T,
      Item,
      ConditionExpression: "attribute_not_exists(pk)",
      ReturnValuesOnConditionCheckFailure: "ALL_OLD",
    },
  ],
  ["PutItem", { TableName: T, Item, ConditionExpression: "size(v) > :n" }],
  ["PutItem", { TableName: T, Item, ConditionExpression: "and = or" }],
  ["GetItem", { TableName: T, Key, ConsistentRead: true, ...{ ReturnConsumedCapacity: "TOTAL" } }],
  [
    "GetItem",
    { TableName: T, Key, ProjectionExpression: "m.l[1], #v", ExpressionAttributeNames: { "#v": "v" } },
  ],
  ["GetItem", { TableName: T, Key: { pk: { S: "a" } } }],
  ["GetItem", { TableName: T, Key, ProjectionExpression: "m, m.l" }],
  ["GetItem", { TableName: T, Key: { pk: { S: "none" }, sk: { N: "0" } } }],
  [
    "UpdateItem",
    {
      TableName: T,
      Key,
      UpdateExpression: "SET v = v + :n, m.l[9] = :s REMOVE yes ADD ns :ns DELETE ss :ss",
      ExpressionAttributeValues: {
        ":n": { N: "0.5" },
        ":s": { S: "x" },
        ":ns": { NS: ["3"] },
        ":ss": { SS: ["a"] },
      },
      ReturnValues: "ALL_NEW",
      ...all,
    },
  ],
  [
    "UpdateItem",
    {
      TableName: T,
      Key,
      UpdateExpression: "SET pk = :n",
      ExpressionAttributeValues: { ":n": { N: "0.5" } },
    },
  ],
  ["UpdateItem", { TableName: T, Key, UpdateExpression: "SET v = none.x" }],
  ["UpdateItem", { TableName: T, Key, UpdateExpression: "SET v.x = v" }],
  ["BatchWriteItem", { RequestItems: { [T]: [{ PutRequest: { Item } }, { DeleteRequest: { Key } }] } }],
  [
    "BatchWriteItem",
    {
      RequestItems: {
        [T]: Array.from({ length: 9 }, (_, i) => ({
          PutRequest: { Item: { pk: { S: "q" }, sk: { N: String(i) }, v: { N: String(-i) }, w: { S: "w" } } },
        })),
      },
      ...all,
    },
  ],
  ["BatchWriteItem", { RequestItems: { [`${T}.not`]: [{ PutRequest: { Item } }] } }],
  ["BatchGetItem", { RequestItems: { [T]: { Keys: [Key, Key] } } }],
  ["BatchGetItem", { RequestItems: { [T]: { Keys: [Key], ProjectionExpression: "v" } } }],
  [
    "Query",
    {
      TableName: T,
      IndexName: "byV",
      KeyConditionExpression: "pk = :p AND v BETWEEN :a AND :b",
      ExpressionAttributeValues: { ":p": { S: "q" }, ":a": { N: "-6" }, ":b": { N: "-2" } },
      ScanIndexForward: false,
      Limit: 3,
      Select: "ALL_ATTRIBUTES",
      ReturnConsumedCapacity: "INDEXES",
    },
  ],
  [
    "Query",
    { TableName: T, KeyConditionExpression: "pk = :p", ExpressionAttributeValues: { ":p": { S: "none" } } },
  ],
  [
    "Query",
    { TableName: T, KeyConditionExpression: "pk > :p", ExpressionAttributeValues: { ":p": { S: "q" } } },
  ],
  [
    "Query",
    { TableName: T, KeyConditionExpression: "pk = :p", ExpressionAttributeValues: { ":p": { N: "1" } } },
  ],
  ["Query", { TableName: T }],
  [
    "Query",
    {
      TableName: T,
      IndexName: "missing",
      KeyConditionExpression: "pk = :p",
      ExpressionAttributeValues: { ":p": { S: "q" } },
    },
  ],
  [
    "Scan",
    { TableName: T, Limit: 4, ExclusiveStartKey: { pk: { S: "q" }, sk: { N: "3" } }, Select: "COUNT" },
  ],
  ["Scan", { TableName: T, Segment: 5, TotalSegments: 2 }],
  ["Scan", { TableName: T, Limit: -1 }],
  ["Scan", { TableName: T, ExclusiveStartKey: { pk: { S: "q" } } }],
  ["DeleteItem", { TableName: T, Key, ReturnValues: "ALL_OLD", ...all }],
  ["DeleteItem", { TableName: T, Key, ConditionExpression: "attribute_exists(pk)" }],
  ["UpdateTable", { TableName: T, DeletionProtectionEnabled: true }],
  ["UpdateTable", { TableName: T }],
  ["DeleteTable", { TableName: T }],
  ["DeleteTable", { TableName: "a" }],
  ["DescribeTimeToLive", { TableName: T }],
  ["UpdateTimeToLive", { TableName: T, TimeToLiveSpecification: { Enabled: false, AttributeName: "ttl" } }],
  ["UpdateTimeToLive", { TableName: T }],
  [
    "TagResource",
    { ResourceArn: `arn:aws:dynamodb:us-east-1:000000000000:table/${T}`, Tags: [{ Key: "k", Value: "v" }] },
  ],
  ["ListTagsOfResource", { ResourceArn: `arn:aws:dynamodb:us-east-1:000000000000:table/${T}` }],
  ["ListTagsOfResource", { ResourceArn: "arn:aws:dynamodb:us-east-1:111111111111:table/Other" }],
  [
    "PutResourcePolicy",
    {
      ResourceArn: TABLES + T,
      Policy: policy({ ...allow("Scan"), Principal: "*" }),
      ExpectedRevisionId: "NO_POLICY",
    },
  ],
  ["GetResourcePolicy", { ResourceArn: TABLES + T }],
  ["DeleteResourcePolicy", { ResourceArn: TABLES + T, ExpectedRevisionId: "1" }],
  ["DeleteResourcePolicy", { ResourceArn: TABLES + T }],
  ["CreateTable", tableRequest(T, "pk:S") as object as Json],
  ["CreateTable", { ...tableRequest(`${T}2`, "pk:S"), BillingMode: "PROVISIONED" }],
  [
    "CreateTable",
    {
      ...tableRequest(BOOKS.TableName, "pk:S sk:N"),
      VectorIndexes: [similar],
      Tags: [{ Key: "covey:indexes", Value: "synchronous" }],
    },
  ],
  ["PutItem", { ...BOOKS, Item: { ...Key, vector: { L: vector } }, ...all }],
  ["SearchVectors", { ...search, ProjectionExpression: "pk, vector", ReturnConsumedCapacity: "TOTAL" }],
  [
    "SearchVectors",
    { ...search, SearchConditionExpression: "sk > :n", ExpressionAttributeValues: { ":n": Key.sk } },
  ],
  ["SearchVectors", { ...search, TopK: 0 }],
  ["UpdateTable", { ...BOOKS, VectorIndexUpdates: [{ Create: similar }] }],
  ["UpdateTable", { ...BOOKS, VectorIndexUpdates: [{ Delete: { IndexName: "missing" } }] }],
];

describe("HTTP, unary gRPC and streaming gRPC", () => {
  const nodes = useNodes({ count: 1 });
  let client: Client;
  let stream: PipelineClient;
  let calls = 0;
  /** The revision id of each table's policy, which error messages quote. */
  const revisions = new Map<string, string>();

  const http: Send = async (operation, input) => {
    const headers = signedRequest(operation);
    const response = await fetch(nodes().http[0]!, { method: "POST", headers, body: JSON.stringify(input) });
    // Treat an empty body as `{}`, since that is how the tag operations respond.
    const body = JSON.parse((await response.text()) || "{}") as Json;
    if (response.ok) return body;
    const { __type, message, Message, ...details } = body;
    return failure(String(__type).split("#")[1]!, message ?? Message, details);
  };

  const unary: Send = async (operation, input) => {
    const { request, response } = conversionOf(operation);
    const method = databaseMethods[operation] as unknown as Method<object, object>;
    return await callUnary(client, method, request.fromJson(input)).then(
      (result) => response.toJson(result),
      (error: ServiceError) => failureOf(errorFromStatus(error, true)),
    );
  };

  const pipeline: Send = async (operation, input) => {
    const frames = collectFrames(stream, 1);
    const id = ++calls;
    stream.write({ calls: [{ id, operation, body: Buffer.from(JSON.stringify(input)) }] });
    const [reply] = (await frames)[0]!.replies!;
    stream.removeAllListeners();
    if (reply!.error) return failureOf(errorFromMessage(reply!.error));
    return JSON.parse(Buffer.from(reply!.body!).toString());
  };

  const ways: readonly (readonly [table: string, send: Send])[] = [
    ["ViaHttp", http],
    ["ViaUnar", unary],
    ["ViaPipe", pipeline],
  ];

  beforeAll(async () => {
    client = new Client(nodes().grpc[0]!, credentials.createInsecure());
    stream = openPipeline(client);
    for (const [table] of ways) {
      await http(
        "CreateTable",
        tableRequest(table, "pk:S sk:N", { localIndexes: ["byV v:N KEYS_ONLY"] }) as object as Json,
      );
    }
  });

  afterAll(() => {
    // Ignore errors, because the node is about to stop and may reset the stream.
    stream.on("error", () => undefined);
    stream.end();
    client.close();
  });

  it.each(REQUESTS.map(([operation, input], i) => ({ i, operation, input })))(
    "return the same response to the same DynamoDB request (case $i, $operation)",
    async ({ operation, input }) => {
      const responses: unknown[] = [];
      for (const [table, send] of ways) {
        const request = JSON.parse(JSON.stringify(input).replaceAll(T, table)) as Json;
        const response = (await send(operation, request)) as Json;
        if (operation === "PutResourcePolicy") revisions.set(table, String(response["RevisionId"]));
        let result = JSON.stringify(response).replaceAll(table, T);
        if (revisions.has(table)) result = result.replaceAll(`id ${revisions.get(table)}`, "id REVISION");
        responses.push(comparable(JSON.parse(result)));
      }
      expect(responses[1]).toEqual(responses[0]);
      expect(responses[2]).toEqual(responses[0]);
    },
  );
});

function failureOf(error: unknown): object {
  if (!(error instanceof CoveyError)) throw error;
  return failure(error.code, error.message, error.details);
}

function failure(code: string, message: unknown, details: object = {}): object {
  return { code, message, ...details };
}

const OWN = new Set([
  "TableId",
  "RevisionId",
  "CreationDateTime",
  "LastUpdateToPayPerRequestDateTime",
  // The typed messages omit this field. It is always 0, because decreases are not limited.
  "NumberOfDecreasesToday",
]);

/** Strips empty values and fields that are allowed to differ. */
function comparable(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(comparable);
  const members = Object.entries(value)
    .filter(([name]) => !OWN.has(name))
    .map(([name, member]) => [name, comparable(member)] as const)
    .filter(
      ([, member]) => !(typeof member === "object" && member !== null && Object.keys(member).length === 0),
    );
  return Object.fromEntries(members);
}
