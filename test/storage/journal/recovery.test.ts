/** Tests recovery of a real store. Copying an open store's files simulates a killed process. */
import { cp, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { setAside } from "../../../storage/directory/corrupt-store.js";
import { systemFileSync, type FileSync } from "../../../storage/directory/file-sync.js";
import { BLOCK_BYTES } from "../../../storage/journal/journal-record.js";
import { Journal, replayOf } from "../../../storage/journal/journal.js";
import { blankSectors } from "../../../storage/journal/sectors.js";
import { makeDirectory, openStore, removeDirectory, stillClock } from "../rocks-directory.js";
import { bytes, put } from "../store-contract.js";

let directory: string;
const pathOf = (...names: string[]): string => join(directory, ...names);

/**
 * Writes the keys one by one to the store `from`, and leaves a crashed copy in `to`. The first write takes a
 * checkpoint.
 */
async function crashAfter(keys: string, from: string, to: string, value = "v"): Promise<void> {
  const store = await openStore(pathOf(from), { clock: stillClock });
  for (const key of keys) await store.write([put(0, key, value)], { sync: "group" });
  await cp(pathOf(from), pathOf(to), { recursive: true });
  await store.close();
}

async function found(name: string): Promise<{ keys: string; isLossy: boolean; hasDamagedTail?: true }> {
  const store = await openStore(pathOf(name));
  const rows = await store.scan(0, { gte: bytes("a"), lt: bytes("~"), limit: 100 });
  await store.close();
  const keys = Buffer.concat(rows.map(({ key }) => key)).toString();
  return { keys, isLossy: store.recoveredBelowSync, ...(store.hasDamagedTail && { hasDamagedTail: true }) };
}

async function fill(path: string, byte: number): Promise<void> {
  await writeFile(path, (await readFile(path)).fill(byte));
}

/**
 * Returns the journal offset of write number `write`, where the first write is number 0. The journal starts with the
 * opening record and the first checkpoint's record.
 */
const offsetOf = (write: number): number => (write + 1) * BLOCK_BYTES;

async function editJournal(edit: (file: Buffer) => unknown, store = "crashed"): Promise<void> {
  const file = await readFile(pathOf(store, "journal"));
  edit(file);
  await writeFile(pathOf(store, "journal"), file);
}

function damageRecord(write: number, at = 24): Promise<void> {
  return editJournal((file) => (file[offsetOf(write) + at]! ^= 1));
}

beforeEach(async () => {
  directory = await makeDirectory();
  await crashAfter("abcde", "closed", "crashed");
});

afterEach(() => removeDirectory(directory));

describe("a store after a crash", () => {
  it("replays its journal, also after another crash", async () => {
    await crashAfter("", "crashed", "second");
    await crashAfter("xy", "second", "third");
    expect(await found("third")).toEqual({ keys: "abcdexy", isLossy: false });
  });

  it("reports a disk failure during the replay, and loses no data", async () => {
    let syncs = 0;
    // Let the first sync succeed, since it comes before the replay, and fail the later ones.
    const fdatasync = async (): Promise<void> => {
      if (++syncs > 1) throw new Error("ENOSPC: no space left on device");
    };
    const opened = openStore(pathOf("crashed"), { fileSync: { ...systemFileSync, fdatasync } });
    await expect(opened).rejects.toMatchObject({ code: "DirectoryNotWritable" });
    expect(await found("crashed")).toEqual({ keys: "abcde", isLossy: false });
  });

  it("keeps its journal when it is moved aside as corrupt, so the newest writes can be salvaged", async () => {
    await setAside(pathOf("crashed"), systemFileSync);
    await crashAfter("xyz", "crashed", "second");
    const aside = pathOf("crashed", "rocksdb.corrupt");
    await cp(aside, pathOf("salvaged", "rocksdb"), { recursive: true });
    await cp(join(aside, "journal"), pathOf("salvaged", "journal"));
    expect(await found("salvaged")).toEqual({ keys: "abcde", isLossy: false });
  });

  it.each([0, 7, 8, 15, 24, 300, 511])(
    "reports a flipped bit at byte %i of the last journal block, unless it is in the padding",
    async (at) => {
      await damageRecord(4, at);
      // The record itself is shorter than 100 bytes, so a flipped bit beyond that is harmless.
      const expected = at < 100 ? { keys: "abcd", hasDamagedTail: true } : { keys: "abcde" };
      for (let i = 0; i < 2; i++) expect(await found("crashed")).toEqual({ ...expected, isLossy: false });
    },
  );

  it("reports that its last journal records were zeroed, but not again after the next crash", async () => {
    await editJournal((file) => file.fill(0, offsetOf(3), offsetOf(5)));
    expect(await found("crashed")).toEqual({ keys: "abc", isLossy: false, hasDamagedTail: true });
    await crashAfter("xyz", "crashed", "second");
    expect(await found("second")).toEqual({ keys: "abcxyz", isLossy: false });
  });

  it("drops a half-written last journal record without reporting damage", async () => {
    await crashAfter("xy", "closed", "torn", "v".repeat(2_000));
    await editJournal((file) => blankSectors(512).copy(file, offsetOf(1) + 1024), "torn");
    expect(await found("torn")).toEqual({ keys: "abcdex", isLossy: false });
  });

  it("reports lost writes if RocksDB's log is damaged in a write that was too large for the journal", async () => {
    await crashAfter("xy", "closed", "large", "v".repeat(600_000));
    const logs = (await readdir(pathOf("large", "rocksdb"))).filter((name) => name.endsWith(".log"));
    const path = pathOf("large", "rocksdb", logs.sort().at(-1)!);
    const log = await readFile(path);
    log[log.length - 1_000]! ^= 1;
    await writeFile(path, log);
    expect(await found("large")).toEqual({ keys: "abcdex", isLossy: true });
  });

  it("keeps reporting mid-journal damage until the next write, and never replays the records after it", async () => {
    await damageRecord(2);
    for (let i = 0; i < 2; i++) expect(await found("crashed")).toEqual({ keys: "ab", isLossy: true });
    await crashAfter("x", "crashed", "second");
    expect(await found("second")).toEqual({ keys: "abx", isLossy: false });
  });

  it("reports lost writes if its journal was replaced by an older one", async () => {
    await crashAfter("xy", "crashed", "second");
    await cp(pathOf("closed", "journal"), pathOf("second", "journal"));
    expect(await found("second")).toEqual({ keys: "abcdex", isLossy: true });
  });

  it("loses nothing and reports no damage if it crashes again at any sync during the restart", async () => {
    let copies = 0;
    const copy = () => cp(pathOf("short"), pathOf(`copy-${copies++}`), { recursive: true });
    let isOpen = false;
    const fileSync: FileSync = {
      ...systemFileSync,
      fdatasync: async () => {
        if (isOpen) await copy();
      },
      writeDurably: (...args) => systemFileSync.writeDurably(...args).then(copy),
    };
    // Leave a journal in which the last run's only record is the one that the next run overwrites.
    await crashAfter("f", "closed", "short");
    const store = await openStore(pathOf("short"), { clock: stillClock, fileSync });
    isOpen = true;
    await store.write([], { sync: "group" });
    await store.close();
    expect(copies).toBe(4);
    for (let i = 0; i < copies; i++)
      expect(await found(`copy-${i}`)).toEqual({ keys: "abcdef", isLossy: false });
  });

  it.each(
    Object.entries({
      removed: rm,
      truncated: truncate,
      zeroed: (path: string) => fill(path, 0),
      overwritten: (path: string) => fill(path, 0xff),
    }),
  )("reports a journal that was %s", async (_, lose) => {
    await lose(pathOf("crashed", "journal"));
    for (let i = 0; i < 2; i++) expect(await found("crashed")).toEqual({ keys: "a", isLossy: true });
  });
});

it("a store that was closed cleanly reopens with all its data even if its journal is deleted", async () => {
  await rm(pathOf("closed", "journal"));
  expect(await found("closed")).toEqual({ keys: "abcde", isLossy: false });
});

it("recovery detects a damaged last record even after empty records wrapped around the circular journal", async () => {
  const [file, salt] = [blankSectors(4 * BLOCK_BYTES), bytes("saltsalt")];
  const write = (blocks: Buffer, at: number) => Promise.resolve(void blocks.copy(file, at));
  const medium = {
    bytes: file.length,
    memory: Buffer.alloc(BLOCK_BYTES),
    open: () => Promise.resolve(),
    write,
  };
  const journal = new Journal(medium, salt);
  await journal.begin();
  journal.checkpointed(3);
  for (const first of [2, 3, 4, 4]) await journal.append({ first, writes: [] });
  await journal.append({ first: 4, writes: [[put(0, "a", "v")]] });
  file[BLOCK_BYTES + 24]! ^= 1;
  expect(replayOf(file, salt, 3)).toEqual({ writes: [], hasGap: false, hasDamagedTail: true });
});
