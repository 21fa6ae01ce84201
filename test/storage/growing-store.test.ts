import { cp } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { SnapshotLostError } from "../../storage/errors.js";
import { GrowingStore } from "../../storage/growing-store.js";
import { familyOf, type Store } from "../../storage/store.js";
import { makeDirectory, openStore, removeDirectory, stillClock } from "./rocks-directory.js";
import { bytes, put } from "./store-contract.js";

describe("a store that gets more column families while it is in use", () => {
  let directory: string;
  let store: GrowingStore;
  const open = (name: string, partitionCount: number) =>
    openStore(join(directory, name), { foundingCount: 2, partitionCount, clock: stillClock });
  const read = async (from: Store, family: number): Promise<string | undefined> => {
    const value = await from.get(family, bytes("key"));
    return value && Buffer.from(value).toString();
  };

  beforeEach(async () => {
    directory = await makeDirectory();
    store = new GrowingStore(await open("store", 2), () => open("store", 4));
  });

  afterEach(async () => {
    await store.close();
    await removeDirectory(directory);
  });

  it("keeps concurrent writes in order, and keeps the ids of its existing column families", async () => {
    await store.write([put(store.nodeFamily, "key", "node")], { sync: "none" });
    const grown = store.grow(4);
    const writes: Promise<void>[] = [];
    while (store.partitionCount < 4) {
      writes.push(store.write([put(1, "key", String(writes.length))], { sync: "none" }));
      await new Promise(setImmediate);
    }
    await Promise.all([grown, ...writes]);
    expect(await read(store, 1)).toBe(String(writes.length - 1));
    expect(await read(store, store.nodeFamily)).toBe("node");
    expect(await read(store, familyOf(store, 2))).toBeUndefined();
  });

  it("replays journaled writes into the right column families after a crash, including the new ones", async () => {
    await store.grow(4);
    const families = [0, familyOf(store, 2), familyOf(store, 3), store.nodeFamily, store.systemFamily];
    await store.write(
      families.map((family) => put(family, "key", `in ${family}`)),
      { sync: "always" },
    );
    await cp(join(directory, "store"), join(directory, "crashed"), { recursive: true });
    const crashed = await open("crashed", 8);
    const found = await Promise.all(families.map((family) => read(crashed, family))).finally(() =>
      crashed.close(),
    );
    expect(found).toEqual(families.map((family) => `in ${family}`));
  });

  it("invalidates the snapshots that were taken before the column families were added", async () => {
    const snapshot = store.snapshot();
    await store.grow(4);
    await expect(snapshot.get(0, bytes("key"))).rejects.toThrow(SnapshotLostError);
    await snapshot.close();
  });

  it("finishes a compaction before it reopens or closes", async () => {
    await store.write([put(0, "key", "kept")], { sync: "none" });
    await Promise.all([store.compact(0), store.grow(4)]);
    expect(await read(store, 0)).toBe("kept");
    await Promise.all([store.compact(0), store.close()]);
  });
});
