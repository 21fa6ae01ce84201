/**
 * From the `X-Amz-Target` header to the operation it asks for: one look-up per request. Only what the database answers is
 * in the table, so an operation that is not built yet is unknown, as the service says it, but with a message.
 */
import type { RequestMetrics, RequestRecorder } from "../metrics/request-metrics.js";

const DATABASE_PREFIX = "DynamoDB_20120810.";
const STREAMS_PREFIX = "DynamoDBStreams_20120810.";
const STREAMS_OPERATIONS = new Set(["DescribeStream", "GetRecords", "GetShardIterator", "ListStreams"]);

/** Operations of DynamoDB that Covey does not answer. */
const UNSUPPORTED_OPERATIONS: ReadonlySet<string> = new Set([
  "CancelBulkOperation",
  "DescribeBulkOperation",
  "ListBulkOperations",
  "StartBulkPutItems",
  "CreateBackup",
  "CreateGlobalTable",
  "DeleteBackup",
  "DescribeBackup",
  "DescribeContributorInsights",
  "DescribeExport",
  "DescribeGlobalTable",
  "DescribeGlobalTableSettings",
  "DescribeImport",
  "DescribeKinesisStreamingDestination",
  "DescribeTableReplicaAutoScaling",
  "DisableKinesisStreamingDestination",
  "EnableKinesisStreamingDestination",
  "ExecuteTransaction",
  "ExportTableToPointInTime",
  "ImportTable",
  "ListBackups",
  "ListContributorInsights",
  "ListExports",
  "ListGlobalTables",
  "ListImports",
  "RestoreTableFromBackup",
  "RestoreTableToPointInTime",
  "SearchVectors",
  "TransactGetItems",
  "TransactWriteItems",
  "UpdateContinuousBackups",
  "UpdateContributorInsights",
  "UpdateGlobalTable",
  "UpdateGlobalTableSettings",
  "UpdateKinesisStreamingDestination",
  "UpdateTableReplicaAutoScaling",
]);

/** The name under which requests are counted that ask for no operation. */
const UNKNOWN = "unknown";

/** Their answers have no body when they succeed. */
const BODILESS_OPERATIONS = new Set(["TagResource", "UntagResource"]);

export interface Target {
  readonly operation: string;
  readonly isBodiless: boolean;
  readonly recorder: RequestRecorder;
}

export class Targets {
  readonly #byHeader = new Map<string, Target>();
  readonly unknown: RequestRecorder;

  constructor(operations: ReadonlySet<string>, metrics: RequestMetrics) {
    for (const operation of operations) {
      const prefix = STREAMS_OPERATIONS.has(operation) ? STREAMS_PREFIX : DATABASE_PREFIX;
      this.#byHeader.set(prefix + operation, {
        operation,
        isBodiless: BODILESS_OPERATIONS.has(operation),
        recorder: metrics.recorder("dynamodb", operation),
      });
    }
    this.unknown = metrics.recorder("dynamodb", UNKNOWN);
  }

  get(header: string): Target | undefined {
    return this.#byHeader.get(header);
  }
}

/** What an unknown target is told: nothing, like from the service, unless it is an operation of DynamoDB. */
export function unknownTargetMessage(header: string | undefined): string {
  if (header?.startsWith(DATABASE_PREFIX) !== true) return "";
  const operation = header.slice(DATABASE_PREFIX.length);
  return UNSUPPORTED_OPERATIONS.has(operation)
    ? `${operation} is not supported by this version of Covey`
    : "";
}
