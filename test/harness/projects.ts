/** Assigns the test files to Vitest's projects, and the projects to tiers (CONTRIBUTING.md). */
import { globSync } from "tinyglobby";
import { REPOSITORY } from "../support/repository.js";

/** A file belongs to the first project with a pattern that matches it. */
const PATTERNS = {
  long: ["long/**"],
  "end-to-end": ["{end-to-end,clients}/**"],
  smoke: ["smoke/**"],
  // The tier decides how many seeds these run.
  simulations: ["simulator/{all,log/log,transfers/transfers}.test.ts"],
  // CPU-bound tests that take too long for `npm test`.
  searches: [
    "{amplification,explorer,simulator/gossip}/**",
    "simulator/{simulations,mistakes}.test.ts",
    "{cluster/bootstrap/bootstrap,ring/placement,mutants/mutant-runner}.test.ts",
  ],
  // Unit and integration tests that take more than about two seconds.
  slow: [
    "{database/jobs/indexes,simulator/scale,simulator/topology,simulator/workloads}/**",
    "database/{backup/read-point,vectors/memory,vectors/search}.test.ts",
    "{bench/comparison,cluster/balancing/closed-loop,replication/catch-up/stand-ins,replication/requests/zones}.test.ts",
    "{client/consumer,client/streams,database/operations/backups,fuzz,harness,storage/journal,storage/rocks}/**",
    "{toolkit/import,cli/local-cluster/launch,cli/restore-cluster}.test.ts",
    "client/{covey-client,docstrings,silent-addresses}.test.ts",
    "database/operations/{streams/shards,transactions/transact-write-items}.test.ts",
    "node/{admin/permissions,http/fuzz,http/fast-path/fast-connection*}.test.ts",
    "node/security/gate/{cpu-budget,floods,sdk-requests}.test.ts",
    "storage/{damage/damaged-blocks,killed-process,objects/s3-store}.test.ts",
    "{deploy/alerts,proto/generate,sinks/sink-worker,structure}.test.ts",
    // These compare thousands of responses with dynalite's.
    "database/**/{compatibility,differential,dynalite-agreement}.test.ts",
    // These send messages of the largest size.
    "{database,replication}/message-{sizes,limits}.test.ts",
  ],
  // These replace modules or their exports, so they share no module with other files, and cannot use the build.
  mocking: [
    "bench/ports.test.ts",
    "cli/{cores/supervisor,sink-name}.test.ts",
    "storage/directory/core-directories.test.ts",
  ],
  integration: ["{storage,node,client,cli,sinks,toolkit,deploy,proto,database/operations}/**"],
  unit: ["**"],
};

export type Project = keyof typeof PATTERNS;

/** Returns the `include` and `exclude` of a project's configuration. */
export function patternsOf(project: Project): { include: string[]; exclude: string[] } {
  const all = Object.values(PATTERNS).map((patterns) => patterns.map(toGlob));
  const index = Object.keys(PATTERNS).indexOf(project);
  return { include: all[index]!, exclude: all.slice(0, index).flat() };
}

/** Returns the test files of these projects, relative to the root. */
export function filesOf(...projects: readonly Project[]): string[] {
  return projects.flatMap((project) => {
    const { include, exclude } = patternsOf(project);
    return globSync(include, { cwd: REPOSITORY, ignore: exclude }).sort();
  });
}

/** Returns the test files that match these patterns. Throws if a pattern matches none. */
export function filesMatching(...patterns: readonly string[]): string[] {
  return patterns.flatMap((pattern) => {
    const files = globSync(toGlob(pattern), { cwd: REPOSITORY }).sort();
    if (files.length === 0) throw new Error(`no test file matches test/${pattern}`);
    return files;
  });
}

/** A pattern is relative to test/. A final `**` stands for all test files in the folder. */
function toGlob(pattern: string): string {
  return `test/${pattern.replace(/\*\*$/, "**/*.test.ts")}`;
}
