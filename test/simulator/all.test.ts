/** The whole system. `npm run sim all` runs fresh seeds and shrinks a failure. */
import { test } from "vitest";
import { runTestSeeds } from "./seeds/test-seeds.js";
import { WORKLOADS } from "./simulations.js";

test("all simulated workloads running together under injected faults violate no invariant", async () => {
  const faults = [
    "stop",
    "emptyDirectory",
    "needlessAcceptLoss",
    "wrongDate",
    "wrongDateEverywhere",
    "storeAway",
    "lostObject",
    "unsafeRecovery",
  ];
  const happened = [
    ...WORKLOADS.map(({ name }) => `${name}: runs`),
    "exports: imports",
    "second cluster: runs",
    ...faults,
  ];
  await runTestSeeds("all", 50, Object.fromEntries(happened.map((name) => [name, 0])));
});
