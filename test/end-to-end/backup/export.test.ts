/**
 * Goal: a full and an incremental export together reproduce a table that is in use, also if the exporting node is killed,
 * and a verification names a damaged file.
 * Method: the table has more changes than the reader keeps in memory, so it sorts them in the data directory.
 */
import { randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { DynamoDB, paginateScan } from "@aws-sdk/client-dynamodb";
import { expect, it, onTestFinished } from "vitest";
import { AdminClient } from "../../../cli/admin/admin-client.js";
import { Connection } from "../../../cli/connection.js";
import { createTable } from "../support/message-table.js";
import { QUICK_JOBS } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { enableRecovery, useBackupCluster, type Item } from "./harness.js";

const TableName = "orders";
const S3Bucket = "exports";
const cluster = useBackupCluster({ tuning: QUICK_JOBS, environment: { COVEY_ANY_EXPORT_PERIOD: "true" } });

/** The reader counts the bytes of an item before compression. Text that repeats itself is cheap to store and export. */
async function write(from: number, to: number): Promise<void> {
  for (let i = from; i < to; i++) {
    const Key = { id: { S: String(i % 150) } };
    if (i % 7 === 0) await cluster().db.deleteItem({ TableName, Key });
    else
      await cluster().db.putItem({
        TableName,
        Item: { ...Key, text: { S: randomBytes(250).toString("hex").repeat(300) } },
      });
  }
}

/** Waits for an export, and reads its records through its manifests. */
async function recordsOf(ExportArn: string | undefined): Promise<Record<string, Item>[]> {
  const { db, store } = cluster();
  const described = async () => (await db.describeExport({ ExportArn })).ExportDescription!;
  await until("the export ends", async () => (await described()).ExportStatus !== "IN_PROGRESS");
  expect(await described()).toMatchObject({ ExportStatus: "COMPLETED" });
  const read = (name: string): Buffer => readFileSync(join(store, S3Bucket, name));
  const parse = (lines: Buffer) =>
    lines
      .toString()
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
  const [summary] = parse(read((await described()).ExportManifest!));
  return parse(read(summary.manifestFilesS3Key)).flatMap(({ dataFileS3Key }) =>
    parse(gunzipSync(read(dataFileS3Key))),
  );
}

it("an export to a bucket that does not exist fails, and creates no folder", async () => {
  const { db, store } = cluster();
  await createTable(db, "unexported", { hash: "id" });
  await enableRecovery(db, "unexported");
  const { TableArn } = (await db.describeTable({ TableName: "unexported" })).Table!;
  const { ExportArn } = (await db.exportTableToPointInTime({ TableArn, S3Bucket: "none" }))
    .ExportDescription!;
  const described = async () => (await db.describeExport({ ExportArn })).ExportDescription!;
  await until("the export ends", async () => (await described()).ExportStatus !== "IN_PROGRESS");
  expect(await described()).toMatchObject({
    ExportStatus: "FAILED",
    FailureCode: "S3NoSuchBucket",
    FailureMessage: "The specified bucket does not exist",
  });
  expect(existsSync(join(store, "none"))).toBe(false);
});

it("a full plus an incremental export reproduce the table, although the node that began the export is killed", async () => {
  const { db, nodes, store } = cluster();
  mkdirSync(join(store, S3Bucket));
  await createTable(db, TableName, { hash: "id" });
  await enableRecovery(db, TableName);
  await write(0, 300);
  const request = { TableArn: (await db.describeTable({ TableName })).Table!.TableArn, S3Bucket };
  const first = new DynamoDB(nodes.sdkConfig(0));
  onTestFinished(() => first.destroy());
  const full = (await first.exportTableToPointInTime(request)).ExportDescription!;
  await nodes.kill(0);
  await write(300, 400);

  const copy = new Map((await recordsOf(full.ExportArn)).map(({ Item }) => [Item!["id"]!.S, Item]));
  const { ExportDescription: changes } = await db.exportTableToPointInTime({
    ...request,
    ExportType: "INCREMENTAL_EXPORT",
    IncrementalExportSpecification: { ExportFromTime: full.ExportTime! },
  });
  for (const { Keys, NewImage } of await recordsOf(changes!.ExportArn))
    if (NewImage === undefined) copy.delete(Keys!["id"]!.S);
    else copy.set(Keys!["id"]!.S, NewImage);
  const items = new Map<string | undefined, Item>();
  for await (const page of paginateScan({ client: db }, { TableName, ConsistentRead: true }))
    for (const item of page.Items!) items.set(item["id"]!.S, item);
  expect(copy).toEqual(items);

  const folders = [1, 2].map((i) => join(nodes.dataDirectory(i), "scratch")).filter(existsSync);
  expect(folders).not.toEqual([]);
  expect(folders.flatMap((folder) => readdirSync(folder))).toEqual([]);
});

it("backup verification passes on an intact backup, and names the damaged file after a bit is flipped", async () => {
  const { nodes, store } = cluster();
  const adminOf = (i: number) =>
    new AdminClient(nodes.admin[i]!, Connection.of({ clusterSecretFile: nodes.secretFile }, {}));
  const verify = async () => {
    let report = await adminOf(1).call("verifyBackup", { table: TableName });
    await until("the verification ends", async () => {
      report = await adminOf(2).call("verification", { id: report.id });
      return report.state !== "running";
    });
    return report;
  };
  expect(await verify()).toMatchObject({ state: "passed", problems: [] });
  const names = readdirSync(store, { recursive: true, encoding: "utf8" }).filter((name) =>
    /log\/\d+-/.test(name),
  );
  // Rounds that the kill interrupted may have left segments that nothing needs, but the last one was recorded.
  const name = names.sort().at(-1)!;
  const bytes = readFileSync(join(store, name));
  bytes[bytes.length >> 1]! ^= 1;
  writeFileSync(join(store, name), bytes);
  expect(await verify()).toMatchObject({
    state: "failed",
    problems: [expect.stringContaining(name.slice(name.indexOf("/log/")))],
  });
});
