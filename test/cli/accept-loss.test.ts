import { mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { acceptLoss } from "../../cli/accept-loss.js";
import { DataDirectory } from "../../storage/directory/data-directory.js";

let path: string;
const open = () => DataDirectory.open({ path, durability: "fsync", newId: () => "some-id" });

beforeEach(async () => {
  path = await mkdtemp(join(tmpdir(), "covey-loss-"));
});
afterEach(() => rm(path, { recursive: true, force: true }));

it("covey accept-loss lets a node that has lost synced writes count toward quorums again with the data that it has left", async () => {
  const before = await open();
  await before.noteStore("lacksWrites", "the store lacks writes that were synced");
  await mkdir(before.storePath);
  await writeFile(join(before.storePath, "synced"), "17");
  await before.close();
  expect(await acceptLoss(path)).toContain("(the store lacks writes that were synced)");
  expect(await readdir(before.storePath)).toEqual([]);
  const after = await open();
  expect(after.storeState.kind).toBe("accepted");
  expect(after.storeId).toBe(before.storeId);
  await after.close();
  expect(await acceptLoss(path)).toMatch(/: no data loss is known yet/);
});

it("an operator's consent to data loss (covey accept-loss) applies only to the node's next start, not to later ones", async () => {
  await (await open()).close();
  await acceptLoss(path);
  const next = await open();
  await next.recordStart(1);
  expect(next.storeState.kind).toBe("usedAsIs");
  await next.close();
  const later = await open();
  expect(later.storeState).toEqual({ kind: "trusted", isLossUnrecorded: true });
  await later.close();
});

it("covey accept-loss is refused while the node runs, or if there is no data directory", async () => {
  const running = await open();
  await expect(acceptLoss(path)).rejects.toMatchObject({ problem: "directory-locked" });
  await running.close();
  await expect(acceptLoss(join(path, "elsewhere"))).rejects.toMatchObject({ problem: "directory-unusable" });
});
