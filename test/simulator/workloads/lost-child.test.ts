/**
 * Scripted unsafe recoveries right after a cutover (L19). One node of three survives, in various stages of the split. The child must
 * keep all the items that the survivor has (L22), and the plan must name it if it may lose any. All times are virtual.
 */
import { beforeEach, expect, it } from "vitest";
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import { decodeEntry } from "../../../replication/consensus/entry.js";
import { decodeRange, isRangeKey } from "../../../replication/log/range-record.js";
import type { LogEntry } from "../../../replication/messages.js";
import { tableRequest } from "../../support/tables.js";
import { startCluster, type SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";

/** Enough for a transfer of several chunks. */
const ITEM_COUNT = 60;
const VALUE = { S: "x".repeat(50_000) };

let cluster: SimulatedCluster;
let survivor: SimulatedNode;
let victims: SimulatedNode[];

const run = <T>(work: Promise<T>): Promise<T> => cluster.world.within(200_000, work);
const until = (what: string, isDone: () => boolean) => run(cluster.until(what, isDone));

function isCutover({ bytes }: LogEntry): boolean {
  const entry = decodeEntry(bytes);
  const effects = entry.kind === "write" ? entry.effects : [];
  return effects.some(({ key, value }) => isRangeKey(key) && decodeRange(value).sweep === "due");
}

const startSplit = () =>
  run(survivor.call(({ services, topology }) => services.admin.startSplit(topology.epoch, () => undefined)));

interface Stage {
  /** The last entry of the parent's log that the survivor gets, and the last that it knows to be committed, counted from the cutover. */
  readonly gets: number;
  readonly commits: number;
  readonly keepsTwin: boolean;
  /** Whether the survivor learns that the topology lists the child. */
  readonly hearsOfChild: boolean;
}

/** Splits the partition, and waits until the other two nodes have deleted the child's rows from it. No transfer gets past its first chunk. */
async function split({ gets, commits, keepsTwin, hearsOfChild }: Stage): Promise<void> {
  let cutoverIndex = Infinity;
  let chunks = 0;
  cluster.network.intercept = ({ from, to, message }) => {
    if (to !== survivor.name) return false;
    if (message.kind === "transferChunk") return chunks++ > 0;
    const partition = "partition" in message ? message.partition : SYSTEM_PARTITION;
    if (partition !== 0) return cutoverIndex < Infinity && !hearsOfChild;
    if (message.kind !== "accept") return cutoverIndex < Infinity;
    const cutover = message.entries.find(isCutover);
    if (cutover !== undefined) cutoverIndex = cutover.index;
    if (cutover !== undefined && !keepsTwin) {
      survivor.lacksRoom = true;
      survivor.driver.replicaOf(0)!.twin.drop();
    }
    if (message.entries.some(({ index }) => index > cutoverIndex + gets)) return true;
    const commitIndex = cutoverIndex + commits;
    if (message.commitIndex <= commitIndex) return false;
    cluster.network.deliverLater({ from, to, message: { ...message, commitIndex } }, 0.5);
    return true;
  };
  await startSplit();
  await until("the others have swept", () => {
    const { depth, sweep } = victims[0]!.driver.replicaOf(0)!.range;
    return depth === 1 && sweep === "done";
  });
}

/** Resolves to the partitions that the plan has named as lost. */
async function recover(): Promise<readonly number[]> {
  for (const victim of victims) {
    victim.crash({ powerCut: true });
    victim.isGone = true;
  }
  await cluster.world.run(cluster.world.nowMs + 60_000);
  cluster.network.intercept = undefined;
  const lost = victims.map(({ nodeId }) => nodeId);
  const plan = await run(survivor.call(({ services }) => services.admin.planRecovery(lost)));
  if (plan === undefined || !("planId" in plan)) throw new Error(JSON.stringify(plan));
  await run(survivor.call(({ services }) => services.admin.commitRecovery(lost, plan)));
  await until("the cluster settles", () => cluster.isSettled);
  return plan.emptied;
}

async function countItems(ExclusiveStartKey?: object): Promise<number> {
  const scan = { TableName: "Items", Select: "COUNT", ConsistentRead: true, ExclusiveStartKey };
  const page = await run(cluster.insist<{ Count: number; LastEvaluatedKey?: object }>("Scan", scan));
  return page.Count + (page.LastEvaluatedKey === undefined ? 0 : await countItems(page.LastEvaluatedKey));
}

async function putItems(): Promise<void> {
  for (let i = 0; i < ITEM_COUNT; i++)
    await run(cluster.insist("PutItem", { TableName: "Items", Item: { pk: { S: `k${i}` }, v: VALUE } }));
}

beforeEach(async () => {
  cluster = await startCluster({ nodeCount: 3, partitionCount: 1 });
  await run(cluster.createTable(tableRequest("Items", "pk:S")));
  await putItems();
  const { onDuty } = cluster.nodes[0]!.services.topology;
  survivor = cluster.nodes.findLast((node) => node.nodeId !== onDuty && node !== cluster.leaderOf(0))!;
  victims = cluster.nodes.filter((node) => node !== survivor);
});

const ALL = { gets: Infinity, commits: Infinity, keepsTwin: true, hearsOfChild: true };

it.each<[string, Partial<Stage>, { named: number[]; isLost: boolean }]>([
  ["has the child", {}, { named: [], isLost: false }],
  ["has the child, but not its topology", { hearsOfChild: false }, { named: [1], isLost: false }],
  ["has yet to apply the cutover", { commits: -1 }, { named: [1], isLost: false }],
  ["has missed the cutover", { gets: -1, commits: -1 }, { named: [1], isLost: false }],
  ["has lost its twin, and is being sent the child", { keepsTwin: false }, { named: [1], isLost: true }],
  [
    "has lost its twin, is being sent the child, and has missed the sweep",
    { gets: 0, commits: 0, keepsTwin: false },
    { named: [1], isLost: false },
  ],
  [
    "has lost its twin, and has only an unapplied cutover to tell it of the child",
    { commits: -1, keepsTwin: false, hearsOfChild: false },
    { named: [1], isLost: false },
  ],
])("no item is lost without a warning if the survivor %s", async (_, stage, expected) => {
  await split({ ...ALL, ...stage });
  const named = await recover();
  await until("the split ends", () => survivor.driver.replicaOf(1)?.range.sweep === "done");
  const count = await countItems();
  expect({ named, isLost: count < ITEM_COUNT }).toEqual(expected);
  expect(count).toBeGreaterThan(0);
  await putItems();
  expect(await countItems()).toBe(ITEM_COUNT);
});

it("a child that loses its twin long after a recovery does not start empty, and its parent keeps the rows", async () => {
  await recover();
  await startSplit();
  const parent = survivor.driver.replicaOf(0)!;
  while (parent.range.depth === 0) await cluster.world.run(cluster.world.nowMs + 0.2);
  parent.twin.drop();
  await cluster.world.run(cluster.world.nowMs + 30_000);
  expect([survivor.driver.replicaOf(1)!.consensus.canVote, parent.range.sweep]).toEqual([false, "due"]);
});

it("a node goes on if a recovery's topology lacks a child that it has already opened", async () => {
  await startSplit();
  let before = survivor.topology;
  while (survivor.topology.partitionCount === 1) {
    before = survivor.topology;
    await cluster.world.run(cluster.world.nowMs + 0.2);
  }
  const { epoch } = survivor.topology;
  const recovered = {
    ...before,
    epoch: epoch + 1,
    lineage: { id: "recovery", epoch: epoch + 1, lost: ["gone"] },
  };
  await run(survivor.call(({ services }) => services.topology.take(recovered)));
  await cluster.world.run(cluster.world.nowMs + 5_000);
  expect([survivor.topology.lineage?.id, survivor.isUp]).toEqual(["recovery", true]);
});
