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
      expect(sent).toEqual([]);
      clock.advance(WAIT_MS);
      expect(sent.splice(0)).toEqual([["a", notice(partition)]]);
    }
  });

  it("is sent before the next message to that node, or dropped if that has the same partition's entries", () => {
    const entries = { ...notice(0), entries: [{ index: 2, ballot: BALLOT_NONE, bytes: Uint8Array.of(1) }] };
    notices.send("b", notice(0));
    for (const message of [notice(0), notice(1), entries]) notices.send("a", message);
    expect(sent.splice(0)).toEqual([
      ["a", notice(1)],
      ["a", entries],
    ]);
    clock.advance(WAIT_MS);
    expect(sent).toEqual([["b", notice(0)]]);
  });

  it("is sent immediately if it is for the cluster metadata partition", () => {
    notices.send("a", notice(SYSTEM_PARTITION));
    expect(sent).toEqual([["a", notice(SYSTEM_PARTITION)]]);
  });
});
