import { expect, it } from "vitest";
import { cpuShareOf, LoadHistory, type NodeUsage } from "../../../cli/controller/rules/load-history.js";

const IDLE: NodeUsage = {
  uptimeMs: 1_000,
  cpuMs: 0,
  cpuCores: 4,
  mainThreadMs: 0,
  requests: 0,
  requestsThrottled: 0,
};

it.each<[string, Partial<NodeUsage>, number | undefined]>([
  ["the CPU time of all cores", { uptimeMs: 11_000, cpuMs: 20_000 }, 0.5],
  ["the main thread, where that is busier", { uptimeMs: 11_000, cpuMs: 9_500, mainThreadMs: 9_000 }, 0.9],
  ["all of it when requests are throttled", { uptimeMs: 11_000, requests: 100, requestsThrottled: 2 }, 1],
  ["little when one in a thousand is", { uptimeMs: 11_000, requests: 1_000, requestsThrottled: 1 }, 0],
  ["nothing known after a restart", { uptimeMs: 500, cpuMs: 400 }, undefined],
])(
  "the autoscaler derives a node's load from its CPU time and throttled requests between two samples: %s",
  (_what, after, share) => expect(cpuShareOf(IDLE, { ...IDLE, ...after })).toBe(share),
);

it("the autoscaler computes no CPU load from two samples if the node restarted between them, even if its uptime is now higher", () => {
  expect(cpuShareOf({ ...IDLE, cpuMs: 900 }, { ...IDLE, uptimeMs: 2_000, cpuMs: 800 })).toBeUndefined();
});

it("the autoscaler uses average CPU load only once it has sampled for the whole scale-up delay, and peak load for the whole scale-down delay", () => {
  const history = new LoadHistory({ upAfterMs: 30, downAfterMs: 100 });
  const add = (atMs: number, cpu: number, members = "a,b"): void =>
    history.add({ atMs, cpu, disk: 0.2 }, members);
  for (const atMs of [0, 10, 20]) add(atMs, 0.9);
  expect(history.load().cpu).toBeUndefined();
  for (let atMs = 30; atMs < 100; atMs += 10) add(atMs, 0.3);
  expect(history.load()).toEqual({ cpu: expect.closeTo(0.3) as number, cpuPeak: undefined, disk: undefined });
  add(100, 0.3);
  // The peak averages the samples from 10 to 30 ms, two high and one low.
  expect(history.load()).toMatchObject({ cpuPeak: expect.closeTo(0.7) as number, disk: 0.2 });
  for (let atMs = 110; atMs <= 160; atMs += 10) add(atMs, 0.3);
  expect(history.load().cpuPeak).toBeCloseTo(0.3);
  add(170, 0.3, "a,b,c");
  expect(history.load().cpu).toBeUndefined();
});

it("the autoscaler discards its earlier load samples after a long time without samples", () => {
  const history = new LoadHistory({ upAfterMs: 30, downAfterMs: 100 });
  for (let atMs = 0; atMs <= 100; atMs += 10) history.add({ atMs, cpu: 0.5, disk: 0 }, "a");
  history.add({ atMs: 200, cpu: 0.5, disk: 0 }, "a");
  expect(history.load()).toEqual({ cpu: undefined, cpuPeak: undefined, disk: undefined });
});
