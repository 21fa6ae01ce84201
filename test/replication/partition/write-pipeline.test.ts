import { beforeEach, describe, expect, it, vi } from "vitest";
import { done, Proposer, results } from "./lone-proposer.js";

describe("a write at the proposer", () => {
  let proposer: Proposer;

  beforeEach(async () => {
    proposer = new Proposer();
    await proposer.open();
  });

  it("is answered with its result once it is committed, and not before", async () => {
    const ends = proposer.add("x");
    await proposer.turn();
    expect(ends).toEqual([]);
    proposer.persist();
    await proposer.turn();
    expect(results(ends)).toEqual(done(null));
  });

  it("waits for the ballot, and for what that adopted to be visible", async () => {
    const waiting = new Proposer();
    const ends = waiting.add("x");
    expect(waiting.pipeline.waitingCount).toBe(1);
    await waiting.open();
    expect(waiting.consensus.lastIndex).toBe(1);
    await waiting.turn();
    await waiting.finish();
    expect(results(ends)).toEqual(done(null));
    expect(waiting.pipeline.count).toBe(0);
  });

  it("is evaluated on the effects of those before it, without waiting for them to be committed", async () => {
    const adds = Array.from({ length: 50 }, () => proposer.add("x"));
    await proposer.turn();
    expect(proposer.consensus.lastIndex).toBe(51);
    expect(proposer.consensus.commitIndex).toBe(1);
    await proposer.finish();
    expect(adds.map(results)).toEqual(adds.map((_, i) => done(i === 0 ? null : i)));
  });

  it("sees a deletion in flight as such", async () => {
    proposer.add("x");
    await proposer.finish();
    proposer.submit({ kind: "delete", key: "x" });
    const ends = proposer.add("x");
    await proposer.finish();
    expect(results(ends)).toEqual(done(null));
  });

  it("is not fooled by a read of the store that began before the entries ahead of it were applied", async () => {
    proposer.holdsLoads = true;
    const first = proposer.add("x");
    const second = proposer.add("x");
    await proposer.turn();
    expect(proposer.consensus.lastIndex).toBe(1);
    proposer.load();
    await proposer.finish();
    const third = proposer.add("x");
    await proposer.turn();
    // The fourth write reuses the third's store read, and the third has been applied by then.
    const fourth = proposer.add("x");
    proposer.load();
    await proposer.finish();
    expect([first, second, third, fourth].map(results)).toEqual([null, 1, 2, 3].map((n) => done(n)));
  });

  it("reads the store only for an item that is not in memory", async () => {
    proposer.add("x");
    await proposer.finish();
    proposer.isCached = true;
    proposer.add("x");
    await proposer.finish();
    expect(proposer.loadedKeys).toBe(1);
    proposer.isCached = false;
    const ends = proposer.add("x");
    await proposer.finish();
    expect(results(ends)).toEqual(done(2));
    expect(proposer.loadedKeys).toBe(2);
  });

  it("keeps its place behind one that still waits for the store", async () => {
    proposer.holdsLoads = true;
    const slow = proposer.add("slow");
    await proposer.turn();
    proposer.holdsLoads = false;
    const quick = proposer.add("quick");
    await proposer.finish();
    expect([slow, quick]).toEqual([[], []]);
    proposer.load();
    await proposer.finish();
    expect([slow, quick].map(results)).toEqual([done(null), done(null)]);
  });

  it("answers no only when everything that it depended on is committed (R7)", async () => {
    proposer.submit({ kind: "put", key: "x", value: 5 });
    const refused = proposer.submit({ kind: "compareAndSet", key: "x", expected: 4, value: 6 });
    await proposer.turn();
    await proposer.turn();
    expect(refused).toEqual([]);
    await proposer.finish();
    expect(results(refused)).toEqual(done(5, false));
  });

  it("is refused when there are too many, or too much, and taken again once some are answered", async () => {
    for (const settings of [
      { queueCountMax: 2, queueBytesMax: 1_000_000 },
      { queueCountMax: 100, queueBytesMax: 60 },
    ]) {
      const bounded = new Proposer(settings);
      await bounded.open();
      const taken = [bounded.add("x"), bounded.add("x")];
      expect(bounded.add("x")).toMatchObject([{ kind: "refused", error: { code: "ThrottlingException" } }]);
      await bounded.finish();
      expect(taken.map(results)).toEqual([done(null), done(1)]);
      const again = bounded.add("x");
      await bounded.finish();
      expect(results(again)).toEqual(done(2));
    }
  });
});

describe("a command about something that this node has not learned of", () => {
  it("waits until it has, has no result before, and does not hold up others", async () => {
    const proposer = new Proposer();
    await proposer.open();
    const decodeWrite = proposer.machine.decodeWrite.bind(proposer.machine);
    const nothingKnown = { keys: [], evaluate: () => ({ kind: "tooEarly" }) as const };
    proposer.machine.decodeWrite = () => nothingKnown;
    const early = proposer.add("x", { operationId: "one", retry: true });
    await proposer.finish();
    proposer.machine.decodeWrite = decodeWrite;
    const other = proposer.add("y");
    await proposer.finish();
    expect([early, results(other)]).toEqual([[], done(null)]);
    proposer.pipeline.expire(50);
    await proposer.finish();
    expect(results(early)).toEqual(done(null));
    expect(proposer.pipeline.count).toBe(0);
  });

  it("is sent elsewhere when its time is over or the ballot is lost", async () => {
    const proposer = new Proposer();
    await proposer.open();
    proposer.machine.decodeWrite = () => ({ keys: [], evaluate: () => ({ kind: "tooEarly" }) });
    const first = proposer.add("x", { deadlineMs: 100 });
    await proposer.turn();
    proposer.nowMs = 100;
    proposer.pipeline.expire(100);
    await proposer.turn();
    const second = proposer.add("x");
    await proposer.turn();
    proposer.loseBallot();
    await proposer.turn();
    for (const ends of [first, second]) expect(ends).toEqual([{ kind: "elsewhere", hint: undefined }]);
  });
});

describe("losing the ballot (R6, R10)", () => {
  it("leaves what was proposed unknown, and sends everything else elsewhere", async () => {
    const proposer = new Proposer();
    await proposer.open();
    const proposed = proposer.add("x", { operationId: "one" });
    const repeated = proposer.add("x", { operationId: "one" });
    const negative = proposer.submit({ kind: "compareAndSet", key: "x", expected: 9, value: 1 });
    await proposer.turn();
    proposer.holdsLoads = true;
    const unevaluated = proposer.add("y");
    await proposer.turn();
    proposer.loseBallot();
    await proposer.turn();
    for (const ends of [proposed, repeated]) expect(ends).toMatchObject([{ kind: "unknown" }]);
    for (const ends of [negative, unevaluated]) expect(ends).toMatchObject([{ kind: "elsewhere" }]);
    expect(proposer.pipeline.count).toBe(0);
    proposer.load();
    await proposer.turn();
    expect(unevaluated).toHaveLength(1);
  });

  it("leaves no value to evaluate on that another proposer may replace", async () => {
    const other = new Proposer();
    await other.open();
    other.add("x");
    await other.finish();
    const loaded = other.loadedKeys;
    other.loseBallot();
    await other.turn();
    await other.open();
    other.add("x");
    await other.finish();
    expect(other.loadedKeys).toBe(loaded + 1);
  });

  it("leaves nothing in flight to evaluate on", async () => {
    const proposer = new Proposer();
    await proposer.open();
    proposer.add("x");
    await proposer.turn();
    proposer.loseBallot();
    await proposer.turn();
    const waiting = proposer.add("x");
    expect(proposer.pipeline.waitingCount).toBe(1);
    proposer.pipeline.sendElsewhere("z");
    expect(waiting).toEqual([{ kind: "elsewhere", hint: "z" }]);
  });
});

describe("a deadline", () => {
  it("that is over keeps a write from being executed", async () => {
    const proposer = new Proposer();
    await proposer.open();
    proposer.nowMs = 100;
    const late = proposer.add("x", { deadlineMs: 100 });
    await proposer.finish();
    expect(late).toEqual([{ kind: "elsewhere", hint: undefined }]);
  });

  it("sends a write that was never sent elsewhere, and leaves one that was unknown", async () => {
    const proposer = new Proposer();
    const waiting = proposer.add("x", { deadlineMs: 100 });
    proposer.pipeline.expire(99);
    expect(waiting).toEqual([]);
    proposer.pipeline.expire(100);
    expect(waiting).toEqual([{ kind: "elsewhere", hint: undefined }]);
    await proposer.open();
    const proposed = proposer.add("x", { deadlineMs: 100 });
    await proposer.turn();
    proposer.pipeline.expire(100);
    expect(proposed).toMatchObject([{ kind: "unknown" }]);
    await proposer.finish();
    expect(proposed).toHaveLength(1);
  });
});

it.each(["decoded", "evaluated"])("a command that throws while it is %s fails alone", async (step) => {
  const proposer = new Proposer();
  await proposer.open();
  const bug = new Error("a bug");
  const evaluate = (): never => {
    throw bug;
  };
  const before = proposer.add("x");
  vi.spyOn(proposer.machine, "decodeWrite").mockImplementationOnce(
    step === "decoded" ? evaluate : () => ({ keys: [], evaluate }),
  );
  const [poison, after] = [proposer.add("x"), proposer.add("x")];
  await proposer.finish();
  expect(poison).toMatchObject([
    { kind: "refused", error: { code: "InternalServerError", outcome: "unknown" } },
  ]);
  expect([results(before), results(after)]).toEqual([done(null), done(1)]);
  expect([proposer.bugs, proposer.pipeline.count]).toEqual([[bug], 0]);
});
