/** Runs the tasks whose inputs have changed since they last passed, and stores each result as soon as it is known. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { delimiter, join } from "node:path";
import { condaEnvironment } from "../cache.js";
import { findMissing } from "../requirements.js";
import type { TestSummary } from "../summary-reporter.js";
import { execute } from "./execute.js";
import { hashOf, type Inputs } from "./inputs.js";
import { isFlaky, type Result, type Results } from "./results.js";
import { runAll } from "./schedule.js";
import type { Duration, Task } from "./task.js";

/** Two such tasks fit on two cores. */
const UNKNOWN: Duration = { seconds: 60, cpuSeconds: 45 };
/** Tests have their own timeouts. This one ends a task that hangs outside them, if its usual duration is known. */
const TIMEOUT = { secondsMin: 3_600, factor: 10 };
/** At the lowest priority, a task would get almost no CPU on a busy machine (docs/adr/0036-test-runner.md). */
const LOW_PRIORITY = ["nice", "-n", "5"];
/** The variables that change what tests do. */
const SETTINGS = /^(COVEY_|NODE_OPTIONS$)/;

export interface RunnerOptions {
  readonly root: string;
  readonly inputs: Inputs;
  /** When the build began, by the file system's clock. A pass is not stored if one of its inputs was written later. */
  readonly builtAtMs: number;
  /** Receives the new results. */
  readonly results: Results | undefined;
  /** The passes in these are not repeated. */
  readonly reused: readonly Results[];
  /** By the name of the task. */
  readonly durations: Readonly<Record<string, Duration>>;
  /** Returns the seed of a task, unless its last result is a failure, whose seed is tried again. */
  readonly newSeed: (task: Task) => number;
  /** If true, tasks write to the terminal, and not to files in dist/logs. */
  readonly isVerbose: boolean;
}

/** A task in one run. */
export interface Job {
  readonly task: Task;
  readonly expected: Duration;
  /** The key of each entry that has no stored pass. If there is none, the job does not run. */
  readonly pending: ReadonlyMap<string, string>;
  /** The passes of the other entries. */
  readonly stored: readonly Result[];
  /** The task's last result before this run, if that was a failure. */
  readonly lastFailure: Result | undefined;
  isRunning?: boolean;
  ended?: Ending;
}

export interface Ending {
  readonly result: Result;
  readonly isFlaky: boolean;
  /** The failed tests, in short. */
  readonly failures: readonly string[];
  readonly logFile: string | undefined;
}

export class Runner {
  readonly #options: RunnerOptions;
  readonly #commit: string;
  /** A hash of what all tasks depend on. */
  readonly #common: string;

  constructor(options: RunnerOptions) {
    this.#options = options;
    this.#commit = commitOf(options.root);
    const settings = Object.entries(process.env).filter(([name]) => SETTINGS.test(name));
    this.#common = hashOf([
      JSON.stringify([process.version, process.platform, process.arch, settings.sort()]),
      ...["vitest.config.ts", "test/harness/setup.ts"].map((file) => options.inputs.hashOfCode(file)),
    ]);
  }

  /** Returns the jobs in the order in which they should start: earlier failures, and then the longest. */
  plan(tasks: readonly Task[]): Job[] {
    const { inputs, results, reused, durations } = this.#options;
    const jobs = tasks.map((task): Job => {
      const lastFailure = results?.failureOf(task.name);
      const [pending, stored] = [new Map<string, string>(), new Set<Result>()];
      for (const entry of task.entries) {
        const how = JSON.stringify([task.name, task.command([entry], 0), task.environment, task.packages]);
        const key = hashOf([this.#common, how, inputs.hashOf(entry), task.clonesHead ? this.#commit : ""]);
        const pass = reused.map((one) => one.passOf(key)).find(Boolean);
        if (pass === undefined || lastFailure?.keys.includes(key)) pending.set(entry, key);
        else stored.add(pass);
      }
      return { task, expected: expectedOf(task, durations), pending, stored: [...stored], lastFailure };
    });
    // A task that runs alone waits for all others, so it comes last.
    const rankOf = ({ task, lastFailure }: Job): number => (lastFailure ? 0 : task.load === "alone" ? 2 : 1);
    return jobs.sort((a, b) => rankOf(a) - rankOf(b) || b.expected.seconds - a.expected.seconds);
  }

  /** Copies the passes that the jobs take from another file to `results`, which then needs no other to go on. */
  keepReused(jobs: readonly Job[]): void {
    const { results } = this.#options;
    const known = new Set(results?.all);
    // An older pass must not come after a failure, where it would look like its fix.
    const passes = jobs.flatMap(({ stored, lastFailure }) => (lastFailure ? [] : stored));
    for (const pass of passes) if (!known.has(pass)) results?.add(pass);
  }

  /** Runs the jobs that have pending entries, except those that `mayStart` refuses when their turn comes. */
  async run(
    jobs: readonly Job[],
    onEnd: (ended: Ending) => void,
    mayStart: (job: Job) => boolean = () => true,
  ): Promise<void> {
    const pending = jobs.filter((job) => job.pending.size > 0);
    await runAll(pending, availableParallelism(), async (job, slot) => {
      if (!mayStart(job)) return;
      job.isRunning = true;
      job.ended = await this.#runJob(job, slot);
      job.isRunning = false;
      this.#options.results?.add(job.ended.result);
      onEnd(job.ended);
    });
  }

  async #runJob({ task, expected, pending, lastFailure }: Job, slot: number): Promise<Ending> {
    const { root, inputs, builtAtMs, isVerbose, newSeed } = this.#options;
    const { name, load, needs = [], packages, amount } = task;
    const seed = lastFailure?.seed ?? newSeed(task);
    const command = task.command([...pending.keys()], seed);
    const common = { name, seed, commit: this.#commit, date: new Date().toISOString().slice(0, 10) };

    const notRun = (failure: string | undefined, ...skips: string[]): Ending => {
      const result = { ...common, keys: [], skips, failure, seconds: 0, cpuSeconds: 0 };
      return { result, isFlaky: false, failures: [], logFile: undefined };
    };
    const missing = findMissing(packages === undefined ? needs : [...needs, "micromamba"]);
    if (missing !== undefined && process.env["TEST_SKIPS"] === "fail") return notRun(`it needs ${missing}`);
    if (missing !== undefined) return notRun(undefined, `${name} needs ${missing}`);
    const programs: string[] = [];
    try {
      if (packages !== undefined) programs.push(join(condaEnvironment(packages), "bin"));
    } catch (error) {
      return notRun(`its programs could not be installed: ${(error as Error).message.split("\n")[0]}`);
    }

    mkdirSync(join(root, "dist/logs"), { recursive: true });
    const stem = join(root, "dist/logs", name.replace(/\W+/g, "-").replace(/-$/, ""));
    const [logFile, summaryFile] = [isVerbose ? undefined : `${stem}.log`, `${stem}.json`];
    rmSync(summaryFile, { force: true });
    const { failure, seconds, cpuSeconds } = await execute({
      command: load === "cpu" ? [...LOW_PRIORITY, ...command] : command,
      cwd: root,
      env: {
        ...process.env,
        PATH: [...programs, join(root, "node_modules/.bin"), process.env["PATH"]].join(delimiter),
        ...{ TEST_TIER: "quick", TEST_BUILT: "1", TEST_SEED: `${seed}`, TEST_SLOT: `${slot}` },
        TEST_SUMMARY: summaryFile,
        ...(!isVerbose && { NO_COLOR: "1" }),
        ...task.environment,
      },
      logFile,
      timeoutMs:
        expected === UNKNOWN
          ? Infinity
          : 1_000 * Math.max(TIMEOUT.secondsMin, TIMEOUT.factor * expected.seconds),
    });

    const { skips = [], failures = [] }: Partial<TestSummary> = existsSync(summaryFile)
      ? (JSON.parse(readFileSync(summaryFile, "utf8")) as TestSummary)
      : {};
    const touched = inputs.touchedSince(builtAtMs, [...pending.keys()]);
    // A file with skipped tests runs again, because the missing program may be there by then.
    const isWhole = (entry: string): boolean =>
      !touched.includes(entry) && !skips.some((line) => line.startsWith(`${entry} `));
    const keys = [...pending].flatMap(([entry, key]) => (failure !== undefined || isWhole(entry) ? key : []));
    const duration = { seconds: round(seconds), cpuSeconds: round(cpuSeconds) };
    const result = { ...common, ...duration, keys, skips, failure, ...(skips.length === 0 && { amount }) };
    return { result, isFlaky: lastFailure !== undefined && isFlaky(lastFailure, result), failures, logFile };
  }
}

/** Tasks whose names differ only in a part's number, the fuzzer's target or the version of Node.js take about the same time. */
export function durationNameOf({ name }: Task): string {
  return name.replace(/, part \d+$| \(Node\.js \d+\)$|(?<=^fuzz) \S+/, "");
}

function expectedOf(task: Task, durations: RunnerOptions["durations"]): Duration {
  return durations[durationNameOf(task)] ?? UNKNOWN;
}

function round(seconds: number): number {
  return Math.round(seconds * 10) / 10;
}

/** Returns "unknown" without git. The record and the report do not count as changes. */
function commitOf(cwd: string): string {
  const git = (...args: string[]) => spawnSync("git", args, { cwd, encoding: "utf8" });
  const head = git("rev-parse", "--short=8", "HEAD");
  if (head.status !== 0) return "unknown";
  const changes = git(
    "status",
    "--porcelain",
    "--",
    ".",
    ":!test/long/record.jsonl",
    ":!test/long/report.md",
  );
  return head.stdout.trim() + (changes.stdout === "" ? "" : "+");
}
