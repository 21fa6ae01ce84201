/** Slow writes are spread over turns of the event loop, within a partition and across partitions. */
import { expect, test, vi } from "vitest";
import { TurnScheduler } from "../../../replication/context/turn-scheduler.js";
import type { Wakeable } from "../../../replication/context/turn.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import { TIME_SLICE_MS } from "../../../replication/time-slice.js";
import type { CachedStore } from "../../../storage/cache/cached-store.js";
import { ManualClock } from "../../support/single-node.js";
import { done, Proposer, results } from "../partition/lone-proposer.js";

test("a proposer stops evaluating when its time is up, and continues in order in the next turn", async () => {
  const proposer = new Proposer();
  await proposer.open();
  proposer.isCached = true;
  const decode = proposer.machine.decodeWrite.bind(proposer.machine);
  let evaluated = 0;
  vi.spyOn(proposer.machine, "decodeWrite").mockImplementation((bytes) => {
    const command = decode(bytes);
    return {
      keys: command.keys,
      evaluate: (context) => {
        evaluated++;
        proposer.nowMs += TIME_SLICE_MS / 2;
        return command.evaluate(context);
      },
    };
  });
  const writes = [proposer.add("x"), proposer.add("x"), proposer.add("x")];
  proposer.wakes = 0;
  await proposer.turn();
  expect([evaluated, proposer.wakes]).toEqual([2, 1]);
  await proposer.finish();
  expect(writes.map(results)).toEqual([done(null), done(1), done(2)]);
});

test("partitions that a turn has no time for come first in the next one", () => {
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
