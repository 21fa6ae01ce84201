/** `npm run sim derived` runs more seeds and shrinks failures. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 16;

test(`${SEEDS} seeds leave no index wrong and no stream broken`, async () => {
  const tally = await runTestSeeds("derived", SEEDS);
  // Make sure that the runs did enough work to prove something.
  expect(tally.sum("operations")).toBeGreaterThan(50 * SEEDS);
  for (const name of ["index changes", "expired items"]) expect(tally.sum(name), name).toBeGreaterThan(0);
});
