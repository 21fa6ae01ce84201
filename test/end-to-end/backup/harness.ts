/** Real nodes with a folder as their object store, and the steps that tests of backups repeat. */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { paginateScan, type AttributeValue, type DynamoDB } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import type { LocalNodes, LocalNodesOptions } from "../../support/local-nodes.js";
import { balancedClient } from "../support/balanced-client.js";
import { until } from "../support/waiting.js";
import { useNodes } from "../support/use-nodes.js";

export type Item = Record<string, AttributeValue>;

export interface BackupCluster {
  readonly nodes: LocalNodes;
  /** Sends each attempt to a random node, and retries until it gets a definite response. */
  readonly db: DynamoDB;
  /** The folder that is the nodes' `objectStore`. It is outside their data directories. */
  readonly store: string;
}

/** Call this while declaring tests. The returned getter only works while they run. */
export function useBackupCluster(options: LocalNodesOptions = {}): () => BackupCluster {
  // Every round, base and restore visits each partition, so the short versions have fewer.
  const environment: Record<string, string> = {
    COVEY_PARTITIONS: IS_LONG ? "64" : "8",
    ...options.environment,
  };
  let parent: string;
  let db: DynamoDB | undefined;
  beforeAll(() => {
    parent = mkdtempSync(join(tmpdir(), "covey-store-"));
    environment["COVEY_OBJECT_STORE"] = join(parent, "buckets");
    mkdirSync(environment["COVEY_OBJECT_STORE"]);
  });
  // These hooks run in reverse order, so the nodes are gone before their store is.
  afterAll(() => rmSync(parent, { recursive: true, force: true }));
  const nodes = useNodes({ ...options, environment });
  afterAll(() => db?.destroy());
  return () => ({
    nodes: nodes(),
    db: (db ??= balancedClient(nodes().http, options.security === "full" ? nodes() : undefined)),
    store: environment["COVEY_OBJECT_STORE"]!,
  });
}

/** Like `until`, but asks less and less often, down to about twice a second. It suits rounds and jobs, which take seconds. */
function untilDone(what: string, isSo: () => Promise<boolean>, waitMs?: number): Promise<void> {
  let pauseMs = 0;
  return until(
    what,
    async () => (await isSo()) || delay((pauseMs = Math.min(pauseMs + 100, 400)), false),
    waitMs,
  );
}

/** Returns the earliest and the latest restorable time in Unix seconds, or undefined if there is none yet. */
export async function windowOf(
  db: DynamoDB,
  TableName: string,
): Promise<{ from: number; to: number } | undefined> {
  const { ContinuousBackupsDescription: described } = await db.describeContinuousBackups({ TableName });
  const { EarliestRestorableDateTime: from, LatestRestorableDateTime: to } =
    described!.PointInTimeRecoveryDescription!;
  return from && to && { from: from.getTime() / 1000, to: to.getTime() / 1000 };
}

/** Turns on point-in-time recovery, and resolves to the earliest restorable second once there is one. */
export async function enableRecovery(db: DynamoDB, TableName: string, waitMs?: number): Promise<number> {
  await db.updateContinuousBackups({
    TableName,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
  });
  await untilDone(
    `${TableName} can be restored`,
    async () => (await windowOf(db, TableName)) !== undefined,
    waitMs,
  );
  return (await windowOf(db, TableName))!.from;
}

/** Resolves to a restorable second that includes every write acknowledged before the call. */
export async function untilRestorable(db: DynamoDB, TableName: string): Promise<number> {
  // A partition's clock can be a second ahead (B5).
  const second = Math.floor(Date.now() / 1000) + 2;
  await untilDone(
    `${TableName} is archived`,
    async () => ((await windowOf(db, TableName))?.to ?? 0) >= second,
  );
  return second;
}

/** Resolves once a backup is AVAILABLE. Rejects if it fails. */
export async function untilAvailable(db: DynamoDB, BackupArn: string): Promise<void> {
  await untilDone(`${BackupArn} is available`, async () => {
    const { BackupStatus } = (await db.describeBackup({ BackupArn })).BackupDescription!.BackupDetails!;
    if (BackupStatus === "DELETED") throw new Error(`${BackupArn} has failed`);
    return BackupStatus === "AVAILABLE";
  });
}

let restores = 0;

/** Restores a backup into a new table, and resolves to its items after deleting it. */
export async function itemsOfBackup(db: DynamoDB, BackupArn: string): Promise<Item[]> {
  const TargetTableName = `restored-${++restores}`;
  await db.restoreTableFromBackup({ BackupArn, TargetTableName });
  return await takeItems(db, TargetTableName);
}

/** Like `itemsOfBackup`, for a table as it was at a Unix second. */
export async function itemsAt(db: DynamoDB, SourceTableName: string, second: number): Promise<Item[]> {
  const TargetTableName = `restored-${++restores}`;
  await db.restoreTableToPointInTime({
    SourceTableName,
    TargetTableName,
    RestoreDateTime: new Date(second * 1000),
  });
  return await takeItems(db, TargetTableName);
}

async function takeItems(db: DynamoDB, TableName: string): Promise<Item[]> {
  const isActive = async () => (await db.describeTable({ TableName })).Table!.TableStatus === "ACTIVE";
  await untilDone(`${TableName} is active`, isActive);
  const items: Item[] = [];
  for await (const page of paginateScan({ client: db }, { TableName, ConsistentRead: true }))
    items.push(...page.Items!);
  await db.deleteTable({ TableName });
  return items;
}
