/** What a long turn is blamed on. All but the last test run in virtual time. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { Registry } from "prom-client";
import { expect, it, vi } from "vitest";
import { Background } from "../../../core/background.js";
import { Scheduler } from "../../../core/scheduler.js";
import { LONG_TURN_MS, LongTurns, WARN_EVERY_MS, type LagSample } from "../../../node/metrics/long-turns.js";
import { createMetrics } from "../../../node/metrics/metrics.js";
import { ManualClock } from "../../support/manual-clock.js";

const LONG_MS = 3 * LONG_TURN_MS;

class Node {
  readonly clock = new ManualClock();
  readonly scheduler = new Scheduler(this.clock);
  readonly background = new Background({ clock: this.clock });
  readonly registry = new Registry();
  readonly warnings: object[] = [];
  readonly #turns = new LongTurns(this.registry, {
    scheduler: this.scheduler,
    background: () => this.background,
    logger: { warn: (fields: unknown) => void this.warnings.push(fields as object) },
  });

  request(principal: string, ms: number): void {
    const slice = this.scheduler.sliceOf(principal);
    slice.operation = "Scan";
    slice.begin(() => (this.clock.nowMs += ms));
  }

  job(ms: number): Promise<number> {
    return this.background.step("expiry", () => Promise.resolve((this.clock.nowMs += ms)));
  }

  sample({ lagMs = LONG_MS, cpuMs = LONG_MS, gcMs = 0 } = {}): Promise<void> {
    return this.#turns.sample({ atMs: this.clock.nowMs, lagMs, cpuMs, gcMs: () => Promise.resolve(gcMs) });
  }
}

it("names the request with the longest step, even if the turn ended before a sample was due", async () => {
  const node = new Node();
  node.request("light", 1);
  node.request("heavy", LONG_MS);
  node.request("light", 1);
  await node.sample({ lagMs: 0 });
  expect(node.warnings).toMatchObject([
    { cause: "request", durationMs: LONG_MS, principal: "heavy", operation: "Scan" },
  ]);
});

it.each([
  ["paused", { cpuMs: 10 }],
  ["gc", { gcMs: LONG_MS - 10 }],
])("does not blame the request that was interrupted: %s", async (cause, sample) => {
  const node = new Node();
  node.request("innocent", LONG_MS);
  await node.sample(sample);
  expect(node.warnings).toMatchObject([{ cause }]);
  expect(node.warnings[0]).not.toHaveProperty("principal");
});

it("adds up many short handshakes", async () => {
  const node = new Node();
  node.request("light", 10);
  for (let i = 0; i < LONG_MS; i++) node.scheduler.ownSlice("handshakes").spend(1);
  await node.sample();
  expect(node.warnings).toMatchObject([{ cause: "handshakes" }]);
});

it("names a job, although a short step followed its long one", async () => {
  const node = new Node();
  await node.job(LONG_MS);
  await node.background.step("scrub", () => Promise.resolve(node.clock.nowMs++));
  await node.sample();
  expect(node.warnings).toMatchObject([{ cause: "job", job: "expiry" }]);
});

it("blames neither short steps nor those before the previous sample", async () => {
  const node = new Node();
  for (let i = 0; i < LONG_MS; i++) node.request("earlier", 1);
  await node.job(LONG_MS);
  await node.sample({ lagMs: 0 });
  node.request("light", 1);
  await node.job(1);
  node.clock.nowMs += LONG_MS;
  await node.sample();
  expect(node.warnings).toMatchObject([{ cause: "other" }]);
});

it("counts every long turn, and limits the warnings for each cause", async () => {
  const node = new Node();
  await node.sample({ lagMs: LONG_TURN_MS - 1 });
  for (const cpuMs of [LONG_MS, LONG_MS, 0]) await node.sample({ cpuMs });
  node.clock.nowMs += WARN_EVERY_MS;
  await node.sample();
  expect(node.warnings).toMatchObject([{ cause: "other" }, { cause: "paused" }, { cause: "other" }]);
  expect(await node.registry.metrics()).toContain('covey_long_turns_total{cause="other"} 3\n');
});

it("a sample has the CPU time and the garbage collections since the previous one", async () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  const samples: LagSample[] = [];
  createMetrics({ processMetrics: true, onLagSample: (sample) => samples.push(sample) });
  collect();
  await vi.waitUntil(() => samples.length > 0, { timeout: 10_000 });
  expect(samples[0]!.cpuMs).toBeGreaterThan(0);
  expect(await samples[0]!.gcMs()).toBeGreaterThan(0);
});
