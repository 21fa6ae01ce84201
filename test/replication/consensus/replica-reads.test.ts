/** A strong read is served only after a majority has confirmed the ballot since the read was requested (R7). */
import { describe, expect, it } from "vitest";
import { ReplicaGroup } from "./replica-group.js";
import { is, SILENCE_MS, THREE } from "./replica-scenario.js";

describe("a strong read (R7)", () => {
  it("is ready once a majority has confirmed the ballot after the read arrived", () => {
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

  it("at a deposed leader is not confirmed", () => {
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

  it("waits for the entries that it depends on", () => {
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

  it("is retried if its confirmation round was lost", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.requestRead(1, 0));
    group.drop();
    group.advance(400);
    group.settle();
    expect(group.member("a").readsReady).toEqual([1]);
  });

  it("is not confirmed by replies to an earlier ballot's rounds", () => {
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
