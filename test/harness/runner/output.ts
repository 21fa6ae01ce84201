/** What a run prints: its progress, each failure in full, and a summary that fits a screen. */
import { readFileSync } from "node:fs";
import { SKIP_ADVICE } from "../summary-reporter.js";
import type { Result } from "./results.js";
import type { Ending, Job } from "./runner.js";

const PROGRESS_MS = { terminal: 1_000, log: 30_000 };
const LOG_BYTES_MAX = 200_000;
const FAILURES_MAX = 10;
const SLOWEST_COUNT = 5;
const PASSED_TEST = /^ *✓ .*\n/gm;
const CLEAR_LINE = "\r\u001b[K";

/** Shows which jobs are running: in one line on a terminal, and otherwise twice a minute. */
export class Progress {
  readonly #timer: NodeJS.Timeout;
  readonly #isTerminal: boolean;

  /** If `isVerbose`, tasks write to the terminal too, so no line is overwritten. */
  constructor(jobs: () => readonly Job[], isVerbose: boolean) {
    const { stdout } = process;
    const startedMs = performance.now();
    this.#isTerminal = stdout.isTTY && !isVerbose;
    this.#timer = setInterval(
      () => {
        const all = jobs().filter(({ pending }) => pending.size > 0);
        const running = all.filter((job) => job.isRunning).map(({ task }) => task.name);
        const done = `${all.filter((job) => job.ended).length} of ${all.length} tasks done`;
        const line = `${formatSeconds((performance.now() - startedMs) / 1_000)}: ${done}; running ${running.join(", ")}`;
        stdout.write(this.#isTerminal ? CLEAR_LINE + line.slice(0, stdout.columns - 1) : `${line}\n`);
      },
      this.#isTerminal ? PROGRESS_MS.terminal : PROGRESS_MS.log,
    );
  }

  /** Prints the output of a job that has failed. */
  ended({ result, logFile }: Ending): void {
    if (result.failure === undefined) return;
    this.#clear();
    const log = logFile === undefined ? "" : readFileSync(logFile).subarray(-LOG_BYTES_MAX).toString();
    console.log(`\n===== ${result.name} failed: ${result.failure} =====\n${log.replace(PASSED_TEST, "")}`);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#clear();
  }

  #clear(): void {
    if (this.#isTerminal) process.stdout.write(CLEAR_LINE);
  }
}

/** The failures come last, because CI systems often keep only the end of the output. */
export function summarize(jobs: readonly Job[], seconds: number): string {
  const endings = jobs.flatMap(({ ended }) => ended ?? []);
  const results = endings.map(({ result }) => result);
  const slowest = results
    .filter((result) => result.seconds > 0)
    .sort((a, b) => b.cpuSeconds - a.cpuSeconds)
    .slice(0, SLOWEST_COUNT)
    .map(
      ({ name, seconds, cpuSeconds }) =>
        `${name}: ${cpuSeconds.toFixed()} s of CPU in ${seconds.toFixed()} s`,
    );
  const skips = results.flatMap((result) => result.skips);
  const flaky = endings.filter((one) => one.isFlaky).map(({ result }) => result.name);
  const failures = endings.filter(({ result }) => result.failure !== undefined).map(describeFailure);

  const states = jobs.map(stateOf);
  const partly = jobs.filter(({ ended, stored }) => ended !== undefined && stored.length > 0).length;
  const counts = (Object.keys(COUNTED) as State[]).flatMap((state) => {
    const count = states.filter((one) => one === state).length;
    const note = state === "passed" && partly > 0 ? ` (${partly} of them ran only their changed files)` : "";
    return count === 0 ? [] : `${count} ${COUNTED[state]}${note}`;
  });
  const cpuSeconds = results.reduce((sum, result) => sum + result.cpuSeconds, 0);
  return [
    ...section("The dearest tasks:", slowest),
    ...section("Skipped on this machine:", skips),
    ...(skips.length > 0 ? [SKIP_ADVICE] : []),
    ...section("FLAKY: these failed last time and passed now, with the same inputs and seed:", flaky),
    ...section("FAILED:", failures.slice(0, FAILURES_MAX)),
    `Tasks: ${counts.join(", ")}. It took ${formatSeconds(seconds)}, and ${formatSeconds(cpuSeconds)} of CPU.`,
  ].join("\n");
}

/** The states of a job, and how the summary counts them. */
const COUNTED = {
  failed: "FAILED",
  passed: "passed",
  stored: "passed earlier and did not run again (--fresh runs them)",
  skipped: "skipped in part or in whole",
  waiting: "not started",
};

export type State = keyof typeof COUNTED;

export function stateOf({ pending, ended }: Job): State {
  if (pending.size === 0) return "stored";
  return ended === undefined ? "waiting" : stateOfResult(ended.result);
}

export function stateOfResult({ failure, skips }: Result): "failed" | "skipped" | "passed" {
  return failure !== undefined ? "failed" : skips.length > 0 ? "skipped" : "passed";
}

export function formatSeconds(seconds: number): string {
  if (seconds < 120) return `${seconds.toFixed()} s`;
  return `${(seconds / 60).toFixed(1)} min`;
}

function describeFailure({ result, failures, logFile }: Ending): string {
  const { name, failure, seed } = result;
  const details = failures.length > 0 ? failures.slice(0, 3) : lastLines(logFile);
  return [`${name}, seed ${seed}: ${failure}`, ...details.map(indent)].join("\n");
}

function lastLines(file: string | undefined): string[] {
  return file === undefined ? [] : readFileSync(file, "utf8").trimEnd().split("\n").slice(-8);
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [title, ...lines.map(indent)];
}

function indent(text: string): string {
  return text.replace(/^/gm, "  ");
}
