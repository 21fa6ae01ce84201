/** Tests competing candidates (R12), partial network partitions (R13), and losing a ballot (R6, R10). */
import { describe, expect, it } from "vitest";
import { ReplicaGroup } from "./replica-group.js";
import { is, SILENCE_MS, THREE } from "./replica-scenario.js";
import { EMPTY_LOG } from "../../../replication/consensus/messages.js";

describe("competing for leadership (R12)", () => {
  it("voters that hear from the leader refuse a pre-vote", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    const { promised } = group.replica("a");
    group.campaign("c");
    group.settle();
    expect(group.replica("c").isCampaigning).toBe(false);
    expect(group.replica("c").loyalVoter).toBeDefined();
    expect(group.replica("a").isOpen).toBe(true);
    for (const nodeId of group.ids) expect(group.replica(nodeId).promised).toEqual(promised);
  });

  it("voters grant a pre-vote when the leader has been silent, or its link broke", () => {
    for (const silence of ["time", "link"] as const) {
      const group = new ReplicaGroup(THREE);
      group.elect("a");
      group.isolate("a");
      if (silence === "time") group.advance(SILENCE_MS);
      else for (const nodeId of ["b", "c"]) group.at(nodeId, (replica) => replica.linkChanged("a", false));
      group.elect("c");
      expect(group.replica("c").promised.round).toBe(2);
    }
  });

  it("a candidate asks again as soon as a link comes up, instead of waiting for its timeout", () => {
    const group = new ReplicaGroup(THREE);
    group.campaign("a");
    group.drop();
    group.at("a", (replica) => replica.linkChanged("b", true));
    group.settle();
    expect(group.replica("a").isOpen).toBe(true);
  });

  it("a replica that keeps failing pre-votes while cut off does not depose the leader when it returns", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("c");
    for (let i = 0; i < 10; i++) {
      group.advance(400);
      group.campaign("c");
      group.settle();
    }
    expect(group.replica("c").promised.round).toBe(1);
    group.isolate();
    group.campaign("c");
    group.settle();
    expect(group.replica("a").isOpen).toBe(true);
  });

  it("of two simultaneous candidates, exactly one becomes leader", () => {
    const group = new ReplicaGroup(THREE);
    for (const nodeId of ["a", "b"])
      group.at(nodeId, (replica) => replica.campaign(0, { skipPreVote: true }));
    group.settle();
    expect(group.ids.filter((nodeId) => group.replica(nodeId).isOpen)).toEqual(["b"]);
  });

  it("leadership is transferred only to a follower that is up to date", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    expect(group.at("a", (replica) => replica.handOver("b", group.nowMs))).toBe(false);
    group.deliver(is("accept", "a", "b"));
    group.persist("b");
    group.deliver(is("accepted", "b", "a"));
    group.persist("a");
    expect(group.at("a", (replica) => replica.handOver("c", group.nowMs))).toBe(false);
    expect(group.at("a", (replica) => replica.handOver("b", group.nowMs))).toBe(true);
    group.settle();
    expect(group.replica("b").isOpen).toBe(true);
    expect(group.replica("a").isLeading).toBe(false);
  });

  it("a leader proposes nothing during a leadership transfer, and resumes if the transfer times out", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.handOver("b", group.nowMs));
    group.drop();
    expect(group.propose("a", "x")).toBeUndefined();
    group.advance(501);
    expect(group.propose("a", "x")).toBe(2);
  });

  it("a leader that waits for its successor hands over as soon as that has the whole log, or else goes on", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.isolate("b");
    group.at("a", (replica) => replica.handOverSoon("b", group.nowMs));
    expect(group.propose("a", "y")).toBeUndefined();
    group.settle();
    group.advance(501);
    group.isolate();
    expect(group.propose("a", "y")).toBe(3);
    group.settle();
    expect(group.replica("a").isOpen).toBe(true);
    group.propose("a", "z");
    group.at("a", (replica) => replica.handOverSoon("c", group.nowMs));
    expect(group.kinds("a", "c")).not.toContain("takeOver");
    group.settle();
    expect(group.log("c")).toMatch(/^1open 1x 1y 1z \dopen$/);
    expect(group.replica("c").isOpen).toBe(true);
  });

  it("a leader whose disk hangs steps down, and the next leader keeps the entry that was in flight", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.deliver(is("accept", "a", "b"));
    group.drop(is("accept"));
    const hung = group.member("a").writes.splice(0);
    expect(hung).toHaveLength(1);
    group.at("a", (replica) => replica.abdicate("b", group.nowMs));
    expect(group.replica("a").isLeading).toBe(false);
    expect(group.member("a").lost).toBe(1);
    // Lose the first handover message.
    group.drop(is("takeOver"));
    group.at("a", (replica) => replica.abdicate("b", group.nowMs));
    // Simulate a hung disk on node `a` by discarding its writes and the messages that depend on them.
    group.settleUntil(
      () => group.replica("b").isOpen,
      () => (group.member("a").writes.length = 0) === 0,
    );
    expect(group.log("b")).toMatch(/^1open 1x \dopen$/);
    group.at("a", (replica) => replica.abdicate("c", group.nowMs));
    expect(group.kinds("a", "c")).not.toContain("takeOver");
  });

  it("a delayed leadership transfer message is ignored once a newer leader has been elected", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.handOver("b", group.nowMs));
    const takeOver = group.inFlight.find(is("takeOver"))!;
    group.drop();
    group.isolate("a");
    group.advance(SILENCE_MS);
    group.elect("c");
    group.isolate();
    group.inFlight.push(takeOver);
    group.deliver(is("takeOver"));
    expect(group.replica("b").isCampaigning).toBe(false);
  });
});

describe("a partial network partition (R13)", () => {
  it("a leader that cannot reach a quorum for a write steps down after a timeout", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("a");
    group.propose("a", "x");
    group.advance(2_000);
    expect(group.replica("a").isLeading).toBe(true);
    group.advance(2_000);
    group.advance(600);
    expect(group.replica("a").isLeading).toBe(false);
    expect(group.member("a").lost).toBe(1);
  });

  it("an isolated leader with no pending requests does not step down", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("a");
    for (let i = 0; i < 10; i++) group.advance(2_000);
    expect(group.replica("a").isLeading).toBe(true);
  });

  it("a leader that reaches one of its two followers keeps working", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.isolate("c");
    for (let i = 0; i < 10; i++) {
      group.propose("a", `x${i}`);
      group.settle();
      group.advance(1_000);
    }
    expect(group.replica("a").isOpen).toBe(true);
    expect(group.replica("a").commitIndex).toBe(11);
  });
});

describe("a leader that is superseded by a higher ballot (R6, R10)", () => {
  it("reports the loss of leadership once, and its entry in flight can be committed by the next leader", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.deliver(is("accept", "a", "b"));
    group.persist("b");
    group.drop();
    group.isolate("a");
    group.advance(SILENCE_MS);
    group.elect("b");
    group.isolate();
    group.advance(500);
    group.settle();
    expect(group.member("a").lost).toBe(1);
    expect(group.replica("a").isLeading).toBe(false);
    expect(group.propose("a", "y")).toBeUndefined();
    for (const nodeId of group.ids) expect(group.applied(nodeId)).toBe("1open 1x 2open");
  });

  it("steps down as soon as one follower refuses an entry and cites the higher ballot", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("b", (replica) =>
      replica.receive(
        "c",
        { kind: "prepare", partition: 0, epoch: 1, ...EMPTY_LOG, ballot: { round: 7, nodeId: "c", boot: 1 } },
        0,
      ),
    );
    group.propose("a", "x");
    group.deliver(is("accept", "a", "b"));
    group.deliver(is("acceptRefused", "b", "a"));
    expect(group.member("a").lost).toBe(1);
  });
});
