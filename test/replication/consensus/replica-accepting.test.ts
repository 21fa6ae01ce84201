/** Tests how a follower accepts entries (R4): in order, overwriting any uncommitted entries in its log. */
import { describe, expect, it } from "vitest";
import type { Ballot } from "../../../core/ballot.js";
import type { Accept, AcceptRefused } from "../../../replication/consensus/messages.js";
import { asText, diskOf, logOf, ReplicaGroup } from "./replica-group.js";
import { is, THREE } from "./replica-scenario.js";

describe("a follower that receives log entries (R4)", () => {
  /** The ballot that `logOf` gives to the entries of round 9. */
  const leader: Ballot = { round: 9, nodeId: "z", boot: 1 };

  /** Delivers an Accept from a to b, with the entries of the log `text` that follow `previousIndex`. */
  function accept(
    group: ReplicaGroup,
    text: string,
    options: { previousIndex: number; previousRound: number; commitIndex?: number; ballot?: Ballot },
  ): void {
    const { previousIndex, previousRound, commitIndex = 0, ballot = leader } = options;
    const previousBallot: Ballot = {
      round: previousRound,
      nodeId: previousRound === 0 ? "" : "z",
      boot: previousRound && 1,
    };
    const entries = logOf(text).slice(previousIndex);
    const message = acceptOf(ballot, { previousIndex, previousBallot, entries, commitIndex });
    group.at("b", (replica) => replica.receive("a", message, group.nowMs));
  }
  const refusal = (group: ReplicaGroup): AcceptRefused => {
    const envelope = group.inFlight.find(is("acceptRefused", "b", "a"));
    if (envelope?.message.kind !== "acceptRefused") throw new Error("nothing was refused");
    return envelope.message;
  };

  it("acknowledges entries only once they are durable", () => {
    const group = new ReplicaGroup(THREE);
    accept(group, "9open 9x", { previousIndex: 0, previousRound: 0 });
    expect(group.inFlight).toEqual([]);
    group.persist("b");
    expect(group.inFlight[0]?.message).toMatchObject({ kind: "accepted", matchIndex: 2 });
  });

  it("refuses entries after a gap, and says where its log ends", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x") } });
    accept(group, "1open 1x 1y 1z 9open", { previousIndex: 4, previousRound: 1 });
    expect(refusal(group).nextIndex).toBe(3);
    expect(group.log("b")).toBe("1open 1x");
  });

  it("refuses them if its preceding entry conflicts, and reports where that entry's ballot begins", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 2open 2x 2y") } });
    accept(group, "1open 1p 1q 1r 9open", { previousIndex: 4, previousRound: 1 });
    expect(refusal(group).nextIndex).toBe(2);
    expect(group.log("b")).toBe("1open 2open 2x 2y");
  });

  it("overwrites conflicting uncommitted entries, but never committed ones", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y 1z") } });
    accept(group, "1open 1x", { previousIndex: 0, previousRound: 0, commitIndex: 2 });
    group.persist("b");
    accept(group, "1open 1x 9open", { previousIndex: 2, previousRound: 1 });
    group.persist("b");
    expect(group.log("b")).toBe("1open 1x 9open");
    expect(asText(group.member("b").disk.log)).toBe("1open 1x 9open");
    expect(group.applied("b")).toBe("1open 1x");
    // An Accept that conflicts with committed entries is neither applied nor acknowledged (R40).
    group.inFlight.length = 0;
    accept(group, "1open 5other 9open", { previousIndex: 0, previousRound: 0 });
    accept(group, "1open 5other 9open 9z", { previousIndex: 2, previousRound: 5 });
    group.persist("b");
    expect(group.log("b")).toBe("1open 1x 9open");
    expect(group.inFlight).toEqual([]);
  });

  it("stores the right log when two leaders overwrite its entries in turn before it writes to disk", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y") } });
    const replica = group.replica("b");
    const send = (text: string, ballot: Ballot, previousIndex: number): void => {
      const entries = logOf(text);
      const previousBallot = entries[previousIndex - 1]!.ballot;
      const span = { previousIndex, previousBallot, entries: entries.slice(previousIndex), commitIndex: 0 };
      replica.receive(ballot.nodeId, acceptOf(ballot, span), 0);
    };
    send("1open 1x 8open 8p", { round: 8, nodeId: "c", boot: 1 }, 2);
    send("1open 9open 9q", leader, 1);
    group.at("b", () => undefined);
    group.persist("b");
    expect(group.log("b")).toBe("1open 9open 9q");
    expect(asText(group.member("b").disk.log)).toBe("1open 9open 9q");
    expect(group.member("b").disk.promised.round).toBe(9);
  });

  it("acknowledges duplicate or late entries without truncating the log", () => {
    const group = new ReplicaGroup(THREE);
    accept(group, "9open 9x 9y", { previousIndex: 0, previousRound: 0 });
    group.persist("b");
    accept(group, "9open 9x", { previousIndex: 0, previousRound: 0 });
    group.persist("b");
    expect(group.log("b")).toBe("9open 9x 9y");
    expect(group.inFlight.map(({ message }) => message)).toMatchObject([
      { matchIndex: 3 },
      { matchIndex: 2 },
    ]);
  });

  it("commits only entries that are known to match the leader's log", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y") } });
    accept(group, "1open", { previousIndex: 1, previousRound: 1, commitIndex: 3 });
    expect(group.applied("b")).toBe("1open");
    accept(group, "1open 9open", { previousIndex: 1, previousRound: 1, commitIndex: 3 });
    expect(group.applied("b")).toBe("1open 9open");
  });

  it("refuses entries from a superseded ballot, and replies with the higher ballot that it promised", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 10open") } });
    accept(group, "9open", { previousIndex: 0, previousRound: 0 });
    expect(refusal(group).promised.round).toBe(10);
    expect(group.log("b")).toBe("1open 10open");
  });

  it("durably raises its promise when entries come from a newer ballot", () => {
    const group = new ReplicaGroup(THREE);
    accept(group, "9open", { previousIndex: 0, previousRound: 0 });
    group.persist("b");
    expect(group.member("b").disk.promised).toEqual(leader);
  });

  it("ends up with the leader's log, even if its own diverged over several ballots", () => {
    const group = new ReplicaGroup(THREE, {
      disks: { a: diskOf("1open 1x 4open 4y"), b: diskOf("1open 2open 2p 2q 3open 3r") },
    });
    group.isolate("b");
    group.elect("a");
    group.isolate();
    group.advance(500);
    group.settle();
    expect(group.log("b")).toBe("1open 1x 4open 4y 5open");
  });
});

function acceptOf(
  ballot: Ballot,
  span: Pick<Accept, "previousIndex" | "previousBallot" | "entries" | "commitIndex">,
): Accept {
  return { kind: "accept", partition: 0, epoch: 1, ballot, ...span, matchedEverywhere: 0 };
}
