import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { beforeEach, describe, expect, it } from "vitest";
import { bytes, put } from "../store-contract.js";
import { ModelDisk, recovered } from "./model-disk.js";

let disk: ModelDisk;
/** Keys whose writes have settled. */
let log: string[];

function write(key: string, until: "visible" | "applied" | "durable", value = "v"): void {
  disk.commit.write([put(0, key, value)], until).then(
    () => log.push(key),
    (error: Error) => log.push(`${key}: ${error.name}`),
  );
}

beforeEach(async () => {
  disk = new ModelDisk();
  log = [];
  // The first write after opening takes a checkpoint, so do that before the test starts counting.
  await Promise.all([disk.commit.write([], "durable"), disk.endAll()]);
  Object.assign(disk.begun, { apply: 0, sync: 0, journal: 0 });
});

describe("group commit", () => {
  it("makes concurrent writes durable with one journal record, and batches later ones into the next", async () => {
    write("a", "durable");
    write("b", "durable");
    write("visible", "visible");
    await disk.end("apply");
    write("c", "durable");
    write("d", "durable");
    expect(log).toEqual(["visible"]);
    await disk.end("journal");
    expect(log).toEqual(["visible", "a", "b"]);
    await disk.end("journal");
    expect(log).toEqual(["visible", "a", "b", "c", "d"]);
    expect(disk.begun).toEqual({ journal: 2, apply: 0, sync: 0 });
  });

  it("makes a write that is too large for the journal durable by syncing the database instead", async () => {
    write("large", "durable", "v".repeat(10_000));
    await disk.end("apply");
    expect(log).toEqual([]);
    await disk.end("sync");
    // The write is not done yet. The journal must first record that the database has it (J8).
    expect(log).toEqual([]);
    await disk.end("journal");
    expect(log).toEqual(["large"]);
    expect(disk.begun.journal).toBe(1);
  });

  it("completes a write that need not be durable once the database has it, without a sync", async () => {
    write("a", "applied");
    await disk.end("sync");
    expect(log).toEqual([]);
    await disk.end("apply");
    expect(log).toEqual(["a"]);
    expect(disk.begun).toEqual({ journal: 0, apply: 1, sync: 0 });
  });

  it("serves reads of buffered writes without first flushing them to the database", async () => {
    write("a", "visible");
    const { behind } = disk.commit;
    expect(await behind.get(0, bytes("a"))).toEqual(bytes("v"));
    expect(await behind.get(1, bytes("a"))).toBeUndefined();
    expect(await behind.scan(0, { gte: bytes("b"), lt: bytes("c"), limit: 1 })).toEqual([]);
  });

  it("returns the right value for each of two buffered keys with the same hash", async () => {
    const keys = ["key41419", "key137002"];
    for (const key of keys) write(key, "visible", key);
    const reads = Promise.all(keys.map((key) => disk.commit.behind.get(0, bytes(key))));
    await disk.endAll();
    expect(await reads).toEqual(keys.map((key) => bytes(key)));
    // These reads only wait for the database because the hashes collide.
    expect(disk.begun.apply).toBe(1);
  });

  it("queues writers in order while the database cannot keep up", async () => {
    const keys = Array.from({ length: 10_000 }, (_, i) => `${i}`);
    for (const key of keys) write(key, "visible");
    for (let i = 0; i < 4; i++) await disk.end("apply");
    write("last", "visible");
    expect(log.length).toBeLessThan(keys.length);
    await disk.endAll();
    expect(log).toEqual([...keys, "last"]);
  });

  it("frees the memory of applied writes while a database sync stalls; later durable writes wait for a sync", async () => {
    const value = Buffer.alloc(1024 * 1024);
    const held: WeakRef<object>[] = [];
    for (let i = 0; i < 40; i++) {
      const mutations = [{ family: 0, key: bytes("large"), value }];
      held.push(new WeakRef(mutations));
      void disk.commit.write(mutations, "applied");
      await disk.end("apply");
    }
    setFlagsFromString("--expose-gc");
    runInNewContext("gc()");
    expect(held.filter((each) => each.deref() !== undefined).length).toBeLessThan(20);

    // Start the next checkpoint, then make a write that is small enough for a journal record.
    await disk.end("sync");
    write("a", "durable");
    await disk.end("journal");
    expect(log).toEqual([]);
    await disk.endAll();
    expect(log).toEqual(["a"]);
    expect(recovered(disk.afterPowerCut()).database.rows.has("a")).toBe(true);
  });

  it.each(["journal", "apply", "sync"] as const)(
    "fails all pending and later writes, without retrying, after an I/O error in its %s step",
    async (kind) => {
      write("syncing", "durable");
      disk.commit.checkpointSoon();
      await disk.end("apply");
      write("applying", "applied");
      write("waiting", "durable");
      const cause = new Error("EIO");
      await disk.end(kind, cause);
      const begun = { ...disk.begun };
      write("later", "visible");
      await Promise.all([disk.commit.close(), disk.endAll()]);
      expect(log.sort()).toEqual(
        ["applying", "later", "syncing", "waiting"].map((key) => `${key}: StoreFailedError`),
      );
      expect(disk.commit.refusal).toMatchObject({ code: "StoreFailed", cause });
      expect(disk.failures).toEqual([cause]);
      expect(disk.begun).toEqual(begun);
    },
  );

  it("closes only after every accepted write is applied and synced", async () => {
    write("a", "visible");
    void disk.commit.close().then(() => log.push("closed"));
    write("late", "visible");
    await disk.end("apply");
    expect(log).toEqual(["a", "late: StoreClosedError"]);
    await disk.end("sync");
    expect(log.at(-1)).toBe("closed");
  });
});
