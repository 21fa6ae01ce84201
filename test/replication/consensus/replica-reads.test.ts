/** A strong read is served only after a majority has confirmed the ballot since the read was requested (R7). */
import { describe, expect, it } from "vitest";
import { ReplicaGroup } from "./replica-group.js";
import { is, SILENCE_MS, THREE } from "./replica-scenario.js";

describe("a strong read (R7)", () => {
  it("can be served once a majority has confirmed the leader's ballot after the read arrived", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    expect(group.at("a", (replica) => replica.requestRead(1, 0))).toBe(true);
    expect(group.member("a").readsReady).toEqual([]);
    group.deliver(is("confirm", "a", "b"));
    group.at("a", (replica) => replica.requestRead(2, 0));
    group.deliver(is("confirmed", "b", "a"));
    expect(group.member("a").readsReady).toEqual([1]);
    group.settle();
    expect(group.member("a").readsReady).toEqual([1, 2]);
  });

  it("is not served by a leader that does not yet know that it was deposed", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("a");
    group.advance(SILENCE_MS);
    group.elect("c");
    group.propose("c", "x");
    group.settle();
    group.isolate();
    expect(group.replica("a").isLeading).toBe(true);
    expect(group.at("a", (replica) => replica.requestRead(1, 0))).toBe(true);
    group.settle();
    expect(group.member("a").readsReady).toEqual([]);
    expect(group.member("a").lost).toBe(1);
  });

  it("waits until the log entry that it depends on is committed", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    const index = group.propose("a", "x")!;
    group.at("a", (replica) => replica.requestRead(1, index));
    for (const nodeId of ["b", "c"]) {
      group.deliver(is("confirm", "a", nodeId));
      group.deliver(is("confirmed", nodeId, "a"));
    }
    expect(group.member("a").readsReady).toEqual([]);
    group.settle();
    expect(group.member("a").readsReady).toEqual([1]);
  });

  it("still completes if the messages that confirm leadership are lost, because they are resent", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.requestRead(1, 0));
    group.drop();
    group.advance(400);
    group.settle();
    expect(group.member("a").readsReady).toEqual([1]);
  });

  it("is not served on leadership confirmations that were sent for an earlier ballot", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.requestRead(1, 0));
    group.deliver(is("confirm", "a", "b"));
    group.drop(is("confirm"));
    // Node `a` loses its ballot and acquires a new one while the old reply is still in flight.
    group.at("a", (replica) => replica.forget());
    group.restart("a");
    group.at("a", (replica) => replica.campaign(group.nowMs, { skipPreVote: true }));
    group.settleUntil(
      () => group.replica("a").isOpen,
      (envelope) => !is("confirmed")(envelope),
    );
    group.drop((envelope) => !is("confirmed")(envelope));
    group.at("a", (replica) => replica.requestRead(2, 0));
    group.deliver(is("confirmed", "b", "a"));
    expect(group.member("a").readsReady).toEqual([]);
  });
});
