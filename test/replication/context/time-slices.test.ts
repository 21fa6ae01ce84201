/** Slow writes are spread over turns of the event loop, within a partition and across partitions. */
import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { SLICE_MS, TURN_MS } from "../../../core/scheduler.js";
import { TurnScheduler } from "../../../replication/context/turn-scheduler.js";
import type { Wakeable } from "../../../replication/context/turn.js";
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

test("partitions that get no CPU time in one event loop iteration go first in the next", () => {
  const clock = new ManualClock();
  const turns: (() => void)[] = [];
  clock.atTurnEnd = (callback) => void turns.push(callback);
  const fail = vi.fn();
  const store = {} as CachedStore;
  const scheduler = new TurnScheduler({ store, clock, settings: DEFAULT_REPLICATION_SETTINGS, fail });
  const flushed: string[] = [];
  for (const name of ["a", "b", "c"]) {
    const partition: Wakeable = {
      flush: () => {
        flushed.push(name);
        clock.nowMs += TURN_MS / 2;
        if (name === "a") scheduler.wake(partition);
      },
    };
    scheduler.wake(partition);
  }
  const nextTurn = (): string[] => {
    turns.shift()!();
    return flushed.splice(0);
  };
  expect([nextTurn(), nextTurn(), nextTurn()]).toEqual([["a", "b"], ["c", "a"], ["a"]]);
  expect(fail).not.toHaveBeenCalled();
});
