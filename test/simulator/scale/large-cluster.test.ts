import { beforeAll, describe, expect, it } from "vitest";
import { neighborsOf } from "../../../ring/neighbors.js";
import { tableRequest } from "../../support/tables.js";
import type { SimulatedNode } from "../node.js";
import { LargeCluster } from "./large-cluster.js";
import { partitionsOf } from "../../../ring/topology.js";

describe("a cluster that is too large to link every node to every other (S19)", () => {
  let cluster: LargeCluster;
  /** Two nodes that are not neighbors. */
  let near: SimulatedNode;
  let far: SimulatedNode;
  const neighbors = ({ nodeId }: SimulatedNode) => neighborsOf(cluster.newest, nodeId)!.all;
  const pass = (ms: number) => cluster.step(cluster.world.sleep(ms));

  beforeAll(async () => {
    cluster = await LargeCluster.form({ nodeCount: 18, partitionCount: 8 });
    await pass(3_000);
    near = cluster.ordinary[0]!;
    far = cluster.ordinary.findLast(({ nodeId }) => !neighbors(near).has(nodeId))!;
  });

  it("responds to CreateTable only when a slow node without a link to the coordinator knows the table (F7)", async () => {
    far.clock.pauseUntil(cluster.world.nowMs + 300);
    await cluster.step(near.send("CreateTable", tableRequest("Second", "pk:S")));
    expect(far.tables.byName("Second")).toBeDefined();
  });

  it("tells any node exactly which members lack a change of the table catalog", async () => {
    far.clock.pauseUntil(cluster.world.nowMs + 2_000);
    await cluster.step(near.send("CreateTable", tableRequest("Third", "pk:S")));
    const { progress, systemGroup } = near.services;
    const applied = await cluster.step(progress.membersAt(systemGroup.version));
    expect(cluster.nodes.filter(({ nodeId }) => !applied.has(nodeId)).map(({ name }) => name)).toEqual([
      far.name,
    ]);
    await pass(5_000);
  });

  it("slows background work on all nodes while one of them has clients, and no longer (S25)", async () => {
    const yielding = () => cluster.nodes.filter(({ services }) => services.background.isYielding).length;
    near.services.background.clientSeen(near.clock.monotonicMs());
    await pass(100);
    expect(yielding()).toBe(18);
    await pass(3_000);
    expect(yielding()).toBe(0);
  });

  it("admits a node, and loses no acknowledged write when a zone fails and returns", async () => {
    await cluster.step(cluster.join());
    await cluster.step(Promise.all([cluster.write(300, 30_000), cluster.loseZone(25_000)]));
    expect(await cluster.step(cluster.check())).toBeGreaterThan(290);
  });

  it("keeps only the links between replicas and to the system group's voters once it is idle", async () => {
    const extra = () => cluster.nodes.reduce((sum, node) => sum + node.openLinks - neighbors(node).size, 0);
    expect(extra()).toBeGreaterThan(0);
    await pass(70_000);
    expect(extra()).toBe(0);
  });

  it("has a voter of the system group remember every node's store, to notice an older copy of it (R16)", () => {
    const { stores } = cluster.voters[0]!;
    expect(cluster.ordinary.filter(({ storeId }) => stores.report(storeId).yours === undefined)).toEqual([]);
  });

  it("refuses to remove a node by force, or declare it lost, if only its gossip has failed (R33, R41)", async () => {
    const muted = cluster.ordinary.find(({ nodeId }) => partitionsOf(cluster.newest, nodeId).length > 0)!;
    const [one, other] = cluster.ordinary
      .filter((node) => node !== muted && !neighbors(muted).has(node.nodeId))
      .map(({ services }) => services);
    cluster.gossipNetwork.muted.add(muted.name);
    const seemsDead = () => [one!, other!].every(({ topology }) => !topology.isReachable(muted.nodeId));
    await cluster.step(cluster.until("gossip declares it dead", seemsDead));
    const removal = one!.admin.commit(
      { change: "removeDead", node: muted.name },
      { basedOn: cluster.newest.epoch },
    );
    const isAlive = { kind: "refused", reason: expect.stringContaining("is alive") };
    expect(await cluster.step(Promise.all([removal, other!.recovery.plan([muted.name])]))).toMatchObject([
      isAlive,
      isAlive,
    ]);
  });
});
