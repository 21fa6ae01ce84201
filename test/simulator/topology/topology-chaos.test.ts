/** More seeds: `npm run sim topology -- --seeds 500`. */
import { expect, test } from "vitest";
import { MOVE_FAULTS } from "./move-faults.js";
import { runTestSeeds } from "../seeds/test-seeds.js";
import { runSeed, type Simulation } from "../seeds/seed-run.js";

const SEEDS: readonly (readonly [simulation: Simulation, what: string, seeds: number])[] = [
  ["topology", "topology changes amid crashes and cuts lose nothing, and no epoch has two values", 24],
  ["bootstrap", "nodes that expect each other found one cluster, whoever is late, cut off or wiped", 100],
];

test.each(SEEDS)("%s: %s, in %d seeds", async (simulation, _, seeds) => {
  const tally = await runTestSeeds(simulation, seeds);
  // Make sure that the runs did enough work to prove something.
  if (simulation === "bootstrap")
    return expect(tally.sum("nodes that formed a cluster")).toBeGreaterThan(seeds);
  expect(tally.sum("configurations")).toBeGreaterThan(10 * seeds);
  expect(tally.sum("transfers")).toBeGreaterThan(3 * seeds);
  expect(tally.sum("ended with another factor") + tally.sum("ended with zones")).toBeGreaterThan(seeds / 4);
  expect(tally.sum("ended with shared machines")).toBeGreaterThan(seeds / 8);
  expect(tally.faults("left behind")).toBeGreaterThan(seeds / 4);
});

test("no node runs a build that lacks the cluster's version, in 30 seeds", async () => {
  const tally = await runTestSeeds("upgrade", 30);
  expect(tally.sum("finished amid faults")).toBeGreaterThan(10);
  expect(tally.sum("rollbacks")).toBeGreaterThan(10);
  expect(tally.sum("refused starts")).toBeGreaterThan(10);
});

test("a move goes on whoever of its nodes dies at whichever step", async () => {
  for (const [number, fault] of MOVE_FAULTS.entries()) {
    const { failure } = await runSeed({ simulation: "move", seed: number, without: [] });
    expect(failure, JSON.stringify(fault)).toBeUndefined();
  }
});

test("a seed is one run", async () => {
  const run = () => runSeed({ simulation: "topology", seed: 7, without: [] });
  expect(await run()).toEqual(await run());
});
