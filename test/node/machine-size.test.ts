import { availableParallelism, totalmem } from "node:os";
import { expect, it } from "vitest";
import { coresAllowed, memoryBytesAllowed } from "../../node/machine-size.js";

function sizeWith(groups: string, files: Readonly<Record<string, string>>): number[] {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? groups : (files[path.replace("/sys/fs/cgroup/", "")] ?? "");
  return [coresAllowed(read), memoryBytesAllowed(read)];
}

it("the detected CPU and memory limits are the whole machine's if no cgroup limits the process", () => {
  const machine = [availableParallelism(), totalmem()];
  expect(sizeWith("", {})).toEqual(machine);
  expect(sizeWith("0::/\n", { "cpu.max": "max 100000\n", "memory.max": "max\n" })).toEqual(machine);
});

it("the detected CPU and memory limits are the lowest of the process's cgroup and its ancestors", () => {
  const files = {
    "system.slice/cpu.max": "50000 100000\n",
    "system.slice/memory.max": "3000000\n",
    "system.slice/covey.service/cpu.max": "75000 100000\n",
    "system.slice/covey.service/memory.high": "2000000\n",
  };
  expect(sizeWith("0::/system.slice/covey.service\n", files)).toEqual([0.5, 2_000_000]);
});

it("CPU and memory limits are read from cgroup v1, where a container sees its own group as the root", () => {
  const files = {
    "cpu/cpu.cfs_quota_us": "25000\n",
    "cpu/cpu.cfs_period_us": "100000\n",
    "memory/memory.limit_in_bytes": "1000000\n",
  };
  expect(sizeWith("5:memory:/docker/1\n4:cpu,cpuacct:/docker/1\n", files)).toEqual([0.25, 1_000_000]);
});
