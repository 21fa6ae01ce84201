/** Tests that entries reach a majority despite message loss, and which entries are released for applying (R5). */
import { describe, expect, it } from "vitest";
import type { Accept } from "../../../replication/consensus/messages.js";
import { asText, ReplicaGroup } from "./replica-group.js";
import { is, THREE } from "./replica-scenario.js";

describe("a leader that replicates entries to followers", () => {
  it("resends an entry whose message was lost", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.drop();
    group.settle();
    expect(group.applied("a")).toBe("1open");
    group.advance(400);
    group.settle();
    for (const nodeId of ["a", "b", "c"]) expect(group.log(nodeId)).toBe("1open 1x");
    expect(group.applied("a")).toBe("1open 1x");
  });

  it("resends an entry whose acknowledgments were lost, and then commits it", () => {
    const group = acceptedByFollowers();
    group.drop();
    group.advance(400);
    group.settle();
    expect(group.applied("a")).toBe("1open 1x");
  });

  it("gets every follower's log into the right order even if messages are reordered", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    for (const content of ["x", "y", "z"]) group.propose("a", content);
    group.inFlight.reverse();
    group.settle();
    group.advance(400);
    group.settle();
    for (const nodeId of group.ids) expect(group.log(nodeId)).toBe("1open 1x 1y 1z");
  });

  it("sends a lagging follower only entries that are in memory, and resumes once it has caught up", () => {
    const group = new ReplicaGroup(THREE, { settings: { tailBytesMax: 0 } });
    group.elect("a");
    group.isolate("c");
    for (let i = 0; i < 20; i++) {
      group.propose("a", `x${i}`);
      group.settle();
    }
    group.replica("a").releaseTail(21);
    group.isolate();
    for (let i = 0; i < 5; i++) {
      group.advance(400);
      const sent = group.inFlight.filter(is("accept", "a", "c")).map(({ message }) => message as Accept);
      for (const { entries } of sent) expect(entries.length).toBeLessThanOrEqual(1);
      group.settle();
    }
    expect(group.replica("c").lastIndex).toBe(1);
    const entries = group.member("a").disk.log;
    group.at("c", (replica) =>
      replica.receive(
        "b",
        { kind: "caughtUp", partition: 0, epoch: 1, entries, commitIndex: 21, trimmed: false },
        group.nowMs,
      ),
    );
    group.advance(400);
    group.settle();
    group.propose("a", "last");
    group.settle();
    expect(group.log("c")).toContain("1x19 1last");
  });

  it("sends a follower its missing entries as soon as it reconnects, without waiting for a timeout", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("c");
    group.propose("a", "x");
    group.settle();
    group.isolate();
    group.at("a", (replica) => replica.linkChanged("c", true));
    group.settle();
    expect(group.log("c")).toBe("1open 1x");
  });
});

describe("applying entries (R5)", () => {
  it("applies every committed entry once, in order, and nothing else", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.propose("a", "y");
    expect(group.applied("a")).toBe("1open");
    group.settle();
    group.isolate("a");
    group.propose("a", "z");
    group.settle();
    for (const nodeId of group.ids) expect(group.applied(nodeId)).toBe("1open 1x 1y");
  });

  it("does not wait for the leader's own disk when the others are a majority", () => {
    const group = acceptedByFollowers();
    for (const nodeId of ["b", "c"]) group.deliver(is("accepted", nodeId, "a"));
    expect(group.applied("a")).toBe("1open 1x");
    expect(asText(group.member("a").disk.log)).toBe("1open");
  });

  it("does not count the leader toward a majority until its own copy is durable", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.deliver(is("accept", "a", "b"));
    group.persist("b");
    group.deliver(is("accepted", "b", "a"));
    expect(group.applied("a")).toBe("1open");
    group.persist("a");
    expect(group.applied("a")).toBe("1open 1x");
  });
});

/**
 * Returns a group in which node `a` has proposed x but not persisted it yet. Nodes `b` and `c` have persisted it, and
 * their replies are in flight.
 */
function acceptedByFollowers(): ReplicaGroup {
  const group = new ReplicaGroup(THREE);
  group.elect("a");
  group.propose("a", "x");
  for (const nodeId of ["b", "c"]) {
    group.deliver(is("accept", "a", nodeId));
    group.persist(nodeId);
  }
  return group;
}
