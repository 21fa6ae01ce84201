import { expect, it } from "vitest";
import { AgreedTime } from "../../replication/agreed-time.js";
import { ManualClock } from "../support/manual-clock.js";

it("a node knows each peer's clock offset, however long ago the peer last reported its time", () => {
  const clock = new ManualClock();
  const time = new AgreedTime("self", clock);
  time.heard("fast", clock.wallMs() + 5_000);
  time.heard("slow", clock.wallMs() - 60_000);
  clock.advance(30_000);
  expect(Object.fromEntries(time.offsets())).toEqual({ fast: 5_000, slow: -60_000 });
});

it("a node estimates a peer's clock from its least delayed time report of the last 10 seconds (B4)", () => {
  const clock = new ManualClock();
  const time = new AgreedTime("self", clock);
  const configuration = { epoch: 1, voters: [["self", "middle", "slow"]], learners: [] };
  const hear = (delayMs: number): number => {
    time.heard("middle", clock.wallMs() - 5_000 - delayMs);
    time.heard("slow", clock.wallMs() - 60_000);
    const behindMs = clock.wallMs() - time.precise(configuration)!;
    clock.advance(4_000);
    return behindMs;
  };
  expect(time.precise(configuration)).toBeUndefined();
  expect([300, 1, 200, 100, 400].map(hear)).toEqual([5_300, 5_001, 5_001, 5_001, 5_100]);
});

it("a node whose clock is ahead of the others uses the time that a majority has reached (X16)", () => {
  const clock = new ManualClock();
  const time = new AgreedTime("self", clock);
  time.heard("middle", clock.wallMs() - 5_000);
  time.heard("slow", clock.wallMs() - 60_000);
  const configuration = { epoch: 1, voters: [["self", "middle", "slow"]], learners: [] };
  expect(time.of(configuration)).toBe(clock.wallMs() - 5_000);
});
