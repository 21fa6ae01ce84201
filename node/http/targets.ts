/**
 * From the `X-Amz-Target` header to the operation it asks for: one look-up per request. Only what the database answers is
 * in the table, so an operation that is not built yet is unknown, as the service says it, but with a message.
 */
import { operationNamed } from "../../database/operations/index.js";
import type { RequestMetrics, RequestRecorder } from "../metrics/request-metrics.js";

const API_VERSION = "20120810";
const DATABASE_PREFIX = `DynamoDB_${API_VERSION}.`;

/** Operations of DynamoDB that Covey does not have. A test compares them with docs/compatibility.md. */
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
  "UpdateContinuousBackups",
  "UpdateContributorInsights",
  "UpdateGlobalTable",
  "UpdateGlobalTableSettings",
  "UpdateKinesisStreamingDestination",
  "UpdateTableReplicaAutoScaling",
]);

/** The name under which requests are counted that ask for no operation. */
const UNKNOWN = "unknown";

export interface Target {
  readonly operation: string;
  readonly hasResponseBody: boolean;
  readonly recorder: RequestRecorder;
}

export class Targets {
  readonly #byHeader = new Map<string, Target>();
  readonly unknown: RequestRecorder;

  constructor(operations: ReadonlySet<string>, metrics: RequestMetrics) {
    for (const operation of operations) {
      const { api, hasResponseBody } = operationNamed(operation)!;
      this.#byHeader.set(`${api}_${API_VERSION}.${operation}`, {
        operation,
        hasResponseBody,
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
