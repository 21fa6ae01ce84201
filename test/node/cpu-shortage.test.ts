/** What the kernel says about the CPU time that a node did not get. */
import { expect, it } from "vitest";
import { cpuShortageMs, recentCpuShortage } from "../../node/cpu-shortage.js";
import { ManualClock } from "../support/manual-clock.js";

const MACHINE = {
  [`/proc/self/task/${process.pid}/schedstat`]: "9000000 4000000 12\n",
  "/proc/stat": "cpu  2 0 2 2 0 0 0 40 0 0\ncpu0 1 0 1 1 0 0 0 10 0 0\ncpu1 1 0 1 1 0 0 0 30 0 0\nintr 5\n",
};

it.each([
  {
    "/proc/self/cgroup": "0::/pod/covey\n",
    "/sys/fs/cgroup/pod/cpu.stat": "usage_usec 9\nnr_throttled 3\nthrottled_usec 7000\n",
  },
  {
    "/proc/self/cgroup": "3:cpu,cpuacct:/pod\n",
    "/sys/fs/cgroup/cpu/pod/cpu.stat": "nr_throttled 3\nthrottled_time 7000000\n",
  },
])("reads waiting, steal time, and the throttling of any group above the process (case %#)", (groups) => {
  const files = new Map(Object.entries({ ...MACHINE, ...groups }));
  expect(cpuShortageMs((path) => files.get(path) ?? "")).toEqual({ waiting: 4, throttled: 7, stolen: 200 });
});

it("finds no shortage on a system without these files, and numbers on this one", () => {
  expect(cpuShortageMs(() => "")).toEqual({ waiting: 0, throttled: 0, stolen: 0 });
  expect(Math.min(...Object.values(cpuShortageMs()))).toBeGreaterThanOrEqual(0);
});

it("reports the last ten seconds, not the time before the node started", () => {
  const clock = new ManualClock();
  let totals = { waiting: 0, throttled: 0, stolen: 1e9 };
  const recent = recentCpuShortage(clock, () => totals);
  totals = { waiting: 6_000, throttled: 15_000, stolen: 1e9 };
  expect(recent().waiting).toBe(0);
  clock.advance(10_000);
  expect(recent()).toEqual({ waiting: 0.6, throttled: 1, stolen: 0 });
  clock.advance(10_000);
  expect(recent()).toEqual({ waiting: 0, throttled: 0, stolen: 0 });
});
