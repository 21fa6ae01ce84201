import { describe, expect, it } from "vitest";
import { readHead } from "../../../database/backup/records/head.js";
import type { VerificationTarget } from "../../../database/backup/records/verifications.js";
import { SegmentWriter } from "../../../database/backup/objects/segment-writer.js";
import { parseName } from "../../../database/backup/objects/names.js";
import { runFor, runThrough, runUntil } from "../../support/run-clock.js";
import { tableRequest } from "../../support/tables.js";
import { ArchivedNode, TableName } from "./archived-node.js";

const { signal } = new AbortController();
const WINDOW = { table: TableName };
const HOUR_MS = 3_600_000;

/** Returns a node whose table has two bases, with segments before, between and after them. */
async function startNode(tuning = {}): Promise<ArchivedNode> {
  const node = await ArchivedNode.start([{ pk: { S: "first" } }], { baseLogBytes: 700_000, ...tuning });
  const write = async (id: string): Promise<void> => {
    await node.put({ pk: { S: id } });
    await node.archive();
  };
  for (const id of ["a", "b", "c"]) await write(id);
  await runUntil(node.clock, () => node.window()[0]!.bases.length === 2);
  await write("d");
  return node;
}

async function resultOf(node: ArchivedNode, id: string) {
  const { verifications } = node.database.backup;
  await runUntil(node.clock, async () => (await verifications.report(id)).state !== "running");
  return await verifications.report(id);
}

async function verify(node: ArchivedNode, target: VerificationTarget) {
  return await resultOf(node, (await node.database.backup.verifications.start(target, signal)).id);
}

async function createBackup(node: ArchivedNode): Promise<string> {
  const { BackupArn } = (await node.call("CreateBackup", { TableName, BackupName: "backup" })).BackupDetails;
  const { backups } = node.database.backup;
  await runUntil(node.clock, () => backups.byArn(BackupArn)!.backup.state === "available");
  return BackupArn;
}

/** Holds back the next read of a base, until the returned function is called. */
function stallOnce(node: ArchivedNode): () => void {
  let resume!: () => void;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  node.objects.before = async (action, name) => {
    if (action !== "get" || !name.includes("/base/")) return;
    node.objects.before = undefined;
    await resumed;
  };
  return resume;
}

describe("verifying a table's point-in-time recovery data", () => {
  it("passes if it is intact, and names any backup object that is corrupted or deleted", async () => {
    const node = await startNode();
    const names = [
      ...node.backupObjects("/base/"),
      ...node.backupObjects("/log/"),
      (await readHead(await node.database.backup.stores.own(signal), signal))!.catalog,
    ];
    expect(await verify(node, WINDOW)).toMatchObject({
      state: "passed",
      fraction: 1,
      problems: [],
      comparedAt: node.window()[0]!.bases[1]!.validFrom,
    });
    expect(names.length).toBeGreaterThan(8);
    for (const name of names)
      for (const how of ["flip", "delete"] as const) {
        const repair = node.damage(name, how);
        expect(await verify(node, WINDOW), `${how} ${name}`).toMatchObject({
          state: "failed",
          problems: [expect.stringContaining(name)],
          problemCount: 1,
        });
        repair();
      }
    expect(node.group.list("archive/pin/")).toEqual([]);
  });

  it("detects a write missing from the change log by comparing the two newest snapshots", async () => {
    const node = await startNode();
    const { archiveId, bases } = node.window()[0]!;
    const segment = parseName(node.backupObjects("/log/")[1]!) as { from: number; to: number };
    const store = await node.database.backup.stores.own(signal);
    await new SegmentWriter(store, archiveId, segment.from, () => "").finish(segment.to, signal);
    expect((await verify(node, WINDOW)).problems).toEqual([
      expect.stringContaining(`${bases[1]!.list} lists other items`),
    ]);
  });

  it("keeps the files it reads from being garbage collected, and a second request returns the verification already running", async () => {
    const node = await startNode({ garbagePollMs: 1_000 });
    const { verifications, archiver } = node.database.backup;
    const resume = stallOnce(node);
    const { id } = await verifications.start(WINDOW, signal);
    expect((await verifications.start(WINDOW, signal)).id).toBe(id);
    await archiver.setRecovery(TableName, undefined, {});
    await runFor(node.clock, 8_000);
    resume();
    expect(await resultOf(node, id)).toMatchObject({ state: "passed", comparedAt: expect.any(Number) });
    await runUntil(node.clock, () => node.backupObjects("/base/").length === 0);
  });

  it("waits out an object store outage instead of reporting damage", async () => {
    const node = await startNode();
    const { verifications } = node.database.backup;
    node.objects.isAway = true;
    const { id } = await verifications.start(WINDOW, signal);
    await runFor(node.clock, 3_000);
    expect((await verifications.report(id)).state).toBe("running");
    node.objects.isAway = false;
    expect((await resultOf(node, id)).state).toBe("passed");
  });

  it("is refused for a table without point-in-time recovery", async () => {
    const node = await ArchivedNode.start();
    await node.run("CreateTable", tableRequest("Other", "pk:S"));
    await expect(verify(node, { table: "Other" })).rejects.toThrow(
      "table Other does not have point-in-time recovery",
    );
    await expect(verify(node, { table: "None" })).rejects.toMatchObject({ code: "TableNotFoundException" });
    await expect(resultOf(node, "1")).rejects.toMatchObject({ code: "ResourceNotFoundException" });
  });
});

describe("verifying a backup", () => {
  it("names a damaged manifest, snapshot or log file, and ignores files that the backup does not need", async () => {
    const node = await startNode();
    const backupArn = await createBackup(node);
    const [older, newer] = node.window()[0]!.bases;
    for (const name of [
      node.backupObjects("backups/")[0]!,
      newer!.list,
      node.backupObjects("/log/").at(-1)!,
    ]) {
      const repair = node.damage(name, "flip");
      expect(await verify(node, { backupArn })).toMatchObject({
        state: "failed",
        problems: [expect.stringContaining(name)],
      });
      repair();
    }
    node.damage(older!.list, "delete");
    expect(await verify(node, { backupArn })).toMatchObject({ state: "passed", objects: 2 });
  });

  it("blocks DeleteBackup until the verification has ended", async () => {
    const node = await ArchivedNode.start();
    const backupArn = await createBackup(node);
    const resume = stallOnce(node);
    const { id } = await node.database.backup.verifications.start({ backupArn }, signal);
    expect((await node.error("DeleteBackup", { BackupArn: backupArn })).code).toBe("BackupInUseException");
    resume();
    await resultOf(node, id);
    await node.call("DeleteBackup", { BackupArn: backupArn });
    await expect(runThrough(node.clock, verify(node, { backupArn }))).rejects.toMatchObject({
      code: "BackupNotFoundException",
    });
  });
});

it("the daily check of the backup store reports missing objects until they are back", async () => {
  const node = await startNode();
  await createBackup(node);
  const { verifications } = node.database.backup;
  const checkAfter = async (delayMs: number) => {
    const last = verifications.lastCheck;
    node.clock.advance(delayMs);
    await runUntil(node.clock, () => verifications.lastCheck !== last);
    return verifications.lastCheck!;
  };
  expect(await checkAfter(HOUR_MS)).toMatchObject({ problems: [], problemCount: 0 });

  const data = node.backupObjects("/base/").findLast((name) => !name.endsWith(".list"))!;
  const names = [data, node.backupObjects("/log/")[1]!, node.backupObjects("backups/")[0]!];
  const repairs = names.map((name) => node.damage(name, "delete"));
  node.clock.advance(HOUR_MS);
  await runFor(node.clock, 1_000);
  expect(verifications.lastCheck!.problemCount).toBe(0);
  const { problems, problemCount } = await checkAfter(24 * HOUR_MS);
  expect(problems.toSorted()).toEqual(names.map((name) => `the backup object ${name} is missing`).sort());
  expect(problemCount).toBe(3);
  expect(node.logged).toContainEqual(expect.objectContaining({ problems }));

  for (const repair of repairs) repair();
  expect((await checkAfter(HOUR_MS)).problemCount).toBe(0);
});
