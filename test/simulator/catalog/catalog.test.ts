/** `npm run sim:catalog` runs more seeds, and shortens what fails. */
import { expect, test } from "vitest";
import { runFreshSeeds } from "../seeds/fresh-seeds.js";

const SEEDS = 6;

test(`${SEEDS} fresh seeds get no response from a deleted table`, async () => {
  const tally = await runFreshSeeds("catalog", SEEDS, "npm run sim:catalog --");
  expect(tally.sum("tables created")).toBeGreaterThan(SEEDS);
  expect(tally.sum("requests to stale nodes")).toBeGreaterThan(0);
});
