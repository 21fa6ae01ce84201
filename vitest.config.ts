import { defineConfig } from "vitest/config";
import { builtModules } from "./test/harness/built-modules.js";
import { IS_LONG } from "./test/harness/mode.js";
import { SummaryReporter } from "./test/harness/summary-reporter.js";
import { HEAP_FLAGS } from "./test/simulator/seeds/heap-flags.js";
import { RELEASE } from "./test/support/release.js";

/** CPU-bound tests without real timers or sockets, which can safely run at low priority (test/harness/run.ts). */
const SIMULATIONS = [
  "test/{simulator,explorer}/**/*.test.ts",
  "test/cluster/bootstrap/bootstrap.test.ts",
  "test/mutants/mutant-runner.test.ts",
  "test/ring/placement.test.ts",
];

/** Tests of the code that works with disks, sockets and processes, and the slowest tests of the layers below it. */
const INTEGRATION = [
  "test/{storage,node,client,cli,sinks,deploy,proto,harness}/**/*.test.ts",
  "test/structure.test.ts",
  // These send requests through a whole node.
  "test/database/operations/**/*.test.ts",
  // These compare thousands of responses with dynalite's.
  "test/database/**/{compatibility,differential,dynalite-agreement}.test.ts",
  // These send messages of the largest size.
  "test/{database,replication}/message-{sizes,limits}.test.ts",
];

const END_TO_END = ["test/{end-to-end,clients}/**/*.test.ts"];

/** End-to-end tests that mostly wait for the nodes' timeouts. `npm test` runs them beside the unit and integration tests. */
const WAITING = [
  "test/end-to-end/api/expiry.test.ts",
  "test/end-to-end/faults/{late-attempt,lost-store}.test.ts",
  "test/end-to-end/operations/{cluster-commands,start}.test.ts",
  "test/end-to-end/topology/unsafe-recovery.test.ts",
];

/** The slowest end-to-end tests. CI's 20 minutes have no room for them, so only `npm run test:long` runs them. */
const LONG_ONLY = [
  "test/end-to-end/{kubernetes,backup}/**",
  "test/end-to-end/topology/{bootstrap,changes,cores,growth,kills}.test.ts",
  "test/end-to-end/faults/{chaos,handoff,restart-all}.test.ts",
  "test/end-to-end/operations/{terraform,package,release,compose}.test.ts",
  "test/end-to-end/machines/**",
  "test/end-to-end/docs/**",
  "test/end-to-end/upgrade/rolling-upgrade.test.ts",
  "test/end-to-end/faults/import-export.test.ts",
  "test/end-to-end/api/{global-indexes,many-tables,read-your-writes,synchronous-indexes}.test.ts",
  "test/end-to-end/disks/full.test.ts",
  "test/end-to-end/console/{cluster,data-pages,items,tables}.test.ts",
  "test/end-to-end/transactions/bank.test.ts",
];

/** These test artifacts that only `npm run release` builds. */
const RELEASE_ONLY = ["test/end-to-end/operations/{chart-package,image}.test.ts"];

const WITH_REAL_NODES = {
  globalSetup: ["test/end-to-end/build.ts"],
  // Skip the ballast file, or every new node would write and sync 128 MiB.
  env: { COVEY_BALLAST_SIZE: "0" },
};

export default defineConfig({
  test: {
    // Tests wait on conditions and must pass on machines of any speed, so these timeouts only catch hangs.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    // Reloading modules for each file took a third of the run time. Without isolation, tests must not modify shared
    // state.
    isolate: false,
    setupFiles: ["test/harness/setup.ts"],
    reporters: ["default", new SummaryReporter()],
    coverage: {
      include: [
        "{access,cli,client,cluster,core,database,gossip,node,replication,ring,sinks,storage}/**/*.ts",
      ],
      reporter: ["text-summary", "html"],
      reportOnFailure: true,
    },
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: [...INTEGRATION, ...SIMULATIONS, ...END_TO_END],
          // The suite must pass on a two-core machine.
          maxWorkers: 2,
        },
      },
      { extends: true, test: { name: "integration", include: INTEGRATION, maxWorkers: 2 } },
      {
        extends: true,
        plugins: process.env["TEST_BUILT"] === "1" ? [builtModules(import.meta.dirname)] : [],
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
          // Clusters of real processes are mostly idle, so two of them fit on two cores.
          name: "end-to-end",
          include: END_TO_END,
          exclude: [...WAITING, ...(RELEASE ? [] : RELEASE_ONLY), ...(RELEASE || IS_LONG ? [] : LONG_ONLY)],
          ...WITH_REAL_NODES,
          maxWorkers: 2,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: {
          name: "waiting",
          include: WAITING,
          ...WITH_REAL_NODES,
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
