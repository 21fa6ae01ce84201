import { expect, it } from "vitest";
import { BALLOT_NONE } from "../../../core/ballot.js";
import type { NodeContext } from "../../../replication/context/node-context.js";
import { NEVER_SPLIT, rangeOf } from "../../../replication/log/range-record.js";
import { Twin } from "../../../replication/partition/twin.js";
import { MemoryStore } from "../../support/memory-store.js";

it.each([
  ["goes on while its parent deletes the child's rows", "begun", true],
  ["is given up once its parent has deleted all the child's rows", "done", false],
] as const)("the copy that replaces a lost child partition %s (L19)", async (_, sweep, goesOn) => {
  const store = new MemoryStore({ partitionCount: 1 });
  store.addFamilies(2);
  const seals = [{ recoveryEpoch: 0, index: 1 }];
  const before = rangeOf({ partition: 0, foundingCount: 1 }, { ...NEVER_SPLIT, seals, sweep: "due" });
  const parent = {
    family: 0,
    consensus: { isComplete: true },
    operations: { expiredTo: 0, entryBytesMaxAfter: () => 1 },
    range: before,
    appliedIndex: 1,
    visibleIndex: 1,
    pauseAt: () => undefined,
    readFailed: (error: unknown) => expect.unreachable(String(error)),
  };
  const host = {
    exists: () => true,
    lostChildDepth: () => undefined,
    hasRoomFor: async () => true,
    openWaitingChildren: () => undefined,
  };
  const twin = new Twin({ context: { store } as unknown as NodeContext, host, parent, stored: undefined });
  twin.forkAgain(1);
  parent.range = { ...before, sweep };
  twin.rangeChanged(before, { index: 2, ballot: BALLOT_NONE }, []);
  expect(twin.mayBecome(1)).toBe(goesOn);
  await twin.stop();
});
