/** A replica must keep in memory the entries that another replica may still need from it. */
import { describe, expect, it } from "vitest";
import type { Configuration } from "../../../ring/configuration.js";
import { ReplicaGroup } from "./replica-group.js";
import { is, SILENCE_MS, THREE } from "./replica-scenario.js";

describe("log entries cached in memory", () => {
  it("are evicted once every replica has them, except for the last entry", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    propose(group, "x", "y");
    expect(baseIndexes(group)).toEqual([2, 2, 2]);
  });

  it("are kept while any replica lacks them, on followers as well as on the leader", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("c");
    propose(group, "x", "y");
    expect(baseIndexes(group).slice(0, 2)).toEqual([1, 1]);

    group.isolate();
    group.advance(400);
    propose(group, "z");
    expect(baseIndexes(group)).toEqual([3, 3, 3]);
  });

  it("let a follower that becomes leader bring a lagging third replica up to date", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("c");
    propose(group, "x", "y");

    group.isolate("a");
    group.advance(SILENCE_MS);
    group.elect("b");
    expect(group.log("c")).toBe("1open 1x 1y 2open");
  });

  it("suffice for a new leader to repair a restarted follower's divergent log, even after evictions", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    propose(group, "x", "y");
    // Node `b` is the only follower that receives z. It then restarts and loses its commit index, so any part of its
    // log could be wrong.
    group.isolate("a", "b");
    group.propose("a", "z");
    group.deliver(is("accept", "a", "b"));
    group.persist("b");
    for (const nodeId of ["a", "b"]) group.restart(nodeId);
    group.drop();

    group.isolate("b");
    group.advance(SILENCE_MS);
    group.elect("c");
    for (const content of ["u", "v"]) group.propose("c", content);
    group.settle();
    expect(group.replica("c").tail.baseIndex).toBe(2);
    group.isolate();
    group.advance(400);
    group.settle();
    expect(group.log("b")).toBe("1open 1x 1y 2open 2u 2v");
  });

  it("may be evicted without keeping a restarted candidate from fetching the log and winning", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    propose(group, "x", "y");
    group.isolate("c");
    propose(group, "z");
    group.restart("c");
    expect(baseIndexes(group)).toEqual([3, 3, 0]);
    group.isolate("a");
    group.advance(SILENCE_MS);
    group.elect("c");
    expect(group.log("c")).toBe("1open 1x 1y 1z 2open");
  });

  it("may be evicted before a new replica joins, which then catches up from a peer's disk", () => {
    const without: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: [] };
    const group = new ReplicaGroup({ ...without, learners: ["d"] });
    group.at("a", (replica) => replica.configure(without, group.nowMs));
    group.elect("a");
    propose(group, "x", "y");
    expect(group.replica("a").tail.baseIndex).toBe(2);
    group.at("a", (replica) => replica.configure({ ...without, learners: ["d"] }, group.nowMs));
    group.advance(400);
    group.settle();
    expect(group.log("d")).toBe("");
    const entries = group.member("b").disk.log;
    const caughtUp = { kind: "caughtUp", partition: 0, epoch: 1, commitIndex: 3, trimmed: false } as const;
    group.at("d", (replica) => replica.receive("b", { ...caughtUp, entries }, group.nowMs));
    group.advance(400);
    group.settle();
    propose(group, "z");
    expect(group.applied("d")).toBe("1open 1x 1y 1z");
  });

  it("are evicted when they exceed the size limit, even if a replica lacks them", () => {
    const group = new ReplicaGroup(THREE, { settings: { tailBytesMax: 0 } });
    group.elect("a");
    group.isolate("c");
    propose(group, "x", "y");
    expect(baseIndexes(group).slice(0, 2)).toEqual([2, 2]);
  });

  it("are kept while a learner lacks them", () => {
    const group = new ReplicaGroup({ epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] });
    group.elect("a");
    group.isolate("d");
    propose(group, "x", "y");
    expect(baseIndexes(group).slice(0, 3)).toEqual([1, 1, 1]);
  });
});

/** Proposes entries and waits until all reachable replicas have applied them and learned of each other's progress. */
function propose(group: ReplicaGroup, ...contents: string[]): void {
  for (const content of contents) {
    group.propose("a", content);
    group.settle();
    group.at("a", (replica) => replica.sendCommitNotice());
    group.settle();
  }
  for (const nodeId of group.ids) {
    const { commitIndex } = group.replica(nodeId);
    group.replica(nodeId).releaseTail(commitIndex);
  }
}

function baseIndexes(group: ReplicaGroup): number[] {
  return group.ids.map((nodeId) => group.replica(nodeId).tail.baseIndex);
}
