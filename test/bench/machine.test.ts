import { expect, test } from "vitest";
import { filesystemIn, machineTimesIn } from "../../bench/machine.js";

const MOUNTS = "/dev/a / ext4 rw 0 0\ntmpfs /tmp tmpfs rw 0 0\n/dev/b /tmpfiles xfs rw 0 0\n";

test("the benchmark detects a directory's file system type from the longest mount point that contains it", () => {
  expect(filesystemIn(MOUNTS, "/tmp/bench")).toBe("tmpfs");
  expect(filesystemIn(MOUNTS, "/tmp")).toBe("tmpfs");
  expect(filesystemIn(MOUNTS, "/tmpfiles/bench")).toBe("xfs");
  expect(filesystemIn(MOUNTS, "/var")).toBe("ext4");
});

test("the benchmark reports the file system type of the later mount if two are mounted on the same directory", () => {
  expect(filesystemIn(`${MOUNTS}none /tmp overlay rw 0 0\n`, "/tmp/bench")).toBe("overlay");
});

test("the benchmark does not count idle, I/O wait and steal time from /proc/stat as busy CPU time", () => {
  expect(machineTimesIn("cpu  1 2 4 8 16 32 64 128 0 0\ncpu0 1")).toEqual({
    busy: 1_030_000,
    stolen: 1_280_000,
  });
});
