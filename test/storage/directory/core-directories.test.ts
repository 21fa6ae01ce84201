import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { newId } from "../../../core/system.js";
import { findCoreDirectories, removeIfRetired } from "../../../storage/directory/core-directories.js";
import { DataDirectory } from "../../../storage/directory/data-directory.js";

vi.mock("node:fs/promises", { spy: true });

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "covey-cores-"));
});
afterEach(() => rmSync(root, { recursive: true }));

async function runNodeIn(name: string, { retires = false, clusterId = "c" } = {}): Promise<string> {
  const directory = await DataDirectory.open({ path: join(root, name), durability: "fsync", newId });
  await directory.joinCluster({ clusterId, foundingCount: 1, clusterVersion: 2 });
  if (retires) await directory.retire();
  await directory.close();
  return directory.path;
}

it("with one node per CPU core, resetting the first node's data directory keeps the others' subfolders", async () => {
  await runNodeIn("", { retires: true });
  const path = await runNodeIn("core-2");
  await runNodeIn("");
  expect(await findCoreDirectories(root)).toEqual([
    { core: 1, path: root, hasCluster: true },
    { core: 2, path, hasCluster: true },
  ]);
});

it("the search for per-core data directories refuses a folder that contains unrelated files", async () => {
  writeFileSync(join(root, "notes.txt"), "");
  await expect(findCoreDirectories(root)).rejects.toThrow("it contains notes.txt");
});

it("the per-core data directories of one machine may not belong to different clusters", async () => {
  await runNodeIn("core-1");
  await runNodeIn("core-2", { clusterId: "other" });
  await expect(findCoreDirectories(root)).rejects.toThrow(
    /core-2 belongs to a different cluster than .*core-1/,
  );
});

it("a per-core data directory that is a copy of another one is refused", async () => {
  cpSync(await runNodeIn("core-1"), join(root, "core-2"), { recursive: true });
  await expect(findCoreDirectories(root)).rejects.toThrow(/core-2 belongs to the same node as .*core-1/);
});

it("a per-core data directory is deleted only if its node has been decommissioned", async () => {
  const paths = [await runNodeIn("core-2"), await runNodeIn("core-3", { retires: true })];
  expect(await Promise.all(paths.map(removeIfRetired))).toEqual([false, true]);
  expect(paths.map(existsSync)).toEqual([true, false]);
});

it("a decommissioned node's data directory is emptied instead of deleted if it is a mount point", async () => {
  const path = await runNodeIn("core-2", { retires: true });
  writeFileSync(join(path, "data"), "");
  vi.mocked(rm).mockImplementation(async (target, options) => {
    if (target === path) throw Object.assign(new Error("resource busy"), { code: "EBUSY" });
    rmSync(target, options);
  });
  onTestFinished(() => void vi.mocked(rm).mockReset());
  expect(await removeIfRetired(path)).toBe(true);
  expect(existsSync(join(path, "data"))).toBe(false);
});
