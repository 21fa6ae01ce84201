import { expect, test, vi } from "vitest";
import { PartitionGroupCommit } from "../../../replication/context/group-commit.js";
import { DEFAULT_REPLICATION_SETTINGS } from "../../../replication/settings.js";
import type { CachedStore } from "../../../storage/cache/cached-store.js";
import { ManualClock } from "../../support/manual-clock.js";

test("replication work that was queued behind a disk write runs before that write's acknowledgments are sent", async () => {
  const clock = new ManualClock();
  const atTurnEnd: (() => void)[] = [];
  clock.atTurnEnd = (callback) => void atTurnEnd.push(callback);
  const written = Promise.resolve();
  const store = { write: () => written } as unknown as CachedStore;
  const scheduler = new PartitionGroupCommit({
    store,
    clock,
    settings: DEFAULT_REPLICATION_SETTINGS,
    fail: vi.fn(),
  });
  const events: string[] = [];
  scheduler.wake({
    flush(turn) {
      turn.mutations.push({ family: 0, key: Uint8Array.of(1) });
      turn.afterDurable.push(() => clock.atTurnEnd(() => events.push("frame")));
    },
  });
  atTurnEnd.shift()!();
  scheduler.wake({ flush: () => void events.push("turn") });
  expect(atTurnEnd).toEqual([]);
  await written;
  for (const callback of atTurnEnd) callback();
  expect(events).toEqual(["turn", "frame"]);
});
