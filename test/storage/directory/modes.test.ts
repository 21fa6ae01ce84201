import { mkdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { newId } from "../../../core/system.js";
import { DataDirectory } from "../../../storage/directory/data-directory.js";
import { makeDirectory, removeDirectory } from "../rocks-directory.js";

it.each([false, true])(
  "a data directory is accessible only to its owner (it existed beforehand: %s)",
  async (exists) => {
    const parent = await makeDirectory();
    onTestFinished(() => removeDirectory(parent));
    const path = join(parent, "data");
    if (exists) await mkdir(path, { mode: 0o755 });
    await (await DataDirectory.open({ path, durability: "fsync", newId })).close();
    expect((await stat(path)).mode & 0o777).toBe(0o700);
  },
);
