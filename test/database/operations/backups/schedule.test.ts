import { expect, it } from "vitest";
import { BackupScheduler } from "../../../../database/jobs/backup/backup-scheduler.js";
import { JobRunner } from "../../../../database/jobs/runner/job-runner.js";
import { runThrough } from "../../../support/run-clock.js";
import { createTable } from "../../../support/tables.js";
import { BackupNode, DAY_MS, TableName } from "./backup-node.js";

const schedule = { intervalMs: DAY_MS, retentionMs: 1.5 * DAY_MS };
const tagged = (Value: string) => ({ request: { Tags: [{ Key: "covey:backups", Value }] } });
const namesOf = async (node: BackupNode, table = TableName) =>
  (await node.list({ TableName: table })).map(({ BackupName }) => BackupName);

it("a backup schedule makes one backup per period, even if several nodes run the scheduler", async () => {
  const node = await BackupNode.start({ schedule });
  const context = { ...node.jobContext, backup: node.database.backup };
  const others = [1, 2].map(() => new JobRunner(new BackupScheduler(context), context));
  for (const runner of others) runner.start();
  await runThrough(node.clock, Promise.all(others.map((runner) => runner.runToEnd())));
  await Promise.all(others.map((runner) => runner.stop()));
  await node.skip(DAY_MS / 2);
  expect(await namesOf(node)).toEqual(["scheduled-20261122T000000Z"]);
});

it("expired scheduled backups are deleted, but manual backups and a table's newest backup are kept", async () => {
  const node = await BackupNode.start({ schedule });
  await node.backUp("scheduled-by-hand");
  for (const durationMs of [0, DAY_MS, DAY_MS]) await node.skip(durationMs);
  expect(await namesOf(node)).toEqual([
    "scheduled-by-hand",
    "scheduled-20261123T000000Z",
    "scheduled-20261124T000000Z",
  ]);
  await node.run("DeleteTable", { TableName });
  await node.skip(10 * DAY_MS);
  expect(await namesOf(node)).toEqual(["scheduled-by-hand", "scheduled-20261124T000000Z"]);
});

it("a table's covey:backups tag overrides the cluster's backup schedule", async () => {
  const node = await BackupNode.start({ schedule });
  await createTable(node, "Never", "id:S", tagged("off"));
  await createTable(node, "Often", "id:S", tagged("6h/14d"));
  await expect(createTable(node, "Typo", "id:S", tagged("daily"))).rejects.toThrow(
    "covey:backups must be off,",
  );
  for (const durationMs of [0, DAY_MS / 4]) await node.skip(durationMs);
  expect(await namesOf(node, "Never")).toEqual([]);
  expect(await namesOf(node, "Often")).toEqual(["scheduled-20261122T000000Z", "scheduled-20261122T060000Z"]);
  const { BackupExpiryDateTime, BackupCreationDateTime } = (await node.list({ TableName: "Often" }))[0]!;
  expect(BackupExpiryDateTime! - BackupCreationDateTime).toBeCloseTo((14 * DAY_MS) / 1000);
});

it("a scheduled backup that failed is made again within the same period", async () => {
  const node = await BackupNode.start({ schedule });
  await node.database.backup.stores.own(new AbortController().signal);
  const release = node.holdWrites("/head/");
  await node.until(() => node.database.backup.backups.unfinished().length > 0);
  await node.skip(0);
  await node.dropBacklog();
  release();
  await node.skip(0);
  expect((await node.list()).map(({ BackupStatus }) => BackupStatus)).toEqual(["DELETED", "AVAILABLE"]);
});
