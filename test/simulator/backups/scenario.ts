/** What a seed of the simulation `backups` does, as plain data. */
import { nextBetween, nextInteger } from "../../../core/random.js";
import type { ArchiveTuning } from "../../../database/backup/archive/archive-context.js";
import type { DerivedDataOptions } from "../derived-data/derived-data-chaos.js";
import { drawFaults, type Fault } from "../faults/faults.js";
import { drawShape } from "../shape.js";
import { World } from "../world/world.js";

/** The first phase, in which steps are late or repeated, but no node, link or disk fails. */
export const RACES_MS = 10_000;
export const CHAOS_MS = 18_000;

export interface Scenario {
  /** If false, all clocks run at the true rate, and the middle one of the system group's voters is right. */
  readonly clocksJump: boolean;
  /** Whether tables have point-in-time recovery all the time, some of the time, or only at the end. */
  readonly recovery: "on" | "switched" | "off";
  readonly deletesTable: boolean;
  readonly hasUnsafeRecoveries: boolean;
  readonly hasOutages: boolean;
  readonly losesObjects: boolean;
  /** Undefined if there is no bound. */
  readonly backlogBytesMax: number | undefined;
  readonly pageBytes: number;
  readonly tuning: ArchiveTuning;
}

export function drawScenario(world: World): Scenario {
  const random = world.stream("scenario");
  const chance = (probability: number): boolean => random.next() < probability;
  const { corruptible } = drawShape(world.stream("shape"));
  const dropsBacklog = chance(0.25);
  return {
    clocksJump: chance(0.5),
    recovery: chance(0.6) ? "on" : chance(0.6) ? "switched" : "off",
    deletesTable: chance(0.3),
    hasUnsafeRecoveries: chance(0.3) && corruptible.length === 0,
    hasOutages: chance(0.3) || dropsBacklog,
    losesObjects: chance(0.15),
    backlogBytesMax: dropsBacklog ? Math.round(nextBetween(random, 5_000, 25_000)) : undefined,
    pageBytes: chance(0.6) ? 300 : 1_000_000,
    tuning: {
      secondsPerDay: 2 + nextInteger(random, 8),
      garbagePollMs: 1_500,
      baseLogBytes: chance(0.5) ? 1 : 2 ** 30,
      roundBytesMax: chance(0.3) ? 1_000 : 1_000_000,
    },
  };
}

/**
 * Returns a run's faults, minus the skipped ones. There are fewer than in other simulations, because a round needs every
 * partition for more than a second.
 */
export function faultsOf({ seed, without }: DerivedDataOptions): Fault[] {
  const world = new World(seed);
  const { nodeCount, corruptible } = drawShape(world.stream("shape"));
  const { clocksJump } = drawScenario(world);
  const random = world.stream("faults");
  const share = nextBetween(random, 0.15, 0.6);
  return drawFaults(random, { nodeCount, chaosMs: CHAOS_MS, flipsBits: corruptible.length > 0 })
    .filter(() => random.next() < share)
    .filter(({ kind }) => clocksJump || (kind !== "clockJump" && kind !== "clockDrift"))
    .filter(({ number }) => without?.has(number) !== true);
}
