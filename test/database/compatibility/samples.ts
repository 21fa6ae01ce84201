/** Valid requests that together cover every supported parameter, and a helper that observes a request's effects. */
import { CoveyError } from "../../../core/errors.js";
import { fakeRegion } from "../../support/fake-region.js";
import { TABLES } from "../../support/policies.js";
import { runThrough, runUntil } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { exportSamples, startExports } from "./export-samples.js";
import { addGlobalTable, GLOBAL_SAMPLES } from "./global-samples.js";
import {
  addRestoreSource,
  bulkSamples,
  importSamples,
  restoreSamples,
  startBulkLoads,
  VECTOR_INDEX,
} from "./load-samples.js";
import { createTable, globalIndex, tableRequest } from "../../support/tables.js";
import { listOf, vectorIndex, vectorTable } from "../../support/vectors.js";

export type Json = Record<string, unknown>;
export type Sample = readonly [operation: string, request: Json];

const TableName = "Things";
const n = (value: number) => ({ N: String(value) });
const key = (s: number) => ({ p: { S: "a" }, s: n(s) });
const policy = (Action: string, Resource: string) =>
  JSON.stringify({
    Version: "2012-10-17",
    Statement: [{ Effect: "Allow", Principal: "*", Action, Resource }],
  });
const PROVISIONED = { ReadCapacityUnits: 5, WriteCapacityUnits: 6 };
const ON_DEMAND = { MaxReadRequestUnits: 7, MaxWriteRequestUnits: 8 };
const WARM = { ReadUnitsPerSecond: 13_000, WriteUnitsPerSecond: 5_000 };
const IMPORT = { S3BucketSource: { S3Bucket: "data" }, InputFormat: "CSV" };
const INSIGHTS = { TableName, ContributorInsightsAction: "ENABLE" };
const STREAM = { StreamEnabled: true, StreamViewType: "NEW_IMAGE" };

/** Returns a new node with a fixed set of tables and items. */
async function prepared(): Promise<SingleNode> {
  let count = 0;
  const newUuid = (): string => `00000000-0000-4000-8000-${String(++count).padStart(12, "0")}`;
  const node = new SingleNode({
    partitionCount: 2,
    config: { acceptKmsKeys: true, anyExportPeriod: true },
    newUuid,
    regions: { client: fakeRegion },
  });
  const request = { StreamSpecification: STREAM, Tags: [{ Key: "team", Value: "a" }] };
  const indexes = { localIndexes: ["local l:N ALL"], globalIndexes: ["global g:N - ALL"] };
  await createTable(node, TableName, "p:S s:N", { ...indexes, request });
  await createTable(node, "Others", "p:S", { request });
  await node.run("CreateTable", provisioned("Provisioned"));
  await node.run("CreateTable", vectorTable("Vectors", [vectorIndex("near", "COSINE", ["price"])]));
  await node.run("PutItem", {
    TableName: "Vectors",
    Item: { pk: { S: "a" }, v: listOf([1, 2, 3]), price: n(2) },
  });
  await node.feed();
  for (const s of [1, 2, 3]) await node.run("PutItem", { TableName, Item: { ...key(s), x: n(s), l: n(-s) } });
  for (const IndexName of [undefined, "global"])
    await node.run("UpdateContributorInsights", { ...INSIGHTS, IndexName });
  const ResourceArn = (await node.run("DescribeTable", { TableName })).Table.TableArn;
  await node.run("PutResourcePolicy", { ResourceArn, Policy: policy("dynamodb:GetItem", ResourceArn) });
  return node;
}

/** Like `prepared`, but with running jobs and two backups. Their ARNs are the same every time. */
async function preparedWithBackups(): Promise<SingleNode> {
  const node = await prepared();
  node.database.start();
  for (const table of ["Others", TableName]) {
    const request = { TableName: table, BackupName: "kept" };
    await runThrough(node.clock, node.run("CreateBackup", request, { operationId: table }));
    await runUntil(node.clock, () => node.database.backup.backups.unfinished().length === 0);
  }
  return node;
}

/** Like `prepared`, but with running jobs and point-in-time recovery. */
async function preparedWithRecovery(): Promise<SingleNode> {
  const node = await prepared();
  node.database.start();
  const { archiver, archives } = node.database.backup;
  await archiver.setRecovery(TableName, 35, {});
  await runUntil(node.clock, () => archives.windowOf(node.tables.usable(TableName)).length > 0);
  return node;
}

/** Like `prepared`, but with two imports that never begin. */
async function preparedWithImports(): Promise<SingleNode> {
  const node = await prepared();
  for (const name of ["First", "Second"])
    await node.run("ImportTable", { ...IMPORT, TableCreationParameters: tableRequest(name, "p:S") });
  return node;
}

function provisioned(name: string): Json {
  const index = { ...globalIndex("global g:N - ALL").index, ProvisionedThroughput: PROVISIONED };
  const request = { BillingMode: "PROVISIONED", ProvisionedThroughput: PROVISIONED };
  const table = tableRequest(name, "p:S", { globalIndexes: ["global g:N - ALL"], request });
  return { ...table, GlobalSecondaryIndexes: [index] };
}

export interface Outcome {
  readonly response: Json | undefined;
  readonly error: CoveyError | undefined;
  /** Everything a client can observe: the responses, the required permissions, and the resulting tables. */
  readonly observed: string;
}

/** Returns a new node on which the operation's samples are valid. */
export function nodeFor(operation: string): Promise<SingleNode> {
  if (operation.includes("Export"))
    return preparedWithRecovery().then((node) => startExports(node, TABLES + TableName));
  if (operation === "UpdateTable" || operation === "DescribeTable") return prepared().then(addGlobalTable);
  if (operation.startsWith("Restore")) return prepared().then(addRestoreSource);
  if (operation.includes("Bulk")) return prepared().then(startBulkLoads);
  if (operation.includes("Import")) return preparedWithImports();
  return operation.includes("Backup") ? preparedWithBackups() : prepared();
}

/** Runs the request on a new node. It is sent twice, so that idempotency parameters have a visible effect. */
export async function outcomeOf([operation, request]: Sample): Promise<Outcome> {
  const usesBackups = /Backup|PointInTime|Export/.test(operation);
  const node = await nodeFor(operation);
  // Restores never begin, so what a client sees does not depend on how far they get.
  node.database.backup.restores.onOwnStart = undefined;
  const needs: string[] = [];
  const send = (name: string, input: object, context = {}): Promise<Json | CoveyError> => {
    const response = node.run(name, input, context);
    return (usesBackups ? runThrough(node.clock, response) : response).catch((error: unknown) => {
      if (error instanceof CoveyError) return error;
      throw error;
    });
  };
  const first = await send(operation, request, {
    authorize: ({ action }: { action: string }) => needs.push(action),
  });
  const seen = [first, await send(operation, request)];
  await node.database.stop();
  for (const name of [TableName, "Others", "Provisioned", "New"]) {
    const described = await send("DescribeTable", { TableName: name });
    if (described instanceof CoveyError) continue;
    const ResourceArn = (described["Table"] as Json)["TableArn"];
    seen.push(described);
    for (const read of ["Scan", "DescribeTimeToLive", "ListTagsOfResource", "GetResourcePolicy"])
      seen.push(await send(read, { TableName: name, ResourceArn }));
  }
  const observed = JSON.stringify([needs, seen], (name, value: unknown) => {
    if (value instanceof CoveyError) return [value.message, value.details];
    // A new backup's ARN ends with random digits.
    if (typeof value === "string") value = value.replace(/(\/backup\/\d+)-\w+/, "$1");
    return name === "TableId" ? undefined : value;
  });
  return first instanceof CoveyError
    ? { response: undefined, error: first, observed }
    : { response: first, error: undefined, observed };
}

export async function samples(): Promise<readonly Sample[]> {
  const node = await prepared();
  const { TableArn, LatestStreamArn } = (await node.run("DescribeTable", { TableName })).Table;
  return [
    ...itemSamples(),
    ...vectorSamples(),
    ...GLOBAL_SAMPLES,
    ...(await statementSamples(node)),
    ...(await tableSamples(node, TableArn)),
    ...(await streamSamples(node, LatestStreamArn)),
    ...(await backupSamples()),
    ...(await exportSamples(await nodeFor("ListExports"), TableArn)),
    ...(await restoreSamples(await prepared().then(addRestoreSource))),
    ...(await bulkSamples(await nodeFor("ListBulkOperations"), TableName)),
    ...(await importSamples(await preparedWithImports(), IMPORT)),
  ];
}

const CAPACITY = { ReturnConsumedCapacity: "TOTAL" };
const METRICS = { ...CAPACITY, ReturnItemCollectionMetrics: "SIZE" };
const READ = { ...CAPACITY, ConsistentRead: true };
const NAMES = { ExpressionAttributeNames: { "#x": "x" } };
const VALUES = { ...NAMES, ExpressionAttributeValues: { ":v": n(2) } };
const PROJECTION = { ProjectionExpression: "#x", ...NAMES };
const ON_FAILURE = { ReturnValuesOnConditionCheckFailure: "ALL_OLD" };
/** This condition is false for the item with sort key 1. */
const CONDITION = { ConditionExpression: "#x = :v", ...VALUES, ...ON_FAILURE };
const equals = (value: object) => ({ ComparisonOperator: "EQ", AttributeValueList: [value] });

function itemSamples(): readonly Sample[] {
  const [put, keyed] = [
    { TableName, Item: key(1) },
    { TableName, Key: key(1) },
  ];
  const update = { ...keyed, UpdateExpression: "REMOVE l" };
  const writes = (operation: string, request: Json): Sample[] => [
    [operation, { ...request, ...METRICS, ReturnValues: "ALL_OLD" }],
    [operation, { ...request, ...CONDITION }],
    [operation, { ...request, Expected: { x: equals(n(1)), y: { Value: n(1) } }, ConditionalOperator: "OR" }],
    [operation, { ...request, Expected: { x: { Exists: false } } }],
  ];
  const pages = (operation: string, request: Json, filter: string): Sample[] => [
    [operation, { ...request, ...READ, Limit: 1, ExclusiveStartKey: key(1), AttributesToGet: ["x"] }],
    [operation, { ...request, IndexName: "local" }],
    [operation, { ...request, Select: "COUNT" }],
    [operation, { ...request, [filter]: { x: equals(n(1)), l: equals(n(-2)) }, ConditionalOperator: "OR" }],
  ];
  const filtered = { TableName, ...PROJECTION, ...VALUES, FilterExpression: "#x = :v" };
  const query = {
    KeyConditionExpression: "p = :p",
    ExpressionAttributeValues: { ":v": n(2), ":p": { S: "a" } },
  };
  const transaction = (action: Json): Sample => ["TransactWriteItems", { TransactItems: [action] }];
  const batchGet = (members: Json): Sample => [
    "BatchGetItem",
    { RequestItems: { [TableName]: { Keys: [key(1)], ...members } }, ...CAPACITY },
  ];
  const batchWrites = [{ PutRequest: { Item: key(4) } }, { DeleteRequest: { Key: key(1) } }];
  return [
    ["GetItem", { ...keyed, ...READ, ...PROJECTION }],
    ["GetItem", { ...keyed, AttributesToGet: ["x"] }],
    ...writes("PutItem", put),
    ...writes("DeleteItem", keyed),
    ...writes("UpdateItem", keyed),
    ["UpdateItem", update],
    ["UpdateItem", { ...keyed, AttributeUpdates: { x: { Action: "ADD", Value: n(5) } } }],
    ...pages("Query", { TableName, KeyConditions: { p: equals({ S: "a" }) } }, "QueryFilter"),
    ["Query", { TableName, KeyConditions: { p: equals({ S: "a" }) }, ScanIndexForward: false }],
    ["Query", { ...filtered, ...query }],
    ...pages("Scan", { TableName }, "ScanFilter"),
    ["Scan", filtered],
    ["Scan", { TableName, Segment: 0, TotalSegments: 2 }],
    batchGet({ ...PROJECTION, ConsistentRead: true }),
    batchGet({ AttributesToGet: ["x"] }),
    ["BatchWriteItem", { RequestItems: { [TableName]: batchWrites }, ...METRICS }],
    ["TransactGetItems", { TransactItems: [{ Get: { ...keyed, ...PROJECTION } }], ...CAPACITY }],
    ["TransactWriteItems", { TransactItems: [{ Update: update }], ...METRICS, ClientRequestToken: "once" }],
    transaction({ ConditionCheck: { ...keyed, ...CONDITION } }),
    transaction({ Put: { ...put, ...CONDITION } }),
    transaction({ Delete: { ...keyed, ...CONDITION } }),
    transaction({ Update: { ...update, ...CONDITION } }),
  ];
}

function vectorSamples(): readonly Sample[] {
  const near = { TableName: "Vectors", IndexName: "near", SearchVector: listOf([1, 0, 0]).L, TopK: 100 };
  return [
    [
      "SearchVectors",
      { ...near, ...CAPACITY, ...PROJECTION, ...VALUES, SearchConditionExpression: "price = :v" },
    ],
    ["CreateTable", { ...tableRequest("New", "p:S"), VectorIndexes: [VECTOR_INDEX] }],
    ["UpdateTable", { TableName, VectorIndexUpdates: [{ Create: VECTOR_INDEX }] }],
    ["UpdateTable", { TableName: "Vectors", VectorIndexUpdates: [{ Delete: { IndexName: "near" } }] }],
  ];
}

async function statementSamples(node: SingleNode): Promise<readonly Sample[]> {
  const page = { Statement: "SELECT * FROM Things", Limit: 1 };
  const { NextToken } = await node.run("ExecuteStatement", page);
  const get = { Statement: "SELECT * FROM Things WHERE p = 'a' AND s = ?", Parameters: [n(1)] };
  const add = { Statement: "UPDATE Things SET x = x + 1 WHERE p = 'a' AND s = ?", Parameters: [n(1)] };
  const failing = { Statement: "DELETE FROM Things WHERE p = 'a' AND s = 1 AND x = 2", ...ON_FAILURE };
  return [
    ["ExecuteStatement", { ...page, NextToken }],
    ["ExecuteStatement", { ...get, ...READ }],
    ["ExecuteStatement", failing],
    ["BatchExecuteStatement", { Statements: [{ ...get, ConsistentRead: true }], ...CAPACITY }],
    ["BatchExecuteStatement", { Statements: [failing] }],
    ["ExecuteTransaction", { TransactStatements: [add], ...CAPACITY, ClientRequestToken: "once" }],
    ["ExecuteTransaction", { TransactStatements: [failing] }],
  ];
}

async function tableSamples(node: SingleNode, ResourceArn: string): Promise<readonly Sample[]> {
  const { RevisionId: ExpectedRevisionId } = await node.run("GetResourcePolicy", { ResourceArn });
  const Tags = [{ Key: "team", Value: "b" }];
  const settings = {
    OnDemandThroughput: ON_DEMAND,
    WarmThroughput: WARM,
    SSESpecification: { Enabled: true, SSEType: "KMS", KMSMasterKeyId: "alias/mine" },
    TableClass: "STANDARD_INFREQUENT_ACCESS",
    DeletionProtectionEnabled: true,
  };
  const { index } = globalIndex("added h:N - x");
  const table = tableRequest("New", "p:S s:N", {
    localIndexes: ["local l:N x"],
    globalIndexes: ["added h:N - x"],
  });
  const indexUpdates = (name: string, throughput: Json): Sample[] => [
    [
      "UpdateTable",
      {
        TableName: name,
        AttributeDefinitions: [{ AttributeName: "h", AttributeType: "N" }],
        GlobalSecondaryIndexUpdates: [{ Create: { ...index, ...throughput } }],
      },
    ],
    [
      "UpdateTable",
      { TableName: name, GlobalSecondaryIndexUpdates: [{ Update: { IndexName: "global", ...throughput } }] },
    ],
  ];
  const ProvisionedThroughput = { ReadCapacityUnits: 20, WriteCapacityUnits: 30 };
  const Policy = policy("dynamodb:*", ResourceArn);
  return [
    [
      "CreateTable",
      {
        ...table,
        ...settings,
        GlobalSecondaryIndexes: [{ ...index, OnDemandThroughput: ON_DEMAND, WarmThroughput: WARM }],
        StreamSpecification: STREAM,
        Tags,
        ResourcePolicy: policy("dynamodb:*", ResourceArn.replace(TableName, "New")),
      },
    ],
    ["CreateTable", provisioned("New")],
    ["UpdateTable", { TableName, ...settings }],
    ["UpdateTable", { TableName: "Provisioned", StreamSpecification: STREAM }],
    ["UpdateTable", { TableName: "Others", BillingMode: "PROVISIONED", ProvisionedThroughput }],
    ...indexUpdates(TableName, { OnDemandThroughput: ON_DEMAND, WarmThroughput: WARM }),
    ...indexUpdates("Provisioned", { ProvisionedThroughput }),
    ["UpdateTable", { TableName, GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: "global" } }] }],
    ["DeleteTable", { TableName }],
    ["DescribeTable", { TableName }],
    ["DescribeContinuousBackups", { TableName }],
    ["DescribeContributorInsights", { TableName, IndexName: "global" }],
    ["ListContributorInsights", { TableName, MaxResults: 1 }],
    ["ListContributorInsights", { NextToken: `${TableName},` }],
    [
      "UpdateContributorInsights",
      { ...INSIGHTS, IndexName: "global", ContributorInsightsMode: "THROTTLED_KEYS" },
    ],
    ["DescribeKinesisStreamingDestination", { TableName }],
    ["DescribeTableReplicaAutoScaling", { TableName }],
    ["DescribeGlobalTable", { GlobalTableName: TableName }],
    ["DescribeGlobalTableSettings", { GlobalTableName: TableName }],
    ["ListGlobalTables", { ExclusiveStartGlobalTableName: TableName, Limit: 5, RegionName: "eu-west-1" }],
    ["DescribeTimeToLive", { TableName }],
    ["UpdateTimeToLive", { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: "t" } }],
    ["ListTables", { ExclusiveStartTableName: "Others", Limit: 1 }],
    ["TagResource", { ResourceArn, Tags }],
    ["UntagResource", { ResourceArn, TagKeys: ["team"] }],
    ["ListTagsOfResource", { ResourceArn }],
    ["GetResourcePolicy", { ResourceArn }],
    ["PutResourcePolicy", { ResourceArn, Policy, ExpectedRevisionId, ConfirmRemoveSelfResourceAccess: true }],
    ["DeleteResourcePolicy", { ResourceArn, ExpectedRevisionId }],
  ];
}

async function backupSamples(): Promise<readonly Sample[]> {
  const node = await preparedWithBackups();
  const [{ BackupArn, BackupCreationDateTime: time }] = (await node.run("ListBackups", {})).BackupSummaries;
  await node.database.stop();
  const PointInTimeRecoverySpecification = { PointInTimeRecoveryEnabled: true, RecoveryPeriodInDays: 7 };
  return [
    ["UpdateContinuousBackups", { TableName, PointInTimeRecoverySpecification }],
    ["CreateBackup", { TableName, BackupName: "new" }],
    ["DescribeBackup", { BackupArn }],
    ["DeleteBackup", { BackupArn }],
    ["ListBackups", { TableName }],
    ["ListBackups", { Limit: 1 }],
    ["ListBackups", { TimeRangeLowerBound: time }],
    ["ListBackups", { TimeRangeUpperBound: time }],
    ["ListBackups", { ExclusiveStartBackupArn: BackupArn }],
    ["ListBackups", { BackupType: "SYSTEM" }],
  ];
}

async function streamSamples(node: SingleNode, StreamArn: string): Promise<readonly Sample[]> {
  const { Shards } = (await node.run("DescribeStream", { StreamArn })).StreamDescription;
  const [{ StreamArn: ExclusiveStartStreamArn }] = (await node.run("ListStreams", {})).Streams;
  for (const { ShardId } of Shards) {
    const shard = { StreamArn, ShardId };
    const { ShardIterator } = await node.run("GetShardIterator", {
      ...shard,
      ShardIteratorType: "TRIM_HORIZON",
    });
    const [, record] = (await node.run("GetRecords", { ShardIterator })).Records;
    if (record === undefined) continue;
    const { SequenceNumber } = record.dynamodb;
    return [
      ["ListStreams", { TableName }],
      ["ListStreams", { Limit: 1 }],
      ["ListStreams", { ExclusiveStartStreamArn }],
      ["DescribeStream", { StreamArn, Limit: 1 }],
      ["DescribeStream", { StreamArn, ExclusiveStartShardId: ShardId }],
      ["DescribeStream", { StreamArn, ShardFilter: { Type: "CHILD_SHARDS", ShardId } }],
      ["GetShardIterator", { ...shard, ShardIteratorType: "AT_SEQUENCE_NUMBER", SequenceNumber }],
      ["GetRecords", { ShardIterator, Limit: 1 }],
    ];
  }
  throw new Error("the stream has no records");
}
