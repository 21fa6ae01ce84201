/** Tests an eventual read that misses the cache and goes straight to the store (M7). */
import { describe, expect, it, vi } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { CACHED_KEYS } from "../../../database/records/cached-keys.js";
import { NEVER_SPLIT, rangeOf } from "../../../replication/log/range-record.js";
import { AppliedState, type AppliedStateOptions } from "../../../replication/partition/applied-state.js";
import { Locks } from "../../../replication/log/locks.js";
import { CachedStore } from "../../../storage/cache/cached-store.js";
import { MemoryStore } from "../../support/memory-store.js";

const SPLIT = { ...NEVER_SPLIT, cutovers: [{ recoveryEpoch: 0, index: 1 }], sweep: "due" } as const;
const NO_TABLE = new CoveyError("ResourceNotFoundException", "no such table");

function replica() {
  const store = new CachedStore(new MemoryStore({ partitionCount: 1 }), {
    budgetBytes: 0,
    layout: CACHED_KEYS,
  });
  const readFailed = vi.fn();
  const options: Partial<AppliedStateOptions> = {
    context: { store },
    locks: new Locks(),
    range: rangeOf({ partition: 0, foundingCount: 1 }, NEVER_SPLIT),
    onVisible: () => undefined,
    onOutbox: () => undefined,
    readFailed,
  };
  const applied = new AppliedState(options as AppliedStateOptions);
  const read = (outcome: Promise<string>) =>
    applied.cachedView.readStored(
      () => outcome,
      async () => "ordinary path",
    );
  return { applied, read, readFailed };
}

describe("a read that goes straight to the store", () => {
  it("returns its result or its refusal", async () => {
    const { read } = replica();
    expect(await read(Promise.resolve("rows"))).toBe("rows");
    await expect(read(Promise.reject(NO_TABLE))).rejects.toBe(NO_TABLE);
  });

  it.each([
    ["are about to be replaced", (applied: AppliedState) => applied.abandon()],
    ["have been replaced", (applied: AppliedState) => applied.replaced(1, [], NEVER_SPLIT)],
    ["have been split", (applied: AppliedState) => (applied.range = rangeOf(applied.range, SPLIT))],
  ])("starts again on the ordinary path if the rows %s meanwhile", async (_, change) => {
    const { applied, read } = replica();
    const reads = [read(Promise.resolve("rows")), read(Promise.reject(NO_TABLE))];
    change(applied);
    expect(await Promise.all(reads)).toEqual(["ordinary path", "ordinary path"]);
  });

  it("reports an error of the store, and leaves the read to the ordinary path", async () => {
    const { read, readFailed } = replica();
    const error = new Error("block checksum mismatch");
    expect(await read(Promise.reject(error))).toBe("ordinary path");
    expect(readFailed).toHaveBeenCalledWith(error);
  });
});
