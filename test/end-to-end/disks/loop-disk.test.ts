/** Tests `test/support/loop-disk.ts` while other processes hold their own mounts of the disk. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { needs } from "../../harness/requirements.js";
import { LoopDisk, OWN_MOUNTS } from "../../support/loop-disk.js";

describe("the loop device that tests use to simulate power cuts", needs("loop disks"), () => {
  test.each([
    ["another process still had it mounted", ["--mount"], 1],
    ["another test has made a mount namespace that lives on", ["--map-root-user", ...OWN_MOUNTS], 600],
  ])("can be remounted after a power cut although %s", async (_, flags, seconds) => {
    const disk = new LoopDisk({ bytes: 16 * 1024 * 1024 });
    try {
      const other = spawn("unshare", [...flags, "sh", "-c", `echo; exec sleep ${seconds}`], {
        stdio: ["ignore", "pipe", "ignore"],
      });
      onTestFinished(() => void other.kill());
      await once(other.stdout, "data");
      disk.cutPower();
      await disk.restorePower();
      expect(() => writeFileSync(join(disk.path, "file"), "text")).not.toThrow();
    } finally {
      await disk.remove();
    }
  });
});
