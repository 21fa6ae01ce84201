import { describe, expect, it } from "vitest";
import { ReadRounds } from "../../../replication/consensus/read-rounds.js";

const ids = (reads: readonly { id: number }[]): number[] => reads.map(({ id }) => id);

describe("the heartbeat rounds that confirm leadership for strong reads", () => {
  it("serve all reads that arrived before a round was sent with that one round", () => {
    const rounds = new ReadRounds();
    rounds.request({ id: 1, index: 0 });
    rounds.request({ id: 2, index: 0 });
    expect(rounds.startRound(0)).toBe(1);
    expect(rounds.startRound(0)).toBeUndefined();
    expect(ids(rounds.takeReady(1, 0))).toEqual([1, 2]);
    expect(rounds.waiting).toBe(false);
  });

  it("confirm no read that arrived after the round was sent", () => {
    const rounds = new ReadRounds();
    rounds.request({ id: 1, index: 0 });
    rounds.startRound(0);
    rounds.request({ id: 2, index: 0 });
    expect(ids(rounds.takeReady(1, 0))).toEqual([1]);
    expect(rounds.waiting).toBe(true);
    expect(rounds.startRound(0)).toBe(2);
    expect(ids(rounds.takeReady(1, 0))).toEqual([]);
    expect(ids(rounds.takeReady(2, 0))).toEqual([2]);
  });

  it("are confirmed implicitly when a later round is confirmed", () => {
    const rounds = new ReadRounds();
    for (const id of [1, 2, 3]) {
      rounds.request({ id, index: 0 });
      rounds.startRound(0);
    }
    expect(ids(rounds.takeReady(2, 0))).toEqual([1, 2]);
    expect(ids(rounds.takeReady(3, 0))).toEqual([3]);
  });

  it("hold back a confirmed read until the log entry that it depends on is committed", () => {
    const rounds = new ReadRounds();
    rounds.request({ id: 1, index: 7 });
    rounds.request({ id: 2, index: 5 });
    rounds.startRound(0);
    expect(ids(rounds.takeReady(1, 5))).toEqual([2]);
    expect(ids(rounds.takeReady(1, 6))).toEqual([]);
    expect(ids(rounds.takeReady(1, 7))).toEqual([1]);
    expect(ids(rounds.takeReady(1, 8))).toEqual([]);
  });

  it("are resent when no reply arrives in time, and not before", () => {
    const rounds = new ReadRounds();
    rounds.request({ id: 1, index: 0 });
    rounds.startRound(100);
    rounds.tick(499, 400);
    expect(rounds.startRound(499)).toBeUndefined();
    rounds.tick(500, 400);
    expect(rounds.startRound(500)).toBe(1);
    rounds.tick(600, 400);
    expect(rounds.startRound(600)).toBeUndefined();
  });

  it("can be resent on demand, but only while a read is waiting for confirmation", () => {
    const rounds = new ReadRounds();
    rounds.sendAgain();
    expect(rounds.startRound(0)).toBeUndefined();
    rounds.request({ id: 1, index: 0 });
    rounds.startRound(0);
    rounds.sendAgain();
    expect(rounds.startRound(0)).toBe(1);
    rounds.takeReady(1, 0);
    rounds.sendAgain();
    expect(rounds.startRound(0)).toBeUndefined();
  });
});
