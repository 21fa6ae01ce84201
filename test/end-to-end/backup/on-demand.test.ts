/**
 * Goal: a backup has every write that was acknowledged before CreateBackup was called, and none that began after its
 * response (B12). Method: clients write through all nodes while backups are made, and each backup is restored.
 */
import { describe, expect, it, onTestFinished } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { createTable } from "../support/message-table.js";
import { QUICK_JOBS } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { enableRecovery, itemsOfBackup, untilAvailable, useBackupCluster } from "./harness.js";
import { WriteLog } from "./write-log.js";

const BACKUPS = IS_LONG ? 8 : 4;

describe("backups of a table that is being written", () => {
  const cluster = useBackupCluster({ tuning: QUICK_JOBS });

  it.each(["without", "with"])(
    "hold exactly the writes made before the backup, %s point-in-time recovery",
    async (mode) => {
      const { db } = cluster();
      const TableName = `${mode}-recovery`;
      await createTable(db, TableName, { hash: "id" });
      if (mode === "with") await enableRecovery(db, TableName);
      const log = new WriteLog(db, TableName);
      onTestFinished(() => log.writer.stop());
      const mark = (id: string) => db.putItem({ TableName, Item: { id: { S: "mark" }, text: { S: id } } });

      const backups = [];
      for (let i = 0; i < BACKUPS; i++) {
        await log.writer.more(50);
        // These two writes are as close to the request as a client can get.
        await mark(`before ${i}`);
        const fromMs = Date.now();
        const { BackupDetails } = await db.createBackup({ TableName, BackupName: `backup-${i}` });
        const toMs = Date.now();
        await mark(`after ${i}`);
        backups.push({ arn: BackupDetails!.BackupArn!, fromMs, toMs });
        // Every other backup overlaps the next one.
        if (i % 2 === 1) await log.slowUntil(untilAvailable(db, BackupDetails!.BackupArn!));
      }
      await log.writer.stop();

      // The backups outlive their table.
      const fromMs = Date.now();
      await db.deleteTable({ TableName });
      await until(
        "the table is gone",
        async () => !(await db.listTables({})).TableNames!.includes(TableName),
      );
      const system = (await db.listBackups({ TableName, BackupType: "SYSTEM" })).BackupSummaries!;
      expect(system.map(({ BackupName }) => BackupName)).toEqual(
        mode === "with" ? [`${TableName}$DeletedTableBackup`] : [],
      );
      backups.push(...system.map(({ BackupArn }) => ({ arn: BackupArn!, fromMs: fromMs + 1, toMs: fromMs })));

      for (const [i, backup] of backups.entries()) {
        const items = await itemsOfBackup(db, backup.arn);
        const marked = items.find(({ id }) => id!.S === "mark")!;
        expect(marked["text"]!.S).toBe(i < BACKUPS ? `before ${i}` : `after ${BACKUPS - 1}`);
        log.expectIn(
          items.filter((item) => item !== marked),
          backup,
        );
      }
    },
  );
});
