import { beforeEach, describe, expect, it, vi } from "vitest";
import { done, Leader, results } from "./lone-leader.js";

describe("a write at the leader", () => {
  let leader: Leader;

  beforeEach(async () => {
    leader = new Leader();
    await leader.open();
  });

  it("returns its result once it is committed, and not before", async () => {
    const ends = leader.add("x");
    await leader.turn();
    expect(ends).toEqual([]);
    leader.persist();
    await leader.turn();
    expect(results(ends)).toEqual(done(null));
  });

  it("waits until the ballot is open and the entries that it adopted are visible", async () => {
    const waiting = new Leader();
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
    const adds = Array.from({ length: 50 }, () => leader.add("x"));
    await leader.turn();
    expect(leader.consensus.lastIndex).toBe(51);
    expect(leader.consensus.commitIndex).toBe(1);
    await leader.finish();
    expect(adds.map(results)).toEqual(adds.map((_, i) => done(i === 0 ? null : i)));
  });

  it("sees a deletion that is still in flight", async () => {
    leader.add("x");
    await leader.finish();
    leader.submit({ kind: "delete", key: "x" });
    const ends = leader.add("x");
    await leader.finish();
    expect(results(ends)).toEqual(done(null));
  });

  it("is not fooled by a read of the store that began before the entries ahead of it were applied", async () => {
    leader.holdsLoads = true;
    const first = leader.add("x");
    const second = leader.add("x");
    await leader.turn();
    expect(leader.consensus.lastIndex).toBe(1);
    leader.load();
    await leader.finish();
    const third = leader.add("x");
    await leader.turn();
    // The fourth write reuses the third write's store read, but the third write is applied before the fourth is
    // evaluated.
    const fourth = leader.add("x");
    leader.load();
    await leader.finish();
    expect([first, second, third, fourth].map(results)).toEqual([null, 1, 2, 3].map((n) => done(n)));
  });

  it("reads the store only for an item that is not in memory", async () => {
    leader.add("x");
    await leader.finish();
    leader.isCached = true;
    leader.add("x");
    await leader.finish();
    expect(leader.loadedKeys).toBe(1);
    leader.isCached = false;
    const ends = leader.add("x");
    await leader.finish();
    expect(results(ends)).toEqual(done(2));
    expect(leader.loadedKeys).toBe(2);
  });

  it("stays in order behind a write that is still waiting for the store", async () => {
    leader.holdsLoads = true;
    const slow = leader.add("slow");
    await leader.turn();
    leader.holdsLoads = false;
    const quick = leader.add("quick");
    await leader.finish();
    expect([slow, quick]).toEqual([[], []]);
    leader.load();
    await leader.finish();
    expect([slow, quick].map(results)).toEqual([done(null), done(null)]);
  });

  it("returns a negative result only once everything that it depended on is committed (R7)", async () => {
    leader.submit({ kind: "put", key: "x", value: 5 });
    const refused = leader.submit({ kind: "compareAndSet", key: "x", expected: 4, value: 6 });
    await leader.turn();
    await leader.turn();
    expect(refused).toEqual([]);
    await leader.finish();
    expect(results(refused)).toEqual(done(5, false));
  });

  it("is refused when too many writes or bytes are pending, and accepted again once some complete", async () => {
    for (const settings of [
      { queueCountMax: 2, queueBytesMax: 1_000_000 },
      { queueCountMax: 100, queueBytesMax: 60 },
    ]) {
      const bounded = new Leader(settings);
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

describe("a command that depends on something this node has not learned yet", () => {
  it("waits without a result until the node has learned it, and does not hold up other commands", async () => {
    const leader = new Leader();
    await leader.open();
    const decodeWrite = leader.machine.decodeWrite.bind(leader.machine);
    const nothingKnown = { keys: [], evaluate: () => ({ kind: "tooEarly" }) as const };
    leader.machine.decodeWrite = () => nothingKnown;
    const early = leader.add("x", { operationId: "one", retry: true });
    await leader.finish();
    leader.machine.decodeWrite = decodeWrite;
    const other = leader.add("y");
    await leader.finish();
    expect([early, results(other)]).toEqual([[], done(null)]);
    leader.pipeline.expire(50);
    await leader.finish();
    expect(results(early)).toEqual(done(null));
    expect(leader.pipeline.count).toBe(0);
  });

  it("is redirected when its deadline passes or the ballot is lost", async () => {
    const leader = new Leader();
    await leader.open();
    leader.machine.decodeWrite = () => ({ keys: [], evaluate: () => ({ kind: "tooEarly" }) });
    const first = leader.add("x", { deadlineMs: 100 });
    await leader.turn();
    leader.nowMs = 100;
    leader.pipeline.expire(100);
    await leader.turn();
    const second = leader.add("x");
    await leader.turn();
    leader.loseBallot();
    await leader.turn();
    for (const ends of [first, second]) expect(ends).toEqual([{ kind: "elsewhere", hint: undefined }]);
  });
});

describe("losing the ballot (R6, R10)", () => {
  it("gives proposed writes an unknown outcome, and redirects all others", async () => {
    const leader = new Leader();
    await leader.open();
    const proposed = leader.add("x", { operationId: "one" });
    const repeated = leader.add("x", { operationId: "one" });
    const negative = leader.submit({ kind: "compareAndSet", key: "x", expected: 9, value: 1 });
    await leader.turn();
    leader.holdsLoads = true;
    const unevaluated = leader.add("y");
    await leader.turn();
    leader.loseBallot();
    await leader.turn();
    for (const ends of [proposed, repeated]) expect(ends).toMatchObject([{ kind: "unknown" }]);
    for (const ends of [negative, unevaluated]) expect(ends).toMatchObject([{ kind: "elsewhere" }]);
    expect(leader.pipeline.count).toBe(0);
    leader.load();
    await leader.turn();
    expect(unevaluated).toHaveLength(1);
  });

  it("discards cached values, which another leader may overwrite", async () => {
    const other = new Leader();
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

  it("discards the effects of entries in flight", async () => {
    const leader = new Leader();
    await leader.open();
    leader.add("x");
    await leader.turn();
    leader.loseBallot();
    await leader.turn();
    const waiting = leader.add("x");
    expect(leader.pipeline.waitingCount).toBe(1);
    leader.pipeline.sendElsewhere("z");
    expect(waiting).toEqual([{ kind: "elsewhere", hint: "z" }]);
  });
});

describe("a write's deadline", () => {
  it("keeps the write from being executed once it has passed", async () => {
    const leader = new Leader();
    await leader.open();
    leader.nowMs = 100;
    const late = leader.add("x", { deadlineMs: 100 });
    await leader.finish();
    expect(late).toEqual([{ kind: "elsewhere", hint: undefined }]);
  });

  it("redirects a write that was never proposed, and gives a proposed one an unknown outcome", async () => {
    const leader = new Leader();
    const waiting = leader.add("x", { deadlineMs: 100 });
    leader.pipeline.expire(99);
    expect(waiting).toEqual([]);
    leader.pipeline.expire(100);
    expect(waiting).toEqual([{ kind: "elsewhere", hint: undefined }]);
    await leader.open();
    const proposed = leader.add("x", { deadlineMs: 100 });
    await leader.turn();
    leader.pipeline.expire(100);
    expect(proposed).toMatchObject([{ kind: "unknown" }]);
    await leader.finish();
    expect(proposed).toHaveLength(1);
  });
});

it.each(["decoded", "evaluated"])("a command that throws while it is %s fails alone", async (step) => {
  const leader = new Leader();
  await leader.open();
  const bug = new Error("a bug");
  const evaluate = (): never => {
    throw bug;
  };
  const before = leader.add("x");
  vi.spyOn(leader.machine, "decodeWrite").mockImplementationOnce(
    step === "decoded" ? evaluate : () => ({ keys: [], evaluate }),
  );
  const [poison, after] = [leader.add("x"), leader.add("x")];
  await leader.finish();
  expect(poison).toMatchObject([
    { kind: "refused", error: { code: "InternalServerError", outcome: "unknown" } },
  ]);
  expect([results(before), results(after)]).toEqual([done(null), done(1)]);
  expect([leader.bugs, leader.pipeline.count]).toEqual([[bug], 0]);
});
