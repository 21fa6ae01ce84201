import { defineConfig } from "vitest/config";
import { HEAP_FLAGS } from "./test/simulator/seeds/heap-flags.js";

/** Long computations with no real timers or sockets: it does not matter to them how slowly they run (test/run.ts). */
const SIMULATIONS = [
  "test/{simulator,explorer}/**/*.test.ts",
  "test/cluster/founding/bootstrap.test.ts",
  "test/mutants/workshop.test.ts",
  "test/ring/placement.test.ts",
];

export default defineConfig({
  test: {
    // Tests wait for what must come, on a machine of any speed; only what hangs is ended here.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    // A third of the time went into loading the same modules for each file. So no file may change what it shares.
    isolate: false,
    projects: [
      {
        extends: true,
        test: {
          name: "parts",
          include: ["test/**/*.test.ts"],
          exclude: ["test/end-to-end/**", "test/clients/**", ...SIMULATIONS],
          // Two cores are the smallest machine that the suite must pass on.
          maxWorkers: 2,
        },
      },
      {
        extends: true,
        test: {
          name: "simulations",
          execArgv: HEAP_FLAGS,
          include: SIMULATIONS,
          maxWorkers: 2,
          testTimeout: 1_800_000,
        },
      },
      {
        extends: true,
        test: {
          // Clusters of real processes wait much, so that two fit on two cores.
          name: "end-to-end",
          include: ["test/end-to-end/**/*.test.ts", "test/clients/**/*.test.ts"],
          globalSetup: ["test/end-to-end/build.ts"],
          // Every new node would write and sync 128 MiB.
          env: { COVEY_BALLAST_BYTES: "0" },
          maxWorkers: 2,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
