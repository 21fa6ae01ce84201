/** Slow writes are spread over turns of the event loop, and hold up neither other principals nor other partitions. */
import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { SLICE_MS } from "../../../core/scheduler.js";
import { PartitionGroupCommit } from "../../../replication/context/group-commit.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import type { CachedStore } from "../../../storage/cache/cached-store.js";
import { ManualClock } from "../../support/manual-clock.js";
import { done, Leader, results } from "../partition/lone-leader.js";

test("a leader stops executing writes when its time slice ends, and continues in order in the next event loop iteration", async () => {
  const leader = new Leader();
  await leader.open();
  leader.isCached = true;
  const decode = leader.machine.decodeWrite.bind(leader.machine);
  let evaluated = 0;
  vi.spyOn(leader.machine, "decodeWrite").mockImplementation((bytes) => {
    const command = decode(bytes);
    return {
      keys: command.keys,
      evaluate: (context) => {
        evaluated++;
        leader.nowMs += SLICE_MS / 2;
        return command.evaluate(context);
      },
    };
  });
  const writes = [leader.add("x"), leader.add("x"), leader.add("x")];
  await leader.turn();
  leader.wakes = 0;
  expect(evaluated).toBe(2);
  await setImmediate();
  expect([evaluated, leader.wakes]).toEqual([3, 1]);
  await leader.finish();
  expect(writes.map(results)).toEqual([done(null), done(1), done(2)]);
});

/** A leader at which the principal `heavy` has used up its slice. */
async function sharedLeader(queueCountMax = 100) {
  const leader = new Leader({ queueCountMax, queueBytesMax: 1_000_000 });
  await leader.open();
  leader.isCached = true;
  const [heavy, light] = ["heavy", "light"].map((name) => ({ slice: leader.scheduler.sliceOf(name) }));
  // This overrun pauses it.
  heavy!.slice.begin(() => (leader.nowMs += 1_000));
  return { leader, heavy: heavy!, light: light! };
}

test("a write passes the writes of a principal without time, unless one of them is to the same item", async () => {
  const { leader, heavy, light } = await sharedLeader();
  const writes = [
    leader.add("x", heavy),
    leader.add("y", light),
    leader.add("x", light),
    leader.add("z", light),
  ];
  await leader.finish();
  expect(writes.map(results)).toEqual([[], done(null), [], done(null)]);
  leader.endPauses();
  await leader.finish();
  await leader.finish();
  expect(writes.map(results)).toEqual([done(null), done(null), done(1), done(null)]);
});

test("a principal's turn evaluates only its own writes", async () => {
  const leader = new Leader();
  await leader.open();
  leader.isCached = true;
  const [heavy, light, other] = ["heavy", "light", "other"].map((name) => leader.scheduler.sliceOf(name));
  heavy!.spend(SLICE_MS + 1);
  other!.spend(2 * SLICE_MS);
  leader.add("x", { slice: heavy! });
  leader.add("y", { slice: light! });
  const before = leader.consensus.lastIndex;
  leader.pipeline.evaluate();
  const proposed = await new Promise((resolve) =>
    light!.whenCanBegin(() => resolve(leader.consensus.lastIndex - before)),
  );
  expect(proposed).toBe(1);
  await setImmediate();
  expect(leader.consensus.lastIndex - before).toBe(2);
});

test("a write that waits for its principal's time is settled at its deadline", async () => {
  const { leader, heavy } = await sharedLeader();
  const write = leader.add("x", { ...heavy, deadlineMs: leader.nowMs + 5 });
  leader.nowMs += 5;
  await leader.turn();
  expect(results(write)).toEqual(["elsewhere"]);
});

test("a principal that has filled a partition's queue does not lock others out, but the queue stays bounded", async () => {
  const { leader, heavy } = await sharedLeader(20);
  const accepted = (options: (i: number) => typeof heavy): number =>
    Array.from({ length: 100 }, (_, i) => leader.add("x", options(i))).filter((ends) => ends.length === 0)
      .length;
  expect(accepted(() => heavy)).toBe(20);
  expect(accepted((i) => ({ slice: leader.scheduler.sliceOf(`user${i}`) }))).toBe(20);
});

test("a costly evaluation defers no other partition's replication", () => {
  const clock = new ManualClock();
  const turnEnds = vi.spyOn(clock, "atTurnEnd").mockImplementation(() => undefined);
  const settings = DEFAULT_REPLICATION_SETTINGS;
  const commit = new PartitionGroupCommit({ store: {} as CachedStore, clock, settings, fail: vi.fn() });
  const follower = { flush: vi.fn() };
  commit.wake({ flush: () => void (clock.nowMs += 100) });
  commit.wake(follower);
  turnEnds.mock.lastCall![0]();
  expect(follower.flush).toHaveBeenCalledOnce();
});
