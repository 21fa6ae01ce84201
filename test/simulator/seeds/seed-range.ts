/** Runs a range of seeds for one simulation on all cores, stopping at the first failure. */
import { describeMarks } from "./marks.js";
import type { SeedPool } from "./seed-pool.js";
import { runSeed, type SeedOutcome, type Simulation } from "./seed-run.js";
import type { SeedArguments } from "./seed-arguments.js";
import { ReportTally } from "./tally.js";

const PROGRESS_MS = 10_000;
/** Fewer seeds miss many rare cases by chance. */
const MARKS_SEEDS_MIN = 100;

export type FailedSeed = Extract<SeedOutcome, { failure: object }>;

/** Runs the seeds sequentially on this thread, with verbose logging. Returns the first failure, if any. */
export async function runVerbose(
  simulation: Simulation,
  { from, seeds, without }: SeedArguments,
): Promise<FailedSeed | undefined> {
  for (let seed = from; seed < from + seeds; seed++) {
    const outcome = await runSeed({ simulation, seed, without }, (line) => console.log(line));
    if (outcome.failure !== undefined) {
      console.log(`seed ${seed} failed\n${outcome.failure.message}`);
      return outcome;
    }
    const tally = new ReportTally();
    tally.add(outcome.report);
    console.log([`${simulation}: seed ${seed} passed`, ...tally.lines].join("\n"));
  }
  return undefined;
}

/**
 * Runs the seeds on the pool, printing progress and a summary. Returns the lowest failing seed, or undefined if all
 * pass.
 */
export async function runMany(
  simulation: Simulation,
  range: SeedArguments,
  pool: SeedPool,
): Promise<FailedSeed | undefined> {
  const { from, seeds } = range;
  const tally = new ReportTally();
  const startedMs = Date.now();
  const progress = setInterval(() => console.error(`${tally.seeds} of ${seeds} seeds passed`), PROGRESS_MS);
  try {
    const failed = await firstFailure(simulation, range, pool, tally);
    const took = ((Date.now() - startedMs) / 1_000).toFixed(1);
    console.log(`${simulation}: seeds ${from} to ${from + seeds - 1}: ${tally.seeds} passed in ${took} s`);
    if (failed !== undefined) console.log(`seed ${failed.seed} failed\n${failed.failure.message}`);
    else console.log(tally.lines.join("\n"));
    if (simulation === "all" && tally.seeds >= MARKS_SEEDS_MIN) console.log(describeMarks(tally).join("\n"));
    return failed;
  } finally {
    clearInterval(progress);
  }
}

/**
 * Stops starting seeds after the first failure, waits for those in progress, and returns the lowest one that failed.
 */
async function firstFailure(
  simulation: Simulation,
  { from, seeds, jobs, without }: SeedArguments,
  pool: SeedPool,
  tally: ReportTally,
): Promise<FailedSeed | undefined> {
  let next = from;
  const failures: FailedSeed[] = [];
  const runOnward = async (): Promise<void> => {
    while (failures.length === 0 && next < from + seeds) {
      const outcome = await pool.run({ simulation, seed: next++, without });
      if (outcome.failure === undefined) tally.add(outcome.report);
      else failures.push(outcome);
    }
  };
  await Promise.all(Array.from({ length: jobs }, runOnward));
  return failures.sort((a, b) => a.seed - b.seed)[0];
}
