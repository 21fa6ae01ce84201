/** The third tier: the files in test/long, the long versions of other tests, fresh seeds, mutants and the fuzzer. */
import { CHAOS_REQUIREMENTS } from "../chaos/run.js";
import { TARGETS } from "../fuzz/targets.js";
import { ALL_MUTANTS } from "../mutants/all-mutants.js";
import { HEAP_FLAGS } from "../simulator/seeds/heap-flags.js";
import { SIMULATIONS } from "../simulator/simulations.js";
import { filesMatching, filesOf } from "./projects.js";
import type { Inputs } from "./runner/inputs.js";
import type { Task } from "./runner/task.js";
import {
  each,
  gateRealTasks,
  gateTasks,
  inTier,
  quickRealTasks,
  quickTasks,
  tests,
  variant,
} from "./tasks.js";

/** `npm run qualify` runs the short amounts. `npm run test:long` and `npm run search` run the full ones. */
type Size = "short" | "full";

interface LongTest {
  readonly summary: string;
  readonly tasks: (inputs: Inputs, size: Size) => Task[];
  /** Set if a longer run can find more, so that `npm run search` repeats it. */
  readonly searches?: true;
  /** The program that the tasks are parts of. `npm run test:long` runs it once instead, with the user's arguments. */
  readonly whole?: Task;
}

/** A task of fresh seeds has this many, so that an interruption loses only a few minutes. */
const SEEDS_EACH = 50;
const MODE = "test/harness/mode.ts";
/** All that a seed runs. The main program only starts threads for it. */
const SEED_RUN = "test/simulator/seeds/seed-run.ts";
const OTHER_NODE_VERSIONS = [22, 24];

export const LONG_TESTS: Readonly<Record<string, LongTest>> = {
  sim: {
    summary: "runs 1,000 seeds of every simulation",
    whole: script("sim", "test/simulator/main.ts", "cpu", (seed) => ["--seeds", "1000", "--from", seed]),
    searches: true,
    tasks: (_, size) =>
      Object.keys(SIMULATIONS).flatMap((name) => {
        const count = (name === "all" ? 1_000 : size === "full" ? 200 : 50) / SEEDS_EACH;
        return Array.from({ length: count }, (_, i) => freshSeeds(name, i + 1));
      }),
  },
  mutants: {
    summary: "removes one protocol rule at a time and checks that a simulation notices",
    whole: script("mutants", "test/mutants/main.ts", "cpu"),
    tasks: () =>
      [...new Set(ALL_MUTANTS.map(({ foundBy }) => foundBy))].map((by) =>
        script(`mutants of ${by}`, "test/mutants/main.ts", "cpu", () => ["--jobs", "1", "--by", by]),
      ),
  },
  scale: {
    summary: "counts what a node sends in simulated clusters of 10, 100 and 500 nodes, and lets a zone fail",
    searches: true,
    tasks: (_, size) => {
      const nodes = size === "full" ? "10,100,500" : "10,100";
      const task = script(`scale with ${nodes} nodes`, "test/simulator/scale/main.ts", "cpu");
      const flags = [...HEAP_FLAGS, "--max-old-space-size=8192", "dist/test/simulator/scale/main.js"];
      return [{ ...task, command: () => ["node", ...flags, "--nodes", nodes] }];
    },
  },
  balancing: {
    summary: "runs the balancer's planner against a model of 100 nodes, under every kind of noise and delay",
    tasks: files("cluster/balancing/closed-loop.test.ts"),
  },
  large: {
    summary: "counts the links of 24 real nodes and what they send, and kills one under load",
    tasks: () => each(filesMatching("long/large-cluster.test.ts"), "alone"),
  },
  "unattended-growth": {
    summary: "grows a cluster from 3 to 24 real nodes under writes, with no command but starting them",
    tasks: () => each(filesMatching("long/unattended-growth.test.ts"), "alone"),
  },
  fuzz: {
    summary: "feeds every parser of untrusted bytes with inputs that a coverage-guided fuzzer makes",
    whole: script("fuzz", "test/fuzz/main.ts", "cluster"),
    searches: true,
    tasks: (_, size) =>
      Object.keys(TARGETS).map((target) => {
        const seconds = size === "full" ? 120 : 30;
        const flags = ["--only", target, "--seconds", `${seconds}`];
        // It runs for a fixed time, so it would do less at a low priority.
        const task = script(`fuzz ${target} for ${seconds} s`, "test/fuzz/main.ts", "cluster", () => flags);
        return { ...task, amount: ["minutes of fuzzing", seconds / 60] };
      }),
  },
  properties: {
    summary: "runs the unit and integration tests with new random cases, for up to a minute per property",
    searches: true,
    tasks: (inputs) => {
      const files = filesOf("unit", "integration", "slow");
      const random = files.filter((file) => inputs.imports(file, "fast-check", MODE));
      return [tests("properties", random, "cluster")];
    },
  },
  chaos: {
    summary: "injects random faults into real nodes for ten minutes and writes chaos.html (root)",
    searches: true,
    tasks: () => {
      const task = script("chaos", "test/chaos/main.ts", "cluster", (seed) => ["--seed", seed]);
      return [{ ...task, needs: CHAOS_REQUIREMENTS, amount: ["minutes of chaos", 10] }];
    },
  },
  bulk: {
    summary: "loads a million items into a table, with a kill and with a cancel",
    tasks: endToEnd("backup/bulk-load.test.ts"),
  },
  regions: {
    summary: "cuts the link between two clusters for five minutes, kills their nodes, and fails over (root)",
    tasks: endToEnd("regions/**"),
  },
  kills: {
    summary: "kills each node under load, all nodes together, and each participant at each step of a move",
    tasks: files("smoke/**", "end-to-end/topology/kills.test.ts", "end-to-end/faults/restart-all.test.ts"),
  },
  transactions: {
    summary: "runs transactions while nodes are killed, including a two-minute bank workload",
    tasks: endToEnd("transactions/**"),
  },
  console: {
    summary: "drives the console in Chromium on an open and a secured cluster, which also loses its majority",
    tasks: endToEnd("console/**"),
  },
  tables: {
    summary: "deletes a table and creates it again through another node, 500 times",
    tasks: endToEnd("api/many-tables.test.ts"),
  },
  indexes: {
    summary: "checks that thousands of reads and index queries see the write before them, also after a kill",
    tasks: endToEnd(
      "api/synchronous-indexes.test.ts",
      "api/global-indexes.test.ts",
      "api/read-your-writes.test.ts",
    ),
  },
  dev: {
    summary: "runs 10,000 index queries and 500 deletions of a table against covey dev",
    tasks: endToEnd("api/dev.test.ts"),
  },
  import: {
    summary: "imports an array of 1 GB, and checks the command's memory",
    tasks: endToEnd("api/import-files.test.ts"),
  },
  transfer: {
    summary: "imports a million items while the import and two nodes are killed, and exports them",
    tasks: endToEnd("faults/import-export.test.ts"),
  },
  backup: {
    summary:
      "restores backups and every second of a table's past, after killed nodes and outages of the store",
    tasks: endToEnd("backup/**", "api/migrate.test.ts", "api/migrate-stack-faults.test.ts"),
  },
  kafka: {
    summary: "kills a Kafka sink, nodes and the broker under writes and splits, and compares topic and table",
    tasks: endToEnd("kafka/**"),
  },
  handoff: {
    summary: "keeps a replica away for a minute under full load and times its recovery",
    tasks: endToEnd("faults/handoff.test.ts"),
  },
  growth: {
    summary:
      "upgrades a cluster of release 0.2.0 with 1 GB, splits it twice and adds nodes, with kills (git)",
    searches: true,
    tasks: (_, size) => {
      const megabytes = process.env["TEST_MEGABYTES"] ?? (size === "full" ? "1000" : "100");
      const task = tests(`growth with ${megabytes} MB`, filesMatching("long/growth/**"), "cluster");
      return [{ ...task, environment: { TEST_MEGABYTES: megabytes } }];
    },
  },
  members: {
    summary: "adds, removes and replaces nodes, also under full load",
    tasks: endToEnd("topology/bootstrap.test.ts", "topology/growth.test.ts", "topology/changes.test.ts"),
  },
  upgrade: {
    summary:
      "upgrades from each earlier release, and to a build with new formats, under load and with a rollback (git)",
    tasks: files("long/upgrade.test.ts", "long/old-releases.test.ts", "end-to-end/upgrade/**"),
  },
  cores: {
    summary:
      "runs several nodes on each of three machines, kills one machine under load, and changes --cores",
    tasks: endToEnd("topology/cores.test.ts", "operations/cores.test.ts"),
  },
  disks: { summary: "repeats power cuts and other disk faults (root)", tasks: endToEnd("disks/**") },
  kubernetes: {
    summary: "installs, scales, upgrades, repairs and restores Covey in the cluster that KUBECONFIG names",
    // One file kills a machine, which the others must not notice. A failed step leaves the cluster in an unknown state.
    tasks: () =>
      each(filesMatching("long/kubernetes/**"), "alone", "--bail=1").map((task) => ({
        ...task,
        needs: ["kubernetes"],
      })),
  },
  "git-install": {
    summary: "installs the last commit from a git URL and from its packed file, without root (git)",
    tasks: files("long/git-install.test.ts"),
  },
  package: {
    summary: "installs the package with Vitest and Jest, on Node.js 20, 22 and 24 (micromamba)",
    tasks: files("long/package.test.ts"),
  },
  machines: {
    summary: "follows the guide for plain machines, then restarts, cuts off and stops its nodes (root)",
    tasks: endToEnd("machines/**"),
  },
  compose: {
    summary: "starts deploy/compose.yaml of the last commit, and kills and replaces its containers (Docker)",
    tasks: () => [ofLastCommit("compose")],
  },
  release: {
    summary: "runs npm run release in a fresh clone, without Docker or an image registry (root, Debian)",
    tasks: () => [ofLastCommit("release")],
  },
  terraform: {
    summary:
      "creates, updates and destroys examples/terraform and a global table with OpenTofu (conda-forge)",
    tasks: () => {
      const task = tests("terraform", filesMatching("long/terraform*.test.ts"), "cluster");
      return [{ ...task, packages: ["opentofu", "terraform-provider-aws"] }];
    },
  },
  templates: {
    summary: "runs what the real CDK, SAM and Serverless Framework make of four projects (npm, PyPI)",
    tasks: files("long/templates.test.ts"),
  },
  spreadsheet: {
    summary: "opens exported CSV with hostile text in LibreOffice (Debian's libreoffice-calc)",
    tasks: () => [tests("spreadsheet", filesMatching("long/spreadsheet.test.ts"), "cluster")],
  },
  embeddings: {
    summary: "runs examples/docs-search with a real embedding model (npm, Hugging Face)",
    tasks: files("long/docs-search.test.ts"),
  },
  docs: {
    summary: "builds the documentation site and checks its links",
    tasks: files("long/site.test.ts"),
  },
  "soak-regions": {
    summary: "runs two regions with every feature under faults for 90 minutes, and writes soak.svg (root)",
    searches: true,
    tasks: (_, size) => {
      const minutes = process.env["TEST_MINUTES"] ?? (size === "full" ? "90" : "10");
      const task = tests(`soak-regions for ${minutes} minutes`, filesMatching("long/soak/**"), "alone");
      const amount = ["minutes of soak-regions", Number(minutes)] as const;
      return [{ ...task, environment: { TEST_MINUTES: minutes }, needs: CHAOS_REQUIREMENTS, amount }];
    },
  },
  soak: {
    summary: "watches memory and pauses for an hour, with 5 GB of data (Linux)",
    searches: true,
    tasks: (_, size) => {
      const [minutes, gigabytes] = size === "full" ? [60, 5] : [10, 1];
      const flags = ["--minutes", `${minutes}`, "--gigabytes", `${gigabytes}`];
      const task = script(`soak for ${minutes} minutes`, "bench/soak.ts", "alone", () => flags);
      return [{ ...task, needs: ["linux"], amount: ["minutes of soak", minutes] }];
    },
  },
};

/** Returns the tasks of `npm run test:long`. */
export function longTasks(name: string, inputs: Inputs): Task[] {
  const { whole, tasks } = LONG_TESTS[name]!;
  return (whole === undefined ? tasks(inputs, "full") : [whole]).map(inTier("long"));
}

/** Every kind of check, in amounts that end within hours. */
export function qualifyTasks(inputs: Inputs): Task[] {
  const real = [...quickRealTasks(), ...gateRealTasks(), sameHashes()];
  const onOtherVersions = OTHER_NODE_VERSIONS.flatMap((major) =>
    real.map((task) => variant(task, `Node.js ${major}`, { packages: [`nodejs=${major}`] })),
  );
  const long = Object.values(LONG_TESTS).flatMap(({ tasks }) => tasks(inputs, "short"));
  // A file can belong to several long tests.
  const distinct = [...new Map(long.map((task) => [task.name, task])).values()];
  return [...quickTasks(true), ...gateTasks(), ...onOtherVersions, ...distinct.map(inTier("long"))];
}

export function searchTasks(inputs: Inputs): Task[] {
  const tasks = Object.values(LONG_TESTS).flatMap((test) =>
    test.searches ? test.tasks(inputs, "full") : [],
  );
  return tasks.map(inTier("long"));
}

/**
 * Runs test files with their long versions. A file that knows neither its tier nor its seed has none, so `npm run qualify`
 * runs it only with the gate.
 */
function files(...patterns: readonly string[]): LongTest["tasks"] {
  return (inputs, size) => {
    const hasLongVersion = (file: string) => file.startsWith("test/long/") || inputs.imports(file, MODE);
    const long = filesMatching(...patterns).filter((file) => size === "full" || hasLongVersion(file));
    return each(long, "cluster").map((task) => variant(task, "long", {}));
  };
}

function ofLastCommit(name: string): Task {
  return { ...tests(name, filesMatching(`long/${name}.test.ts`), "cluster"), clonesHead: true };
}

function endToEnd(...patterns: readonly string[]): LongTest["tasks"] {
  return files(...patterns.map((pattern) => `end-to-end/${pattern}`));
}

function script(name: string, file: string, load: Task["load"], flags?: (seed: string) => string[]): Task {
  const built = `dist/${file.replace(/ts$/, "js")}`;
  return {
    name,
    entries: [file],
    command: (_, seed) => ["node", built, ...(flags?.(`${seed}`) ?? [])],
    load,
  };
}

function freshSeeds(simulation: string, part: number): Task {
  const flags = (seed: string) => [simulation, "--jobs", "1", "--seeds", `${SEEDS_EACH}`, "--from", seed];
  return {
    ...script(`seeds of ${simulation}, part ${part}`, "test/simulator/main.ts", "cpu", flags),
    entries: [SEED_RUN],
    amount: [`seeds of ${simulation}`, SEEDS_EACH],
  };
}

/** Checks that seeds do the same on the Node.js of the task's PATH as on this one, so that a failure can be replayed. */
function sameHashes(): Task {
  const seeds = "dist/test/simulator/main.js all --from 1 --seeds 3 --jobs 1 | grep ^hash:";
  const compare = `ours=$("$0" ${seeds}) && theirs=$(node ${seeds}) && echo $ours, $theirs && [ "$ours" = "$theirs" ]`;
  const command = () => ["sh", "-c", compare, process.execPath];
  return { name: "hashes of seeds", entries: [SEED_RUN], command, load: "cpu" };
}
