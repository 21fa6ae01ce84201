import { beforeEach, describe, expect, it } from "vitest";
import { Ticker } from "../../../core/async/ticker.js";
import { SimulatedClock, Skew } from "../../simulator/world/clock.js";
import { World } from "../../simulator/world/world.js";

describe("the adaptive polling timer", () => {
  let world: World;
  let ticker: Ticker;
  let ticks: number;
  let isBusy: boolean;

  const ticksIn = async (ms: number): Promise<number> => {
    const before = ticks;
    await world.run(world.nowMs + ms);
    return ticks - before;
  };

  beforeEach(async () => {
    world = new World(1);
    ticks = 0;
    isBusy = false;
    const clock = new SimulatedClock(world, new Skew(world, { wallOffsetMs: 0, rate: 1 }));
    const tick = (): boolean => {
      ticks++;
      return isBusy;
    };
    ticker = new Ticker({ clock, tickMs: 50, tick });
    ticker.start();
    await world.run(5_010);
  });

  it("ticks slowly while idle", async () => {
    expect(await ticksIn(10_000)).toBe(20);
  });

  it("ticks fast from when work starts until shortly after it ends", async () => {
    isBusy = true;
    ticker.speedUp();
    expect(await ticksIn(50)).toBe(1);
    expect(await ticksIn(10_000)).toBeGreaterThanOrEqual(200);
    isBusy = false;
    expect(await ticksIn(400)).toBeGreaterThanOrEqual(8);
    await ticksIn(500);
    expect(await ticksIn(10_000)).toBe(20);
  });

  it("switches to the fast rate when an idle-rate tick finds work in progress", async () => {
    isBusy = true;
    await ticksIn(500);
    expect(await ticksIn(1_000)).toBeGreaterThanOrEqual(20);
  });

  it("never ticks after it is stopped", async () => {
    ticker.speedUp();
    ticker.stop();
    ticker.speedUp();
    expect(await ticksIn(10_000)).toBe(0);
  });
});
