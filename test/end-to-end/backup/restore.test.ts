/**
 * Goal: a restore gives the right table or none. It fails by name on a flipped byte or a missing object. It survives the
 * loss of its node, the rotation of table keys and of the secret, DeleteTable and garbage collection.
 * Method: secured nodes back up one table twice, and restore it after each of these events.
 */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DynamoDB, paginateScan } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ClusterSecret, parseSecrets } from "../../../access/secret/cluster-secret.js";
import { forEachBounded } from "../../../core/async/for-each-bounded.js";
import { IS_LONG } from "../../harness/mode.js";
import { MAIN } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { QUICK_DEATHS } from "../support/use-nodes.js";
import { until } from "../support/waiting.js";
import { Program } from "../support/program.js";
import {
  enableRecovery,
  itemsAt,
  itemsOfBackup,
  untilAvailable,
  untilRestorable,
  useBackupCluster,
  type Item,
} from "./harness.js";

const TableName = "source";
const ITEMS: Item[] = Array.from({ length: IS_LONG ? 20_000 : 8_000 }, (_, i) => ({
  id: { S: `item-${100_000 + i}` },
  group: { N: String(i % 97) },
  text: { S: String(i).repeat(100) },
}));

const tuning = { ...QUICK_DEATHS, archive: {} };
const cluster = useBackupCluster({
  security: "full",
  environment: { COVEY_PARTITIONS: IS_LONG ? "16" : "4" },
  tuning,
});
const clients: DynamoDB[] = [];
let backupArn: string;
/** The objects that a restore of that backup reads. */
let objects: string[];

/** The client has the credentials of the current secret. */
function client(node = 0): DynamoDB {
  clients.push(new DynamoDB({ ...cluster().nodes.sdkConfig(node), maxAttempts: 10 }));
  return clients.at(-1)!;
}

async function covey(...args: string[]): Promise<string> {
  const { admin, secretFile } = cluster().nodes;
  const command = new Program(MAIN, [
    ...args,
    "--admin",
    new URL(admin[0]!).host,
    "--cluster-secret-file",
    secretFile,
  ]);
  await command.ended;
  return command.output + command.errors;
}

/** Returns the paths of all base and log objects. */
function archiveFiles(): string[] {
  return readdirSync(cluster().store, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .filter((path) => /\/(base|log)\//.test(path));
}

async function backUp(db: DynamoDB, table: string): Promise<string> {
  const { BackupArn } = (await db.createBackup({ TableName: table, BackupName: "test" })).BackupDetails!;
  await untilAvailable(db, BackupArn!);
  return BackupArn!;
}

async function statusOf(db: DynamoDB, table: string): Promise<string> {
  try {
    return (await db.describeTable({ TableName: table })).Table!.TableStatus!;
  } catch (error) {
    if ((error as Error).name === "ResourceNotFoundException") return "gone";
    throw error;
  }
}

function expectAllItems(items: Item[]): void {
  expect(items.sort((a, b) => (a["id"]!.S! < b["id"]!.S! ? -1 : 1))).toEqual(ITEMS);
}

beforeAll(async () => {
  const db = client();
  await db.createTable(tableRequest(TableName, "id:S", { globalIndexes: ["groups group:N - ALL"] }) as never);
  const put = (items: Item[]) =>
    forEachBounded(Array.from({ length: items.length / 25 }), 4, async (_, i) => {
      let writes = items.slice(25 * i, 25 * i + 25).map((Item) => ({ PutRequest: { Item } }));
      while (writes.length > 0) {
        const { UnprocessedItems } = await db.batchWriteItem({ RequestItems: { [TableName]: writes } });
        writes = (UnprocessedItems?.[TableName] ?? []) as typeof writes;
      }
    });
  // Most items are in the base, and the others in the log.
  await put(ITEMS.slice(100));
  await enableRecovery(db, TableName);
  await put(ITEMS.slice(0, 100));
  backupArn = await backUp(db, TableName);
  objects = archiveFiles();
});

afterAll(() => clients.forEach((db) => db.destroy()));

it.each(["flipped", "missing"])(
  "a damaged backup object (%s) fails the restore, is named in the log, and leaves no table behind",
  async (damage) => {
    const { nodes } = cluster();
    const db = client();
    expect(objects.map((path) => /\/(base|log)\//.exec(path)![1])).toEqual(
      expect.arrayContaining(["base", "log"]),
    );
    for (const path of objects) {
      const intact = readFileSync(path);
      const logged = nodes.log(0).length;
      if (damage === "missing") rmSync(path);
      else
        writeFileSync(
          path,
          intact.map((byte, i) => (i === intact.length >> 1 ? byte ^ 1 : byte)),
        );
      await db.restoreTableFromBackup({ BackupArn: backupArn, TargetTableName: "damaged" });
      await until("the table is gone", async () => {
        const status = await statusOf(db, "damaged");
        expect(status).not.toBe("ACTIVE");
        return status === "gone";
      });
      writeFileSync(path, intact);
      // The name of a missing segment is known only up to its first second.
      const [name] = /[^/]+\/(base\/.*|log\/\d+)/.exec(path)!;
      await until(`${name} is logged`, () =>
        nodes.http.some((_, i) =>
          nodes
            .log(i)
            .slice(i === 0 ? logged : 0)
            .includes(`the backup object ${name}`),
        ),
      );
    }
  },
);

it("another node completes a restore if the node that runs it is killed", async () => {
  const { nodes } = cluster();
  const db = client();
  await client(2).restoreTableFromBackup({ BackupArn: backupArn, TargetTableName: "taken-over" });
  await until(
    "some items are loaded",
    async () => (await db.describeTable({ TableName: "taken-over" })).Table!.ItemCount! > 0,
  );
  await nodes.kill(2);
  await expect(db.deleteBackup({ BackupArn: backupArn })).rejects.toMatchObject({
    name: "BackupInUseException",
  });
  await until("the table is active", async () => (await statusOf(db, "taken-over")) === "ACTIVE");
  for (const IndexName of ["groups", undefined]) {
    const items: Item[] = [];
    for await (const page of paginateScan({ client: db }, { TableName: "taken-over", IndexName }))
      items.push(...page.Items!);
    expectAllItems(items);
  }
  await db.deleteTable({ TableName: "taken-over" });
  await nodes.restart(2);
});

it("a point in time can still be restored after the table's encryption key and the cluster secret are rotated", async () => {
  const { nodes } = cluster();
  const second = await untilRestorable(client(), TableName);
  expect(await covey("keys", "rotate", TableName)).toContain("use key");
  expect(await covey("keys", "reseal", TableName)).toContain("resealed");

  const give = async (...secrets: ClusterSecret[]): Promise<void> => {
    const draft = join(nodes.directory, "draft");
    writeFileSync(draft, secrets.map((secret) => secret.toLine()).join(""));
    renameSync(draft, nodes.secretFile);
    const logged = `"fingerprints":${JSON.stringify(secrets.map(({ fingerprint }) => fingerprint))}`;
    await until("all nodes have the secrets", () =>
      nodes.http.every((_, i) => nodes.log(i).includes(logged)),
    );
  };
  const [old, next] = [parseSecrets(readFileSync(nodes.secretFile, "utf8"))[0]!, new ClusterSecret()];
  await give(old, next);
  await give(next, old);
  expect(await covey("secret", "rewrap")).toContain("keys rewrapped");
  await give(next);
  // After a restart, no node has a key in memory that only the old secret could open.
  await nodes.stopAll();
  await nodes.startAll();

  expectAllItems(await itemsAt(client(), TableName, second));
});

it("a backup can still be restored after its table is deleted and unneeded backup files are garbage collected", async () => {
  const { nodes } = cluster();
  const db = client();
  // Nothing needs the segment with this change once the table is gone.
  await db.putItem({ TableName, Item: { id: { S: "later" } } });
  await untilRestorable(db, TableName);
  await db.updateContinuousBackups({
    TableName,
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: false },
  });
  await db.deleteTable({ TableName });
  expect(archiveFiles().length).toBeGreaterThan(objects.length);
  tuning.archive = { garbagePollMs: 1_000 };
  await nodes.stopAll();
  await nodes.startAll();
  await until("the garbage is deleted", () => archiveFiles().length <= objects.length);

  expect(archiveFiles().sort()).toEqual(objects.sort());
  expectAllItems(await itemsOfBackup(db, backupArn));
});
