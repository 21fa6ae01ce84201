/** The valid requests that the fuzzer mutates. */
import { tableRequest } from "../../support/tables.js";

const KEY = { pk: { S: "a" }, sk: { N: "1" } };
const ITEM = {
  ...KEY,
  v: { N: "1.5" },
  m: { M: { l: { L: [{ S: "x" }, { NULL: true }] } } },
  s: { SS: ["x", "y"] },
};
const VALUES = { ":n": { N: "1" }, ":s": { SS: ["y"] } };
export const TableName = "Fuzzed";
/** The timestamp is the tests' start time. */
const STREAM_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/Fuzzed/stream/2026-11-22T00:00:00.000";
const SHARD_ID = `shardId-${String(Date.UTC(2026, 10, 22)).padStart(20, "0")}-00000000`;

/** One valid request of each kind, used as seeds for mutation. */
export const VALID: readonly (readonly [operation: string, input: object])[] = [
  ["PutItem", { TableName, Item: ITEM, ReturnValues: "ALL_OLD", ReturnConsumedCapacity: "INDEXES" }],
  [
    "PutItem",
    {
      TableName,
      Item: ITEM,
      Expected: { v: { ComparisonOperator: "GE", AttributeValueList: [{ N: "0" }] } },
    },
  ],
  [
    "GetItem",
    { TableName, Key: KEY, ProjectionExpression: "m.l[0], #s", ExpressionAttributeNames: { "#s": "s" } },
  ],
  ["GetItem", { TableName, Key: KEY, AttributesToGet: ["v"], ConsistentRead: true }],
  [
    "UpdateItem",
    {
      TableName,
      Key: KEY,
      UpdateExpression: "SET v = if_not_exists(v, :n) + :n, m.l[1] = :n REMOVE m.k DELETE s :s",
      ConditionExpression: "attribute_exists(pk) AND NOT contains(s, :n) OR size(m) IN (:n)",
      ExpressionAttributeValues: VALUES,
      ReturnValues: "UPDATED_NEW",
      ReturnItemCollectionMetrics: "SIZE",
    },
  ],
  ["UpdateItem", { TableName, Key: KEY, AttributeUpdates: { v: { Action: "ADD", Value: { N: "1" } } } }],
  [
    "DeleteItem",
    {
      TableName,
      Key: KEY,
      ConditionExpression: "v BETWEEN :n AND :n",
      ExpressionAttributeValues: { ":n": { N: "1" } },
      ReturnValuesOnConditionCheckFailure: "ALL_OLD",
    },
  ],
  [
    "Query",
    {
      TableName,
      IndexName: "byV",
      KeyConditionExpression: "pk = :p AND v > :n",
      FilterExpression: "size(s) > :n",
      ExpressionAttributeValues: { ":p": { S: "a" }, ":n": { N: "0" } },
      Limit: 2,
      ScanIndexForward: false,
      Select: "ALL_ATTRIBUTES",
      ExclusiveStartKey: { ...KEY, v: { N: "1.5" } },
    },
  ],
  [
    "Query",
    {
      TableName,
      KeyConditions: { pk: { ComparisonOperator: "EQ", AttributeValueList: [{ S: "a" }] } },
      QueryFilter: { v: { ComparisonOperator: "NOT_NULL" } },
      ConditionalOperator: "OR",
      ReturnConsumedCapacity: "TOTAL",
    },
  ],
  ["Scan", { TableName, Segment: 1, TotalSegments: 3, Limit: 5, ExclusiveStartKey: KEY, Select: "COUNT" }],
  ["Scan", { TableName, IndexName: "byV", ScanFilter: { v: { ComparisonOperator: "NULL" } } }],
  ["BatchGetItem", { RequestItems: { [TableName]: { Keys: [KEY], AttributesToGet: ["v"] } } }],
  [
    "BatchWriteItem",
    {
      RequestItems: {
        [TableName]: [{ PutRequest: { Item: ITEM } }, { DeleteRequest: { Key: { ...KEY, sk: { N: "2" } } } }],
      },
      ReturnItemCollectionMetrics: "SIZE",
    },
  ],
  ["CreateTable", tableRequest("Made", "pk:S sk:N", { localIndexes: ["byV v:N a,b"] })],
  [
    "CreateTable",
    {
      ...tableRequest("Other", "pk:B"),
      BillingMode: "PROVISIONED",
      ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 },
      Tags: [{ Key: "k", Value: "v" }],
    },
  ],
  ["UpdateTable", { TableName: "Other", BillingMode: "PAY_PER_REQUEST", DeletionProtectionEnabled: true }],
  ["DescribeTable", { TableName }],
  ["DeleteTable", { TableName: "Made" }],
  ["ListTables", { Limit: 1, ExclusiveStartTableName: "A" }],
  [
    "TagResource",
    { ResourceArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Other", Tags: [{ Key: "k", Value: "v" }] },
  ],
  ["UntagResource", { ResourceArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Other", TagKeys: ["k"] }],
  ["ListTagsOfResource", { ResourceArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Other" }],
  ["PutResourcePolicy", { ResourceArn: STREAM_ARN, Policy: "{}", ConfirmRemoveSelfResourceAccess: true }],
  ["GetResourcePolicy", { ResourceArn: STREAM_ARN }],
  ["DeleteResourcePolicy", { ResourceArn: STREAM_ARN, ExpectedRevisionId: "1" }],
  ["UpdateTimeToLive", { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" } }],
  ["DescribeTimeToLive", { TableName }],
  ["ListStreams", { TableName, Limit: 10, ExclusiveStartStreamArn: STREAM_ARN }],
  [
    "DescribeStream",
    { StreamArn: STREAM_ARN, Limit: 10, ShardFilter: { Type: "CHILD_SHARDS", ShardId: SHARD_ID } },
  ],
  [
    "GetShardIterator",
    {
      StreamArn: STREAM_ARN,
      ShardId: SHARD_ID,
      ShardIteratorType: "AFTER_SEQUENCE_NUMBER",
      SequenceNumber: `1${"0".repeat(28)}`,
    },
  ],
  [
    "GetShardIterator",
    { StreamArn: STREAM_ARN, ShardId: SHARD_ID, ShardIteratorType: "AT_TIMESTAMP", Timestamp: 1.5 },
  ],
  ["GetRecords", { ShardIterator: `${STREAM_ARN}|1|${Buffer.alloc(22).toString("base64url")}`, Limit: 10 }],
  ["DescribeContinuousBackups", { TableName }],
  ["ListBackups", { TableName, Limit: 5, TimeRangeLowerBound: 1.5, BackupType: "ALL" }],
];
