/** `npm run sim catalog` runs more seeds and shrinks failures. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";

const SEEDS = 6;

test(`${SEEDS} seeds get no response from a deleted table`, async () => {
  const tally = await runTestSeeds("catalog", SEEDS);
  expect(tally.sum("tables created")).toBeGreaterThan(SEEDS);
  expect(tally.sum("created after waiting for the name")).toBeGreaterThan(0);
  expect(tally.sum("requests to stale nodes")).toBeGreaterThan(0);
});
