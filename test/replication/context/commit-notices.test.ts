import { beforeEach, describe, expect, it } from "vitest";
import { BALLOT_NONE } from "../../../core/ballot.js";
import { SYSTEM_PARTITION } from "../../../core/ids.js";
import type { Accept } from "../../../replication/consensus/messages.js";
import { CommitNotices } from "../../../replication/context/commit-notices.js";
import type { Transport } from "../../../replication/transport.js";
import { ManualClock } from "../../support/manual-clock.js";

const WAIT_MS = 50;
let clock: ManualClock;
let notices: CommitNotices;
let sent: Parameters<Transport["send"]>[];

function notice(partition: number): Accept {
  const previous = { previousIndex: 1, previousBallot: BALLOT_NONE };
  return {
    kind: "accept",
    partition,
    epoch: 1,
    ballot: BALLOT_NONE,
    ...previous,
    entries: [],
    commitIndex: 1,
    matchedEverywhere: 0,
  };
}

function entries(partition: number): Accept {
  return { ...notice(partition), entries: [{ index: 2, ballot: BALLOT_NONE, bytes: Uint8Array.of(1) }] };
}

beforeEach(() => {
  clock = new ManualClock();
  sent = [];
  const send: Transport["send"] = (to, message) => void sent.push([to, message]);
  const transport = { send, sendBulk: send, isLinked: () => true, waitingBytes: () => 0 };
  notices = new CommitNotices({ transport, clock, waitMs: WAIT_MS });
});

describe("a message that only tells a follower the new commit index", () => {
  it("is held back for a short delay, and then sent on its own", () => {
    for (const partition of [0, 1]) {
      notices.send("a", notice(partition));
      clock.advance(WAIT_MS / 2);
      expect(sent).toEqual([]);
      clock.advance(WAIT_MS / 2);
      expect(sent.splice(0)).toEqual([["a", notice(partition)]]);
    }
  });

  it("is dropped if entries of its partition follow, and waits for them during half of the delay", () => {
    notices.send("b", notice(0));
    for (const message of [notice(0), notice(1), notice(2), entries(0)]) notices.send("a", message);
    expect(sent.splice(0)).toEqual([["a", entries(0)]]);
    clock.advance(WAIT_MS / 2);
    notices.send("a", entries(2));
    expect(sent.splice(0)).toEqual([
      ["a", notice(1)],
      ["a", entries(2)],
    ]);
    clock.advance(WAIT_MS / 2);
    expect(sent).toEqual([["b", notice(0)]]);
  });

  it("is replaced by a newer one, which does not extend the delay", () => {
    const newer = { ...notice(0), commitIndex: 2 };
    notices.send("a", notice(0));
    clock.advance(WAIT_MS / 2);
    notices.send("a", newer);
    clock.advance(WAIT_MS / 2);
    expect(sent).toEqual([["a", newer]]);
  });

  it("is not overtaken by another message of the protocol", () => {
    const takeOver = { kind: "takeOver", partition: 0, epoch: 1, ballot: BALLOT_NONE } as const;
    for (const message of [notice(0), takeOver]) notices.send("a", message);
    expect(sent.map(([, message]) => message)).toEqual([notice(0), takeOver]);
  });

  it("leaves with the next message to a node that has asked for a commit index within a second", () => {
    const header = { partition: 5, epoch: 1, ballot: BALLOT_NONE };
    notices.send("a", { kind: "commitReply", ...header, requestNumber: 1, commitIndex: 1 });
    for (const expected of [[notice(0), entries(1)], [entries(1)]]) {
      sent = [];
      for (const message of [notice(0), entries(1)]) notices.send("a", message);
      expect(sent.map(([, message]) => message)).toEqual(expected);
      clock.advance(1_000);
    }
  });

  it("is sent immediately if it is for the cluster metadata partition", () => {
    notices.send("a", notice(SYSTEM_PARTITION));
    expect(sent).toEqual([["a", notice(SYSTEM_PARTITION)]]);
  });
});
