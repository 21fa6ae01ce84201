/**
 * Tests elections. A candidate adopts one complete log (R2), and no entry counts as committed until the new leader's
 * OPEN entry is committed (R3).
 */
import { describe, expect, it } from "vitest";
import type { Fetched } from "../../../replication/consensus/messages.js";
import { asText, diskOf, ReplicaGroup } from "./replica-group.js";
import { is, SILENCE_MS, THREE } from "./replica-scenario.js";

describe("a candidate that adopts the most up-to-date log among its voters (R2)", () => {
  it("prefers a log with a higher last ballot to a longer one", () => {
    const group = new ReplicaGroup(THREE, {
      disks: { a: diskOf("1open 1x 1y 1z"), b: diskOf("1open 2open") },
    });
    group.isolate("c");
    group.elect("a");
    expect(group.log("a")).toBe("1open 2open 3open");
    expect(asText(group.member("a").disk.log)).toBe("1open 2open 3open");
  });

  it("prefers the longer of two logs with the same last ballot", () => {
    const group = new ReplicaGroup(THREE, {
      disks: { a: diskOf("1open 1x"), b: diskOf("1open 1x 1y") },
    });
    group.isolate("c");
    group.elect("a");
    expect(group.log("a")).toBe("1open 1x 1y 2open");
  });

  it("never merges logs: entries that only its own log has are dropped", () => {
    const group = new ReplicaGroup(THREE, {
      disks: { a: diskOf("1open 1x 1y"), b: diskOf("1open 2open 2z") },
    });
    group.isolate("c");
    group.elect("a");
    group.isolate();
    expect(group.log("a")).toBe("1open 2open 2z 3open");
    expect(group.applied("a")).toBe("1open 2open 2z 3open");
  });

  it("keeps its own log when no voter's log is ahead", () => {
    const group = new ReplicaGroup(THREE, {
      disks: { a: diskOf("1open 2open 2x"), b: diskOf("1open 1y 1y 1y") },
    });
    group.isolate("c");
    group.elect("a");
    expect(group.log("a")).toBe("1open 2open 2x 3open");
    expect(group.log("b")).toBe("1open 2open 2x 3open");
  });

  it("fetches a voter's long log in several messages", () => {
    const long = `1open ${"1x ".repeat(20)}1y`;
    const group = new ReplicaGroup(THREE, {
      disks: { b: diskOf(long) },
      settings: { acceptBytesMax: 300 },
    });
    group.isolate("c");
    group.elect("a");
    expect(group.log("a")).toBe(`${long} 2open`);
  });

  it("also gets the entries that the voter has only on disk, no longer in memory", () => {
    const group = new ReplicaGroup(THREE, { settings: { tailBytesMax: 0 } });
    group.isolate("c");
    group.elect("a");
    for (const content of ["x", "y", "z"]) group.propose("a", content);
    group.settle();
    group.replica("a").releaseTail(4);
    group.isolate("b");
    group.at("c", (replica) => replica.campaign(group.nowMs, { skipPreVote: true }));
    group.settle();
    expect(group.log("a")).not.toContain("1x");
    expect(group.log("c")).toBe("1open 1x 1y 1z 1open");
    expect(group.replica("c").isOpen).toBe(true);
  });

  it("gives up if the voter has trimmed the needed entries, and asks that voter to become leader", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y") } });
    group.isolate("c");
    group.campaign("a");
    group.settleUntil(() => group.inFlight.some(is("fetch")));
    const { message } = group.inFlight.find(is("fetch", "a", "b"))!;
    group.drop();
    if (message.kind !== "fetch") throw new Error("not a fetch");
    const trimmed = group
      .replica("b")
      .fetchedFrom({ to: "a", ballot: message.ballot, fromIndex: message.fromIndex }, [], true)!;
    group.at("a", (replica) => replica.receive("b", trimmed.message, group.nowMs));
    expect(group.replica("a").isCampaigning).toBe(false);
    expect(group.kinds("a", "b")).toEqual(["takeOver"]);
    group.settle();
    expect(group.replica("b").isOpen).toBe(true);
  });
});

describe("a candidate that fetches a voter's log", () => {
  it("requests each page once, even if the previous page arrives twice", () => {
    const disks = { b: diskOf("1open 1x 1y") };
    const group = new ReplicaGroup(THREE, { disks, settings: { acceptBytesMax: 1 } });
    group.isolate("c");
    group.campaign("a");
    group.settleUntil(() => group.inFlight.some(is("fetched")));
    group.inFlight.push(group.inFlight.find(is("fetched"))!);
    group.deliver(is("fetched"));
    group.deliver(is("fetched"));
    expect(group.kinds("a", "b")).toEqual(["fetch"]);
    group.settle();
    expect(group.log("a")).toBe("1open 1x 1y 2open");
  });

  it("does not become leader if the reply lacks the requested entries", () => {
    const group = new ReplicaGroup(THREE, { disks: { b: diskOf("1open 1x 1y") } });
    group.isolate("c");
    group.campaign("a");
    group.settleUntil(() => group.inFlight.some(is("fetched")));
    const fetched = group.inFlight.find(is("fetched"))!.message as Fetched;
    group.drop();
    group.at("a", (replica) => replica.receive("b", { ...fetched, entries: [] }, 0));
    expect(group.replica("a").isLeading).toBe(false);
  });
});

describe("a new leader that has not yet committed its initial no-op entry (R3)", () => {
  it("does not commit an earlier ballot's entry even if a majority has it (Raft, figure 8)", () => {
    const group = new ReplicaGroup(THREE, { settings: { acceptBytesMax: 1 } });
    group.elect("a");
    // Only node `a` receives entry x.
    group.isolate("a");
    group.propose("a", "x");
    group.settle();
    // Node `c` becomes leader, but its OPEN entry reaches no other node.
    group.advance(SILENCE_MS);
    group.campaign("c");
    group.settleUntil(() => group.replica("c").isLeading);
    group.drop();
    group.persist("c");
    group.drop();
    expect(group.log("c")).toBe("1open 2open");
    // Node `a` becomes leader again and replicates x to a majority, but has not replicated its OPEN entry yet.
    group.isolate("c");
    group.restart("a");
    group.advance(SILENCE_MS);
    group.campaign("a");
    group.settleUntil(() => group.log("b") === "1open 1x");
    group.persist("b");
    while (group.inFlight.some(is("accepted", "b", "a"))) group.deliver(is("accepted", "b", "a"));
    group.persist("a");
    expect(group.replica("a").matchIndexOf("b")).toBe(2);
    expect(group.replica("a").openIndex).toBe(3);
    expect(group.replica("a").commitIndex).toBeLessThan(2);
    expect(group.applied("a")).not.toContain("x");
    // Since x is not committed, node `c` can become leader again and safely discard it.
    group.drop();
    group.isolate("a");
    group.restart("c");
    group.advance(SILENCE_MS);
    group.elect("c");
    expect(group.applied("c")).not.toContain("x");
    expect(group.log("b")).toBe(group.log("c"));
  });

  it("accepts neither writes nor reads", () => {
    const group = new ReplicaGroup(THREE);
    group.campaign("a");
    group.settleUntil(() => group.replica("a").isLeading);
    expect(group.replica("a").openIndex).toBe(1);
    expect(group.propose("a", "x")).toBeUndefined();
    expect(group.replica("a").requestRead(1, 0)).toBe(false);
    group.settle();
    expect(group.propose("a", "x")).toBe(2);
    expect(group.replica("a").requestRead(1, 0)).toBe(true);
  });
});
