/** Tests operations that reach, or may have reached, the leader more than once (R11). */
import { crc32 } from "node:zlib";
import { beforeEach, describe, expect, it } from "vitest";
import { decodeResult, encodeCommand, type RegisterCommand } from "../../simulator/world/register-machine.js";
import { done, Proposer, results } from "./lone-proposer.js";

describe("a repeated operation (R11)", () => {
  let proposer: Proposer;

  beforeEach(async () => {
    proposer = new Proposer();
    await proposer.open();
  });

  it("is executed once and answered like the first time, in flight or long committed", async () => {
    const first = proposer.add("x", { operationId: "one" });
    const inFlight = proposer.add("x", { operationId: "one" });
    await proposer.turn();
    const later = proposer.add("x", { operationId: "one" });
    await proposer.finish();
    const after = proposer.add("x", { operationId: "one" });
    await proposer.finish();
    for (const ends of [first, inFlight, later, after]) expect(results(ends)).toEqual(done(null));
    expect(proposer.consensus.lastIndex).toBe(2);
  });

  it("with another request under the same id is refused", async () => {
    proposer.add("x", { operationId: "one" });
    const other = proposer.submit({ kind: "add", key: "x", value: 2 }, { operationId: "one" });
    await proposer.finish();
    expect(other).toMatchObject([
      { kind: "refused", error: { code: "IdempotentParameterMismatchException" } },
    ]);
  });

  it("takes a large result from the log; without one its outcome is unknown", async () => {
    const commandHash = crc32(encodeCommand({ kind: "add", key: "x", value: 1 }));
    const large = new Uint8Array(200).fill(0x20);
    const operations = ["kept", "gone"].map((operationId, i) => ({
      operationId,
      index: 100 + i,
      commandHash,
      result: large,
    }));
    for (const operation of operations) proposer.operations.add(operation);
    for (let i = 0; i < 110; i++) proposer.submit({ kind: "put", key: "y", value: i });
    await proposer.finish();
    proposer.logged.set("kept", operations[0]!);
    const [kept, gone] = [
      proposer.add("x", { operationId: "kept" }),
      proposer.add("x", { operationId: "gone" }),
    ];
    await proposer.finish();
    expect(kept).toEqual([{ kind: "done", result: large, index: 100 }]);
    expect(gone).toMatchObject([{ kind: "unknown" }]);
  });
});

describe("an operation that may have been forgotten (R11)", () => {
  it("is refused as unknown and not executed; one that began later is executed", async () => {
    const proposer = new Proposer();
    await proposer.open();
    proposer.add("x", { operationId: "first" });
    await proposer.finish();
    proposer.operations.expire((proposer.nowMs = 1_000));
    proposer.operations.expire((proposer.nowMs = 11_000));
    const late = proposer.add("x", { operationId: "first", beganMs: 1_000 });
    const newer = proposer.add("x", { operationId: "second", beganMs: 1_001 });
    await proposer.finish();
    expect(late).toMatchObject([
      { kind: "refused", error: { code: "InternalServerError", outcome: "unknown" } },
    ]);
    expect(results(newer)).toEqual(done(1));
  });
});

describe("a negative answer to a retry (R11)", () => {
  it("is logged, and is also the answer to the attempt that comes later", async () => {
    const proposer = new Proposer();
    await proposer.open();
    const change: RegisterCommand = { kind: "compareAndSet", key: "x", expected: 5, value: 9 };
    const { lastIndex } = proposer.consensus;
    const second = proposer.submit(change, { operationId: "one", retry: true });
    await proposer.finish();
    expect(proposer.consensus.lastIndex).toBe(lastIndex + 1);
    proposer.submit({ kind: "put", key: "x", value: 5 });
    await proposer.finish();
    const first = proposer.submit(change, { operationId: "one" });
    await proposer.finish();
    for (const [end] of [first, second]) {
      expect(end?.kind).toBe("done");
      if (end?.kind === "done") expect(decodeResult(end.result)).toEqual({ applied: false, before: null });
    }
  });
});

describe("a refusal that passes (R11)", () => {
  it("answers a first attempt, and leaves the outcome of a retry unknown", async () => {
    const proposer = new Proposer();
    await proposer.open();
    const { lastIndex } = proposer.consensus;
    const decodeWrite = proposer.machine.decodeWrite.bind(proposer.machine);
    const result = Uint8Array.of(1);
    proposer.machine.decodeWrite = () => ({
      keys: [],
      evaluate: () => ({ kind: "answer", result, isFleeting: true }),
    });
    const first = proposer.add("x", { operationId: "one" });
    const nameless = proposer.add("x", { retry: true });
    const retry = proposer.add("x", { operationId: "two", retry: true });
    await proposer.finish();
    for (const ends of [first, nameless]) expect(ends).toMatchObject([{ kind: "done", result }]);
    expect(retry).toMatchObject([{ kind: "refused", error: { outcome: "unknown" } }]);
    expect(proposer.consensus.lastIndex).toBe(lastIndex);
    proposer.machine.decodeWrite = decodeWrite;
    const again = proposer.add("x", { operationId: "two", retry: true });
    await proposer.finish();
    expect(results(again)).toEqual(done(null));
  });
});
