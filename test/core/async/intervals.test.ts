import { describe, expect, it } from "vitest";
import { Intervals } from "../../../core/async/intervals.js";
import { SimulatedClock, Skew } from "../../simulator/world/clock.js";
import { World } from "../../simulator/world/world.js";

/** Records when the process wakes up and which intervals fire. */
function noted(phaseMs = 0) {
  const world = new World(1);
  const clock = new SimulatedClock(world, new Skew(world, { wallOffsetMs: 0, rate: 1 }));
  const wakes: number[] = [];
  const intervals = new Intervals(
    {
      monotonicMs: () => clock.monotonicMs(),
      after: (delayMs, callback) =>
        clock.after(delayMs, () => {
          wakes.push(world.nowMs);
          callback();
        }),
    },
    phaseMs,
  );
  return { world, clock, intervals, wakes };
}

describe("interval timers", () => {
  it("fire at multiples of their period, so that timers added at different times share wake-ups", async () => {
    const { world, intervals, wakes } = noted();
    const calls: string[] = [];
    intervals.add(100, () => calls.push(`short ${world.nowMs}`));
    await world.run(130);
    intervals.add(200, () => calls.push(`long ${world.nowMs}`));
    await world.run(600);
    const short = [100, 200, 300, 400, 500, 600].map((atMs) => `short ${atMs}`);
    expect(calls.filter((call) => call.startsWith("short"))).toEqual(short);
    expect(calls.filter((call) => call.startsWith("long"))).toEqual(["long 400", "long 600"]);
    expect(wakes).toEqual([100, 200, 300, 400, 500, 600]);
  });

  it("fire at multiples of their period shifted by a shared offset, if one is configured", async () => {
    const { world, intervals, wakes } = noted(1_030);
    intervals.add(100, () => undefined);
    intervals.add(200, () => undefined);
    await world.run(450);
    expect(wakes).toEqual([130, 230, 330, 430]);
  });

  it("fire once after a process freeze, not once for each missed period", async () => {
    const { world, clock, intervals } = noted();
    const calls: number[] = [];
    intervals.add(100, () => calls.push(world.nowMs));
    clock.pauseUntil(990);
    await world.run(1_200);
    expect(calls).toEqual([990, 1_100, 1_200]);
  });

  it("can be canceled without affecting others, and leave no timer behind", async () => {
    const { world, intervals, wakes } = noted();
    const calls: string[] = [];
    const end = intervals.add(100, () => calls.push("ended"));
    const endOther = intervals.add(100, () => {
      calls.push("other");
      end();
    });
    await world.run(100);
    expect(calls).toEqual(["ended", "other"]);
    await world.run(200);
    expect(calls).toEqual(["ended", "other", "other"]);
    endOther();
    await world.run(1_000);
    expect(wakes).toEqual([100, 200]);
  });

  it("keep firing after a callback throws", async () => {
    const { world, intervals } = noted();
    const calls: number[] = [];
    let fails = true;
    intervals.add(100, () => {
      calls.push(world.nowMs);
      if (!fails) return;
      fails = false;
      throw new Error("once");
    });
    await world.run(100).catch(() => undefined);
    await world.run(300);
    expect(calls).toEqual([100, 200, 300]);
  });
});
