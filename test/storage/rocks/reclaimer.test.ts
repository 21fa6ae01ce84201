/** Each case is in family 0. Families are checked in order, so once the garbage of family 1 is gone, family 0 has had its turn. */
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { GrowingStore } from "../../../storage/growing-store.js";
import type { Mutation, Store } from "../../../storage/store.js";
import { makeDirectory, openStore, removeDirectory, stillClock } from "../rocks-directory.js";

const ROWS = 100;
const ROW_BYTES = 50_000;
const ALL = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff) };

const keyOf = (row: number): Uint8Array => Uint8Array.of(1, row);
const deletions = (count: number): Mutation[] =>
  Array.from({ length: count }, (_, i) => ({ family: 0, key: keyOf(2 * i) }));
const puts = (family: number, count = ROWS): Mutation[] =>
  Array.from({ length: count }, (_, i) => ({ family, key: keyOf(i), value: new Uint8Array(ROW_BYTES) }));
const range = (from: number, to: number, family = 0): Mutation => ({
  family,
  key: keyOf(from),
  end: keyOf(to),
});

describe("a store that frees the space of deleted rows by itself", () => {
  let directory: string;
  let store: Store;
  const timers = new Set<() => void>();
  const every = (_: number, callback: () => void) => (
    timers.add(callback),
    () => void timers.delete(callback)
  );
  const tick = (): void => [...timers].forEach((callback) => callback());
  const open = (partitionCount = 2) =>
    openStore(directory, { foundingCount: 2, partitionCount, clock: { ...stillClock, every } });
  const write = (mutations: Mutation[]) => store.write(mutations, { sync: "always" });
  const reopen = async (): Promise<void> => {
    await store.close();
    store = await open();
  };
  const rowsOnDisk = async (family: number): Promise<number> =>
    Math.round((await store.approximateBytes(family, ALL)) / ROW_BYTES);
  /** Runs rounds, with `before` ahead of each. Resolves to the size of family 0, in rows. */
  const afterRounds = async (before: Mutation[] = []): Promise<number> => {
    await write([range(0, ROWS, 1)]);
    const round = async (): Promise<number> => {
      await write(before);
      // This waits until RocksDB has the writes.
      const rows = await rowsOnDisk(1);
      tick();
      return rows;
    };
    await expect.poll(round).toBe(0);
    return await rowsOnDisk(0);
  };

  beforeEach(async () => {
    directory = await makeDirectory();
    store = await open();
    await write([...puts(0), ...puts(1)]);
    await reopen();
  });

  afterEach(async () => {
    await store.close();
    await removeDirectory(directory);
  });

  describe.each([false, true])("with a restart after the deletion: %s", (restarts) => {
    it.each<[string, Mutation[], number]>([
      ["all rows", [range(0, ROWS)], 0],
      ["the oldest rows, in small ranges", Array.from({ length: 40 }, (_, i) => range(i, i + 1)), 60],
      ["scattered rows", deletions(30), 70],
      ["too few rows to be worth a compaction", [range(0, 22)], ROWS],
      ["too few scattered rows", deletions(22), ROWS],
    ])("has the right size after deleting %s", async (_, mutations, rows) => {
      await write(mutations);
      if (restarts) await reopen();
      expect(await afterRounds()).toBe(rows);
    });
  });

  it("leaves a busy family to RocksDB", async () => {
    await write([range(1, ROWS)]);
    expect(await afterRounds(puts(0, 1))).toBeGreaterThanOrEqual(ROWS);
  });

  it("does not take a deleted range for garbage once it has rows again", async () => {
    await write([range(0, ROWS), { family: 0, key: keyOf(0), value: Uint8Array.of(1) }]);
    expect(await afterRounds()).toBe(ROWS);
  });

  it("frees a deleted range although a row was written to the empty keys before it", async () => {
    // These rounds take the keys before the first row for a deleted range, which the next one then joins.
    expect(await afterRounds()).toBe(ROWS);
    await write([range(0, ROWS), { family: 0, key: Uint8Array.of(0, 1), value: Uint8Array.of(1) }]);
    await expect.poll(() => (tick(), rowsOnDisk(0))).toBe(0);
  });

  it("does not rewrite large rows because many small ones were deleted", async () => {
    await write([range(0, 10)]);
    await write(Array.from({ length: ROWS }, (_, i) => ({ family: 0, key: Uint8Array.of(2, i) })));
    expect(await afterRounds()).toBe(ROWS);
  });

  it("leaves a family alone if one of its live rows is corrupt, so that the store goes on working", async () => {
    await write([...puts(0), { family: 0, key: keyOf(80), value: Buffer.alloc(ROW_BYTES, "rot") }]);
    await write([range(0, 60)]);
    await reopen();
    await store.close();
    const database = join(directory, "rocksdb");
    for (const name of (await readdir(database)).filter((one) => one.endsWith(".sst"))) {
      const bytes = await readFile(join(database, name));
      const at = bytes.indexOf("rotrot");
      if (at >= 0) await writeFile(join(database, name), bytes.fill(0, at, at + 1));
    }
    store = await open();
    expect(await afterRounds()).toBeGreaterThanOrEqual(ROWS);
    await expect(store.get(0, keyOf(80))).rejects.toThrow();
    expect(await store.get(0, keyOf(70))).toHaveLength(ROW_BYTES);
  });

  it("can get more families, and close, in the middle of a round", async () => {
    const growing = (store = new GrowingStore(store, () => open(4)));
    await write([range(0, ROWS)]);
    tick();
    await growing.grow(4);
    tick();
    await store.close();
    store = await open(4);
    expect(await afterRounds()).toBe(0);
  });
});
