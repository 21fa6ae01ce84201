/**
 * The client's methods for backups, against a database in virtual time. Every request and response also goes through the
 * typed gRPC messages, which must not lose any member.
 */
import { expect, it, onTestFinished } from "vitest";
import { CoveyClient, WaiterFailedError } from "../../client/index.js";
import { conversionOf } from "../../node/grpc/conversions.js";
import type { Field } from "../../node/grpc/fields.js";
import type { UnaryOperation } from "../../proto/services.js";
import { BackupNode, TableName as tableName } from "../database/operations/backups/backup-node.js";
import { nodeView, startFixture } from "../node/grpc/grpc-fixture.js";
import { runFor } from "../support/run-clock.js";

const FOREVER = { timeoutMs: Infinity };

/** Protobuf cannot tell an empty list from an absent one, and keeps times to the millisecond. */
function comparable(json: unknown): unknown {
  return JSON.parse(JSON.stringify(json), (name, value: unknown) => {
    if (typeof value === "number") return Math.round(value * 1_000);
    return Array.isArray(value) && value.length === 0 && !name.endsWith("Override") ? undefined : value;
  });
}

it("backs up, restores, exports and imports a table", async () => {
  const node = await BackupNode.start();
  await node.put("a");
  const server = await startFixture({ nodeId: "a", shutdownGraceMs: 50 });
  const partitions = [0, 1].map(() => ({ replicas: ["a"], leader: "a" }));
  server.cluster.topologyView = {
    clusterId: "c1",
    epoch: 1,
    nodes: [nodeView("a", server.address)],
    partitions,
  };
  const carried: [Field<object>, unknown][] = [];
  server.database.respond = async ({ operation, input }) => {
    const output = await node.run(operation, input);
    const { request, response } = conversionOf(operation as UnaryOperation);
    carried.push([request, input], [response, output]);
    await runFor(node.clock, 5_000);
    return output;
  };
  const client = new CoveyClient({
    endpoints: [server.address],
    attemptTimeoutMs: 60_000,
    requestTimeoutMs: 120_000,
  });
  onTestFinished(async () => {
    client.close();
    await server.stop();
  });
  const idsIn = async (name: string) =>
    (await client.scan({ tableName: name })).items!.map(({ id }) => id).sort();

  const pointInTimeRecoverySpecification = { pointInTimeRecoveryEnabled: true, recoveryPeriodInDays: 7 };
  await client.updateContinuousBackups({ tableName, pointInTimeRecoverySpecification });
  const { backupArn } = (await client.createBackup({ tableName, backupName: "first" })).backupDetails;
  const { backupDescription } = await client.waitUntilBackupAvailable({ backupArn }, FOREVER);
  const { tableArn, keySchema } = backupDescription.sourceTableDetails;
  await node.put("b");
  expect((await client.listBackups({ backupType: "ALL" })).backupSummaries).toMatchObject([
    { backupArn, tableName },
  ]);
  await client.restoreTableFromBackup({
    backupArn,
    targetTableName: "Then",
    globalSecondaryIndexOverride: [],
  });
  const { table } = await client.waitUntilTableRestored({ tableName: "Then" }, FOREVER);
  expect(await idsIn("Then")).toEqual(["a"]);
  await client.deleteBackup({ backupArn });

  const { continuousBackupsDescription: recovery } = await client.describeContinuousBackups({ tableName });
  const restoreDateTime = recovery.pointInTimeRecoveryDescription.latestRestorableDateTime!;
  await client.restoreTableToPointInTime({
    sourceTableName: tableName,
    targetTableName: "Now",
    restoreDateTime,
  });
  await client.waitUntilTableRestored({ tableName: "Now" }, FOREVER);
  expect(await idsIn("Now")).toEqual(["a", "b"]);

  const started = await client.exportTableToPointInTime({
    tableArn,
    s3Bucket: "out",
    exportTime: restoreDateTime,
  });
  const { exportArn } = started.exportDescription;
  const { exportDescription } = await client.waitUntilExportCompleted({ exportArn }, FOREVER);
  expect(exportDescription).toMatchObject({
    itemCount: 2,
    exportTime: restoreDateTime,
    endTime: expect.any(Date),
  });
  expect((await client.listExports()).exportSummaries).toMatchObject([{ exportArn }]);

  const importAs = async (name: string, inputCompressionType: "GZIP" | "ZSTD") => {
    const { importTableDescription } = await client.importTable({
      s3BucketSource: {
        s3Bucket: "out",
        s3KeyPrefix: exportDescription.exportManifest!.replace(/[^/]+$/, "data/"),
      },
      inputFormat: "DYNAMODB_JSON",
      inputCompressionType,
      tableCreationParameters: {
        tableName: name,
        keySchema,
        attributeDefinitions: table.attributeDefinitions!,
      },
    });
    return await client.waitUntilImportCompleted({ importArn: importTableDescription.importArn }, FOREVER);
  };
  expect((await importAs("Copy", "GZIP")).importTableDescription.importedItemCount).toBe(2);
  const failure: unknown = await importAs("Broken", "ZSTD").catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(WaiterFailedError);
  expect(failure).toMatchObject({
    failureCode: expect.any(String),
    message: expect.stringContaining("is FAILED: "),
  });
  expect((await client.listImports()).importSummaryList).toHaveLength(2);

  for (const [field, json] of carried)
    expect(comparable(field.toJson(field.fromJson(json)))).toEqual(comparable(json));
});
