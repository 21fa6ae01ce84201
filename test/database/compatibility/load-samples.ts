/** The samples of restores and imports; see samples.ts. */
import { bulkRequest } from "../../support/bulk-loads.js";
import { runThrough, runUntil } from "../../support/run-clock.js";
import type { SingleNode } from "../../support/single-node.js";
import { createTable, globalIndex, tableRequest } from "../../support/tables.js";
import { vectorIndex } from "../../support/vectors.js";

type Samples = readonly (readonly [operation: string, request: Record<string, unknown>])[];

const TableName = "Source";
const ProvisionedThroughput = { ReadCapacityUnits: 5, WriteCapacityUnits: 6 };
const OnDemandThroughput = { MaxReadRequestUnits: 7, MaxWriteRequestUnits: 8 };
const SSESpecification = { Enabled: true, SSEType: "KMS", KMSMasterKeyId: "key" };
const INDEX = "global g:N - x";
const ON_DEMAND_INDEXES = [{ ...globalIndex(INDEX).index, OnDemandThroughput }];
const PROVISIONED_INDEXES = [{ ...globalIndex(INDEX).index, ProvisionedThroughput }];
export const VECTOR_INDEX = {
  ...vectorIndex("near", "COSINE"),
  SearchSchema: [{ AttributeName: "p", SearchSchemaElementType: "INLINE_FILTER" }],
  Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["x"] },
};

/** Starts the node's jobs, and adds a table with every kind of index, point-in-time recovery and a backup. */
export async function addRestoreSource(node: SingleNode): Promise<SingleNode> {
  const { archiver, backups } = node.database.backup;
  const indexes = { localIndexes: ["local l:N x"], globalIndexes: [INDEX] };
  await createTable(node, TableName, "p:S s:N", { ...indexes, request: { VectorIndexes: [VECTOR_INDEX] } });
  node.database.start();
  await archiver.setRecovery(TableName, 35, {});
  await runThrough(
    node.clock,
    node.run("CreateBackup", { TableName, BackupName: "kept" }, { operationId: "kept" }),
  );
  await runUntil(node.clock, () => backups.unfinished().length === 0);
  return node;
}

/** `node` comes from `addRestoreSource`. Stops it. */
export async function restoreSamples(node: SingleNode): Promise<Samples> {
  const [{ BackupArn, TableArn: SourceTableArn }] = (await node.run("ListBackups", { TableName }))
    .BackupSummaries;
  const RestoreDateTime = node.database.backup.archives.end;
  await node.database.stop();
  const onDemand = {
    TargetTableName: "New",
    GlobalSecondaryIndexOverride: ON_DEMAND_INDEXES,
    LocalSecondaryIndexOverride: [globalIndex("local p:S l:N x").index],
    OnDemandThroughputOverride: OnDemandThroughput,
    VectorIndexOverride: [VECTOR_INDEX],
    SSESpecificationOverride: SSESpecification,
  };
  const provisioned = {
    TargetTableName: "New",
    VectorIndexOverride: [],
    BillingModeOverride: "PROVISIONED",
    GlobalSecondaryIndexOverride: PROVISIONED_INDEXES,
    ProvisionedThroughputOverride: ProvisionedThroughput,
  };
  return [
    ["RestoreTableFromBackup", { BackupArn, ...onDemand }],
    ["RestoreTableFromBackup", { BackupArn, ...provisioned }],
    ["RestoreTableToPointInTime", { SourceTableArn, RestoreDateTime, ...onDemand }],
    [
      "RestoreTableToPointInTime",
      { SourceTableName: TableName, UseLatestRestorableTime: true, ...provisioned },
    ],
  ];
}

/** The node must have two imports. `source` has the required members except the table. */
export async function importSamples(node: SingleNode, source: object): Promise<Samples> {
  const { ImportSummaryList, NextToken } = await node.run("ListImports", { PageSize: 1 });
  const [{ ImportArn, TableArn }] = ImportSummaryList;
  const table = (request: object) => tableRequest("New", "p:S", { globalIndexes: [INDEX], request });
  const onDemand = {
    GlobalSecondaryIndexes: ON_DEMAND_INDEXES,
    VectorIndexes: [VECTOR_INDEX],
    OnDemandThroughput,
    SSESpecification,
  };
  const provisioned = {
    BillingMode: "PROVISIONED",
    GlobalSecondaryIndexes: PROVISIONED_INDEXES,
    ProvisionedThroughput,
  };
  return [
    [
      "ImportTable",
      {
        ...source,
        ClientToken: "token",
        S3BucketSource: { S3BucketOwner: "000000000000", S3Bucket: "data", S3KeyPrefix: "in/" },
        InputFormatOptions: { Csv: { Delimiter: ";", HeaderList: ["p"] } },
        InputCompressionType: "GZIP",
        TableCreationParameters: table(onDemand),
      },
    ],
    ["ImportTable", { ...source, TableCreationParameters: table(provisioned) }],
    ["DescribeImport", { ImportArn }],
    ["ListImports", { TableArn }],
    ["ListImports", { PageSize: 1 }],
    ["ListImports", { NextToken }],
  ];
}

/** Adds two bulk loads that never begin. */
export async function startBulkLoads(node: SingleNode): Promise<SingleNode> {
  for (const table of ["Others", "Provisioned"]) await node.run("StartBulkPutItems", bulkRequest(table));
  return node;
}

export async function bulkSamples(node: SingleNode, TableName: string): Promise<Samples> {
  const {
    BulkOperationsSummaryList: [{ BulkOperationArn }],
    NextToken,
  } = await node.run("ListBulkOperations", { MaxResults: 1 });
  const { InputS3Configuration: input, OutputS3Configuration: output } = bulkRequest(TableName);
  const S3BucketOwner = "111111111111";
  return [
    [
      "StartBulkPutItems",
      {
        TableName,
        ClientToken: "token",
        MaxWriteRequestUnits: 2_000,
        PerformanceTier: "ACCELERATED",
        InputS3Configuration: { ...input, S3BucketOwner, InputCompressionType: "GZIP" },
        OutputS3Configuration: { ...output, S3BucketOwner, S3SseAlgorithm: "AES256" },
      },
    ],
    ["DescribeBulkOperation", { BulkOperationArn }],
    ["CancelBulkOperation", { BulkOperationArn }],
    ["ListBulkOperations", { MaxResults: 1 }],
    ["ListBulkOperations", { NextToken }],
  ];
}
