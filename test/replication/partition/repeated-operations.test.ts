/** Tests operations that reach, or may have reached, the leader more than once (R11). */
import { crc32 } from "node:zlib";
import { beforeEach, describe, expect, it } from "vitest";
import { decodeResult, encodeCommand, type RegisterCommand } from "../../simulator/log/register-machine.js";
import { done, Leader, results } from "./lone-leader.js";

describe("a write that is sent again with the same idempotency id (R11)", () => {
  let leader: Leader;

  beforeEach(async () => {
    leader = new Leader();
    await leader.open();
  });

  it("is executed once and returns the original result, whether in flight or committed long ago", async () => {
    const first = leader.add("x", { operationId: "one" });
    const inFlight = leader.add("x", { operationId: "one" });
    await leader.turn();
    const later = leader.add("x", { operationId: "one" });
    await leader.finish();
    const after = leader.add("x", { operationId: "one" });
    await leader.finish();
    for (const ends of [first, inFlight, later, after]) expect(results(ends)).toEqual(done(null));
    expect(leader.consensus.lastIndex).toBe(2);
  });

  it("is refused if its content differs from the first request's", async () => {
    leader.add("x", { operationId: "one" });
    const other = leader.submit({ kind: "add", key: "x", value: 2 }, { operationId: "one" });
    await leader.finish();
    expect(other).toMatchObject([
      { kind: "refused", error: { code: "IdempotentParameterMismatchException" } },
    ]);
  });

  it("gets the original result if only one of the attempts came in a shortened form", async () => {
    const original = { kind: "add", key: "x", value: 1 } as const;
    const short = { ...original, value: 2 };
    const decodeWrite = leader.machine.decodeWrite.bind(leader.machine);
    leader.machine.decodeWrite = (bytes) =>
      Buffer.compare(bytes, encodeCommand(short)) === 0
        ? { ...decodeWrite(encodeCommand(original)), hash: crc32(encodeCommand(original)) }
        : decodeWrite(bytes);
    for (const [operationId, attempts] of Object.entries({ a: [short, original], b: [original, short] })) {
      const [first, second] = attempts.map((command) => leader.submit(command, { operationId }));
      await leader.finish();
      expect(first).toMatchObject([{ kind: "done" }]);
      expect(second).toEqual(first);
    }
  });

  it("gets a large original result from the log, or an unknown outcome if that result is gone", async () => {
    const commandHash = crc32(encodeCommand({ kind: "add", key: "x", value: 1 }));
    const large = new Uint8Array(200).fill(0x20);
    const operations = ["kept", "gone"].map((operationId, i) => ({
      operationId,
      index: 100 + i,
      commandHash,
      result: large,
    }));
    for (const operation of operations) leader.operations.add(operation);
    for (let i = 0; i < 110; i++) leader.submit({ kind: "put", key: "y", value: i });
    await leader.finish();
    leader.logged.set("kept", operations[0]!);
    const [kept, gone] = [leader.add("x", { operationId: "kept" }), leader.add("x", { operationId: "gone" })];
    await leader.finish();
    expect(kept).toEqual([{ kind: "done", result: large, index: 100 }]);
    expect(gone).toMatchObject([{ kind: "unknown" }]);
  });
});

describe("a write that began before the deduplication window (R11)", () => {
  it("is refused with an unknown outcome and not executed, while one that began later is executed", async () => {
    const leader = new Leader();
    await leader.open();
    leader.add("x", { operationId: "first" });
    await leader.finish();
    leader.operations.expire((leader.nowMs = 1_000));
    leader.operations.expire((leader.nowMs = 11_000));
    const late = leader.add("x", { operationId: "first", beganMs: 1_000 });
    const newer = leader.add("x", { operationId: "second", beganMs: 1_001 });
    await leader.finish();
    expect(late).toMatchObject([
      { kind: "refused", error: { code: "InternalServerError", outcome: "unknown" } },
    ]);
    expect(results(newer)).toEqual(done(1));
  });
});

describe("a failed condition on a retried write (R11)", () => {
  it("is recorded in the log, so the delayed first attempt fails too, even if its condition now holds", async () => {
    const leader = new Leader();
    await leader.open();
    const change: RegisterCommand = { kind: "compareAndSet", key: "x", expected: 5, value: 9 };
    const { lastIndex } = leader.consensus;
    const second = leader.submit(change, { operationId: "one", retry: true });
    await leader.finish();
    expect(leader.consensus.lastIndex).toBe(lastIndex + 1);
    leader.submit({ kind: "put", key: "x", value: 5 });
    await leader.finish();
    const first = leader.submit(change, { operationId: "one" });
    await leader.finish();
    for (const [end] of [first, second]) {
      expect(end?.kind).toBe("done");
      if (end?.kind === "done") expect(decodeResult(end.result)).toEqual({ applied: false, before: null });
    }
  });
});

describe("a temporary rejection of a write (R11)", () => {
  it("is returned as such to a first attempt, but as an unknown outcome to a retry", async () => {
    const leader = new Leader();
    await leader.open();
    const { lastIndex } = leader.consensus;
    const decodeWrite = leader.machine.decodeWrite.bind(leader.machine);
    const result = Uint8Array.of(1);
    leader.machine.decodeWrite = () => ({
      keys: [],
      evaluate: () => ({ kind: "result", result, isTransient: true }),
    });
    const first = leader.add("x", { operationId: "one" });
    const nameless = leader.add("x", { retry: true });
    const retry = leader.add("x", { operationId: "two", retry: true });
    await leader.finish();
    for (const ends of [first, nameless]) expect(ends).toMatchObject([{ kind: "done", result }]);
    expect(retry).toMatchObject([{ kind: "refused", error: { outcome: "unknown" } }]);
    expect(leader.consensus.lastIndex).toBe(lastIndex);
    leader.machine.decodeWrite = decodeWrite;
    const again = leader.add("x", { operationId: "two", retry: true });
    await leader.finish();
    expect(results(again)).toEqual(done(null));
  });
});
