/**
 * Goal: under any schedule, replicas agree on the committed entries, every read sees all entries committed before it
 * was requested, and no replica is left permanently missing entries that others have evicted. Method: run the pure
 * state machines under a seeded random schedule, and compare them with a plain list of committed entries. Messages are
 * delayed, duplicated or lost, disks are slow, processes restart, nodes are cut off, and every replica tries to lead.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Configuration } from "../../../ring/configuration.js";
import { RandomSchedule } from "./random-schedule.js";
import { FIVE, THREE } from "./replica-scenario.js";

const JOINT: Configuration = {
  epoch: 1,
  voters: [
    ["a", "b", "c"],
    ["c", "d", "e"],
  ],
  learners: [],
};

/** A sequence of configurations in which node `d` replaces `a`, and then `a` replaces `b`. */
const MOVES: readonly Configuration[] = [
  { epoch: 1, voters: [["a", "b", "c"]], learners: ["d"] },
  {
    epoch: 2,
    voters: [
      ["a", "b", "c"],
      ["b", "c", "d"],
    ],
    learners: [],
  },
  { epoch: 3, voters: [["b", "c", "d"]], learners: [] },
  { epoch: 4, voters: [["b", "c", "d"]], learners: ["a"] },
  {
    epoch: 5,
    voters: [
      ["b", "c", "d"],
      ["c", "d", "a"],
    ],
    learners: [],
  },
  { epoch: 6, voters: [["c", "d", "a"]], learners: [] },
];

describe("consensus under random message loss, delays, restarts and network partitions", () => {
  it.each([
    ["three", [THREE]],
    ["five", [FIVE]],
    ["a joint configuration of five", [JOINT]],
    ["three that are replaced one by one", MOVES],
  ])("agrees on the committed entries and serves no stale read (replicas: %s)", (_name, configurations) => {
    let committed = 0;
    let released = 0;
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 2 ** 31 }), (seed) => {
        const schedule = new RandomSchedule(configurations, seed);
        schedule.run(300);
        schedule.calm(5);
        released += schedule.released;
        schedule.run(300);
        schedule.heal();
        committed += schedule.committedCount;
      }),
      { numRuns: 60, endOnFailure: true },
    );
    expect(committed).toBeGreaterThan(60);
    expect(released).toBeGreaterThan(60);
  });
});
