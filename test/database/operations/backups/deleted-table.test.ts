/** DeleteTable completes a table's backups before any partition closes it (B11). */
import { expect, it, vi } from "vitest";
import { skipLastBackup } from "../../../../database/backup/deleted-table.js";
import { runFor, runThrough } from "../../../support/run-clock.js";
import { tableRequest } from "../../../support/tables.js";
import { BackupNode, DAY_MS, signal, TableName } from "./backup-node.js";

async function withRecovery(): Promise<BackupNode> {
  const node = await BackupNode.start();
  await node.put("early");
  await node.enableRecovery();
  await node.put("late");
  return node;
}

const untilGone = (node: BackupNode) => node.until(() => node.tables.byName(TableName) === undefined);

it("a deleted table with point-in-time recovery stays DELETING until its automatic final backup is stored", async () => {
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

it("a system backup cannot be deleted and expires after 35 days, but not early if the clock jumps ahead", async () => {
  const node = await withRecovery();
  await node.run("DeleteTable", { TableName });
  await untilGone(node);
  const { BackupArn } = (await node.list())[0]!;
  expect((await node.error("DeleteBackup", { BackupArn })).message).toMatch(
    /^Invalid Request: User is not allowed to delete the system backup/,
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

it("system backups, which nobody can delete, do not count toward the limit on backups", async () => {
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

it("a table deleted right after point-in-time recovery was turned on still gets its system backup", async () => {
  const node = await BackupNode.start();
  await node.put("only");
  await node.tables.change(TableName, ({ table }) => ({ ...table, recovery: { days: 1, since: 0 } }));
  await node.run("DeleteTable", { TableName });
  await untilGone(node);
  expect(await node.idsIn((await node.list())[0]!.BackupArn)).toEqual(["only"]);
});

it("deleting a table without point-in-time recovery lets a running backup finish, and makes no system backup", async () => {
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

const available = async (node: BackupNode) =>
  (await node.list()).filter(({ BackupStatus }) => BackupStatus === "AVAILABLE");

async function deletedDuringOutage(): Promise<BackupNode> {
  const node = await withRecovery();
  node.objects.isAway = true;
  await runFor(node.clock, 2_000);
  await node.run("DeleteTable", { TableName });
  await runFor(node.clock, 10_000);
  return node;
}

it("a deleted table's final backup is redone from a new snapshot if an outage left a gap in its change log", async () => {
  const node = await deletedDuringOutage();
  await node.dropBacklog();
  await runFor(node.clock, 120_000);
  node.objects.isAway = false;
  await untilGone(node);
  expect(await node.list()).toMatchObject([{ BackupStatus: "DELETED" }, { BackupStatus: "AVAILABLE" }]);
  expect(await node.idsIn((await available(node))[0]!.BackupArn)).toEqual(["early", "late"]);
});

it("an operator can skip a deleted table's stuck final backup, and what was already uploaded stays restorable", async () => {
  const node = await deletedDuringOutage();
  const [waiting] = node.database.backupStatus.deleting();
  expect(waiting!.waitsFor).toBe("its last backup to be written to the object store");
  const skip = (uuid: string) =>
    runThrough(node.clock, skipLastBackup(node.database.backup, node.tables, { name: TableName, uuid }));
  await expect(skip("an earlier table's")).rejects.toThrow("no table Orders with the id");
  await skip(waiting!.tableId);
  await untilGone(node);

  node.objects.isAway = false;
  await node.skip(600_000);
  const backups = await available(node);
  expect(backups).toMatchObject([{ BackupCreationDateTime: waiting!.restorableSecond }]);
  expect(await node.idsIn(backups[0]!.BackupArn)).toEqual(["early"]);
});

/** Resolves to a node whose window needs an object that is gone or altered. */
async function withDamage(part: string, how: "missing" | "altered"): Promise<BackupNode> {
  const node = await withRecovery();
  await runFor(node.clock, 10_000);
  const [objects, name] = [node.objects.objectsIn("covey-backups"), node.objectNames(part)[0]!];
  if (how === "missing") objects.delete(name);
  else objects.set(name, objects.get(name)!.toReversed());
  return node;
}

const DAMAGE = ["/log/", "/base/"].flatMap((part) =>
  (["missing", "altered"] as const).map((how) => [part, how] as const),
);

it.each(DAMAGE)(
  "a deleted table still gets a readable final backup if an earlier backup file is damaged (folder: %s, damage: %s)",
  async (part, how) => {
    const node = await withDamage(part, how);
    await node.run("DeleteTable", { TableName });
    await untilGone(node);
    const backups = await available(node);
    expect(backups).toHaveLength(1);
    expect(await node.idsIn(backups[0]!.BackupArn)).toEqual(["early", "late"]);
  },
);

it.each(DAMAGE)(
  "a new backup does not reuse an earlier backup file that a verification found damaged (folder: %s, damage: %s)",
  async (part, how) => {
    const node = await withDamage(part, how);
    const { verifications } = node.database.backup;
    await runThrough(node.clock, verifications.start({ table: TableName }, signal));
    await node.until(() => verifications.jobs.running().length === 0);
    expect(await node.idsIn(await node.backUp())).toEqual(["early", "late"]);
  },
);

it("a backup fails if a change log file that it needs is missing, and the next backup succeeds", async () => {
  const node = await withDamage("/log/", "missing");
  await node.backUp();
  expect(await available(node)).toEqual([]);
  expect(await node.idsIn(await node.backUp())).toEqual(["early", "late"]);
});

it("the backup status shows no restorable time for a table being deleted whose backup files are damaged", async () => {
  const node = await withDamage("/log/", "missing");
  node.holdWrites("/base/");
  await node.run("DeleteTable", { TableName });
  await runFor(node.clock, 30_000);
  expect(node.database.backupStatus.deleting()).toMatchObject([
    { waitsFor: expect.stringContaining("damaged"), restorableSecond: undefined },
  ]);
});
