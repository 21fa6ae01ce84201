import { expect, test } from "vitest";
import type { TopologyRequest } from "../../../cluster/topology/topology-request.js";
import { memberOf } from "../../../ring/topology.js";
import { startCluster } from "../../simulator/cluster.js";

test("a node can cancel a decommission that it has not heard of yet", async () => {
  const cluster = await startCluster({ nodeCount: 4, partitionCount: 8 });
  const { world, nodes } = cluster;
  const adminOf = (i: number) => nodes[i]!.services.admin;
  const parts = nodes[2]!.services;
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

test("after the removal of a dead node is canceled, the cluster and a new node with its name both ask for a rebalance", async () => {
  const cluster = await startCluster({ nodeCount: 4, partitionCount: 8 });
  const { world, nodes } = cluster;
  const { admin } = nodes[0]!.services;
  const commit = (request: TopologyRequest) =>
    world.within(30_000, admin.commit(request, { basedOn: cluster.newest.epoch }));
  nodes[3]!.crash({ powerCut: false });
  await world.run(world.nowMs + 30_000);
  expect(await commit({ change: "removeDead", node: "n4" })).toMatchObject({ kind: "changed" });
  expect(admin.view().warnings).toEqual([]);

  await world.within(30_000, admin.cancel());
  await world.run(world.nowMs + 30_000);
  expect(memberOf(cluster.newest, "n4")?.state).toBe("leaving");
  expect(admin.view().warnings).toEqual([
    'n4 is leaving, but no move is planned for 6 of its replicas. Run "covey rebalance".',
  ]);
  const successor = nodes[3]!;
  successor.wipe();
  void successor.start();
  await world.run(world.nowMs + 10_000);
  expect(cluster.describe()).toMatch(/n4\.2 waits for: .* "covey rebalance" if its moves were canceled$/m);

  await commit({ change: "rebalance" });
  await world.run(world.nowMs + 60_000);
  expect(memberOf(cluster.newest, "n4")).toBeUndefined();
  expect(cluster.isMember(successor)).toBe(true);
  expect(admin.view().warnings).toEqual([]);
});

test("restarting a node in another zone causes a warning until the change is committed; its plan lists the warnings that will remain", async () => {
  const cluster = await startCluster({ nodeCount: 3, partitionCount: 8 });
  const { world, nodes } = cluster;
  const { admin } = nodes[0]!.services;
  const restartIn = async (zone: string): Promise<void> => {
    nodes[2]!.crash({ powerCut: false });
    nodes[2]!.zone = zone;
    void nodes[2]!.start();
    await world.run(world.nowMs + 2_000);
  };
  const request = { change: "updateMembers" } as const;
  await restartIn("far");
  expect(admin.view().warnings).toEqual([expect.stringMatching(/^n3 runs with zone "far", but/)]);
  const plan = await world.within(5_000, admin.plan(request));
  if (plan.kind === "refused") throw new Error(plan.reason);
  expect(plan.summary).toEqual([expect.stringMatching(/^n3: zone .*-> far$/)]);
  expect(plan.warnings).toEqual([expect.stringContaining("if one zone failed")]);

  await restartIn("farther");
  expect(await world.within(5_000, admin.commit(request, { planId: plan.planId }))).toMatchObject({
    code: "stale",
  });
  await restartIn("far");
  await world.within(5_000, admin.commit(request, { planId: plan.planId }));
  expect(memberOf(cluster.newest, "n3")?.zone).toBe("far");
  expect(admin.view().warnings).toEqual(plan.warnings);
});
