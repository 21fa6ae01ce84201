import { describe, expect, it, vi } from "vitest";
import { listManifests, writeManifest } from "../../../../database/backup/records/manifests.js";
import { runFor } from "../../../support/run-clock.js";
import { createTable } from "../../../support/tables.js";
import { BackupNode, DAY_MS, signal, TableName } from "./backup-node.js";

const TABLE_ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/Orders";
const UNKNOWN_ARN = `${TABLE_ARN}/backup/01700000000000-0123abcd`;

describe("CreateBackup", () => {
  it.each([false, true])(
    "captures the writes made before it and none made after (point-in-time recovery: %s)",
    async (hasRecovery) => {
      const node = await BackupNode.start();
      if (hasRecovery) await node.enableRecovery();
      await node.put("before");
      const arn = await node.startBackup();
      await node.put("after");
      await node.run("DeleteItem", { TableName, Key: { id: { S: "before" } } });
      await node.settle();
      expect(arn).toMatch(new RegExp(`^${TABLE_ARN}/backup/\\d{14}-[0-9a-f]{8}$`));
      expect(await node.idsIn(arn)).toEqual(["before"]);
    },
  );

  it("creates one backup for all retries of a request, and another for a new request", async () => {
    const node = await BackupNode.start();
    const attempt = () => node.startBackup("same", TableName, { operationId: "one" });
    const first = attempt();
    node.clock.advance(5);
    const arns = await Promise.all([first, attempt()]);
    await node.settle();
    expect(new Set([...arns, await attempt()]).size).toBe(1);
    await node.startBackup("same", TableName, { operationId: "two" });
    expect(await node.list()).toHaveLength(2);
  });

  it("refuses a bad name, a missing table, and an object store that is unconfigured or unreachable", async () => {
    const [node, alone] = [await BackupNode.start(), await BackupNode.start({ objects: undefined })];
    const codeOf = async (on: BackupNode, more = {}) =>
      (await on.error("CreateBackup", { TableName, BackupName: "name", ...more })).code;
    expect(await codeOf(node, { BackupName: "a b c" })).toBe("ValidationException");
    expect(await codeOf(node, { TableName: "Missing" })).toBe("TableNotFoundException");
    expect(await codeOf(alone)).toBe("ContinuousBackupsUnavailableException");
    node.objects.isAway = true;
    expect(await codeOf(node)).toBe("ContinuousBackupsUnavailableException");
    expect([await node.list(), await alone.list()]).toEqual([[], []]);
  });

  it("fails, and shows as DELETED for a day, if changes it needs are discarded during an object store outage", async () => {
    const node = await BackupNode.start();
    await node.enableRecovery();
    await node.put("lost");
    const release = node.holdWrites("/log/");
    const BackupArn = await node.startBackup();
    node.objects.isAway = true;
    release();
    await runFor(node.clock, 2_000);
    await node.dropBacklog();
    node.objects.isAway = false;
    await node.settle();

    const { BackupDescription } = await node.run("DescribeBackup", { BackupArn });
    expect(BackupDescription.BackupDetails.BackupStatus).toBe("DELETED");
    expect(node.logged).toContainEqual(
      expect.objectContaining({ message: "a backup has failed", table: TableName }),
    );
    await expect(node.idsIn(BackupArn)).rejects.toMatchObject({ code: "BackupNotFoundException" });
    await node.skip(DAY_MS);
    expect(node.group.list("backup/")).toEqual([]);
  });
});

describe("DescribeBackup", () => {
  it("describes the table as it was at backup time, during the backup and after the table is deleted", async () => {
    const node = await BackupNode.start();
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "KEYS_ONLY" };
    const indexes = { localIndexes: ["local l:N ALL"], globalIndexes: ["global g:N - KEYS_ONLY"] };
    await createTable(node, "Rich", "id:S s:N", { ...indexes, request: { StreamSpecification } });
    const TimeToLiveSpecification = { Enabled: true, AttributeName: "ends" };
    await node.run("UpdateTimeToLive", { TableName: "Rich", TimeToLiveSpecification });
    await node.run("PutItem", { TableName: "Rich", Item: { id: { S: "a" }, s: { N: "1" } } });
    const { Table } = await node.run("DescribeTable", { TableName: "Rich" });
    const release = node.holdWrites("/backups/");
    const BackupArn = await node.startBackup("first", "Rich");
    const described = (BackupStatus: string, ItemCount: number) => ({
      BackupDetails: { BackupArn, BackupName: "first", BackupStatus, BackupType: "USER" },
      SourceTableDetails: {
        TableId: Table.TableId,
        TableArn: Table.TableArn,
        KeySchema: Table.KeySchema,
        TableCreationDateTime: Table.CreationDateTime,
        BillingMode: "PAY_PER_REQUEST",
        ItemCount,
      },
      SourceTableFeatureDetails: {
        LocalSecondaryIndexes: [{ IndexName: "local", Projection: { ProjectionType: "ALL" } }],
        GlobalSecondaryIndexes: [
          { IndexName: "global", KeySchema: [{ AttributeName: "g", KeyType: "HASH" }] },
        ],
        StreamDescription: StreamSpecification,
        TimeToLiveDescription: { TimeToLiveStatus: "ENABLED", AttributeName: "ends" },
      },
    });
    const describeIt = async () => (await node.run("DescribeBackup", { BackupArn })).BackupDescription;
    expect(await describeIt()).toMatchObject(described("CREATING", 0));
    release();
    await node.settle();
    await node.run("DeleteTable", { TableName: "Rich" });
    expect(await describeIt()).toMatchObject(described("AVAILABLE", 1));

    expect(node.group.list("backup/")[0]!.value.length).toBeLessThan(256);
    expect((await node.database.backup.backups.find(BackupArn, signal)).definition).not.toHaveProperty(
      "keyring",
    );
  });

  it.each(["DescribeBackup", "DeleteBackup"])(
    "%s refuses an ARN that is unknown, malformed, or names the wrong table or account",
    async (operation) => {
      const node = await BackupNode.start();
      const arn = await node.backUp();
      const codeOf = async (BackupArn: string) => (await node.error(operation, { BackupArn })).code;
      expect(await codeOf(UNKNOWN_ARN)).toBe("BackupNotFoundException");
      // Otherwise a permission for one table's backups would reach those of all tables.
      expect(await codeOf(arn.replace(TableName, "Others"))).toBe("BackupNotFoundException");
      expect(await codeOf(`${TABLE_ARN}/backup/../keys`)).toBe("ValidationException");
      expect(await codeOf(arn.replace(":000000000000:", ":111122223333:"))).toBe("AccessDeniedException");
    },
  );
});

it.each([Infinity, -1e308])(
  "a restore or export to an out-of-range timestamp (%d) is refused with SerializationException",
  async (time) => {
    const { database } = await BackupNode.start();
    for (const [operation, input] of [
      [
        "RestoreTableToPointInTime",
        { SourceTableName: TableName, TargetTableName: "New", RestoreDateTime: time },
      ],
      ["ExportTableToPointInTime", { TableArn: TableName, S3Bucket: "data", ExportTime: time }],
    ] as const)
      await expect(database.execute(operation, input, {})).rejects.toMatchObject({
        code: "SerializationException",
      });
  },
);

it("ListBackups filters by table, time and type, and can page on from a backup that was since deleted", async () => {
  const node = await BackupNode.start();
  await createTable(node, "Others", "id:S");
  for (const [name, table] of [["one"], ["two", "Others"], ["three"]]) await node.backUp(name, table);
  const names = async (filters: object) => (await node.list(filters)).map(({ BackupName }) => BackupName);
  const time = (await node.list())[1]!.BackupCreationDateTime;
  expect(await names({})).toEqual(["one", "two", "three"]);
  expect(await names({ TableName: TABLE_ARN })).toEqual(["one", "three"]);
  expect(await names({ TimeRangeLowerBound: time })).toEqual(["two", "three"]);
  expect(await names({ TimeRangeUpperBound: time })).toEqual(["one"]);
  expect(await names({ BackupType: "SYSTEM" })).toEqual([]);

  const { LastEvaluatedBackupArn: BackupArn } = await node.run("ListBackups", { Limit: 2 });
  await node.run("DeleteBackup", { BackupArn });
  expect(await node.run("ListBackups", { Limit: 1, ExclusiveStartBackupArn: BackupArn })).toEqual({
    BackupSummaries: [expect.objectContaining({ BackupName: "three", TableName, TableArn: TABLE_ARN })],
  });
});

describe("DeleteBackup", () => {
  it("is refused while the backup is being created or read", async () => {
    const node = await BackupNode.start();
    const { backups } = node.database.backup;
    const release = node.holdWrites("/backups/");
    const BackupArn = await node.startBackup();
    expect((await node.error("DeleteBackup", { BackupArn })).code).toBe("BackupInUseException");
    release();
    await node.settle();
    await node.group.compareAndSet([backups.hold(BackupArn, "restore")]);
    expect((await node.error("DeleteBackup", { BackupArn })).code).toBe("BackupInUseException");
    await node.group.compareAndSet(backups.release(BackupArn, "restore"));
    const { BackupDescription } = await node.run("DeleteBackup", { BackupArn });
    expect(BackupDescription.BackupDetails.BackupStatus).toBe("DELETED");
    expect((await node.error("DeleteBackup", { BackupArn })).code).toBe("BackupNotFoundException");
  });

  it("removes the backup's data files only after its manifest has been removed", async () => {
    const node = await BackupNode.start({ tuning: { garbagePollMs: 1_000 } });
    await node.put("a");
    const BackupArn = await node.backUp();
    const release = node.holdWrites("/deleted-backups/");
    await node.run("DeleteBackup", { BackupArn });
    await runFor(node.clock, 30_000);
    expect(await node.list()).toEqual([]);
    expect(node.objectNames("/base/")).not.toEqual([]);
    release();
    await node.until(() => node.objectNames("/base/").length === 0);
    expect([node.objectNames("/backups/"), node.group.list("backup/")]).toEqual([[], []]);
  });

  it("is not undone if a delayed write recreates the backup's manifest, which is cleaned up later", async () => {
    const node = await BackupNode.start();
    const [BackupArn, other] = [await node.backUp(), await node.backUp("second")];
    const { store, ...manifest } = await node.database.backup.backups.find(BackupArn, signal);
    await node.run("DeleteBackup", { BackupArn });
    await node.settle();
    await writeManifest(store, manifest, signal);
    expect((await listManifests(store, signal)).ids).toEqual([other.split("/").at(-1)]);

    node.clock.advance(8 * DAY_MS);
    await node.run("DeleteBackup", { BackupArn: other });
    await node.settle();
    expect(node.objectNames("backups/")).toEqual([expect.stringContaining(other.split("/").at(-1)!)]);
  });

  it("deletes a backup whose manifest is lost", async () => {
    const node = await BackupNode.start();
    const BackupArn = await node.backUp();
    node.objects.objectsIn("covey-backups").delete(node.objectNames("/backups/")[0]!);
    expect((await node.error("DescribeBackup", { BackupArn })).message).toMatch(
      /backups\/\d+-\w+ is missing/,
    );
    await node.run("DeleteBackup", { BackupArn });
    expect(await node.list()).toEqual([]);
  });
});

describe("continuous backups", () => {
  it("accept a recovery period of up to 35 days, and can be turned off during an object store outage", async () => {
    const node = await BackupNode.start();
    const described = (PointInTimeRecoveryStatus: string, more = {}) => ({
      ContinuousBackupsStatus: "ENABLED",
      PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus, ...more },
    });
    await expect(node.setRecovery(true, 36)).rejects.toMatchObject({ code: "ValidationException" });
    const times = {
      EarliestRestorableDateTime: expect.any(Number),
      LatestRestorableDateTime: expect.any(Number),
    };
    expect(await node.setRecovery(true)).toEqual(
      described("ENABLED", { RecoveryPeriodInDays: 35, ...times }),
    );
    expect(await node.setRecovery(true, 7)).toEqual(
      described("ENABLED", { RecoveryPeriodInDays: 7, ...times }),
    );
    node.objects.isAway = true;
    expect(await node.setRecovery(false)).toEqual(described("DISABLED"));
    await expect(node.setRecovery(true)).rejects.toMatchObject({
      code: "ContinuousBackupsUnavailableException",
    });
  });

  it("keep an idle table's LatestRestorableDateTime recent while a client polls it, without uploading on every poll", async () => {
    const node = await BackupNode.start();
    await node.enableRecovery();
    await runFor(node.clock, 20_000);
    const rounds = vi.spyOn(node.database.backup.archiver.rounds, "run");
    await runFor(node.clock, 20_000);
    expect(rounds).not.toHaveBeenCalled();

    const endMs = node.clock.nowMs + 20_000;
    await node.until(async () => (await node.latestRestorable()) === undefined || node.clock.nowMs >= endMs);
    expect(await node.latestRestorable()).toBeGreaterThan(endMs / 1000 - 7);
    expect(rounds.mock.calls.length).toBeLessThanOrEqual(5);
  });
});

it("after a disaster recovery rolls back metadata, the backup list is corrected from the object store (B16)", async () => {
  const node = await BackupNode.start({ tuning: { garbagePollMs: 1_000 } });
  const deleted = await node.backUp("deleted");
  const records = () => [...node.group.list("backup/"), ...node.group.list("archive/")];
  await runFor(node.clock, 20_000);
  const survivors = new Map(records().map(({ key, value }) => [key, value]));
  await node.put("a");
  const lost = await node.backUp("lost");
  await node.run("DeleteBackup", { BackupArn: deleted });
  await node.settle();

  await node.database.stop();
  const keys = new Set([...survivors.keys(), ...records().map(({ key }) => key)]);
  await node.group.compareAndSet(
    [...keys].map((key) => ({
      key,
      expectedVersion: node.group.get(key)?.version ?? 0,
      value: survivors.get(key),
    })),
  );
  node.lastRecovery = 7;
  expect(await node.list()).toMatchObject([{ BackupName: "deleted" }]);
  node.database.start();
  await node.skip(0);
  expect(await node.list()).toMatchObject([{ BackupName: "lost", BackupStatus: "AVAILABLE" }]);
  expect(await node.idsIn(lost)).toEqual(["a"]);
  expect(node.database.backup.archives.arePinsRecovered).toBe(true);
});
