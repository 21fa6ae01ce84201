import { expect, it } from "vitest";
import { StartupCatchUp } from "../../../node/runtime/startup-catch-up.js";
import { initialTopology, type Topology } from "../../../ring/topology.js";

const members = ["a", "b", "c"].map((nodeId) => ({
  nodeId,
  storeId: nodeId,
  name: nodeId,
  zone: "",
  machine: nodeId,
  weight: 1,
}));
const bootstrapped = initialTopology({ clusterId: "x", members, partitionCount: 1, replicationFactor: 3 });

/** Models node `a` with one replica, which has caught up with the nodes in `hasCaughtUpWith`. */
class World {
  nowMs = 0;
  readonly live = new Set(["b", "c"]);
  readonly linked = new Set(["b", "c"]);
  readonly hasCaughtUpWith = new Set<string>();
  topology: Topology = bootstrapped;
  readonly catchUp = new StartupCatchUp({
    self: "a",
    clock: { monotonicMs: () => this.nowMs },
    isLive: (nodeId) => this.live.has(nodeId),
    isLinked: (nodeId) => this.linked.has(nodeId),
    replicas: () => [
      {
        consensus: { configuration: { epoch: 1, voters: [["a", "b", "c"]], learners: [] } },
        catchUp: { hasCaughtUpWith: (nodeId: string) => this.hasCaughtUpWith.has(nodeId) },
      } as never,
    ],
    topology: () => this.topology,
    followedIndex: () => 0,
  });
}

it("a starting node is not ready until it has caught up with every other replica, and then stays ready", () => {
  const world = new World();
  expect(world.catchUp.notReadyReason).toBe("catching up with 1 partitions");
  world.hasCaughtUpWith.add("b");
  expect(world.catchUp.notReadyReason).not.toBe("");
  world.hasCaughtUpWith.add("c");
  expect(world.catchUp.notReadyReason).toBe("");
  world.hasCaughtUpWith.clear();
  expect(world.catchUp.notReadyReason).toBe("");
});

it("a starting node delays readiness up to 10 s to connect to live peers, but does not wait for dead ones", () => {
  const world = new World();
  world.linked.clear();
  expect(world.catchUp.notReadyReason).not.toBe("");
  world.nowMs = 10_000;
  expect(world.catchUp.notReadyReason).toBe("");

  const alone = new World();
  alone.linked.clear();
  alone.live.clear();
  expect(alone.catchUp.notReadyReason).toBe("");
});

it("a replacement node is not ready until it has copied the partitions of the node that it replaces", () => {
  const world = new World();
  world.hasCaughtUpWith.add("b").add("c");
  const replacing = bootstrapped.members.map((member) =>
    member.nodeId === "a" ? { ...member, replaces: "z" } : member,
  );
  world.topology = { ...bootstrapped, members: replacing };
  expect(world.catchUp.notReadyReason).toBe("copying the partitions of z, which this node replaces");
  world.topology = bootstrapped;
  expect(world.catchUp.notReadyReason).toBe("");
});
