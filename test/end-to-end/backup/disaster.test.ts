/**
 * Kills all nodes of a secured cluster while clients write, and deletes their disks. With only the S3 bucket and the
 * secret, `covey restore` must bring everything back in a cluster of another size.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { DynamoDB, paginateScan, type CreateTableInput } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import { STS } from "@aws-sdk/client-sts";
import { expect, it, onTestFinished } from "vitest";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { S3_ENVIRONMENT, startS3Server } from "../../support/s3-server.js";
import { tableRequest } from "../../support/tables.js";
import { until } from "../support/waiting.js";
import { enableRecovery, untilAvailable, untilRestorable, windowOf, type Item } from "./harness.js";

const ACCOUNT = "arn:aws:iam::000000000000";
const TABLES = "arn:aws:dynamodb:us-east-1:000000000000:table";
const TAGS = [{ Key: "team", Value: "shop" }];
const LANES = 4;
const PAUSE_MS = 50;
/** While the test waits for rounds, the clients write only for this long before each whole second. */
const BURST_MS = 200;
const WRITES_BEFORE_LOSS = IS_LONG ? 1_500 : 200;
/** This depends on the speed of the machine, so only the long version checks it. */
const LOSS_SECONDS_MAX = 10;

const policy = (...Statement: object[]): string => JSON.stringify({ Version: "2012-10-17", Statement });
const DENY_DELETES = policy({
  Effect: "Deny",
  Principal: { AWS: `${ACCOUNT}:user/shop` },
  Action: "dynamodb:DeleteItem",
  Resource: `${TABLES}/orders`,
});

/** Returns clients for a node, which act as the administrator unless they are given other credentials. */
function clientsOf(
  nodes: LocalNodes,
  i: number,
  credentials?: { accessKeyId: string; secretAccessKey: string },
) {
  const config = { ...nodes.sdkConfig(i), ...(credentials && { credentials }) };
  const clients = { db: new DynamoDB(config), iam: new IAM(config), sts: new STS(config) };
  onTestFinished(() => Object.values(clients).forEach((client) => client.destroy()));
  return clients;
}

async function idsOf(db: DynamoDB, TableName: string, IndexName?: string): Promise<string[]> {
  const items: Item[] = [];
  for await (const page of paginateScan({ client: db }, { TableName, IndexName, ConsistentRead: !IndexName }))
    items.push(...page.Items!);
  return items.map(({ id }) => id!.S!).sort();
}

/** Creates the tables and identities, and returns the access key of the user `shop`. */
async function setUp({ db, iam }: ReturnType<typeof clientsOf>) {
  await iam.createUser({ UserName: "shop" });
  const { Policy } = await iam.createPolicy({
    PolicyName: "tables",
    PolicyDocument: policy({
      Effect: "Allow",
      Action: "dynamodb:*",
      Resource: [`${TABLES}/orders`, `${TABLES}/payments`],
    }),
  });
  await iam.createGroup({ GroupName: "apps" });
  await iam.attachGroupPolicy({ GroupName: "apps", PolicyArn: Policy!.Arn });
  await iam.addUserToGroup({ GroupName: "apps", UserName: "shop" });
  await iam.createRole({
    RoleName: "reports",
    AssumeRolePolicyDocument: policy({
      Effect: "Allow",
      Action: "sts:AssumeRole",
      Principal: { AWS: `${ACCOUNT}:user/shop` },
    }),
  });
  const { AccessKey } = await iam.createAccessKey({ UserName: "shop" });

  for (const name of ["payments", "countries"])
    await db.createTable(tableRequest(name, "id:S") as CreateTableInput);
  await db.createTable({
    ...(tableRequest("orders", "id:S") as CreateTableInput),
    AttributeDefinitions: ["id", "lane"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
    GlobalSecondaryIndexes: [
      {
        IndexName: "by_lane",
        KeySchema: [{ AttributeName: "lane", KeyType: "HASH" }],
        Projection: { ProjectionType: "ALL" },
      },
    ],
    StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
    Tags: TAGS,
    ResourcePolicy: DENY_DELETES,
  });
  await db.updateTimeToLive({
    TableName: "orders",
    TimeToLiveSpecification: { Enabled: true, AttributeName: "until" },
  });
  for (const name of ["orders", "payments"]) await enableRecovery(db, name);
  await db.putItem({ TableName: "countries", Item: { id: { S: "nz" } } });
  await untilAvailable(
    db,
    (await db.createBackup({ TableName: "countries", BackupName: "nightly" })).BackupDetails!.BackupArn!,
  );
  return { accessKeyId: AccessKey!.AccessKeyId!, secretAccessKey: AccessKey!.SecretAccessKey! };
}

it(
  "a cluster that lost all its disks is restored from only the S3 backup bucket and the cluster secret",
  needs("minio"),
  async () => {
    const s3 = await startS3Server("minio", ["covey-backups"]);
    onTestFinished(() => s3.stop());
    const options = {
      security: "full",
      environment: {
        ...S3_ENVIRONMENT,
        COVEY_PARTITIONS: IS_LONG ? "64" : "8",
        COVEY_OBJECT_STORE: s3.endpoint,
      },
    } as const;
    const old = await LocalNodes.start({ ...options, count: 3 });
    onTestFinished(() => old.remove());
    const key = await setUp(clientsOf(old, 0));
    const secret = readFileSync(old.secretFile);

    // Each order is written together with its payment, until the nodes are gone.
    const acknowledged = new Map<string, number>();
    let isLost = false;
    const lanes = Array.from({ length: LANES }, async (_, lane) => {
      const { db } = clientsOf(old, lane % old.count, key);
      for (let i = 0; !isLost; i++) {
        const Item = { id: { S: `${lane}-${i}` }, lane: { S: String(lane) } };
        try {
          await db.transactWriteItems({
            TransactItems: ["orders", "payments"].map((TableName) => ({ Put: { TableName, Item } })),
          });
          acknowledged.set(Item.id.S, Date.now());
        } catch (error) {
          if (!isLost) throw error;
        }
        if (IS_LONG) continue;
        await delay(PAUSE_MS);
        // A restore cuts at a whole second, so only a transaction around that moment could be torn.
        const restMs = 1_000 - BURST_MS - (Date.now() % 1_000);
        if (acknowledged.size >= WRITES_BEFORE_LOSS && restMs > 0) await delay(restMs);
      }
    });
    await Promise.race([until("enough is written", () => acknowledged.size >= WRITES_BEFORE_LOSS), ...lanes]);
    // A round stores its head after it has moved the window. So these are safe once the window has moved twice.
    const safe = [...acknowledged.keys()];
    for (const name of ["orders", "payments"]) await untilRestorable(clientsOf(old, 0).db, name);
    isLost = true;
    const lostAtMs = Date.now();
    await old.remove();
    await Promise.all(lanes);

    const fresh = await LocalNodes.prepare({ ...options, count: 4 });
    onTestFinished(() => fresh.remove());
    writeFileSync(fresh.secretFile, secret);
    await fresh.startAll();
    const { db } = clientsOf(fresh, 3);
    const command = [
      MAIN,
      "restore",
      "--yes",
      "--admin",
      fresh.admin[1]!,
      "--cluster-secret-file",
      fresh.secretFile,
    ];
    const interrupted = spawn(process.execPath, command, { stdio: "ignore" });
    const ended = once(interrupted, "exit");
    await until("a restore has started", async () => (await db.listTables({})).TableNames!.length > 0);
    interrupted.kill("SIGKILL");
    await ended;
    const { stdout, stderr } = await promisify(execFile)(process.execPath, command);
    console.log(stdout + stderr);
    expect(stderr).toContain("3 of 3 tables restored");

    const orders = await idsOf(db, "orders");
    expect(await idsOf(db, "payments")).toEqual(orders);
    expect(await idsOf(db, "orders", "by_lane")).toEqual(orders);
    expect(await idsOf(db, "countries")).toEqual(["nz"]);
    const restored = new Set(orders);
    const lost = [...acknowledged].filter(([id]) => !restored.has(id));
    const lostSeconds = (lostAtMs - Math.min(lostAtMs, ...lost.map(([, atMs]) => atMs))) / 1_000;
    console.log(
      `lost the last ${lostSeconds.toFixed(1)} s: ${lost.length} of ${acknowledged.size} transactions`,
    );
    if (IS_LONG) expect(lostSeconds).toBeLessThanOrEqual(LOSS_SECONDS_MAX);
    expect(safe.filter((id) => !restored.has(id))).toEqual([]);

    const ResourceArn = `${TABLES}/orders`;
    expect((await db.listTagsOfResource({ ResourceArn })).Tags).toEqual(TAGS);
    expect((await db.getResourcePolicy({ ResourceArn })).Policy).toBe(DENY_DELETES);
    expect((await db.describeTable({ TableName: "orders" })).Table!.StreamSpecification!.StreamViewType).toBe(
      "NEW_IMAGE",
    );
    await until("the new cluster has a window", async () => (await windowOf(db, "orders")) !== undefined);

    const shop = clientsOf(fresh, 2, key);
    const Key = { id: { S: "expired" } };
    await shop.db.putItem({
      TableName: "orders",
      Item: { ...Key, until: { N: String(Math.floor(Date.now() / 1_000) - 60) } },
    });
    const denied = { name: "AccessDeniedException" };
    await expect(shop.db.deleteItem({ TableName: "orders", Key })).rejects.toMatchObject(denied);
    await expect(shop.db.getItem({ TableName: "countries", Key })).rejects.toMatchObject(denied);
    await shop.sts.assumeRole({ RoleArn: `${ACCOUNT}:role/reports`, RoleSessionName: "again" });
    await until(
      "the item has expired",
      async () => !(await db.getItem({ TableName: "orders", Key, ConsistentRead: true })).Item,
    );
  },
);
