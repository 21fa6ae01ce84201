/** Describes exports in responses. */
import { exportArn, exportFileName, exportPinName, type Export } from "../../backup/records/exports.js";
import type { Services } from "../operation.js";
import { tableArn } from "../../tables/table-description.js";
import { tableNameOf } from "../../validation/table-name.js";
import { failureMembers } from "./bucket-members.js";

/** ARNs are in the region of the current request, which need not be that of the request that started the export. */
export function exportedTableArn({ state }: Export, { config }: Services): string {
  return tableArn(config, tableNameOf(state.tableArn));
}

export function exportSummary(job: Export, services: Services) {
  const ended = job.failure === undefined ? "COMPLETED" : "FAILED";
  return {
    ExportArn: exportArn(exportedTableArn(job, services), job.id),
    ExportStatus: job.endedAtMs === undefined ? "IN_PROGRESS" : ended,
    ExportType: job.state.incremental === undefined ? "FULL_EXPORT" : "INCREMENTAL_EXPORT",
  };
}

export function exportDescription(job: Export, services: Services): object {
  const { state, endedAtMs } = job;
  const { incremental } = state;
  const summary = exportSummary(job, services);
  const second = state.second ?? services.backup.archives.pinNamed(exportPinName(job.id))?.at?.second;
  return {
    ...summary,
    StartTime: job.startedAtMs / 1000,
    EndTime: endedAtMs && endedAtMs / 1000,
    TableArn: exportedTableArn(job, services),
    TableId: state.tableUuid,
    ClientToken: state.clientToken,
    S3Bucket: state.bucket,
    S3BucketOwner: state.bucketOwner,
    S3Prefix: state.prefix,
    S3SseAlgorithm: "AES256",
    ExportFormat: state.format,
    ...(incremental === undefined
      ? { ExportTime: second }
      : {
          IncrementalExportSpecification: {
            ExportFromTime: incremental.from,
            ExportToTime: second,
            ExportViewType: incremental.view,
          },
        }),
    ...failureMembers(job),
    ...(summary.ExportStatus === "COMPLETED" && {
      ExportManifest: exportFileName(job, "manifest-summary.json"),
      BilledSizeBytes: state.bytes,
      ItemCount: job.itemCount,
    }),
  };
}
