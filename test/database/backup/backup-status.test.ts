import { Registry } from "prom-client";
import { describe, expect, it } from "vitest";
import { adoptStore } from "../../../database/backup/adopt-store.js";
import { readCatalog } from "../../../database/backup/objects/catalog.js";
import { readHead } from "../../../database/backup/records/head.js";
import { registerBackupMetrics } from "../../../node/metrics/backup-metrics.js";
import { runFor, runThrough } from "../../support/run-clock.js";
import { BackupNode, DAY_MS, signal, TableName } from "../operations/backups/backup-node.js";

function metricsOf(node: BackupNode): () => Promise<string> {
  const { backupStatus: status, jobs, backup } = node.database;
  const registry = new Registry();
  const storeProblem = () => backup.stores.problemWith(undefined, signal);
  registerBackupMetrics(registry, { status, backlog: jobs.backlog.stats, storeProblem });
  return () => registry.metrics();
}

describe("the backup status", () => {
  it("reports no lag and does not contact the object store before the first backup", async () => {
    const node = await BackupNode.start();
    node.objects.before = () => expect.unreachable();
    expect(await metricsOf(node)()).toContain("covey_backup_lag_seconds 0\n");
    expect(await node.database.backup.stores.problemWith(undefined, signal)).toBe("");
  });

  it("reports an object store outage as lag, then as a gap in the restorable times that ends with the outage", async () => {
    const node = await BackupNode.start();
    const [status, metrics] = [node.database.backupStatus, metricsOf(node)];
    await node.enableRecovery();
    await node.backUp();
    expect(status.lagSeconds).toBeLessThan(10);
    expect(status.tables()).toMatchObject([
      { recoveryDays: 35, window: [{}], gaps: [], lastBackupAtMs: expect.any(Number) },
    ]);

    const release = node.holdWrites("/log/");
    await node.put("a");
    await node.startBackup("second");
    node.objects.isAway = true;
    release();
    await runFor(node.clock, 30_000);
    expect(status.lagSeconds).toBeGreaterThanOrEqual(30);
    expect(status.running()).toMatchObject([{ kind: "backup", table: TableName }]);
    await expect.poll(metrics).toContain("covey_backup_store_unusable 1\n");

    await node.dropBacklog();
    await node.until(() => status.failures().length > 0);
    expect(status.tables()[0]!.gaps).toMatchObject([{ to: undefined, reason: "backlog" }]);
    expect(await metrics()).toContain(`gap_end_timestamp_seconds{table="Orders"} ${status.nowSecond}\n`);
    expect(await metrics()).toContain('covey_backup_jobs_failed{kind="backup"} 1\n');

    node.objects.isAway = false;
    await node.until(() => status.tables()[0]!.window.length === 2);
    const { window, gaps } = status.tables()[0]!;
    expect(gaps).toMatchObject([{ from: window[0]!.to + 1, to: window[1]!.from - 1 }]);
    await expect.poll(metrics).toContain("covey_backup_store_unusable 0\n");
  });

  it("lists a failure for one day after a restore, a verification or the daily check finds a backup file missing", async () => {
    const node = await BackupNode.start();
    const status = node.database.backupStatus;
    await node.put("a");
    const BackupArn = await node.backUp();
    expect(status.failures()).toEqual([]);
    for (const name of node.objectNames("/base/")) node.objects.objectsIn("covey-backups").delete(name);
    await node.run("RestoreTableFromBackup", { BackupArn, TargetTableName: "Copy" });
    await node.until(() => status.running().length === 0);
    expect(status.failures()).toMatchObject([
      { kind: "restore", table: "Copy", isDamage: true, message: expect.stringContaining("is missing") },
    ]);
    expect(await metricsOf(node)()).toContain("covey_backup_damage_reports 1\n");
    await node.database.backup.verifications.start({ backupArn: BackupArn }, signal);
    await node.until(() => status.running().length === 0);
    expect(status.failures()).toContainEqual(
      expect.objectContaining({ kind: "verification", table: TableName }),
    );
    await node.skip(DAY_MS + 1_000);
    expect(status.failures()).toMatchObject([{ id: "daily-check", isDamage: true }]);
  });
});

describe("switching to a new object store after the old one was lost (B18)", () => {
  const adopt = (node: BackupNode) => runThrough(node.clock, adoptStore(node.database.backup, signal));

  it("forgets the backups in the lost store, and backs the table up again", async () => {
    const node = await BackupNode.start();
    const { backupStatus: status, backup } = node.database;
    await node.put("a");
    await node.enableRecovery();
    await node.backUp();
    node.objects.objectsIn("covey-backups").clear();
    await node.put("b");
    await runFor(node.clock, 10_000);
    expect(node.objectNames("")).toEqual([]);

    const lostAt = status.nowSecond;
    expect(await adopt(node)).toBe(1);
    expect([await node.list(), status.tables()[0]!.window.filter(({ from }) => from < lostAt)]).toEqual([
      [],
      [],
    ]);
    await node.until(() => status.tables()[0]!.window.length > 0);
    expect(await node.idsIn(await node.backUp("new"))).toEqual(["a", "b"]);
    const store = await backup.stores.own(signal);
    const { tables } = await readCatalog(store, (await readHead(store, signal))!.catalog, signal);
    expect(tables).toMatchObject([{ name: TableName }]);
  });

  it("is refused if the new store is not empty, or if no store was in use", async () => {
    const node = await BackupNode.start();
    await expect(adopt(node)).rejects.toThrow("has not used an object store");
    await node.backUp();
    await expect(adopt(node)).rejects.toThrow("already uses this object store");
    const [id] = node.objectNames("/id/");
    node.objects.objectsIn("covey-backups").delete(id!);
    await expect(adopt(node)).rejects.toThrow(`create the empty object ${id}`);
    expect(await node.list()).toHaveLength(1);
  });
});
