/** Writes the report of `npm run qualify`, as Markdown. */
import { availableParallelism, cpus } from "node:os";
import { formatSeconds, stateOf, stateOfResult, type State } from "./output.js";
import type { Result, Results } from "./results.js";
import type { Job } from "./runner.js";

const STATES: Readonly<Record<State | "outdated", string>> = {
  failed: "FAILED",
  waiting: "not run yet",
  skipped: "skipped in part or in whole",
  passed: "passed",
  stored: "passed earlier",
  outdated: "passed before a change",
};

interface Row {
  readonly job: Job;
  readonly state: keyof typeof STATES;
  readonly results: readonly Result[];
}

/** `record` has all results of `npm run qualify` and `npm run search` since the last release. */
export function report(jobs: readonly Job[], record: Results, version: string): string {
  const rows = jobs.map((job) => rowOf(job, record));
  const names = Object.keys(STATES) as Row["state"][];
  const counts = names.flatMap((state) => {
    const { length } = rows.filter((row) => row.state === state);
    return length === 0 ? [] : `${length} ${STATES[state]}`;
  });
  const machine = `${availableParallelism()} cores (${cpus()[0]?.model}), ${process.platform}, Node.js ${process.version}`;
  const failures = [...new Set(record.all.map(({ name }) => name))]
    .flatMap((name) => record.failureOf(name) ?? [])
    .map(({ name, failure, seed, commit }) => `- ${name}, with seed ${seed} on ${commit}: ${failure}`);
  const skips = rows.flatMap(({ results }) => results.at(-1)?.skips ?? []).map((line) => `- ${line}`);
  const sorted = rows.toSorted(
    (a, b) =>
      names.indexOf(a.state) - names.indexOf(b.state) || a.job.task.name.localeCompare(b.job.task.name, "en"),
  );
  return [
    `# Qualification of ${version}`,
    `\`npm run qualify\` wrote this on ${machine}. Tasks: ${counts.join(", ")}.
A task that passed earlier has had the same inputs since. One that passed before a change has not run again: compare its commit
with the release to see what has changed. A commit with a + had uncommitted changes.`,
    ...section("Failures that have not passed since", failures),
    ...section("What this machine could not run", skips),
    ...section(
      "Amounts since the last release",
      table(["passed", "in all", "commits"], amountsOf(record.all)),
    ),
    ...section(
      "Tasks",
      table(["task", "result", "time", "CPU", "commit", "date", "seed"], sorted.map(cellsOf)),
    ),
  ]
    .join("\n\n")
    .concat("\n");
}

/** A job that has not run with its present inputs shows how it last ended. */
function rowOf(job: Job, record: Results): Row {
  const state = stateOf(job);
  const last =
    state === "waiting" ? record.all.findLast(({ name }) => name === job.task.name) : job.ended?.result;
  const results = [...new Set([...job.stored, ...(last ? [last] : [])])];
  if (state !== "waiting" || last === undefined) return { job, state, results };
  const lastState = stateOfResult(last);
  return { job, state: lastState === "passed" ? "outdated" : lastState, results };
}

function cellsOf({ job, state, results }: Row): string[] {
  const distinct = (key: "commit" | "date" | "seed"): string =>
    [...new Set(results.map((one) => one[key]))].join(" ");
  const sum = (key: "seconds" | "cpuSeconds"): string =>
    results.length === 0 ? "" : formatSeconds(results.reduce((total, one) => total + one[key], 0));
  const note = job.ended?.isFlaky ? ", FLAKY" : "";
  const times = [sum("seconds"), sum("cpuSeconds")];
  return [
    job.task.name,
    STATES[state] + note,
    ...times,
    distinct("commit"),
    distinct("date"),
    distinct("seed"),
  ];
}

function amountsOf(results: readonly Result[]): string[][] {
  const totals = new Map<string, { count: number; commits: Set<string> }>();
  for (const { amount, failure, commit } of results) {
    if (amount === undefined || failure !== undefined) continue;
    const { count, commits } = totals.get(amount[0]) ?? { count: 0, commits: new Set<string>() };
    totals.set(amount[0], { count: count + amount[1], commits: commits.add(commit) });
  }
  return Array.from(totals, ([of, { count, commits }]) => [of, `${count}`, [...commits].join(" ")]).sort();
}

function section(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [`## ${title}`, lines.join("\n")];
}

function table(heading: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return [];
  return [heading, heading.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
}
