/** Slow writes are spread over turns of the event loop, within a partition and across partitions. */
import { expect, test, vi } from "vitest";
import { TurnScheduler } from "../../../replication/context/turn-scheduler.js";
import type { Wakeable } from "../../../replication/context/turn.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import { TIME_SLICE_MS } from "../../../replication/time-slice.js";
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
        leader.nowMs += TIME_SLICE_MS / 2;
        return command.evaluate(context);
      },
    };
  });
  const writes = [leader.add("x"), leader.add("x"), leader.add("x")];
  leader.wakes = 0;
  await leader.turn();
  expect([evaluated, leader.wakes]).toEqual([2, 1]);
  await leader.finish();
  expect(writes.map(results)).toEqual([done(null), done(1), done(2)]);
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
        clock.nowMs += TIME_SLICE_MS / 2;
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
