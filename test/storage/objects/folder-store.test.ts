import { execFileSync } from "node:child_process";
import {
  existsSync,
  fstatSync,
  mkdirSync,
  readdirSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, describe, expect, it, vi } from "vitest";
import { OBJECT_BYTES_MAX } from "../../../core/object-store.js";
import { FolderStore } from "../../../storage/objects/folder-store.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { MemoryObjectStore } from "../../support/memory-objects.js";
import { behavesLikeAnObjectStore, BUCKET, namesIn, NEVER } from "./contract.js";

const directory = new TemporaryDirectory("covey-objects-");
afterAll(() => directory.remove());
const NO_SYNC = { fsync: () => Promise.resolve() };

function bucketWith(name: string, fsync: (descriptor: number) => Promise<void> = NO_SYNC.fsync) {
  const path = join(directory.path, name);
  mkdirSync(path);
  return { path, bucket: new FolderStore(directory.path, { sync: { fsync } }).bucket(name) };
}

describe("the in-memory object store that other tests use", () => {
  const store = new MemoryObjectStore();
  store.missingBuckets.add("absent");
  behavesLikeAnObjectStore(() => store);
});

describe("an object store in a folder", () => {
  mkdirSync(join(directory.path, BUCKET));
  // Each call gets a store of its own, as each node has.
  behavesLikeAnObjectStore(() => new FolderStore(directory.path, { pageLength: 2, sync: NO_SYNC }));

  it("lists objects in the UTF-8 order of their full names, across subfolders", async () => {
    const { bucket } = bucketWith("sorted");
    const names = ["a-b", "a.b", "a/b", "a0", "\uFFFD", "😀"];
    for (const name of names) await bucket.put(name, Buffer.of(), NEVER);
    expect(await namesIn(bucket, "")).toEqual(names);
  });

  it("syncs a file before renaming it into place, and syncs every folder on its path", async () => {
    const synced: string[] = [];
    const { bucket, path } = bucketWith("synced", async (descriptor) => {
      synced.push(`${fstatSync(descriptor).isFile() ? "file" : "folder"} ${existsSync(join(path, "a/b/c"))}`);
    });
    await bucket.put("a/b/c", Buffer.of(1), NEVER);
    expect(synced).toEqual(["folder false", "folder false", "file false", "folder true"]);
  });

  it("refuses an object name that is nested more than 32 folders deep", async () => {
    const { bucket, path } = bucketWith("deep");
    const put = (depth: number) => bucket.put(`${"d/".repeat(depth)}a`, Buffer.of(1), NEVER);
    await expect(put(33)).rejects.toMatchObject({ reason: "denied" });
    expect(readdirSync(path)).toEqual([]);
    await put(32);
  });

  it("leaves no file or empty folder behind after a failed put or after its last object is deleted", async () => {
    const fsync = vi.fn(NO_SYNC.fsync);
    const { bucket, path } = bucketWith("tidy", fsync);
    fsync.mockRejectedValueOnce(Object.assign(new Error("no space left"), { code: "ENOSPC" }));
    await expect(bucket.put("a", Buffer.of(1), NEVER)).rejects.toThrow("no space left");
    await bucket.put("b/c/d", Buffer.of(1), NEVER);
    await bucket.delete("b/c/d", NEVER);
    expect(readdirSync(path)).toEqual([]);
    writeFileSync(join(path, ".0123456789abcdef.part"), "left by a crash");
    expect(await namesIn(bucket, "")).toEqual([]);
  });

  it("creates a bucket's folder only when asked to, and never creates a missing root folder (B18)", async () => {
    const bucket = new FolderStore(directory.path).bucket("later");
    await expect(bucket.put("a/b", Buffer.of(1), NEVER)).rejects.toThrow(
      `create the folder ${join(directory.path, "later")}`,
    );
    await bucket.prepare(NEVER);
    await bucket.put("a/b", Buffer.of(1), NEVER);
    const unmounted = join(directory.path, "unmounted");
    await expect(new FolderStore(unmounted).bucket("b").prepare(NEVER)).rejects.toThrow("does not exist");
    expect(existsSync(unmounted)).toBe(false);
  });

  it("follows no symbolic link, unless its root folder itself is one", async () => {
    const { bucket, path } = bucketWith("linked");
    const outside = bucketWith("outside").path;
    writeFileSync(join(outside, "secret"), "secret");
    symlinkSync(join(outside, "secret"), join(path, "file"));
    symlinkSync(outside, join(path, "folder"));
    symlinkSync(outside, join(directory.path, "alias"));
    symlinkSync(join(outside, "absent"), join(path, "dangling"));
    const alias = new FolderStore(directory.path).bucket("alias");
    for (const attempt of [
      () => bucket.get("file", NEVER),
      () => buffer(bucket.stream("file", NEVER)),
      () => namesIn(bucket, "file"),
      () => bucket.get("folder/secret", NEVER),
      () => namesIn(bucket, "folder/"),
      () => bucket.put("folder/new/file", Buffer.of(1), NEVER),
      () => bucket.delete("folder/secret", NEVER),
      () => bucket.put("dangling/file", Buffer.of(1), NEVER),
      () => alias.get("secret", NEVER),
      () => alias.put("new", Buffer.of(1), NEVER),
    ])
      await expect(attempt(), String(attempt)).rejects.toMatchObject({ reason: "denied" });
    expect(readdirSync(outside)).toEqual(["secret"]);
    symlinkSync(directory.path, join(path, "store"));
    expect(await namesIn(new FolderStore(join(path, "store")).bucket("outside"), "")).toEqual(["secret"]);
  });

  it("does not block on a named pipe, and refuses to read an oversized file into memory", async () => {
    const { bucket, path } = bucketWith("planted");
    writeFileSync(join(path, "huge"), "");
    truncateSync(join(path, "huge"), OBJECT_BYTES_MAX + 1);
    await expect(bucket.get("huge", NEVER).then(() => "read")).rejects.toMatchObject({ reason: "too-large" });
    execFileSync("mkfifo", [join(path, "pipe")]);
    expect(await bucket.get("pipe", NEVER)).toBeUndefined();
  });

  it("starts no more file system calls while one hangs, and drops queued calls that were aborted", async () => {
    let release!: () => void;
    const hang = new Promise<void>((resolve) => (release = resolve));
    const fsync = vi.fn(() => hang);
    const { bucket } = bucketWith("hanging", fsync);
    const caller = new AbortController();
    const puts = ["a", "b", "c"].map((name) => bucket.put(name, Buffer.of(1), caller.signal).catch(String));
    await expect.poll(() => fsync.mock.calls.length).toBe(1);
    caller.abort();
    expect(await Promise.all(puts)).toEqual(
      Array(3).fill(expect.stringContaining("did not respond in time")),
    );
    release();
    expect(await namesIn(bucket, "")).toEqual(["a"]);
  });
});
