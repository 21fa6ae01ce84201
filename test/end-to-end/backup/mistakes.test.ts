/**
 * Goal: no mistake of an operator, a clock or the object store costs a backup (B19 to B21, R42, X21). Method: each test makes
 * one mistake with a real node and a real S3 server, and uses only the SDK and the `covey` command.
 */
import { randomInt } from "node:crypto";
import { cpSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { CreateTableInput } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { S3Store } from "../../../storage/objects/s3-store.js";
import { needs } from "../../harness/requirements.js";
import { namesIn } from "../../storage/objects/contract.js";
import { faketimeLibrary, removeFaketimeFiles } from "../../support/faketime.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { S3_CREDENTIALS, S3_ENVIRONMENT, startS3Server, type S3Server } from "../../support/s3-server.js";
import { tableRequest } from "../../support/tables.js";
import { balancedClient } from "../support/balanced-client.js";
import { until, WAIT_MS } from "../support/waiting.js";
import { Program } from "../support/program.js";
import { enableRecovery, itemsAt, itemsOfBackup, untilAvailable, untilRestorable } from "./harness.js";

const TableName = "orders";
const BUCKETS = ["ahead", "jump", "damage", "rollback", "missing", "drill", "catalog", "away"] as const;
/** Only these nodes have a clock that can be set, because libfaketime makes each reading of the time costly. */
const WITH_WRONG_CLOCK: readonly string[] = ["ahead", "jump"];
const POLL_MS = 500;
/** Several rounds of the archiver, and at least ten polls of every job. */
const JOBS_MS = 10_000;
/** The first round after 1,000 huge tables were created compresses, encrypts and uploads 100 MB of definitions. */
const CATALOG_WAIT_MS = 4 * WAIT_MS;
const orderWith = (value: string) => ({ id: { S: "order" }, value: { S: value } });

let server: S3Server;

/** Starts a cluster of one node. It shares the secret of `original`, if that is given. */
async function startNode(bucket: (typeof BUCKETS)[number], original?: LocalNodes) {
  const environment = {
    ...S3_ENVIRONMENT,
    COVEY_PARTITIONS: "2",
    COVEY_OBJECT_STORE: server.endpoint,
    COVEY_BACKUP_BUCKET: bucket,
  };
  const nodes: LocalNodes = await LocalNodes.prepare({
    count: 1,
    environment,
    // With 1,000 tables, frequent polls would take all the CPU.
    ...(bucket !== "catalog" && { tuning: { jobPollMsMax: POLL_MS } }),
    wrapper: () =>
      !WITH_WRONG_CLOCK.includes(bucket)
        ? []
        : [
            "env",
            `LD_PRELOAD=${faketimeLibrary("libfaketimeMT")!}`,
            `FAKETIME_TIMESTAMP_FILE=${clockFile}`,
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
          ],
  });
  onTestFinished(() => nodes.remove());
  const clockFile = join(nodes.directory, "clock");
  const setClock = (daysAhead: number): void => {
    writeFileSync(`${clockFile}.new`, `+${daysAhead}d`);
    renameSync(`${clockFile}.new`, clockFile);
  };
  setClock(0);
  if (original !== undefined) cpSync(original.secretFile, nodes.secretFile);
  await nodes.startAll();
  const db = balancedClient(nodes.http);
  onTestFinished(() => db.destroy());
  const put = (value: string) => db.putItem({ TableName, Item: orderWith(value) });
  const available = async () =>
    (await db.listBackups({ BackupType: "ALL" })).BackupSummaries!.filter(
      ({ BackupStatus }) => BackupStatus === "AVAILABLE",
    );
  return {
    nodes,
    db,
    environment,
    setClock,
    put,
    available,
    async createOrders(value: string, waitMs?: number): Promise<void> {
      await db.createTable(tableRequest(TableName, "id:S"));
      await put(value);
      await enableRecovery(db, TableName, waitMs);
    },
    async backUp(BackupName: string): Promise<string> {
      const arn = (await db.createBackup({ TableName, BackupName })).BackupDetails!.BackupArn!;
      await untilAvailable(db, arn);
      return arn;
    },
    untilDeleted: () =>
      until("the table is gone", async () => !(await db.listTables({})).TableNames!.includes(TableName)),
    untilClockIs: (daysAhead: number) =>
      until("the clock is set", async () => {
        // A node takes a jump of its clock for a suspension, and closes its connections (R11).
        const response = await fetch(`${nodes.admin[0]!}/livez`).catch(() => undefined);
        const shownMs = Date.parse(response?.headers.get("date") ?? "");
        return Math.round((shownMs - Date.now()) / 86_400_000) === daysAhead;
      }),
    orders: async () => (await db.scan({ TableName, ConsistentRead: true })).Items,
    covey: (...args: string[]) =>
      covey(
        ...args,
        ...["--admin", nodes.admin[0]!, "--cluster-secret-file", nodes.secretFile],
        ...(args[0] === "restore" && args[1] === TableName ? ["--endpoint", nodes.http[0]!] : []),
      ),
  };
}

/** Resolves to everything that the command prints, followed by its exit code. */
async function covey(...args: string[]): Promise<string> {
  const program = new Program(MAIN, args);
  const code = await program.ended;
  return `${program.output}${program.errors}exit ${code}`;
}

describe("operator mistakes with S3 as the backup store", needs("seaweedfs", "faketime"), () => {
  beforeAll(async () => {
    server = await startS3Server("seaweedfs", BUCKETS);
  });
  afterAll(async () => {
    await server.stop();
    removeFaketimeFiles();
  });

  it("starting a node with its clock 40 days ahead does not expire any backup", async () => {
    const node = await startNode("ahead");
    await node.createOrders("kept");
    await node.db.deleteTable({ TableName });
    await node.untilDeleted();
    await node.nodes.kill(0, "SIGTERM");
    node.setClock(40);
    await node.nodes.restart(0);
    await delay(JOBS_MS);
    node.setClock(0);
    await node.untilClockIs(0);
    const backups = await node.available();
    expect(backups).toHaveLength(1);
    expect(await itemsOfBackup(node.db, backups[0]!.BackupArn!)).toEqual([orderWith("kept")]);
  });

  it("after a node's clock ran a day ahead, a restore to a time it made ambiguous is refused, but restoring the latest data works", async () => {
    const node = await startNode("jump");
    await node.createOrders("before");
    node.setClock(1);
    await node.untilClockIs(1);
    await node.put("during");
    // S3 refuses the signatures of a wrong clock, so the change is archived only afterwards.
    await delay(JOBS_MS);
    node.setClock(0);
    await node.untilClockIs(0);
    await node.put("after");
    await node.backUp("after");
    const second = await untilRestorable(node.db, TableName);
    await expect(itemsAt(node.db, TableName, second)).rejects.toThrow(/clocks were wrong.* are uncertain/);

    await node.nodes.kill(0);
    const fresh = await startNode("jump", node.nodes);
    expect(await fresh.covey("restore", "--yes")).toMatch(/exit 0$/);
    expect(await fresh.orders()).toEqual([orderWith("after")]);
  });

  it("a deleted table can be restored from its final backup, even if earlier change log files were removed from S3", async () => {
    const node = await startNode("damage");
    await node.createOrders("old");
    await node.put("new");
    await untilRestorable(node.db, TableName);
    const store = new S3Store({ ...server, region: "us-east-1", credentials: async () => S3_CREDENTIALS });
    const bucket = store.bucket("damage");
    const segments = (await namesIn(bucket, "")).filter((name) => name.includes("/log/"));
    expect(segments).not.toEqual([]);
    for (const name of segments) await bucket.delete(name, new AbortController().signal);
    await node.db.deleteTable({ TableName });
    await node.untilDeleted();
    expect(await node.covey("restore", TableName)).toMatch(/exit 0$/);
    expect(await node.orders()).toEqual([orderWith("new")]);
  });

  it.each(["rollback", "missing"] as const)(
    "backups stay restorable after covey accept-loss on a node that lost data (%s)",
    async (how) => {
      const node = await startNode(how);
      const [store, older] = [
        join(node.nodes.dataDirectory(0), "store"),
        join(node.nodes.directory, "older"),
      ];
      await node.createOrders("old");
      await node.nodes.kill(0, "SIGTERM");
      cpSync(store, older, { recursive: true });
      await node.nodes.restart(0);
      await node.put("new");
      const arn = await node.backUp("recent");
      await node.nodes.kill(0, "SIGTERM");
      rmSync(store, { recursive: true });
      if (how === "rollback") renameSync(older, store);
      expect(await covey("accept-loss", "--data", node.nodes.dataDirectory(0))).toMatch(/exit 0$/);
      await node.nodes.restart(0);
      await until("the backup is listed", async () =>
        (await node.available()).some(({ BackupArn }) => BackupArn === arn),
      );
      expect(await itemsOfBackup(node.db, arn)).toEqual([orderWith("new")]);
    },
  );

  it("covey restore picks the cluster's own backup over a newer one from a test cluster in the same bucket", async () => {
    const production = await startNode("drill");
    await production.createOrders("real");
    const drill = await startNode("drill", production.nodes);
    expect(await drill.covey("restore", "--yes")).toMatch(/exit 0$/);
    await production.db.deleteTable({ TableName });
    await production.untilDeleted();
    await drill.put("test");
    const arn = await drill.backUp("test");
    await until("production sees the drill", async () =>
      (await production.available()).some(({ BackupArn }) => BackupArn === arn),
    );
    expect(await production.covey("restore", TableName)).toMatch(/exit 0$/);
    expect(await production.orders()).toEqual([orderWith("real")]);
  });

  it("covey restore can still read the backup catalog after 1,000 tables with huge definitions were created", async () => {
    const node = await startNode("catalog");
    const GlobalSecondaryIndexes = Array.from({ length: 5 }, (_, i) => ({
      IndexName: `index${i}`,
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      Projection: {
        ProjectionType: "INCLUDE",
        // The limit is 255 characters, and each of these has four bytes that hardly compress.
        NonKeyAttributes: Array.from({ length: 20 }, () =>
          String.fromCodePoint(...Array.from({ length: 255 }, () => randomInt(0x1_0000, 0x11_0000))),
        ),
      },
    }));
    await Promise.all(
      Array.from({ length: 10 }, async (_, lane) => {
        for (let i = 0; i < 100; i++)
          await node.db.createTable({
            ...tableRequest(`wide-${lane}-${i}`, "id:S"),
            GlobalSecondaryIndexes,
          } as CreateTableInput);
      }),
    );
    await node.createOrders("kept", CATALOG_WAIT_MS);
    await node.nodes.kill(0, "SIGTERM");
    const fresh = await startNode("catalog", node.nodes);
    expect(await fresh.covey("restore", "--dry-run")).toMatch(/orders[^]*exit 0$/);
  }, 1_800_000);

  it("an operator can finish a DeleteTable that is stuck because S3 is down, by skipping the final backup", async () => {
    const node = await startNode("away");
    await node.createOrders("kept");
    const restartWith = async (endpoint: string): Promise<void> => {
      await node.nodes.kill(0, "SIGTERM");
      node.environment.COVEY_OBJECT_STORE = endpoint;
      await node.nodes.restart(0);
    };
    await restartWith("http://127.0.0.1:1");
    await node.db.deleteTable({ TableName });
    await until("status says why", async () =>
      /orders is still DELETING: it waits for/.test(await node.covey("status")),
    );
    expect(await node.covey("backup", "skip-last", TableName, "--yes")).toMatch(/exit 0$/);
    await node.untilDeleted();
    await restartWith(server.endpoint);
    await until("there is a backup", async () => (await node.available()).length > 0);
    expect(await node.covey("restore", TableName)).toMatch(/exit 0$/);
    expect(await node.orders()).toEqual([orderWith("kept")]);
  });
});
