import { expect, it } from "vitest";
import { memoryOf, threadUse } from "../../../bench/profile/process-use.js";
import { needs } from "../../harness/requirements.js";

it(
  "the benchmark's profiler measures a running process's CPU time and its resident, proportional and private memory",
  needs("linux"),
  () => {
    const cpuMs = (): number => threadUse(process.pid).reduce((sum, thread) => sum + thread.cpuMs, 0);
    const before = cpuMs();
    const { user, system } = process.cpuUsage();
    while (process.cpuUsage().user + process.cpuUsage().system < user + system + 100_000);
    expect(cpuMs() - before).toBeGreaterThanOrEqual(90);
    const { residentMib, proportionalMib, privateMib } = memoryOf(process.pid);
    expect(residentMib).toBeGreaterThanOrEqual(proportionalMib);
    expect(proportionalMib).toBeGreaterThanOrEqual(privateMib);
    expect(privateMib).toBeGreaterThan(1);
  },
);
