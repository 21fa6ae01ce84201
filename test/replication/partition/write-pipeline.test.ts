import { beforeEach, describe, expect, it, vi } from "vitest";
import { encodeOpenEntry } from "../../../replication/consensus/entry.js";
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

  it("is queued until a newly elected leader has committed and applied its initial entries", async () => {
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

  it("sees the effects of earlier writes without waiting for them to be committed", async () => {
    const adds = Array.from({ length: 50 }, () => leader.add("x"));
    await leader.turn();
    expect(leader.consensus.lastIndex).toBe(51);
    expect(leader.consensus.commitIndex).toBe(1);
    await leader.finish();
    expect(adds.map(results)).toEqual(adds.map((_, i) => done(i === 0 ? null : i)));
  });

  it("sees an earlier deletion that is not yet committed", async () => {
    leader.add("x");
    await leader.finish();
    leader.submit({ kind: "delete", key: "x" });
    const ends = leader.add("x");
    await leader.finish();
    expect(results(ends)).toEqual(done(null));
  });

  it("sees earlier writes to its item even if its disk read began before they were applied", async () => {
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

  it("reads from disk only if its item is not in memory", async () => {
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

  it("is not executed before an earlier write that is still waiting for a disk read", async () => {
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

  it("reports a failed condition only once the writes that made it fail are committed (R7)", async () => {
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

describe("a write that arrives before the leader has the metadata needed to evaluate it", () => {
  it("is held until the metadata arrives, and does not block other writes", async () => {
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

  it("is redirected to another node when its deadline passes or the leader steps down", async () => {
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

describe("a leader that loses leadership (R6, R10)", () => {
  it("reports an unknown outcome for writes that it has proposed, and redirects all other writes", async () => {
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

  it("forgets its uncommitted writes once another leader has replaced them with a shorter log", async () => {
    const leader = new Leader();
    await leader.open();
    for (let i = 0; i < 3; i++) leader.add("x");
    await leader.turn();
    const [previousBallot, ballot] = [leader.consensus.lastBallot, { round: 9, nodeId: "z", boot: 1 }];
    const entries = [{ index: 2, ballot, bytes: encodeOpenEntry(previousBallot) }];
    const log = { previousIndex: 1, previousBallot, entries, commitIndex: 1, matchedEverywhere: 0 };
    leader.consensus.receive("z", { kind: "accept", partition: 0, epoch: 1, ballot, ...log }, 0);
    await leader.turn();
    await leader.open();
    const ends = leader.add("x");
    await leader.finish();
    expect(results(ends)).toEqual(done(null));
  });

  it("queues a new write instead of evaluating it on uncommitted entries, and can redirect it", async () => {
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

describe("a write whose deadline passes", () => {
  it("is not executed if the leader has not started it yet", async () => {
    const leader = new Leader();
    await leader.open();
    leader.nowMs = 100;
    const late = leader.add("x", { deadlineMs: 100 });
    await leader.finish();
    expect(late).toEqual([{ kind: "elsewhere", hint: undefined }]);
  });

  it("is redirected if it was never proposed, and has an unknown outcome if it was", async () => {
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

it.each(["decoded", "evaluated"])(
  "a write that throws while it is being %s fails without affecting the writes around it",
  async (step) => {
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
  },
);
