import { expect, test } from "vitest";
import type { Recovery } from "../../../cluster/topology/recovery.js";
import { TopologyAdmin } from "../../../cluster/topology/topology-admin.js";
import { memberOf } from "../../../ring/topology.js";
import { TopologyCluster } from "../../simulator/topology/topology-cluster.js";
import { World } from "../../simulator/world/world.js";

test("a node that has not heard of a decommission yet cancels it", async () => {
  const world = new World(1);
  const cluster = new TopologyCluster(world, { initialMembers: 4, partitionCount: 8 });
  for (const node of cluster.nodes) node.start();
  await world.run(3_000);
  const adminOf = (i: number) =>
    new TopologyAdmin(cluster.serving[i]!.parts.topology, {} as Recovery, () => []);
  const { parts } = cluster.serving[2]!;
  const { systemGroup } = parts;
  const applied = systemGroup.applied.bind(systemGroup);
  const held: Parameters<typeof applied>[] = [];
  systemGroup.applied = (...change) => void held.push(change);
  parts.topology.receive = () => undefined;
  await world.within(5_000, adminOf(0).commit({ change: "decommission", node: "n4" }, { basedOn: 1 }));
  expect(memberOf(cluster.newest, "n4")?.state).toBe("leaving");
  expect(parts.topology.newestEpoch).toBe(1);

  const canceled = adminOf(2).cancel();
  systemGroup.applied = applied;
  for (const change of held) applied(...change);
  expect(await world.within(30_000, canceled)).toMatchObject({ kind: "changed" });
  await world.run(world.nowMs + 30_000);
  expect(memberOf(cluster.newest, "n4")?.state).toBe("active");
});

test("a changed zone is a warning until its plan is committed, and the plan says what it leaves open", async () => {
  const world = new World(1);
  const cluster = new TopologyCluster(world, { initialMembers: 3, partitionCount: 8 });
  for (const node of cluster.nodes) node.start();
  await world.run(3_000);
  const admin = new TopologyAdmin(cluster.serving[0]!.parts.topology, {} as Recovery, () => []);
  const request = { change: "updateMembers" } as const;
  cluster.nodes[2]!.zone = "far";
  expect(admin.view().warnings).toEqual([expect.stringMatching(/^node-3 runs with zone "far", but/)]);
  const plan = await world.within(5_000, admin.plan(request));
  if (plan.kind === "refused") throw new Error(plan.reason);
  expect(plan.summary).toEqual([expect.stringMatching(/^node-3: zone .*-> far$/)]);
  expect(plan.warnings).toEqual([expect.stringContaining("if one zone failed")]);

  cluster.nodes[2]!.zone = "farther";
  expect(await world.within(5_000, admin.commit(request, { planId: plan.planId }))).toMatchObject({
    code: "stale",
  });
  cluster.nodes[2]!.zone = "far";
  await world.within(5_000, admin.commit(request, { planId: plan.planId }));
  expect(memberOf(cluster.newest, "n3")?.zone).toBe("far");
  expect(admin.view().warnings).toEqual(plan.warnings);
});
