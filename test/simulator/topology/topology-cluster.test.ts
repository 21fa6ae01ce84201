import { describe, expect, test } from "vitest";
import type { TopologyRequest } from "../../../cluster/topology/topology-request.js";
import { sourceFor } from "../../../ring/configuration.js";
import { tableRequest } from "../../support/tables.js";
import { startCluster, type SimulatedCluster } from "../cluster.js";
import { keyIn } from "../workloads/indexes/simulated-table.js";

const PARTITIONS = 8;
const TableName = "Things";
/** One item in every partition. */
const FOUNDED = { partitionCount: PARTITIONS };
const ITEMS = Array.from({ length: PARTITIONS }, (_, i) => ({
  pk: { S: keyIn(i, { options: FOUNDED, ...FOUNDED }) },
}));

let cluster: SimulatedCluster;

const within = <T>(work: Promise<T>): Promise<T> => cluster.world.within(60_000, work);
const pass = (ms: number): Promise<void> => cluster.world.run(cluster.world.nowMs + ms);

async function startWithItems(nodeCount = 3, replicationFactor = 3): Promise<void> {
  cluster = await startCluster({ nodeCount, partitionCount: PARTITIONS, replicationFactor });
  await within(cluster.createTable(tableRequest(TableName, "pk:S")));
  await within(Promise.all(ITEMS.map((Item) => cluster.insist("PutItem", { TableName, Item }))));
}

/** Waits until the cluster has settled with this many active members, and checks that it has all items. */
async function expectSettled(members: number): Promise<void> {
  await within(
    cluster.until(
      "it settles",
      () => cluster.isSettled && cluster.newest.members.every(({ state }) => state === "active"),
    ),
  );
  expect(cluster.newest.members).toHaveLength(members);
  await pass(3_000);
  expect(await within(cluster.insist("Scan", { TableName, ConsistentRead: true }))).toMatchObject({
    Items: ITEMS,
  });
}

async function change(request: TopologyRequest): Promise<void> {
  const { services, topology } = cluster.nodesUp[0]!;
  expect(await within(services.admin.commit(request, { basedOn: topology.epoch }))).toMatchObject({
    kind: "changed",
  });
}

describe("a cluster whose topology changes", () => {
  test("grows from 3 nodes to 5, and each gets its share", async () => {
    await startWithItems();
    for (const node of [cluster.add(), cluster.add()]) void node.start();
    await expectSettled(5);
    for (const { driver } of cluster.nodes) expect([4, 5]).toContain([...driver.localPartitions()].length);
  });

  test.each([3, 1])(
    "grows from one node with replication factor %d to four with factor 3, and survives the loss of the first",
    async (factor) => {
      await startWithItems(1, factor);
      for (const size of [2, 3, 4]) {
        void cluster.add().start();
        await expectSettled(size);
      }
      if (factor !== 3) await change({ change: "setReplicationFactor", replicationFactor: 3 });
      await expectSettled(4);
      expect(cluster.newest.partitions.map(({ replicas }) => replicas.length)).toEqual(
        Array(PARTITIONS).fill(3),
      );
      cluster.nodes[0]!.crash({ powerCut: true });
      cluster.nodes[0]!.isGone = true;
      await pass(10_000);
      await change({ change: "removeDead", node: "n1" });
      await expectSettled(3);
    },
  );

  test("has a new node fetch snapshots from the replicas that rebalancing chose, to keep load off the leaders", async () => {
    await startWithItems();
    const sources: { asked: string; named: string | undefined }[] = [];
    cluster.network.tap = (from, to, message) => {
      if (message.kind !== "transferRequest" || message.afterKey !== undefined) return;
      if (message.partition === PARTITIONS) return;
      const { driver } = cluster.nodeOf(from);
      const named = sourceFor(from, driver.configurationOf(message.partition), () => true);
      sources.push({ asked: to, named });
    };
    void cluster.add().start();
    await expectSettled(4);
    expect(sources.length).toBeGreaterThanOrEqual(PARTITIONS / 2);
    expect(sources.filter(({ asked, named }) => asked !== named)).toEqual([]);
  });

  test("has a new node request a partition's snapshot as soon as it becomes a learner of it (S26)", async () => {
    await startWithItems();
    const newcomer = cluster.add();
    const asked = new Set<number>();
    cluster.network.tap = (_from, _to, message) => {
      if (message.kind === "transferRequest") asked.add(message.partition);
    };
    void newcomer.start();
    const learning = () => (newcomer.isUp ? [...newcomer.driver.localPartitions()] : []);
    await cluster.world.run(cluster.world.nowMs + 10_000, () => learning().length > 0);
    const partitions = learning().map(({ partition }) => partition);
    await pass(20);
    expect(partitions.length).toBeGreaterThan(0);
    expect([...asked]).toEqual(expect.arrayContaining(partitions));
  });

  test("moves all partitions off a decommissioned member, and drops the member", async () => {
    await startWithItems(4);
    await change({ change: "decommission", node: "n2" });
    await expectSettled(3);
    expect(cluster.nodeOf("n2").isGone).toBe(true);
    expect(cluster.newest.fenced).toEqual(["store-n2"]);
    expect(cluster.newest.voters).not.toContain("n2");
  });

  test("shuts down a new node that was decommissioned before it learned that it had joined", async () => {
    await startWithItems();
    const node = cluster.add();
    cluster.network.intercept = ({ to }) => to === node.name;
    void node.start();
    await within(cluster.until("it is admitted", () => cluster.isMember(node)));
    await pass(100);
    await change({ change: "decommission", node: node.nodeId });
    await expectSettled(3);
    expect(node.isGone).toBe(true);
  });

  test("replaces a member that lost its disk by the node that comes back under its name", async () => {
    await startWithItems();
    const node = cluster.nodes[0]!;
    node.crash({ powerCut: true });
    node.wipe();
    void node.start();
    await expectSettled(3);
    expect(cluster.newest.fenced).toEqual(["store-n1"]);
    expect(cluster.newest.voters.toSorted()).toEqual(["n1.2", "n2", "n3"]);
    expect([...node.driver.replicas()]).toHaveLength(PARTITIONS + 1);
  });
});
