/** Implements `npm test`, `npm run check`, `test:gate`, `test:long`, `qualify` and `search`, after the build. */
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Command, InvalidArgumentError } from "commander";
import manifest from "../../package.json" with { type: "json" };
import { freshSeed } from "../simulator/seeds/seed-arguments.js";
import { CACHE } from "./cache.js";
import { Inputs } from "./runner/inputs.js";
import { formatSeconds, Progress, stateOf, summarize } from "./runner/output.js";
import { report } from "./runner/report.js";
import { Results } from "./runner/results.js";
import { durationNameOf, Runner, type Job, type RunnerOptions } from "./runner/runner.js";
import type { Duration, Task } from "./runner/task.js";
import { checkTasks, gateTasks, quickTasks } from "./tasks.js";
import { REPOSITORY } from "../support/repository.js";

const DURATIONS = "test/harness/durations.json";
/** These two are committed, so that a qualification or a search can go on on another machine. */
const RECORD = "test/long/record.jsonl";
const REPORT = "test/long/report.md";
/** `npm run proto`, with which every build begins, touches this. */
const BUILD_STAMP = "dist/build-started";
const CACHED_RESULTS_MAX = 5_000;

interface Flags {
  readonly fresh?: true;
  readonly task?: RegExp;
  readonly list?: true;
  readonly verbose?: true;
  readonly recordDurations?: true;
}

/** The third tier's table imports most of Covey, so the first two tiers do not load it. */
const longTests = () => import("./long-tests.js");
const inputs = new Inputs(REPOSITORY, [DURATIONS, RECORD, REPORT]);
const startedMs = performance.now();
const program = new Command("npm run");

command("check", "checks types, lint and formatting").action((flags: Flags) =>
  runTier(checkTasks(flags.fresh === true), flags),
);
command("test", "runs the checks and the quick tests").action((flags: Flags) =>
  runTier(quickTasks(flags.fresh === true), flags),
);
command("test:gate", "runs the rest of the gate").action((flags: Flags) => runTier(gateTasks(), flags));

command("test:long", "runs one long test in full, and stores no result", false)
  .argument("[name]", "without it, the names are listed")
  .argument("[arguments...]", "for the test's own program")
  .option("--seed <number>", "the default is a fresh one", numberOf)
  .allowUnknownOption()
  .action(async (name: string | undefined, rest: string[], flags: Flags & { seed?: number }) => {
    const { LONG_TESTS, longTasks } = await longTests();
    if (name === undefined || !Object.hasOwn(LONG_TESTS, name)) {
      const lines = Object.entries(LONG_TESTS).map(([one, { summary }]) => `  ${one.padEnd(13)} ${summary}`);
      return program.error(["Name one of these long tests:", ...lines].join("\n"), { exitCode: 2 });
    }
    const tasks = longTasks(name, inputs).map((task): Task => ({
      ...task,
      command: (entries, seed) => [...task.command(entries, seed), ...rest],
    }));
    const newSeed = (): number => flags.seed ?? freshSeed();
    // The user's arguments can change how long a task takes.
    const options = { results: undefined, reused: [], newSeed, ...(tasks.length === 1 && { durations: {} }) };
    await runOnce(tasks, { ...flags, ...(tasks.length === 1 && { verbose: true }) }, options);
  });

command("qualify", `runs every kind of check, goes on after an interruption, and writes ${REPORT}`).action(
  async (flags: Flags) => {
    const { qualifyTasks } = await longTests();
    const record = new Results(join(REPOSITORY, RECORD));
    const newSeed = ({ environment }: Task): number =>
      environment?.["TEST_TIER"] === "long" ? freshSeed() : 1;
    const options = { results: record, reused: [record, ...cachedResults()], newSeed };
    await runOnce(qualifyTasks(inputs), flags, options, (jobs) =>
      writeFileSync(join(REPOSITORY, REPORT), report(jobs, record, manifest.version)),
    );
  },
);

command("search", `runs fresh seeds, the fuzzer and the soaks, and adds them to ${RECORD}`, false)
  .option("--hours <number>", "starts nothing that would end later", numberOf, 1)
  .action(async (flags: Flags & { hours: number }) => {
    const { searchTasks } = await longTests();
    const record = new Results(join(REPOSITORY, RECORD));
    const runner = runnerOf(flags, { results: record, reused: [], newSeed: freshSeed });
    const fits = ({ expected }: Job): boolean => elapsedSeconds() + expected.seconds <= flags.hours * 3_600;
    // What has had the least time comes first, so that short searches add up to an even one.
    const secondsOf = ({ task, lastFailure }: Job): number =>
      lastFailure ? -1 : record.all.reduce((sum, one) => sum + (one.name === task.name ? one.seconds : 0), 0);
    const all: Job[] = [];
    for (let hasRun = true; hasRun && !all.some((job) => stateOf(job) === "failed");) {
      const tasks = searchTasks(inputs);
      const planned = runner.plan(tasks).filter((job) => isChosen(job, flags));
      const jobs = planned.sort(
        (a, b) => secondsOf(a) - secondsOf(b) || tasks.indexOf(a.task) - tasks.indexOf(b.task),
      );
      if (flags.list) return list(jobs);
      await run(runner, jobs, flags, () => undefined, fits);
      all.push(...jobs.filter(({ ended }) => ended));
      hasRun = jobs.some((job) => stateOf(job) === "passed");
    }
    if (all.length === 0) program.error(`No task fits into ${flags.hours} hours.`, { exitCode: 2 });
    finish(all, flags);
  });

await program.parseAsync();

function command(name: string, description: string, reuses = true): Command {
  const added = program.command(name).description(description);
  if (reuses) added.option("--fresh", "ignores stored results");
  return added
    .option("--task <pattern>", "runs the tasks whose names match", (text) => new RegExp(text))
    .option("--list", "lists the tasks, and runs none")
    .option("--verbose", "shows the output of all tasks, which otherwise goes to dist/logs")
    .option("--record-durations", `updates ${DURATIONS}, from which tasks are scheduled`);
}

function runTier(tasks: readonly Task[], flags: Flags): Promise<void> {
  const reused = cachedResults();
  return runOnce(tasks, flags, { results: reused[0], reused, newSeed: () => 1 });
}

type Options = Pick<RunnerOptions, "results" | "reused" | "newSeed"> & Partial<RunnerOptions>;

/** `onChange` gets all jobs, including those that `--task` leaves out. */
async function runOnce(
  tasks: readonly Task[],
  flags: Flags,
  options: Options,
  onChange: (jobs: readonly Job[]) => void = () => undefined,
): Promise<void> {
  const runner = runnerOf(flags, options);
  const all = runner.plan(tasks);
  const jobs = all.filter((job) => isChosen(job, flags));
  if (jobs.length === 0) program.error("No task has such a name; see --list.", { exitCode: 2 });
  if (flags.list) return list(jobs);
  runner.keepReused(all);
  onChange(all);
  await run(runner, jobs, flags, () => onChange(all));
  finish(jobs, flags);
}

function runnerOf(flags: Flags, options: Options): Runner {
  const reused = flags.fresh ? [] : options.reused;
  const isVerbose = flags.verbose === true;
  const builtAtMs = statSync(join(REPOSITORY, BUILD_STAMP)).ctimeMs;
  return new Runner({
    durations: readDurations(),
    ...options,
    root: REPOSITORY,
    inputs,
    builtAtMs,
    reused,
    isVerbose,
  });
}

async function run(
  runner: Runner,
  jobs: readonly Job[],
  flags: Flags,
  onEnd: () => void,
  mayStart?: (job: Job) => boolean,
): Promise<void> {
  const progress = new Progress(() => jobs, flags.verbose === true);
  try {
    await runner.run(
      jobs,
      (ended) => {
        progress.ended(ended);
        onEnd();
      },
      mayStart,
    );
  } finally {
    progress.stop();
  }
}

function finish(jobs: readonly Job[], flags: Flags): void {
  console.log(summarize(jobs, elapsedSeconds()));
  if (jobs.some((job) => stateOf(job) === "failed")) process.exitCode = 1;
  if (flags.recordDurations) recordDurations(jobs);
}

function list(jobs: readonly Job[]): void {
  for (const { task, expected, pending } of jobs) {
    const state = pending.size === 0 ? "passed earlier" : `about ${formatSeconds(expected.seconds)}`;
    console.log(`${state.padEnd(16)} ${task.load.padEnd(8)} ${task.name}`);
  }
}

function isChosen({ task: { name } }: Job, { task }: Flags): boolean {
  return task?.test(name) ?? true;
}

/** Returns nothing if the cache cannot be used, as when the home folder is read-only. */
function cachedResults(): Results[] {
  try {
    return [new Results(join(CACHE, "results.jsonl"), CACHED_RESULTS_MAX)];
  } catch (error) {
    console.error(`Results are not stored: ${(error as Error).message}`);
    return [];
  }
}

function readDurations(): Record<string, Duration> {
  const pairs = JSON.parse(readFileSync(join(REPOSITORY, DURATIONS), "utf8")) as Record<
    string,
    [number, number]
  >;
  return Object.fromEntries(
    Object.entries(pairs).map(([name, [seconds, cpuSeconds]]) => [name, { seconds, cpuSeconds }]),
  );
}

/** Takes the durations of the tasks that have just passed in full. */
function recordDurations(jobs: readonly Job[]): void {
  const durations = readDurations();
  for (const job of jobs) {
    const isWhole = stateOf(job) === "passed" && job.ended!.result.keys.length === job.task.entries.length;
    if (isWhole) durations[durationNameOf(job.task)] = job.ended!.result;
  }
  const lines = Object.entries(durations).map(
    ([name, { seconds, cpuSeconds }]) =>
      `  ${JSON.stringify(name)}: [${Math.ceil(seconds)}, ${Math.ceil(cpuSeconds)}]`,
  );
  writeFileSync(join(REPOSITORY, DURATIONS), `{\n${lines.sort().join(",\n")}\n}\n`);
}

function elapsedSeconds(): number {
  return (performance.now() - startedMs) / 1_000;
}

function numberOf(text: string): number {
  if (!/^\d+(\.\d+)?$/.test(text)) throw new InvalidArgumentError("It must be a number.");
  return Number(text);
}
