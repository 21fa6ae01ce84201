/** The scheduled restore test reads the store as a new cluster would (B21). */
import { expect, it } from "vitest";
import { createTable } from "../../../support/tables.js";
import { BackupNode, DAY_MS } from "./backup-node.js";

/** Orders has a window, and Carts has a backup. */
async function startNode(): Promise<BackupNode> {
  const node = await BackupNode.start({ restoreTestIntervalMs: DAY_MS });
  await node.put("first");
  await node.enableRecovery();
  await createTable(node, "Carts", "id:S");
  await node.backUp("nightly", "Carts");
  return node;
}

async function nextTest(node: BackupNode) {
  const { verifications } = node.database.backup;
  const before = verifications.lastRestoreTest;
  node.clock.advance(DAY_MS);
  await node.until(() => verifications.lastRestoreTest !== before);
  return verifications.lastRestoreTest!;
}

it("the daily trial restore reads one table's backup at a time in rotation, and reports when it last passed", async () => {
  const node = await startNode();
  expect(node.database.backupStatus.restoreTest()).toEqual({ passedAtMs: undefined, lateSeconds: 0 });
  for (const table of ["Carts", "Orders", "Carts"]) {
    const { atMs, ...result } = await nextTest(node);
    expect(result).toEqual({ table, passedAtMs: atMs });
    expect(node.database.backupStatus.restoreTest()).toEqual({ passedAtMs: atMs, lateSeconds: 0 });
  }
});

it.each([
  ["/backups/", /would find no backup of the table Carts|backups\/.* is missing/],
  ["/base/", /base\/.* is missing/],
])("the daily trial restore fails if the backup files in %s are missing", async (part, problem) => {
  const node = await startNode();
  for (const name of node.objectNames(part)) node.objects.objectsIn("covey-backups").delete(name);
  for (let i = 0; i < 2; i++)
    expect(await nextTest(node)).toMatchObject({ table: "Carts", problem: expect.stringMatching(problem) });
  expect(node.database.backupStatus.failures()).toContainEqual(
    expect.objectContaining({ id: "restore-test", isDamage: true }),
  );
});

it("the daily trial restore is reported as overdue during an object store outage", async () => {
  const node = await startNode();
  await nextTest(node);
  node.objects.isAway = true;
  await node.skip(3 * DAY_MS);
  expect(node.database.backupStatus.restoreTest()!.lateSeconds).toBeGreaterThan(2 * 86_400);
});
