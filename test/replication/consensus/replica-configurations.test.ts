/** Tests which replies count toward a quorum with joint configurations, configuration changes and learners. */
import { describe, expect, it } from "vitest";
import type { NodeId } from "../../../core/ids.js";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaGroup } from "./replica-group.js";
import { FIVE, SILENCE_MS, THREE } from "./replica-scenario.js";

describe("a replica group's membership configuration", () => {
  const JOINT: Configuration = {
    epoch: 2,
    voters: [
      ["a", "b", "c"],
      ["c", "d", "e"],
    ],
    learners: [],
  };

  it("during joint consensus needs majorities of both voter sets to elect a leader", () => {
    const group = new ReplicaGroup(JOINT);
    group.isolate("d", "e");
    group.campaign("a");
    group.settle();
    expect(group.replica("a").isLeading).toBe(false);
    group.advance(SILENCE_MS);
    group.advance(251);
    group.isolate("e", "b");
    group.elect("a");
  });

  it("during joint consensus needs majorities of both voter sets to commit and to read", () => {
    const group = new ReplicaGroup(JOINT);
    group.elect("a");
    group.isolate("d", "e");
    group.propose("a", "x");
    group.at("a", (replica) => replica.requestRead(1, 0));
    group.settle();
    expect(group.applied("a")).toBe("1open");
    expect(group.member("a").readsReady).toEqual([]);
    group.isolate("e", "b");
    group.advance(400);
    group.settle();
    expect(group.applied("a")).toBe("1open 1x");
    expect(group.member("a").readsReady).toEqual([1]);
  });

  it("that changes makes the leader commit a no-op entry with a quorum of the new voters", () => {
    const before: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: ["d", "e"] };
    const group = new ReplicaGroup(before);
    group.elect("a");
    expect(group.replica("a").openedEpoch).toBe(1);
    group.isolate("d", "e");
    for (const nodeId of group.ids) group.at(nodeId, (replica) => replica.configure(JOINT, group.nowMs));
    group.settle();
    expect(group.replica("a").isOpen).toBe(true);
    expect(group.replica("a").openedEpoch).toBe(1);
    group.isolate();
    group.advance(400);
    group.settle();
    expect(group.replica("a").openedEpoch).toBe(2);
    expect(group.applied("a")).toBe("1open 1open");
  });

  it("that changes does not count acknowledgments sent under the previous configuration", () => {
    const group = new ReplicaGroup({ epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] });
    group.elect("b");
    // Isolate the leader with a learner, whose replies do not count.
    group.isolate("b", "d");
    group.propose("b", "x");
    group.settle();
    expect(group.log("d")).toBe("1open 1x");

    configure(group, "b", { epoch: 2, voters: [["b", "c", "d"]], learners: [] });
    expect(group.replica("b").isLeading).toBe(true);
    expect(group.applied("b")).toBe("1open");

    configure(group, "d", { epoch: 2, voters: [["b", "c", "d"]], learners: [] });
    expect(group.applied("b")).toBe("1open 1x 1open");
  });

  it("that changes does not count leadership confirmations for reads sent under the previous one", () => {
    const group = new ReplicaGroup(FIVE);
    group.elect("b");
    // Only one of the four other nodes confirms. The remaining three could have elected a leader and committed on their
    // own.
    group.isolate("b", "c");
    group.at("b", (replica) => replica.requestRead(1, 0));
    group.settle();

    configure(group, "b", { epoch: 2, voters: [["b", "c", "d"]], learners: [] });
    expect(group.replica("b").isLeading).toBe(true);
    expect(group.member("b").readsReady).toEqual([]);

    configure(group, "c", { epoch: 2, voters: [["b", "c", "d"]], learners: [] });
    expect(group.member("b").readsReady).toEqual([1]);
  });

  it("that removes the leader from the voters makes the leader step down", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    const without: Configuration = { epoch: 2, voters: [["b", "c", "d"]], learners: [] };
    group.at("a", (replica) => replica.configure(without, group.nowMs));
    expect(group.replica("a").isLeading).toBe(false);
    expect(group.member("a").lost).toBe(1);
    group.campaign("a");
    expect(group.replica("a").isCampaigning).toBe(false);
  });

  it("that changes ends any election begun under the old one", () => {
    const group = new ReplicaGroup(THREE);
    group.campaign("a");
    group.at("a", (replica) => replica.configure(JOINT, group.nowMs));
    expect(group.replica("a").isCampaigning).toBe(false);
  });

  it("is ignored if it is older than the one that the replica has", () => {
    const group = new ReplicaGroup(JOINT);
    group.at("a", (replica) => replica.configure(THREE, group.nowMs));
    expect(group.replica("a").configuration).toBe(JOINT);
  });

  it("with a learner has entries sent to the learner, but never counts it toward a quorum", () => {
    const group = new ReplicaGroup({ epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] });
    group.elect("a");
    group.propose("a", "x");
    group.settle();
    expect(group.log("d")).toBe("1open 1x");
    group.isolate("a", "d");
    group.propose("a", "y");
    group.settle();
    expect(group.log("d")).toBe("1open 1x 1y");
    expect(group.applied("a")).toBe("1open 1x");
    group.campaign("d");
    expect(group.replica("d").isCampaigning).toBe(false);
  });

  it("of five voters makes progress with two down, and none with three down", () => {
    const group = new ReplicaGroup(FIVE);
    group.isolate("d", "e");
    group.elect("a");
    group.propose("a", "x");
    group.settle();
    expect(group.applied("a")).toBe("1open 1x");
    group.isolate("c", "d", "e");
    group.propose("a", "y");
    group.settle();
    expect(group.applied("a")).toBe("1open 1x");
  });
});

/** Gives one node a configuration, then advances time until its messages have been handled. */
function configure(group: ReplicaGroup, nodeId: NodeId, configuration: Configuration): void {
  group.at(nodeId, (replica) => replica.configure(configuration, group.nowMs));
  group.advance(400);
  group.settle();
}
