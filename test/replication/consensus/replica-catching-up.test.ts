/** Tests replicas that are missing entries (R9) or all of their data (R16). */
import { describe, expect, it } from "vitest";
import type { Accept, CaughtUp } from "../../../replication/consensus/messages.js";
import { asText, diskOf, logOf, ReplicaGroup } from "./replica-group.js";
import { is, THREE } from "./replica-scenario.js";
import { EMPTY_LOG } from "../../../replication/consensus/messages.js";
import { BALLOT_NONE } from "../../../core/ballot.js";

describe("a replica that is sent committed entries by a peer to catch up (R9)", () => {
  const caughtUp = (text: string, commitIndex = text.split(" ").length): CaughtUp => ({
    kind: "caughtUp",
    partition: 0,
    epoch: 1,
    entries: logOf(text),
    commitIndex,
    trimmed: false,
  });

  it("accepts them, and truncates its own uncommitted entries that conflict", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y") } });
    group.at("b", (replica) => replica.receive("c", caughtUp("1open 2open 2z"), 0));
    group.persist("b");
    expect(group.applied("b")).toBe("1open 2open 2z");
    expect(asText(group.member("b").disk.log)).toBe("1open 2open 2z");
  });

  it("ignores them if they conflict with entries that it has committed (R40)", () => {
    const group = new ReplicaGroup(THREE);
    group.at("b", (replica) => replica.receive("c", caughtUp("1open 1x 1y"), 0));
    group.at("b", (replica) => replica.receive("c", caughtUp("1open 2x 2y 2z"), 0));
    expect(group.log("b")).toBe("1open 1x 1y");
  });

  it("ignores them if they would leave a gap in its log", () => {
    const group = new ReplicaGroup(THREE);
    const message = caughtUp("1open 1x 1y");
    group.at("b", (replica) => replica.receive("c", { ...message, entries: message.entries.slice(1) }, 0));
    expect(group.log("b")).toBe("");
  });

  it("ignores them if it is the leader", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    group.at("a", (replica) => replica.receive("c", caughtUp("1open 1y"), 0));
    expect(group.log("a")).toBe("1open 1x");
  });

  it("raises its promised ballot to that of the entries, and then refuses lower ballots", () => {
    const group = new ReplicaGroup(THREE);
    group.at("b", (replica) => replica.receive("c", caughtUp("1open 4open 4x"), 0));
    group.persist("b");
    expect(group.member("b").disk.promised.round).toBe(4);
    group.at("b", (replica) =>
      replica.receive(
        "a",
        { kind: "prepare", partition: 0, epoch: 1, ...EMPTY_LOG, ballot: { round: 3, nodeId: "a", boot: 1 } },
        0,
      ),
    );
    expect(group.inFlight.find(is("promised", "b", "a"))?.message).toMatchObject({ granted: false });
  });

  it("abandons its own election if the entries show that another leader was elected meanwhile", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x") } });
    group.isolate("c");
    group.campaign("a");
    group.settleUntil(() => group.inFlight.some(is("fetched")));
    // Meanwhile, c was elected with b's vote. Node `a` learns this from c before b's old log arrives.
    group.at("a", (replica) => replica.receive("c", caughtUp("1open 1x 9open 9y 9z"), 0));
    group.deliver(is("fetched", "b", "a"));
    expect(group.replica("a").isLeading).toBe(false);
    expect(group.replica("a").promised.round).toBe(9);
    expect(group.log("a")).toBe("1open 1x 9open 9y 9z");
  });
});

describe("a replica that has discarded its data (R16)", () => {
  it("does not vote, accept entries or run for leader until a snapshot is installed", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("c", (replica) => replica.forget());
    group.isolate("b");
    group.propose("a", "x");
    group.settle();
    expect(group.applied("a")).toBe("1open");
    group.campaign("c");
    expect(group.replica("c").isCampaigning).toBe(false);
    group.at("c", (replica) => replica.installed(1, replica.lastBallot));
    group.advance(400);
    group.settle();
    expect(group.applied("a")).toBe("1open 1x");
    expect(group.replica("c").commitIndex).toBe(2);
  });

  it("stops being the leader", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.at("a", (replica) => replica.forget());
    expect(group.member("a").lost).toBe(1);
    expect(group.propose("a", "x")).toBeUndefined();
  });

  it("throws if it is given a snapshot older than its commit index", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    expect(() => group.replica("a").installed(0, BALLOT_NONE)).toThrow("older");
  });

  it("discards its pending writes, commits and replies", () => {
    const group = new ReplicaGroup(THREE);
    group.elect("a");
    group.propose("a", "x");
    const { message } = group.inFlight.find(is("accept", "a", "b"))!;
    const replica = group.replica("b");
    replica.receive("a", { ...(message as Accept), commitIndex: 2 }, 0);
    replica.forget();
    const output = replica.takeOutput();
    expect(output.write?.append ?? []).toEqual([]);
    expect(output.committed).toEqual([]);
    expect(output.sendAfterWrite).toEqual([]);
  });
});
