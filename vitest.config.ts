import { defineConfig } from "vitest/config";
import { builtModules } from "./test/harness/built-modules.js";
import { IS_LONG } from "./test/harness/mode.js";
import { SlowestFirst } from "./test/harness/sequencer.js";
import { SummaryReporter } from "./test/harness/summary-reporter.js";
import { patchPlugins } from "./test/mutants/scripted-test.js";
import { HEAP_FLAGS } from "./test/simulator/seeds/heap-flags.js";
import { RELEASE } from "./test/support/release.js";

/** CPU-bound tests without real timers or sockets. The tier decides how many seeds they run. */
const SIMULATIONS = [
  "test/simulator/**/*.test.ts",
  "test/cluster/bootstrap/bootstrap.test.ts",
  "test/ring/placement.test.ts",
];
/** CPU-bound tests that have no short version. */
const SEARCHES = ["test/{amplification,explorer}/**/*.test.ts", "test/mutants/mutant-runner.test.ts"];

/** Tests of the code that works with disks, sockets and processes, and the slowest tests of the layers below it. */
const INTEGRATION = [
  "test/{storage,node,client,cli,sinks,deploy,proto,harness}/**/*.test.ts",
  "test/structure.test.ts",
  // These send requests through a whole node.
  "test/database/operations/**/*.test.ts",
  "test/fuzz/**/*.test.ts",
  // These compare thousands of responses with dynalite's.
  "test/database/**/{compatibility,differential,dynalite-agreement}.test.ts",
  // These send messages of the largest size.
  "test/{database,replication}/message-{sizes,limits}.test.ts",
];

/** The folders with real nodes, one for each tier (CONTRIBUTING.md). */
const SMOKE = ["test/smoke/**/*.test.ts"];
const END_TO_END = ["test/{end-to-end,clients}/**/*.test.ts"];
const LONG = ["test/long/**/*.test.ts"];

const WITH_REAL_NODES = {
  globalSetup: ["test/end-to-end/build.ts"],
  // Skip the ballast file, or every new node would write and sync 128 MiB.
  env: { COVEY_BALLAST_SIZE: "0" },
};

const cpuBound = (name: string, include: string[]) => ({
  extends: true as const,
  plugins: process.env["TEST_BUILT"] === "1" ? [builtModules(import.meta.dirname)] : [],
  test: { name, include, execArgv: HEAP_FLAGS, testTimeout: 1_800_000 },
});

export default defineConfig({
  plugins: patchPlugins(import.meta.dirname),
  test: {
    // Tests wait on conditions and must pass on machines of any speed, so these timeouts only catch hangs.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    // Reloading modules for each file took a third of the run time. Without isolation, tests must not modify shared
    // state.
    isolate: false,
    globalSetup: ["test/harness/generate-proto.ts"],
    setupFiles: ["test/harness/setup.ts"],
    reporters: ["default", new SummaryReporter()],
    coverage: {
      include: [
        "{access,cli,client,cluster,core,database,gossip,node,replication,ring,sinks,storage}/**/*.ts",
      ],
      reporter: ["text-summary", "html"],
      reportOnFailure: true,
    },
    // The suite must pass on a two-core machine.
    maxWorkers: 2,
    sequence: { sequencer: SlowestFirst },
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: [...INTEGRATION, ...SIMULATIONS, ...SEARCHES, ...SMOKE, ...END_TO_END, ...LONG],
        },
      },
      { extends: true, test: { name: "integration", include: INTEGRATION } },
      cpuBound("simulations", SIMULATIONS),
      cpuBound("searches", SEARCHES),
      { extends: true, test: { name: "smoke", include: SMOKE, ...WITH_REAL_NODES } },
      {
        extends: true,
        // These start after the simulations, which would take the CPU from their nodes.
        test: { name: "end-to-end", include: END_TO_END, ...WITH_REAL_NODES, sequence: { groupOrder: 1 } },
      },
      {
        extends: true,
        // These download programs or use a Kubernetes cluster, so a plain `vitest run` leaves them out.
        test: { name: "long", include: IS_LONG || RELEASE ? LONG : [], ...WITH_REAL_NODES },
      },
    ],
  },
});
