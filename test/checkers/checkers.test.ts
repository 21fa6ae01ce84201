/** Tests that each checker accepts valid histories and rejects invalid ones. */
import { describe, expect, test } from "vitest";
import { checkAcknowledgedWrites } from "./acknowledged-writes.js";
import { checkAtomicRead } from "./atomic-batches.js";
import { checkCounters, checkLoggedOnce, checkRepetition } from "./exactly-once.js";
import { checkFailedWrites } from "./failed-writes.js";
import { checkHintsDrained } from "./hints.js";
import { LogAgreement } from "./log-agreement.js";
import { MonotonicReads } from "./monotonic-reads.js";
import type { FinishedWrite } from "./operations.js";
import { checkProgress } from "./progress.js";
import { checkReplicaStates } from "./replica-states.js";

const bytes = (text: string): Uint8Array => Buffer.from(text);
const write = (operationId: string, end: FinishedWrite["end"]): FinishedWrite => ({
  operationId,
  partition: 0,
  end,
  applied: end === "ok",
});
const logged = (
  operationId: string,
  index: number,
): { operationId: string; partition: number; index: number } => ({
  operationId,
  partition: 0,
  index,
});

describe("the checker that all replicas apply the same log (I12)", () => {
  const a = { nodeId: "n1", life: 1 };
  const b = { nodeId: "n2", life: 1 };

  test("accepts the same entry from every replica, and keeps the entries in order", () => {
    const agreement = new LogAgreement();
    for (const node of [a, b])
      for (const index of [1, 2]) agreement.applied(node, 0, index, bytes(`${index}`));
    expect(agreement.entries(0).map(String)).toEqual(["49", "50"]);
  });

  test("detects two entries at one index, and a skipped index", () => {
    const agreement = new LogAgreement();
    agreement.applied(a, 0, 1, bytes("x"));
    expect(() => agreement.applied(b, 0, 1, bytes("y"))).toThrow(/^I12: entry 1 /);
    expect(() => agreement.applied(b, 0, 3, bytes("z"))).toThrow(/nobody has applied 2/);
  });

  test("detects a commit index that goes backward, except across a restart", () => {
    const agreement = new LogAgreement();
    const replica = { partition: 0, commitIndex: 5 };
    agreement.committed(a, replica);
    agreement.committed(a, { partition: 0, commitIndex: 3 });
    replica.commitIndex = 4;
    expect(() => agreement.committed(a, replica)).toThrow(/^I12: .* went back from 5 to 4/);
  });
});

describe("the checker of acknowledged writes (I3)", () => {
  test("requires each one to be in the log and applied on every replica", () => {
    const everywhere = new Map([[0, 7]]);
    checkAcknowledgedWrites([write("a", "ok"), write("b", "unknown")], [logged("a", 7)], everywhere);
    expect(() => checkAcknowledgedWrites([write("a", "ok")], [], everywhere)).toThrow(
      /^I3: a was acknowledged/,
    );
    expect(() => checkAcknowledgedWrites([write("a", "ok")], [logged("a", 8)], everywhere)).toThrow(/^I3: /);
  });
});

describe("the checker of writes that were reported as failed (I4)", () => {
  test("reports a violation if one appears in the log", () => {
    checkFailedWrites([write("a", "failed"), write("b", "unknown")], [logged("b", 1)]);
    expect(() => checkFailedWrites([write("a", "failed")], [logged("a", 1)])).toThrow(/^I4: a /);
  });
});

describe("the checker of exactly-once execution (I5)", () => {
  test("detects a write that is in the log twice", () => {
    checkLoggedOnce([logged("a", 1), logged("b", 2)]);
    expect(() => checkLoggedOnce([logged("a", 1), logged("a", 2)])).toThrow(
      /^I5: a is applied at 1 and again at 2/,
    );
  });

  test("requires a counter to lie between the number of acknowledged increments and of possibly applied ones", () => {
    const counter = { key: "c", acknowledged: 3, possible: 5 };
    for (const value of [3, 4, 5]) checkCounters([{ ...counter, value }]);
    for (const value of [2, 6]) expect(() => checkCounters([{ ...counter, value }])).toThrow(/^I5: c is /);
  });

  test("requires a retry to return the original result, or to be rejected if its payload differs", () => {
    const repeated = { operationId: "a", first: "1" };
    checkRepetition({ ...repeated, samePayload: true, second: "1" });
    checkRepetition({ ...repeated, samePayload: false, second: undefined });
    expect(() => checkRepetition({ ...repeated, samePayload: true, second: "2" })).toThrow(/^I5/);
    expect(() => checkRepetition({ ...repeated, samePayload: false, second: "1" })).toThrow(/^I5/);
  });
});

describe("the checker of each replica's data (I6, I8)", () => {
  const replayed = { state: new Map([["x", "1"]]), deleted: new Set(["gone"]) };
  const check = (...rows: [string, string][]): void =>
    checkReplicaStates(0, replayed, [{ nodeId: "n1", state: new Map(rows) }]);

  test("requires it to match the result of replaying the log", () => {
    check(["x", "1"]);
    expect(() => check(["x", "2"])).toThrow(/^I6: n1 holds x = 2/);
    expect(() => check()).toThrow(/^I6: n1 lacks x/);
    expect(() => check(["x", "1"], ["stray", "1"])).toThrow(/^I6/);
  });

  test("detects a deleted row that has reappeared", () => {
    expect(() => check(["x", "1"], ["gone", "1"])).toThrow(/^I8: .* was deleted/);
  });
});

test("the hinted handoff checker detects log entries that are still kept for another replica (I7)", () => {
  checkHintsDrained([{ holder: "n1", target: "n2", entries: 0 }]);
  expect(() => checkHintsDrained([{ holder: "n1", target: "n2", entries: 3 }])).toThrow(
    /^I7: n1 still keeps 3/,
  );
});

test("the liveness checker detects a request that is not served in time after all faults have ended (I14)", () => {
  const probe = { what: "a write", sentMs: 100 };
  checkProgress([{ ...probe, repliedMs: 200 }], 100);
  expect(() => checkProgress([{ ...probe, repliedMs: 201 }], 100)).toThrow(/^I14: .* took 101 ms/);
  expect(() => checkProgress([{ ...probe, repliedMs: undefined }], 100)).toThrow(/did not succeed/);
});

test("the monotonic reads checker rejects reads that go back in time on one replica, but not across replicas or restarts", () => {
  const reads = new MonotonicReads();
  const read = (reader: string, value: number | null): void =>
    reads.shown(reader, "c", value, reads.floor(reader, "c"));
  read("n1, life 1", 5);
  read("n2, life 1", 3);
  read("n1, life 2", null);
  expect(() => read("n1, life 1", 4)).toThrow(/^eventual reads: /);
  expect(() => read("n2, life 1", null)).toThrow(/^eventual reads: /);
});

test("the monotonic reads checker lets a read return older data than a concurrent read", () => {
  const reads = new MonotonicReads();
  const floor = reads.floor("n1, life 1", "c");
  reads.shown("n1, life 1", "c", 5, floor);
  reads.shown("n1, life 1", "c", 4, floor);
  expect(reads.floor("n1, life 1", "c")).toBe(5);
});

test("the atomicity checker detects a read that sees only half of a multi-key write", () => {
  checkAtomicRead(["a", "b"], [null, null]);
  checkAtomicRead(["a", "b"], [7, 7]);
  expect(() => checkAtomicRead(["a", "b"], [7, null])).toThrow(/^atomicity: .* a = 7, b = null/);
});
