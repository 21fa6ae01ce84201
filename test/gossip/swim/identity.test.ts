import { expect, test } from "vitest";
import { Identity } from "../../../gossip/swim/identity.js";
import { startIncarnation } from "../../../gossip/wire/member.js";
import { claimOf, recordOf } from "./local-member.js";

const own = recordOf(1, { bootCount: 3, incarnation: startIncarnation(3) });

test("changing a node's status increments its incarnation (gossip record version) and keeps the other fields", () => {
  const identity = new Identity(own);
  identity.change({ zone: "z", status: { epoch: 4 } });
  identity.change({ status: { draining: true } });
  expect(identity.record).toMatchObject({ zone: "z", incarnation: own.incarnation + 2 });
  expect(identity.record.status).toMatchObject({ epoch: 4, draining: true });
});

test("a status change that cannot be encoded is refused and changes nothing", () => {
  const identity = new Identity(own);
  expect(() => identity.change({ name: "two words" })).toThrow(RangeError);
  expect(identity.record).toEqual(own);
});

test.each(["suspect", "dead", "left"] as const)(
  "a node refutes gossip that it is %s by raising its incarnation number",
  (state) => {
    const identity = new Identity(own);
    expect(identity.defend(claimOf(own, { state }))).toEqual({ kind: "refuted", twin: false });
    expect(identity.record.incarnation).toBe(own.incarnation + 1);
  },
);

test("a node ignores gossip that it is dead if that refers to an earlier incarnation number", () => {
  const identity = new Identity(own);
  const past = recordOf(1, { bootCount: 2, incarnation: startIncarnation(2) + 9 });
  expect(identity.defend(claimOf(past, { state: "dead" }))).toEqual({ kind: "content" });
});

test("a node that hears a higher incarnation number from before its restart exceeds it, and reports no duplicate node", () => {
  const identity = new Identity(own);
  const ahead = recordOf(1, { bootCount: 2, incarnation: own.incarnation + 100 });
  expect(identity.defend(claimOf(ahead))).toEqual({ kind: "refuted", twin: false });
  expect(identity.record.incarnation).toBe(own.incarnation + 101);
});

/** Packet sources that differ in who sent the packet and in whether this node requested it. */
const unasked = { host: "127.0.0.1", port: 8, transport: "stream" } as const;
const member = { ...unasked, asked: { host: "127.0.0.1", port: 8, nodeId: "b" } };
const otherLife = {
  host: "127.0.0.1",
  port: 9,
  transport: "stream",
  asked: { port: 9, host: "127.0.0.1" },
} as const;

test("a node withdraws as a clone if an earlier-started process with its node id still replies at another address", () => {
  const identity = new Identity(own);
  const replies = claimOf(recordOf(1, { bootCount: 2, incarnation: own.incarnation + 1, port: 9 }));
  expect(identity.evaluateClaim(replies, unasked, true)).toBe("askTeller");
  expect(identity.evaluateClaim(replies, member, true)).toBe("syncWithDuplicate");
  expect(identity.evaluateClaim(replies, otherLife, true)).toBe("yield");
  expect(identity.record).toEqual(own);
});

test("a node checks for an older process with its node id at another address only if a member or a seed reports one", () => {
  const identity = new Identity(own);
  const before = claimOf(recordOf(1, { bootCount: 2, incarnation: startIncarnation(2) + 7, port: 9 }));
  expect(identity.evaluateClaim(before, member, false)).toBe("syncWithDuplicate");
  expect(identity.evaluateClaim(before, unasked, false)).toBe("defend");
  expect(identity.defend(before)).toEqual({ kind: "content" });
});

test("of two processes with the same node id and start count, the one that sees a newer record withdraws once the other replies", () => {
  const identity = new Identity(own);
  for (const ahead of [0, 5]) {
    const later = claimOf(recordOf(1, { bootCount: 3, incarnation: own.incarnation + ahead, port: 9 }));
    expect(identity.evaluateClaim(later, unasked, true)).toBe("askTeller");
    expect(identity.evaluateClaim(later, member, true)).toBe("syncWithDuplicate");
    expect(identity.evaluateClaim(later, otherLife, true)).toBe("yield");
  }
  expect(identity.evaluateClaim(claimOf(own), member, true)).toBe("defend");
});

test("a joining node withdraws if its node id and start count are known at another address, even if reported dead there", () => {
  const gone = claimOf(recordOf(1, { bootCount: 3, incarnation: own.incarnation, port: 9 }), {
    state: "dead",
  });
  expect(new Identity(own).evaluateClaim(gone, unasked, false)).toBe("askTeller");
  expect(new Identity(own).evaluateClaim(gone, member, false)).toBe("yield");
});

test("a node that has joined does not withdraw because of a dead process with the same node id", () => {
  const gone = claimOf(recordOf(1, { bootCount: 3, incarnation: own.incarnation + 5, port: 9 }), {
    state: "dead",
  });
  const identity = new Identity(own);
  expect(identity.evaluateClaim(gone, member, true)).toBe("defend");
  identity.defend(gone);
  expect(identity.record.incarnation).toBe(own.incarnation + 6);
});

test("a node that hears of a later-started process with its id withdraws if still joining, and otherwise reports a duplicate", () => {
  const later = claimOf(recordOf(1, { bootCount: 4, incarnation: startIncarnation(4), port: 9 }));
  const identity = new Identity(own);
  expect(identity.evaluateClaim(later, unasked, false)).toBe("askTeller");
  expect(identity.evaluateClaim(later, member, false)).toBe("yield");
  expect(identity.evaluateClaim(later, member, true)).toBe("defend");
  expect(identity.defend(later)).toEqual({ kind: "refuted", twin: true });
});
