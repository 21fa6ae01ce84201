/** `npm run sim transactions` runs more seeds and shrinks failures. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 10;

test(`${SEEDS} seeds leave no transaction half done`, async () => {
  const tally = await runTestSeeds("transactions", SEEDS);
  // Make sure that the runs did enough work to prove something.
  expect(tally.sum("operations")).toBeGreaterThan(20 * SEEDS);
  expect(tally.sum("reads")).toBeGreaterThan(20 * SEEDS);
});
