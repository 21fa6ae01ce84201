import { defineConfig } from "vitest/config";
import { builtModules } from "./test/harness/built-modules.js";
import { IS_LONG } from "./test/harness/mode.js";
import { patternsOf, type Project } from "./test/harness/projects.js";
import { SLOT } from "./test/harness/slots.js";
import { SummaryReporter } from "./test/harness/summary-reporter.js";
import { patchPlugins } from "./test/mutants/scripted-test.js";
import { HEAP_FLAGS } from "./test/simulator/seeds/heap-flags.js";
import { RELEASE } from "./test/support/release.js";

/** The runner has built everything. Building again would replace files that its other tasks are running. */
const IS_BUILT = process.env["TEST_BUILT"] === "1";

const WITH_REAL_NODES = {
  globalSetup: IS_BUILT ? [] : ["test/end-to-end/build.ts"],
  // Skip the ballast file, or every new node would write and sync 128 MiB.
  env: { COVEY_BALLAST_SIZE: "0" },
};

const CPU_BOUND = { execArgv: HEAP_FLAGS, testTimeout: 3_600_000 };

const COMMON = {
  // Tests wait on conditions and must pass on machines of any speed, so these timeouts only catch hangs.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 60_000 } },
  // Reloading modules for each file took a third of the run time. Without isolation, tests must not modify shared
  // state.
  isolate: false,
  setupFiles: ["test/harness/setup.ts"],
  // The suite must pass on a two-core machine. The runner starts several processes instead.
  maxWorkers: SLOT === undefined ? 2 : 1,
};

const PATCHES = patchPlugins(import.meta.dirname);
const PLUGINS = [...PATCHES, ...(IS_BUILT ? [builtModules(import.meta.dirname)] : [])];

/** With `extends`, Vitest would bundle and run this file again for each project, in each of the gate's tasks. */
const project = (name: Project, options: object = {}) => ({
  plugins: PLUGINS,
  test: { name, ...COMMON, ...patternsOf(name), ...options },
});

export default defineConfig({
  test: {
    ...COMMON,
    globalSetup: IS_BUILT ? [] : ["test/harness/generate-proto.ts"],
    reporters: ["default", new SummaryReporter()],
    coverage: {
      include: [
        "{access,cli,client,cluster,core,database,gossip,node,replication,ring,sinks,storage,toolkit}/**/*.ts",
      ],
      reporter: ["text-summary", "html"],
      reportOnFailure: true,
    },
    projects: [
      project("unit", { execArgv: HEAP_FLAGS }),
      project("integration", { execArgv: HEAP_FLAGS }),
      project("slow", { execArgv: HEAP_FLAGS }),
      { ...project("mocking", { isolate: true }), plugins: PATCHES },
      project("simulations", CPU_BOUND),
      project("searches", CPU_BOUND),
      project("smoke", WITH_REAL_NODES),
      // In a plain `vitest run`, these start after the simulations, which would take the CPU from their nodes.
      project("end-to-end", { ...WITH_REAL_NODES, sequence: { groupOrder: 1 } }),
      // These download programs or use a Kubernetes cluster, so a plain `vitest run` leaves them out.
      ...(IS_LONG || RELEASE ? [project("long", WITH_REAL_NODES)] : []),
    ],
  },
});
