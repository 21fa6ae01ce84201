/**
 * Goal: writes never depend on the object store. A short outage leaves no gap in the restorable window. A long one
 * leaves a gap that is reported, and archiving resumes by itself (B8).
 * Method: the store's folder is taken away, like a volume that is unmounted, while clients write without retries.
 */
import { randomBytes } from "node:crypto";
import { renameSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { describe, expect, it, onTestFinished } from "vitest";
import type { z } from "zod";
import type { backupStatus } from "../../../node/admin/api/backup-status-schemas.js";
import { IS_LONG } from "../../harness/mode.js";
import { createTable } from "../support/message-table.js";
import { QUICK_JOBS } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { ask } from "../support/topology-admin.js";
import { enableRecovery, itemsAt, untilRestorable, useBackupCluster } from "./harness.js";
import { aroundSecond, WriteLog } from "./write-log.js";

/** Rounds are five seconds apart, so the short outage also lasts until one has failed. */
const OUTAGE_MS = IS_LONG ? 60_000 : 0;
const BACKLOG_BYTES = (IS_LONG ? 16 : 4) * 1024 * 1024;

const { blocks, bsize } = statfsSync(tmpdir());
const cluster = useBackupCluster({
  tuning: QUICK_JOBS,
  environment: { COVEY_BACKUP_BACKLOG_PERCENT: ((100 * BACKLOG_BYTES) / (blocks * bsize)).toFixed(6) },
});

/** Creates a table with point-in-time recovery, and starts writing to it. */
async function startWriting(TableName: string): Promise<WriteLog> {
  const { db, nodes } = cluster();
  await createTable(db, TableName, { hash: "id" });
  await enableRecovery(db, TableName);
  const once = new DynamoDB({ ...nodes.sdkConfig(0), maxAttempts: 1 });
  const log = new WriteLog(once, TableName);
  onTestFinished(() => log.writer.stop().finally(() => once.destroy()));
  await log.writer.more(50);
  return log;
}

async function withoutStore(work: () => Promise<void>): Promise<void> {
  const { store } = cluster();
  renameSync(store, `${store}-away`);
  try {
    await work();
  } finally {
    renameSync(`${store}-away`, store);
  }
}

function isLogged(text: string): boolean {
  const { nodes } = cluster();
  return nodes.http.some((_, i) => nodes.log(i).includes(text));
}

async function gapsOf(tableName: string) {
  const { tables } = await ask<z.infer<typeof backupStatus>>(cluster().nodes.admin[0]!, "/backups/status");
  return tables.find(({ name }) => name === tableName)!.gaps;
}

const nowSecond = (): number => Math.floor(Date.now() / 1000);

describe("an outage of the object store that holds the backups", () => {
  it("fails no write and leaves no gap in the backups if it is short", async () => {
    const { db } = cluster();
    const log = await startWriting("short");
    const first = nowSecond();
    await withoutStore(async () => {
      await expect(db.createBackup({ TableName: "short", BackupName: "refused" })).rejects.toMatchObject({
        name: "ContinuousBackupsUnavailableException",
      });
      await log.slowUntil(until("a round has failed", () => isLogged("archive-round")));
      await delay(OUTAGE_MS);
      await log.writer.more(50);
    });
    await log.writer.more(50);
    await log.writer.stop();
    const last = await untilRestorable(db, "short");

    expect(log.failures).toEqual([]);
    expect(await gapsOf("short")).toEqual([]);
    for (let second = last; second >= first; second -= 5)
      log.expectIn(await itemsAt(db, "short", second), aroundSecond(second));
  });

  it("fails no write even if the backlog of changes overflows, but leaves a period that cannot be restored", async () => {
    const { db } = cluster();
    const log = await startWriting("long");
    const before = await log.slowUntil(untilRestorable(db, "long"));
    let inGap = 0;
    await withoutStore(async () => {
      await log.writer.more(50);
      inGap = nowSecond() + 2;
      await log.slowUntil(until("the gap has begun", () => nowSecond() > inGap));
      await until("the backlog is dropped", async () => {
        // Random text, because the store compresses its rows. All writes go to one item, which keeps the table small.
        const text = { S: randomBytes(200_000).toString("base64") };
        await db.putItem({ TableName: "long", Item: { id: { S: "large" }, text } });
        return isLogged("point-in-time recovery will have a gap");
      });
      await db.deleteItem({ TableName: "long", Key: { id: { S: "large" } } });
      // A round may have read the changes before they were dropped. It would store them if the store came back now.
      await log.slowUntil(until("the gap is reported", () => isLogged("point-in-time recovery has a gap")));
      await log.writer.more(50);
    });
    await log.slowUntil(untilRestorable(db, "long"));
    await log.writer.more(50);
    await log.writer.stop();
    const after = await untilRestorable(db, "long");

    expect(log.failures).toEqual([]);
    const gaps = await gapsOf("long");
    expect(gaps).toEqual([{ from: expect.any(Number), to: expect.any(Number), reason: "backlog" }]);
    expect([gaps[0]!.from <= inGap, inGap <= gaps[0]!.to!]).toEqual([true, true]);
    await expect(itemsAt(db, "long", inGap)).rejects.toMatchObject({ name: "InvalidRestoreTimeException" });
    for (const second of [before, after])
      log.expectIn(await itemsAt(db, "long", second), aroundSecond(second));
  });
});
