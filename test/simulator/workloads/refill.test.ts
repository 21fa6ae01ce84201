/**
 * Five nodes split. One replica dies just before its partition's cutover, the other two die later, and the first returns. The
 * recovery must keep the child's items, with all that belongs to them (L22). All times are virtual.
 */
import { expect, it } from "vitest";
import { CLUSTER_VERSION_0_3, CLUSTER_VERSIONS, THIS_BUILD, type Build } from "../../../core/version.js";
import { tableRequest } from "../../support/tables.js";
import { SimulatedCluster } from "../cluster.js";
import { World } from "../world/world.js";

const TableName = "Items";
const KEYS = Array.from({ length: 40 }, (_, i) => ({ pk: { S: `k${i}` }, sk: { S: "a" } }));

let cluster: SimulatedCluster;
const run = <T>(work: Promise<T>): Promise<T> => cluster.world.within(400_000, work);
const until = (what: string, isDone: () => boolean) => run(cluster.until(what, isDone));
const wait = (ms: number) => cluster.world.run(cluster.world.nowMs + ms);
const put = (Key: object, value: string) =>
  cluster.insist("PutItem", { TableName, Item: { ...Key, v: { S: value }, w: { S: "w" } } });

/** With an even seed, the cluster has a secret and encrypts its items. */
async function start(build: Build): Promise<void> {
  cluster = new SimulatedCluster(new World(2), { nodeCount: 5, partitionCount: 1, replicationFactor: 3 });
  for (const node of cluster.nodes) node.build = build;
  await cluster.start();
}

async function valuesIn(IndexName?: string): Promise<string[]> {
  const scan = { TableName, IndexName, ConsistentRead: IndexName !== "global" };
  const { Items } = await run(cluster.insist<{ Items: { v: { S: string } }[] }>("Scan", scan));
  return Items.map(({ v }) => v.S).sort();
}

/** Resolves to the survivor, as soon as the recovery is committed. */
async function loseChild() {
  const indexes = { localIndexes: ["local v:S ALL"], globalIndexes: ["global v:S - ALL"] };
  await run(cluster.createTable(tableRequest(TableName, "pk:S sk:S", indexes)));
  for (const key of KEYS) await run(put(key, `old ${key.pk.S}`));
  const { replicas } = cluster.newest.partitions[0]!;
  const holders = cluster.nodes.filter(({ nodeId }) => replicas.includes(nodeId));
  const { onDuty } = holders[0]!.services.topology;
  const survivor = holders.find((node) => node.nodeId !== onDuty && node !== cluster.leaderOf(0))!;
  const victims = holders.filter((node) => node !== survivor);
  cluster.network.intercept = ({ to, message }) =>
    to === survivor.name &&
    message.kind === "accept" &&
    survivor.driver.replicaOf(0)!.twin.progress?.isComplete === true;
  await run(
    survivor.call(({ services, topology }) => services.admin.startSplit(topology.epoch, () => undefined)),
  );
  while (victims[0]!.driver.replicaOf(0)!.range.depth === 0) await wait(0.2);
  survivor.crash({ powerCut: true });
  cluster.network.intercept = undefined;
  await wait(3_000);
  for (const victim of victims) {
    victim.crash({ powerCut: true });
    victim.isGone = true;
  }
  void survivor.start();
  await wait(60_000);
  const lost = victims.map(({ nodeId }) => nodeId);
  const plan = await run(survivor.call(({ services }) => services.admin.planRecovery(lost)));
  if (plan === undefined || !("planId" in plan)) throw new Error(JSON.stringify(plan));
  expect(plan.emptied).toEqual([1]);
  await run(survivor.call(({ services }) => services.admin.commitRecovery(lost, plan)));
  return survivor;
}

it("a child takes its items and index rows back from its parent, and overwrites no later write", async () => {
  await start(THIS_BUILD);
  await loseChild();
  const [changed, deleted, kept] = [KEYS.slice(0, 10), KEYS.slice(10, 20), KEYS.slice(20)];
  await run(
    Promise.all([
      ...changed.map((key) => put(key, "new")),
      ...deleted.map((Key) => cluster.insist("DeleteItem", { TableName, Key })),
    ]),
  );
  await until("the cluster settles", () => cluster.isSettled);
  await wait(60_000);
  const values = [...changed.map(() => "new"), ...kept.map(({ pk }) => `old ${pk.S}`)].sort();
  for (const index of [undefined, "local", "global"]) expect(await valuesIn(index), index).toEqual(values);
  expect(await run(cluster.insist("DescribeTable", { TableName }))).toMatchObject({
    Table: { ItemCount: values.length, LocalSecondaryIndexes: [{ ItemCount: values.length }] },
  });
});

it("its parent keeps them until an unfinished upgrade is finished", async () => {
  await start({ release: "old", supported: { min: CLUSTER_VERSIONS.min, max: CLUSTER_VERSION_0_3 } });
  const survivor = await loseChild();
  await wait(60_000);
  expect(cluster.leaderOf(0)!.driver.replicaOf(0)!.range.sweep).toBe("due");
  for (const node of cluster.present) {
    node.crash({ powerCut: false });
    node.build = THIS_BUILD;
    void node.start();
  }
  await wait(30_000);
  await run(survivor.call(({ services }) => services.admin.finishUpgrade(CLUSTER_VERSIONS.max)));
  expect(await valuesIn()).toHaveLength(KEYS.length);
});
