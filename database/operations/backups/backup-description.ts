/** Builds the BackupDetails, BackupSummary and BackupDescription of responses. */
import {
  backupArn,
  createdAtMsOf,
  type BackedUpTable,
  type BackupRecord,
  type BackupSummary,
} from "../../backup/records/backup-record.js";
import type { DatabaseConfig } from "../../database-config.js";
import { derivedDataOf, vectorIndexesOf } from "../../tables/derived-data.js";
import { describeTable, describeVectorSchema, seconds, tableArn } from "../../tables/table-description.js";

const STATUS = {
  creating: "CREATING",
  available: "AVAILABLE",
  deleting: "DELETED",
  failed: "DELETED",
} as const;

/** `clusterId` is set for the backups of other clusters. */
export type DescribedBackup = BackupSummary &
  Pick<BackupRecord, "state"> & { readonly clusterId?: string | undefined };

/** The members of a TableDescription, or of an index in one. */
type Members = Readonly<Record<string, unknown>>;

export function backupTypeOf({ origin }: BackupSummary): "USER" | "SYSTEM" {
  return origin === "user" || origin === "schedule" ? "USER" : "SYSTEM";
}

export function backupDetails(config: DatabaseConfig, backup: DescribedBackup): object {
  return {
    BackupArn: backupArn(config, backup),
    BackupName: backup.name,
    BackupSizeBytes: backup.bytes,
    BackupStatus: STATUS[backup.state],
    BackupType: backupTypeOf(backup),
    BackupCreationDateTime: seconds(createdAtMsOf(backup)),
    ...(backup.expiresAtMs !== undefined && { BackupExpiryDateTime: seconds(backup.expiresAtMs) }),
    ...(backup.clusterId !== undefined && { CoveyClusterId: backup.clusterId }),
  };
}

export function backupSummary(config: DatabaseConfig, backup: DescribedBackup): object {
  return { ...sourceNames(config, backup), ...backupDetails(config, backup) };
}

/** Without the table's `definition`, the source table is described only by its name and id. */
export function backupDescription(
  config: DatabaseConfig,
  backup: DescribedBackup,
  definition: BackedUpTable | undefined,
  itemCount = 0,
): object {
  const details = { BackupDetails: backupDetails(config, backup) };
  if (definition === undefined) return { ...details, SourceTableDetails: sourceNames(config, backup) };
  const table = describeTable(config, definition, "ACTIVE") as Members;
  const { expiry } = derivedDataOf(definition);
  const vectorIndexes = vectorIndexesOf(definition).filter(({ state }) => state !== "closing");
  return {
    ...details,
    SourceTableDetails: {
      ...sourceNames(config, backup),
      ...sharedMembers(table),
      TableSizeBytes: backup.bytes,
      TableCreationDateTime: table["CreationDateTime"],
      ItemCount: itemCount,
      BillingMode: definition.billingMode,
    },
    SourceTableFeatureDetails: {
      LocalSecondaryIndexes: indexInfos(table["LocalSecondaryIndexes"]),
      GlobalSecondaryIndexes: indexInfos(table["GlobalSecondaryIndexes"]),
      ...(vectorIndexes.length > 0 && { VectorIndexes: vectorIndexes.map(describeVectorSchema) }),
      StreamDescription: table["StreamSpecification"],
      SSEDescription: table["SSEDescription"],
      ...(expiry !== undefined &&
        expiry.state !== "closing" && {
          TimeToLiveDescription: { TimeToLiveStatus: "ENABLED", AttributeName: expiry.attribute },
        }),
    },
  };
}

function sourceNames(config: DatabaseConfig, { tableName, tableUuid }: BackupSummary): object {
  return { TableName: tableName, TableId: tableUuid, TableArn: tableArn(config, tableName) };
}

function indexInfos(indexes: unknown): object[] | undefined {
  return (indexes as readonly Members[] | undefined)
    ?.filter(({ IndexStatus }) => IndexStatus !== "DELETING")
    .map((index) => ({
      IndexName: index["IndexName"],
      Projection: index["Projection"],
      ...sharedMembers(index),
    }));
}

/** Returns the members that a table and its indexes have in common. */
function sharedMembers({ KeySchema, ProvisionedThroughput, OnDemandThroughput }: Members): object {
  const units = ProvisionedThroughput as Members | undefined;
  return {
    KeySchema,
    ProvisionedThroughput: units && {
      ReadCapacityUnits: units["ReadCapacityUnits"],
      WriteCapacityUnits: units["WriteCapacityUnits"],
    },
    OnDemandThroughput,
  };
}
