/**
 * Implements `npm run test:long [name] -- [--seed N] [arguments]`, the third tier: the files in test/long, and the
 * long versions of other tests. Each run uses a fresh seed by default.
 */
import { spawnSync } from "node:child_process";
import { freshSeed, wholeNumber } from "../simulator/seeds/seed-arguments.js";
import { orUsage } from "../simulator/seeds/usage.js";
import { HEAP_FLAGS } from "../simulator/seeds/heap-flags.js";

interface LongTest {
  readonly summary: string;
  readonly command: (seed: string) => readonly [program: string, ...args: string[]];
}

/** Returns a command that runs these files or folders. The paths are relative to test/. */
function tests(...paths: readonly string[]): LongTest["command"] {
  return () => ["vitest", "run", ...paths.map((path) => `test/${path}`)];
}

function endToEnd(...paths: readonly string[]): LongTest["command"] {
  return tests(...paths.map((path) => `end-to-end/${path}`));
}

const LONG_TESTS: Readonly<Record<string, LongTest>> = {
  sim: {
    summary: "runs 1,000 seeds of every simulation",
    command: (seed) => ["node", "dist/test/simulator/main.js", "--seeds", "1000", "--from", seed],
  },
  mutants: {
    summary: "removes one protocol rule at a time and checks that a simulation notices",
    command: () => ["node", "dist/test/mutants/main.js"],
  },
  scale: {
    summary: "counts what a node sends in simulated clusters of 10, 100 and 500 nodes, and lets a zone fail",
    command: () => ["node", ...HEAP_FLAGS, "--max-old-space-size=8192", "dist/test/simulator/scale/main.js"],
  },
  large: {
    summary: "counts the links of 24 real nodes and what they send, and kills one under load",
    command: tests("long/large-cluster.test.ts"),
  },
  fuzz: {
    summary: "feeds every parser of untrusted bytes with inputs that a coverage-guided fuzzer makes",
    command: () => ["node", "dist/test/fuzz/main.js"],
  },
  properties: {
    summary: "runs the unit and integration tests with new random cases, for up to a minute per property",
    command: () => ["vitest", "run", "--project", "unit", "--project", "integration"],
  },
  chaos: {
    summary: "injects random faults into real nodes for ten minutes and writes chaos.html (root)",
    command: (seed) => ["node", "dist/test/chaos/main.js", "--seed", seed],
  },
  network: {
    summary: "cuts links, shifts clocks and cuts power in a fixed order (root)",
    command: endToEnd("faults/chaos.test.ts"),
  },
  bulk: {
    summary: "loads a million items into a table, with a kill and with a cancel",
    command: endToEnd("backup/bulk-load.test.ts"),
  },
  regions: {
    summary: "cuts the link between two clusters for five minutes, kills their nodes, and fails over (root)",
    command: endToEnd("regions"),
  },
  kills: {
    summary: "kills each node under load, all nodes together, and each participant at each step of a move",
    command: tests("smoke", "end-to-end/topology/kills.test.ts", "end-to-end/faults/restart-all.test.ts"),
  },
  transactions: {
    summary: "runs transactions while nodes are killed, including a two-minute bank workload",
    command: endToEnd("transactions"),
  },
  console: {
    summary: "drives the console in Chromium on an open and a secured cluster, which also loses its majority",
    command: endToEnd("console"),
  },
  tables: {
    summary: "deletes a table and creates it again through another node, 500 times",
    command: endToEnd("api/many-tables.test.ts"),
  },
  indexes: {
    summary: "checks that thousands of reads and index queries see the write before them, also after a kill",
    command: endToEnd(
      "api/synchronous-indexes.test.ts",
      "api/global-indexes.test.ts",
      "api/read-your-writes.test.ts",
    ),
  },
  dev: {
    summary: "runs 10,000 index queries and 500 deletions of a table against covey dev",
    command: endToEnd("api/dev.test.ts"),
  },
  import: {
    summary: "imports an array of 1 GB, and checks the command's memory",
    command: endToEnd("api/import-files.test.ts"),
  },
  transfer: {
    summary: "imports a million items while the import and two nodes are killed, and exports them",
    command: endToEnd("faults/import-export.test.ts"),
  },
  backup: {
    summary:
      "restores backups and every second of a table's past, after killed nodes and outages of the store",
    command: endToEnd("backup", "api/migrate"),
  },
  kafka: {
    summary: "kills a Kafka sink, nodes and the broker under writes and splits, and compares topic and table",
    command: endToEnd("kafka"),
  },
  handoff: {
    summary: "keeps a replica away for a minute under full load and times its recovery",
    command: endToEnd("faults/handoff.test.ts"),
  },
  growth: {
    summary:
      "upgrades a cluster of release 0.1.0 with 1 GB, splits it twice and adds nodes, with kills (git)",
    command: tests("long/growth"),
  },
  members: {
    summary: "adds, removes and replaces nodes, also under full load",
    command: endToEnd("topology/bootstrap.test.ts", "topology/growth.test.ts", "topology/changes.test.ts"),
  },
  upgrade: {
    summary:
      "upgrades from release 0.1.0, and to a build with new formats, under load and with a rollback (git)",
    command: tests("long/upgrade.test.ts", "end-to-end/upgrade"),
  },
  cores: {
    summary:
      "runs several nodes on each of three machines, kills one machine under load, and changes --cores",
    command: endToEnd("topology/cores.test.ts", "operations/cores.test.ts"),
  },
  disks: { summary: "repeats power cuts and other disk faults (root)", command: endToEnd("disks") },
  kubernetes: {
    summary: "installs, scales, upgrades, repairs and restores Covey in the cluster that KUBECONFIG names",
    // One file kills a machine, which the others must not notice. A failed step leaves the cluster in an unknown state.
    command: (seed) => [...tests("long/kubernetes")(seed), "--no-file-parallelism", "--bail=1"],
  },
  package: {
    summary: "installs the package with Vitest and Jest, on Node.js 20, 22 and 24 (micromamba)",
    command: tests("long/package.test.ts"),
  },
  machines: {
    summary: "follows the guide for plain machines, then restarts, cuts off and stops its nodes (root)",
    command: endToEnd("machines"),
  },
  compose: {
    summary: "starts deploy/compose.yaml of the last commit, and kills and replaces its containers (Docker)",
    command: tests("long/compose.test.ts"),
  },
  release: {
    summary: "runs npm run release in a fresh clone, without Docker or an image registry (root, Debian)",
    command: tests("long/release.test.ts"),
  },
  terraform: {
    summary:
      "creates, updates and destroys examples/terraform and a global table with OpenTofu (conda-forge)",
    command: tests("long/terraform.test.ts"),
  },
  embeddings: {
    summary: "runs examples/docs-search with a real embedding model (npm, Hugging Face)",
    command: tests("long/docs-search.test.ts"),
  },
  docs: {
    summary: "runs the code blocks of the documentation, builds the site and checks its links (Linux)",
    command: tests("end-to-end/docs", "long/site.test.ts"),
  },
  "soak-regions": {
    summary: "runs two regions with every feature under faults for 90 minutes, and writes soak.svg (root)",
    command: tests("long/soak"),
  },
  soak: {
    summary: "watches memory and pauses for an hour, with 5 GB of data (Linux)",
    command: () => ["node", "dist/bench/soak.js"],
  },
};

const USAGE = [
  "npm run test:long [name] -- [--seed N] [arguments for that test]",
  "Without a name, all of these run, which takes hours:",
  ...Object.entries(LONG_TESTS).map(([name, { summary }]) => `  ${name.padEnd(13)} ${summary}`),
].join("\n");

const { names, seed, rest } = orUsage(USAGE, () => {
  const args = process.argv.slice(2);
  const at = args.indexOf("--seed");
  const seed = String(at < 0 ? freshSeed() : wholeNumber("--seed", args.splice(at, 2)[1] ?? "", 0));
  const [name, ...rest] = args;
  if (name !== undefined && !Object.hasOwn(LONG_TESTS, name))
    throw new Error(`there is no long test "${name}"`);
  return { names: name === undefined ? Object.keys(LONG_TESTS) : [name], seed, rest };
});

const results: string[] = [];
for (const name of names) {
  const replay = ["npm run test:long", name, "-- --seed", seed, ...rest].join(" ");
  console.log(replay);
  const [program, ...args] = LONG_TESTS[name]!.command(seed);
  const env = { ...process.env, TEST_TIER: "long", TEST_SEED: seed };
  const { status, error } = spawnSync(program, [...args, ...rest], { env, stdio: "inherit" });
  if (error !== undefined) throw error;
  results.push(status === 0 ? `${name}: passed` : `${name}: FAILED; repeat it with ${replay}`);
  if (status !== 0) process.exitCode = 1;
}
console.log(results.join("\n"));
