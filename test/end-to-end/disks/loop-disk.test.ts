/** Tests `test/support/loop-disk.ts` while other processes hold their own mounts of the disk. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { needs } from "../../harness/requirements.js";
import { LoopDisk } from "../../support/loop-disk.js";

describe("a loop disk", needs("loop disks"), () => {
  test("has its power back although another process still had it mounted", async () => {
    const disk = new LoopDisk({ bytes: 16 * 1024 * 1024 });
    try {
      const other = spawn("unshare", ["--mount", "sh", "-c", "echo; sleep 1"], {
        stdio: ["ignore", "pipe", "ignore"],
      });
      await once(other.stdout, "data");
      disk.cutPower();
      await disk.restorePower();
      expect(() => writeFileSync(join(disk.path, "file"), "text")).not.toThrow();
    } finally {
      await disk.remove();
    }
  });
});
