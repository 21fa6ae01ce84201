import { expect, test } from "vitest";
import { filesystemIn, machineTimesIn } from "../../bench/machine.js";

const MOUNTS = "/dev/a / ext4 rw 0 0\ntmpfs /tmp tmpfs rw 0 0\n/dev/b /tmpfiles xfs rw 0 0\n";

test("a path belongs to the file system with the longest matching mount point", () => {
  expect(filesystemIn(MOUNTS, "/tmp/bench")).toBe("tmpfs");
  expect(filesystemIn(MOUNTS, "/tmp")).toBe("tmpfs");
  expect(filesystemIn(MOUNTS, "/tmpfiles/bench")).toBe("xfs");
  expect(filesystemIn(MOUNTS, "/var")).toBe("ext4");
});

test("a later mount on the same directory hides the earlier one", () => {
  expect(filesystemIn(`${MOUNTS}none /tmp overlay rw 0 0\n`, "/tmp/bench")).toBe("overlay");
});

test("idle, waiting and stolen time are not busy time", () => {
  expect(machineTimesIn("cpu  1 2 4 8 16 32 64 128 0 0\ncpu0 1")).toEqual({
    busy: 1_030_000,
    stolen: 1_280_000,
  });
});
