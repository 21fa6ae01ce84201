/** DeleteTable completes a table's backups before any partition closes it (B11). */
import { expect, it, vi } from "vitest";
import { runFor } from "../../../support/run-clock.js";
import { tableRequest } from "../../../support/tables.js";
import { BackupNode, DAY_MS, TableName } from "./backup-node.js";

async function withRecovery(): Promise<BackupNode> {
  const node = await BackupNode.start();
  await node.put("early");
  await node.enableRecovery();
  await node.put("late");
  return node;
}

const untilGone = (node: BackupNode) => node.until(() => node.tables.byName(TableName) === undefined);

it("a table with recovery stays DELETING until its system backup is stored", async () => {
  const node = await withRecovery();
  const release = node.holdWrites("/backups/");
  await node.run("DeleteTable", { TableName });
  await runFor(node.clock, 60_000);
  expect((await node.run("DescribeTable", { TableName })).Table.TableStatus).toBe("DELETING");
  expect((await node.error("CreateTable", tableRequest(TableName, "id:S"))).code).toBe(
    "ResourceInUseException",
  );
  expect((await node.error("CreateBackup", { TableName, BackupName: "name" })).code).toBe(
    "TableInUseException",
  );

  release();
  await node.run("CreateTable", tableRequest(TableName, "id:S"));
  const [backup, ...others] = await node.list();
  expect([backup, others, await node.list({})]).toMatchObject([
    { BackupName: "Orders$DeletedTableBackup", BackupType: "SYSTEM", BackupStatus: "AVAILABLE" },
    [],
    [],
  ]);
  expect(await node.idsIn(backup!.BackupArn)).toEqual(["early", "late"]);
});

it("a system backup cannot be deleted, and expires after 35 days, but not when the clock jumps", async () => {
  const node = await withRecovery();
  await node.run("DeleteTable", { TableName });
  await untilGone(node);
  const { BackupArn } = (await node.list())[0]!;
  expect((await node.error("DeleteBackup", { BackupArn })).message).toMatch(
    /^A system backup cannot be deleted/,
  );
  await node.skip(34.9 * DAY_MS);
  expect(await node.idsIn(BackupArn)).toEqual(["early", "late"]);

  const jump = vi.spyOn(node.clock, "wallMs").mockImplementation(() => node.clock.nowMs + 365 * DAY_MS);
  await node.skip(0);
  expect(await node.list()).toHaveLength(1);
  jump.mockRestore();
  await node.skip(DAY_MS);
  expect(await node.list()).toEqual([]);
});

it("system backups, which nobody can delete, do not use up the limit on backups", async () => {
  const node = await BackupNode.start();
  const { backups } = node.database.backup;
  const entry = backups.byArn(await node.backUp())!;
  const fill = (origin: "user" | "deletedTable") =>
    vi
      .spyOn(backups, "all")
      .mockReturnValue(Array(10_000).fill({ ...entry, backup: { ...entry.backup, origin } }));
  fill("user");
  await expect(node.startBackup("refused")).rejects.toThrow("limit of 10000");
  fill("deletedTable");
  await node.startBackup("accepted");
});

it("a table that is deleted right after recovery was turned on still gets its backup", async () => {
  const node = await BackupNode.start();
  await node.put("only");
  await node.tables.change(TableName, ({ table }) => ({ ...table, recovery: { days: 1, since: 0 } }));
  await node.run("DeleteTable", { TableName });
  await untilGone(node);
  expect(await node.idsIn((await node.list())[0]!.BackupArn)).toEqual(["only"]);
});

it("a table without recovery waits for the backup in progress, and gets no other", async () => {
  const node = await BackupNode.start();
  await node.put("only");
  const release = node.holdWrites("/log/");
  const arn = await node.startBackup();
  await node.put("later");
  await node.run("DeleteTable", { TableName });
  release();
  await untilGone(node);
  expect(await node.list()).toMatchObject([{ BackupArn: arn, BackupStatus: "AVAILABLE" }]);
  expect(await node.idsIn(arn)).toEqual(["only"]);
});

it("if the archive ends first, the last restorable time is kept, and the log says so", async () => {
  const node = await withRecovery();
  node.objects.isAway = true;
  const latest = await node.latestRestorable();
  await runFor(node.clock, 2_000);
  await node.run("DeleteTable", { TableName });
  await runFor(node.clock, 10_000);
  await node.dropBacklog();
  node.objects.isAway = false;
  await untilGone(node);

  const backups = await node.list();
  expect(backups).toMatchObject([
    { BackupStatus: "AVAILABLE", BackupCreationDateTime: latest },
    { BackupStatus: "DELETED" },
  ]);
  expect(await node.idsIn(backups[0]!.BackupArn)).toEqual(["early"]);
  expect(node.logged).toContainEqual(
    expect.objectContaining({ message: expect.stringMatching(/lacks any later/) }),
  );
});
