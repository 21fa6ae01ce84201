/** `npm run sim synchronous` runs more seeds and shrinks failures. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 6;

test(`in ${SEEDS} seeds, no read of a synchronous index misses a confirmed write`, async () => {
  const tally = await runTestSeeds("synchronous", SEEDS);
  // Make sure that the runs did enough work to prove something.
  expect(tally.sum("index reads checked")).toBeGreaterThan(50 * SEEDS);
  for (const name of ["late", "index changes"]) expect(tally.sum(name), name).toBeGreaterThan(0);
});
