/** `npm run sim backups` runs more seeds and shrinks failures. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 3;

test(`${SEEDS} seeds restore only whole transactions`, async () => {
  const tally = await runTestSeeds("backups", SEEDS);
  // Make sure that the runs did enough work to prove something.
  expect(tally.sum("operations")).toBeGreaterThan(100 * SEEDS);
  expect(tally.sum("points")).toBeGreaterThan(20 * SEEDS);
  expect(tally.sum("sums of both tables")).toBeGreaterThan(0);
  expect(tally.sum("backups")).toBeGreaterThan(SEEDS);
});
