/** The requests and responses for backups, point-in-time recovery, exports and imports. Times count in whole seconds. */
import type {
  CreateTableInput,
  DescribeTimeToLiveOutput,
  GlobalIndex,
  Index,
  KeySchemaElement,
  StreamSpecification,
  VectorIndex,
} from "./requests.js";

export type BackupType = "USER" | "SYSTEM";

export interface BackupDetails {
  readonly backupArn: string;
  readonly backupName: string;
  /** A backup that could not be completed is "DELETED". */
  readonly backupStatus: "CREATING" | "AVAILABLE" | "DELETED";
  readonly backupType: BackupType;
  readonly backupSizeBytes?: number;
  readonly backupCreationDateTime: Date;
  /** Absent if the backup is kept until it is deleted. */
  readonly backupExpiryDateTime?: Date;
}

interface SourceTable {
  readonly tableName: string;
  readonly tableId: string;
  readonly tableArn: string;
}

export interface CreateBackupInput {
  readonly tableName: string;
  readonly backupName: string;
}

export interface CreateBackupOutput {
  readonly backupDetails: BackupDetails;
}

export interface BackupInput {
  readonly backupArn: string;
}

export interface BackupOutput {
  readonly backupDescription: {
    readonly backupDetails: BackupDetails;
    /** The table as it was when the backup was made. */
    readonly sourceTableDetails: SourceTable & {
      readonly keySchema: readonly KeySchemaElement[];
      readonly tableCreationDateTime: Date;
      readonly itemCount?: number;
      readonly tableSizeBytes?: number;
    };
    readonly sourceTableFeatureDetails?: Partial<DescribeTimeToLiveOutput> & {
      readonly localSecondaryIndexes?: readonly Index[];
      readonly globalSecondaryIndexes?: readonly GlobalIndex[];
      readonly vectorIndexes?: readonly VectorIndex[];
      readonly streamDescription?: StreamSpecification;
    };
  };
}

export interface ListBackupsInput {
  readonly tableName?: string;
  /** Default "USER". */
  readonly backupType?: BackupType | "ALL";
  /** Only backups made at or after this time. */
  readonly timeRangeLowerBound?: Date;
  /** Only backups made before this time. */
  readonly timeRangeUpperBound?: Date;
  readonly limit?: number;
  /** The previous page's `lastEvaluatedBackupArn`. */
  readonly exclusiveStartBackupArn?: string;
}

export interface ListBackupsOutput {
  readonly backupSummaries: readonly (BackupDetails & SourceTable)[];
  readonly lastEvaluatedBackupArn?: string;
}

export interface UpdateContinuousBackupsInput {
  readonly tableName: string;
  readonly pointInTimeRecoverySpecification: {
    readonly pointInTimeRecoveryEnabled: boolean;
    /** 1 to 35. Default 35. */
    readonly recoveryPeriodInDays?: number;
  };
}

export interface ContinuousBackupsOutput {
  readonly continuousBackupsDescription: {
    readonly continuousBackupsStatus: "ENABLED" | "DISABLED";
    readonly pointInTimeRecoveryDescription: {
      readonly pointInTimeRecoveryStatus: "ENABLED" | "DISABLED";
      readonly recoveryPeriodInDays?: number;
      /** Both times are absent until the table has been copied once. */
      readonly earliestRestorableDateTime?: Date;
      readonly latestRestorableDateTime?: Date;
    };
  };
}

interface RestoreInput {
  /** Must not exist yet. */
  readonly targetTableName: string;
  /** The indexes to keep. By default, the new table gets all. */
  readonly globalSecondaryIndexOverride?: readonly GlobalIndex[];
  readonly localSecondaryIndexOverride?: readonly Index[];
  readonly vectorIndexOverride?: readonly VectorIndex[];
  readonly billingModeOverride?: CreateTableInput["billingMode"];
  readonly provisionedThroughputOverride?: CreateTableInput["provisionedThroughput"];
}

export interface RestoreTableFromBackupInput extends RestoreInput, BackupInput {}

export type RestoreTableToPointInTimeInput = RestoreInput &
  ({ readonly sourceTableName: string } | { readonly sourceTableArn: string }) &
  ({ readonly restoreDateTime: Date } | { readonly useLatestRestorableTime: true });

export interface ExportTableInput {
  readonly tableArn: string;
  /** A bucket of the cluster's object store, other than the one with the backups. */
  readonly s3Bucket: string;
  readonly s3Prefix?: string;
  /** Default "DYNAMODB_JSON". */
  readonly exportFormat?: "DYNAMODB_JSON" | "ION";
  /** Default "FULL_EXPORT". */
  readonly exportType?: "FULL_EXPORT" | "INCREMENTAL_EXPORT";
  /** For a full export. The default is now. */
  readonly exportTime?: Date;
  readonly incrementalExportSpecification?: {
    /** Inclusive. */
    readonly exportFromTime: Date;
    /** Exclusive. */
    readonly exportToTime?: Date;
    readonly exportViewType?: "NEW_IMAGE" | "NEW_AND_OLD_IMAGES";
  };
  /** A repeated request with the same token starts no second export. */
  readonly clientToken?: string;
}

interface Job {
  readonly tableId: string;
  readonly startTime: Date;
  readonly endTime?: Date;
  readonly failureCode?: string;
  readonly failureMessage?: string;
}

export interface ExportDescription extends ExportTableInput, Job {
  readonly exportArn: string;
  readonly exportStatus: "IN_PROGRESS" | "COMPLETED" | "FAILED";
  /** The name of the object `manifest-summary.json`. */
  readonly exportManifest?: string;
  readonly itemCount?: number;
  readonly billedSizeBytes?: number;
}

export interface ExportInput {
  readonly exportArn: string;
}

export interface ExportOutput {
  readonly exportDescription: ExportDescription;
}

export interface ListExportsInput {
  readonly tableArn?: string;
  readonly maxResults?: number;
  /** The previous page's `nextToken`. */
  readonly nextToken?: string;
}

export interface ListExportsOutput {
  readonly exportSummaries: readonly Pick<ExportDescription, "exportArn" | "exportStatus" | "exportType">[];
  readonly nextToken?: string;
}

export interface ImportTableInput {
  /** All objects whose names start with the prefix are imported. */
  readonly s3BucketSource: { readonly s3Bucket: string; readonly s3KeyPrefix?: string };
  readonly inputFormat: "DYNAMODB_JSON" | "ION" | "CSV";
  /** Without `headerList`, the first line of each object is its header. */
  readonly inputFormatOptions?: {
    readonly csv?: { readonly delimiter?: string; readonly headerList?: readonly string[] };
  };
  /** Default "NONE". */
  readonly inputCompressionType?: "NONE" | "GZIP" | "ZSTD";
  readonly tableCreationParameters: Pick<
    CreateTableInput,
    | "tableName"
    | "attributeDefinitions"
    | "keySchema"
    | "globalSecondaryIndexes"
    | "vectorIndexes"
    | "billingMode"
    | "provisionedThroughput"
  >;
  /** A repeated request with the same token starts no second import. */
  readonly clientToken?: string;
}

export interface ImportTableDescription extends ImportTableInput, Job {
  readonly importArn: string;
  readonly importStatus: "IN_PROGRESS" | "COMPLETED" | "FAILED" | "CANCELLING" | "CANCELLED";
  readonly tableArn: string;
  readonly processedSizeBytes?: number;
  readonly processedItemCount: number;
  readonly importedItemCount: number;
  /** How many items were invalid and have been skipped. */
  readonly errorCount: number;
}

export interface ImportInput {
  readonly importArn: string;
}

export interface ImportOutput {
  readonly importTableDescription: ImportTableDescription;
}

export interface ListImportsInput {
  readonly tableArn?: string;
  readonly pageSize?: number;
  /** The previous page's `nextToken`. */
  readonly nextToken?: string;
}

export interface ListImportsOutput {
  readonly importSummaryList: readonly Pick<
    ImportTableDescription,
    "importArn" | "importStatus" | "tableArn" | "s3BucketSource" | "inputFormat" | "startTime" | "endTime"
  >[];
  readonly nextToken?: string;
}
