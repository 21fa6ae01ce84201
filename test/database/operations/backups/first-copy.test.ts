/** Restores and exports right after point-in-time recovery is turned on (B13). */
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { TABLES } from "../../../support/policies.js";
import { runFor, runThrough } from "../../../support/run-clock.js";
import { BackupNode, TableName } from "./backup-node.js";

const LATEST = { UseLatestRestorableTime: true };

const restore = (node: BackupNode, when: object, TargetTableName = "Copy") =>
  node.run("RestoreTableToPointInTime", { SourceTableName: TableName, TargetTableName, ...when });
const exportAt = (node: BackupNode, ExportTime: number) =>
  node.run("ExportTableToPointInTime", { TableArn: TABLES + TableName, S3Bucket: "out", ExportTime });
const nowOf = ({ clock }: BackupNode): number => clock.nowMs / 1_000;

/** Waits for all restores and exports, and resolves to their failure codes. */
async function failures(node: BackupNode): Promise<string[]> {
  const { restores, exports } = node.database.backup;
  await node.until(() => restores.running().length + exports.running().length === 0);
  expect([...node.group.list("archive/pin/restore"), ...node.group.list("archive/pin/export")]).toEqual([]);
  return [...restores.list(), ...exports.list()].flatMap(({ failure }) => failure?.code ?? []);
}

async function idsOf(node: BackupNode, name: string): Promise<string[]> {
  return (await node.run("Scan", { TableName: name })).Items.map(
    ({ id }: { id: { S: string } }) => id.S,
  ).sort();
}

function exportedIds(node: BackupNode): string[] {
  const [, bytes] = [...node.objects.objectsIn("out")].find(([name]) => name.includes("/data/"))!;
  return gunzipSync(bytes)
    .toString()
    .trim()
    .split("\n")
    .map((line): string => JSON.parse(line).Item.id.S)
    .sort();
}

describe("a small table", () => {
  it("can be restored and exported as soon as UpdateContinuousBackups responds", async () => {
    const node = await BackupNode.start();
    await node.put("a");
    const startedAt = nowOf(node);
    expect(await node.setRecovery(true)).toMatchObject({
      PointInTimeRecoveryDescription: {
        EarliestRestorableDateTime: expect.toSatisfy((second: number) => Math.abs(second - startedAt) <= 1),
        LatestRestorableDateTime: expect.toSatisfy((second: number) => second <= nowOf(node)),
      },
    });
    await Promise.all([restore(node, LATEST), exportAt(node, nowOf(node))]);
    expect([await failures(node), await idsOf(node, "Copy"), exportedIds(node)]).toEqual([[], ["a"], ["a"]]);
  });

  it("can be restored to its latest time even before its archive has started", async () => {
    const node = await BackupNode.start();
    await node.put("a");
    await node.tables.change(TableName, ({ table }) => ({ ...table, recovery: { days: 1, since: 1 } }));
    await restore(node, LATEST);
    expect([await failures(node), await idsOf(node, "Copy")]).toEqual([[], ["a"]]);
  });
});

describe("while a table's first copy is being made", () => {
  /** The scan reads nothing until `release` is called, so it sees every later write. */
  async function copying() {
    const node = await BackupNode.start({ tuning: { garbagePollMs: 1_000 } });
    await node.put("old");
    const release = node.holdScans();
    await node.setRecovery(true);
    return { node, release };
  }

  it("no time is reported as restorable, and times before the start or in the future are refused", async () => {
    const { node } = await copying();
    expect(await node.latestRestorable()).toBeUndefined();
    for (const time of [node.database.backup.archives.open()[0]!.start! - 1, nowOf(node) + 60]) {
      await expect(restore(node, { RestoreDateTime: time })).rejects.toMatchObject({
        code: "InvalidRestoreTimeException",
      });
      await expect(exportAt(node, time)).rejects.toMatchObject({ code: "InvalidExportTimeException" });
    }
  });

  it.each<[string, (node: BackupNode) => Promise<unknown>]>([
    ["the table is written to", (node) => node.put("later")],
    ["recovery is turned off", (node) => node.setRecovery(false)],
    ["the table is deleted", (node) => node.run("DeleteTable", { TableName })],
  ])("restores and exports wait, and get exactly their point although %s", async (_what, disturb) => {
    const { node, release } = await copying();
    await restore(node, LATEST, "First");
    await node.put("new");
    await runFor(node.clock, 2_000);
    await Promise.all([restore(node, { RestoreDateTime: nowOf(node) }), exportAt(node, nowOf(node))]);
    await node.run("DeleteItem", { TableName, Key: { id: { S: "old" } } });
    await disturb(node);
    await runFor(node.clock, 90_000);
    expect(node.database.backup.restores.running()).toHaveLength(2);
    release();
    expect([await failures(node), await idsOf(node, "First")]).toEqual([[], ["old"]]);
    for (const ids of [await idsOf(node, "Copy"), exportedIds(node)]) expect(ids).toEqual(["new", "old"]);
  });

  it("a restore and an export fail if the archive ends first", async () => {
    const { node } = await copying();
    await Promise.all([restore(node, LATEST), exportAt(node, nowOf(node))]);
    await node.dropBacklog();
    expect(await failures(node)).toEqual(["PointLost", "PointLost"]);
    await node.until(() => node.tables.byName("Copy") === undefined);
  });

  it("a restore can be canceled by an operator, or by deleting its table", async () => {
    const { node } = await copying();
    await restore(node, LATEST, "First");
    await runThrough(node.clock, node.database.jobs.cancel(node.database.backup.restores.running()[0]!.id));
    await restore(node, LATEST);
    await node.run("DeleteTable", { TableName: "Copy" });
    expect(await failures(node)).toEqual(["Cancelled", "Cancelled"]);
  });
});
