/** The samples of restores and imports; see samples.ts. */
import type { SingleNode } from "../../support/single-node.js";
import { globalIndex, tableRequest } from "../../support/tables.js";
import { vectorIndex } from "../../support/vectors.js";

type Samples = readonly (readonly [operation: string, request: Record<string, unknown>])[];

const ProvisionedThroughput = { ReadCapacityUnits: 5, WriteCapacityUnits: 6 };
const OnDemandThroughput = { MaxReadRequestUnits: 7, MaxWriteRequestUnits: 8 };
const WarmThroughput = { ReadUnitsPerSecond: 13_000, WriteUnitsPerSecond: 5_000 };
const SSESpecification = { Enabled: true, SSEType: "KMS", KMSMasterKeyId: "key" };
const INDEX = "global g:N - x";
const ON_DEMAND_INDEXES = [{ ...globalIndex(INDEX).index, OnDemandThroughput, WarmThroughput }];
const PROVISIONED_INDEXES = [{ ...globalIndex(INDEX).index, ProvisionedThroughput }];
export const VECTOR_INDEX = {
  ...vectorIndex("near", "COSINE"),
  SearchSchema: [{ AttributeName: "p", SearchSchemaElementType: "INLINE_FILTER" }],
  Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["x"] },
};

/** The table must have a backup in the first node, and point-in-time recovery in the second. Stops both nodes. */
export async function restoreSamples(
  backedUp: SingleNode,
  recoverable: SingleNode,
  SourceTableArn: string,
): Promise<Samples> {
  const TableName = SourceTableArn.split("/")[1]!;
  const [{ BackupArn }] = (await backedUp.run("ListBackups", { TableName })).BackupSummaries;
  const RestoreDateTime = recoverable.database.backup.archives.end;
  await Promise.all([backedUp.database.stop(), recoverable.database.stop()]);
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
