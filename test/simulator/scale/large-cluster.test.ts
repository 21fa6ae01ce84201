import { beforeAll, describe, expect, it } from "vitest";
import { neighborsOf } from "../../../ring/neighbors.js";
import { tableRequest } from "../../support/tables.js";
import type { SimulatedNode } from "../node.js";
import { LargeCluster } from "./large-cluster.js";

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
});
