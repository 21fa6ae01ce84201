/** The samples of exports; see samples.ts. */
import { runThrough } from "../../support/run-clock.js";
import type { SingleNode } from "../../support/single-node.js";

type Samples = readonly (readonly [operation: string, request: Record<string, unknown>])[];

/** Creates two exports of a table with point-in-time recovery. No export of this node ever begins. */
export async function startExports(node: SingleNode, TableArn: string): Promise<SingleNode> {
  node.database.backup.exports.onOwnStart = undefined;
  for (const S3Bucket of ["first", "second"])
    await runThrough(node.clock, node.run("ExportTableToPointInTime", { TableArn, S3Bucket }));
  return node;
}

/** `node` comes from `startExports`. Stops it. */
export async function exportSamples(node: SingleNode, TableArn: string): Promise<Samples> {
  const { ExportSummaries, NextToken } = await node.run("ListExports", { MaxResults: 1 });
  const second = node.database.backup.archives.end;
  await node.database.stop();
  const request = { TableArn, S3Bucket: "data" };
  const target = { S3BucketOwner: "000000000000", S3Prefix: "out", S3SseAlgorithm: "AES256" };
  const IncrementalExportSpecification = {
    ExportFromTime: second,
    ExportToTime: second,
    ExportViewType: "NEW_IMAGE",
  };
  return [
    [
      "ExportTableToPointInTime",
      { ...request, ...target, ExportTime: second, ExportFormat: "ION", ClientToken: "token" },
    ],
    [
      "ExportTableToPointInTime",
      { ...request, ExportType: "INCREMENTAL_EXPORT", IncrementalExportSpecification },
    ],
    ["DescribeExport", { ExportArn: ExportSummaries[0].ExportArn }],
    ["ListExports", { TableArn, MaxResults: 1 }],
    ["ListExports", { NextToken }],
  ];
}
