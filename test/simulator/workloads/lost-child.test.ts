/**
 * Scripted unsafe recoveries right after a split (L19). One node loses its twin at the seal and gets no transfer. The other two
 * are then destroyed, so the child must be forked again from that node's copy of the parent. All times are virtual.
 */
import { beforeEach, expect, it, vi } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { SplitSweeper } from "../../../database/jobs/split-sweeper.js";
import { tableIdOfItemKey } from "../../../database/records/record-key.js";
import { SCAN_GUARDS } from "../../../database/records/scan-guards.js";
import { decodeEntry } from "../../../replication/consensus/entry.js";
import { decodeRange, isRangeKey } from "../../../replication/log/range-record.js";
import type { LogEntry } from "../../../replication/messages.js";
import { tableRequest } from "../../support/tables.js";
import { startCluster, type SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";

/** Enough for a sweep of several entries, and a copy of several steps. */
const ITEM_COUNT = 60;
const VALUE = { S: "x".repeat(10_000) };

let cluster: SimulatedCluster;
let survivor: SimulatedNode;
let victims: SimulatedNode[];

const run = <T>(work: Promise<T>): Promise<T> => cluster.world.within(200_000, work);
const until = (what: string, isDone: () => boolean) => run(cluster.until(what, isDone));

async function fill(TableName: string): Promise<void> {
  await run(cluster.createTable(tableRequest(TableName, "pk:S")));
  for (let i = 0; i < ITEM_COUNT; i++)
    await run(cluster.insist("PutItem", { TableName, Item: { pk: { S: `k${i}` }, v: VALUE } }));
}

function isSeal({ bytes }: LogEntry): boolean {
  const entry = decodeEntry(bytes);
  const effects = entry.kind === "write" ? entry.effects : [];
  return effects.some(({ key, value }) => isRangeKey(key) && decodeRange(value).sweep === "due");
}

/** Splits the partition. The survivor gets all of the parent's log, but learns of commits only up to `pastSeal` entries after the seal. */
async function split(pastSeal: number): Promise<void> {
  let commitIndex = Infinity;
  cluster.network.intercept = ({ from, to, message }) => {
    if (to !== survivor.name) return false;
    if (message.kind === "transferChunk") return true;
    if (!("partition" in message) || message.partition !== 0) return false;
    if (message.kind !== "accept") return commitIndex < Infinity;
    const seal = message.entries.find(isSeal);
    if (seal !== undefined) {
      commitIndex = seal.index + pastSeal;
      survivor.lacksRoom = true;
      survivor.driver.replicaOf(0)!.twin.drop();
    }
    if (message.commitIndex <= commitIndex) return false;
    cluster.network.deliverLater({ from, to, message: { ...message, commitIndex } }, 0.5);
    return true;
  };
  await run(
    survivor.call(({ services, topology }) => services.admin.startSplit(topology.epoch, () => undefined)),
  );
  await until("the child exists", () => survivor.topology.partitionCount === 2);
}

async function recover(): Promise<void> {
  for (const victim of victims) {
    victim.crash({ powerCut: true });
    victim.isGone = true;
  }
  cluster.network.intercept = undefined;
  await cluster.world.run(cluster.world.nowMs + 60_000);
  expect(survivor.driver.forkable()).toEqual([1]);
  // The copy must take longer than the parent needs to commit its log.
  survivor.disk.readMs = 200;
  const lost = victims.map(({ nodeId }) => nodeId);
  void survivor.call(async ({ services: { admin } }) => {
    const plan = await admin.planRecovery(lost);
    if ("planId" in plan) await admin.commitRecovery(lost, plan);
  });
  await until("the recovery takes effect", () => survivor.topology.lineage !== undefined);
}

/** Waits for both sweeps, and checks that the survivor has each item of "Kept" once, and no other. */
async function expectOnlyKeptItems(): Promise<void> {
  await until("the cluster settles", () => cluster.isSettled && survivor.driver.replicaOf(1) !== undefined);
  const rows = [0, 1]
    .flatMap((partition) => survivor.disk.rowsOfKind(partition, RecordKind.item))
    .filter(({ key }) => !SCAN_GUARDS.some((guard) => Buffer.compare(guard.key, key) === 0));
  expect(rows.length).toBe(ITEM_COUNT);
  expect(rows.every(({ key }) => tableIdOfItemKey(key) === survivor.tables.usable("Kept").id)).toBe(true);
  const scan = { TableName: "Kept", Select: "COUNT", ConsistentRead: true };
  expect(await run(cluster.insist("Scan", scan))).toMatchObject({ Count: ITEM_COUNT });
}

beforeEach(async () => {
  cluster = await startCluster({ nodeCount: 3, partitionCount: 1 });
  await fill("Kept");
  const { onDuty } = cluster.nodes[0]!.services.topology;
  survivor = cluster.nodes.findLast((node) => node.nodeId !== onDuty && node !== cluster.leaderOf(0))!;
  victims = cluster.nodes.filter((node) => node !== survivor);
});

it.each([
  ["the sweep", 0, false],
  ["the seal and the sweep", -1, false],
  ["the sweep, and restarts during the copy", 0, true],
])(
  "a lost child gets all its items back if its parent has yet to apply %s",
  async (_, pastSeal, restarts) => {
    await split(pastSeal);
    await until("the others have swept", () => victims[0]!.driver.replicaOf(0)!.range.sweep === "done");
    await recover();
    if (restarts) {
      const { consensus } = survivor.driver.replicaOf(0)!;
      await until("the sweep is committed", () => consensus.commitIndex === consensus.lastIndex);
      expect(survivor.driver.forkable()).toEqual([1]);
      survivor.crash({ powerCut: true });
      void survivor.start();
    }
    await expectOnlyKeptItems();
  },
);

it.each([
  ["has deleted its own", Infinity],
  ["has not applied the deletion", 0],
])(
  "a child that is forked again drops the items of a deleted table if its parent %s",
  async (_, pastSeal) => {
    await fill("Deleted");
    // Keep the parent from sweeping the child's rows.
    const find = vi.spyOn(SplitSweeper.prototype, "find").mockReturnValue([]);
    await split(pastSeal);
    await run(victims[0]!.send("DeleteTable", { TableName: "Deleted" }));
    const { tables } = survivor;
    await until("the table is gone", () => tables.all().length === 1 && tables.deleted().length === 0);
    await recover();
    find.mockRestore();
    await expectOnlyKeptItems();
  },
);
