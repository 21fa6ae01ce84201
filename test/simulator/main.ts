/**
 * `npm run sim [name]` runs seeds of a simulation on all cores until one fails. It then finds a minimal set of faults
 * that causes the failure, and prints the command to replay it.
 */
import { describeFault } from "./faults/faults.js";
import { parseSeedArguments, replayCommand } from "./seeds/seed-arguments.js";
import { SeedPool } from "./seeds/seed-pool.js";
import { runVerbose, runMany, type FailedSeed } from "./seeds/seed-range.js";
import { shrinkFaults } from "./seeds/shrink.js";
import { orUsage } from "./seeds/usage.js";
import { SIMULATIONS, type Simulation } from "./simulations.js";

const NAMES = Object.keys(SIMULATIONS) as Simulation[];
const SHRINK_RUNS_MAX = 150;

const USAGE = [
  "npm run sim [name] -- [--seeds 200] [--from SEED] [--jobs N] [--without 3,5-9] [--verbose]",
  "Without --from, the first seed is random. --without skips faults by their numbers. --verbose prints the log, and does not",
  "shrink a failure. Without a name, all of these run:",
  ...NAMES.map((name) => `  ${name.padEnd(13)} ${SIMULATIONS[name].summary}`),
].join("\n");

const { simulations, range } = orUsage(USAGE, () => {
  const args = process.argv.slice(2);
  const name = args[0]?.startsWith("-") === false ? args.shift() : undefined;
  const simulations = NAMES.filter((one) => name === undefined || one === name);
  if (simulations.length === 0) throw new Error(`there is no simulation "${name}"`);
  const range = parseSeedArguments(args);
  const fixed = simulations.find((one) => SIMULATIONS[one].faultsOf === undefined);
  if (range.without.length > 0 && fixed !== undefined) throw new Error(`${fixed} cannot skip faults`);
  return { simulations, range };
});

const pool = new SeedPool(range.jobs);
try {
  for (const simulation of simulations) {
    if (await passes(simulation)) continue;
    process.exitCode = 1;
    break;
  }
} finally {
  await pool.close();
}

async function passes(simulation: Simulation): Promise<boolean> {
  if (range.verbose) return (await runVerbose(simulation, range)) === undefined;
  const failed = await runMany(simulation, range, pool);
  if (failed === undefined) return true;
  console.log(`replay: ${replayCommand(simulation, failed.seed, range.without)}`);
  await shrink(simulation, failed);
  return false;
}

async function shrink(simulation: Simulation, { seed, failure }: FailedSeed): Promise<void> {
  const { faultsOf } = SIMULATIONS[simulation];
  if (faultsOf === undefined) return;
  const faults = faultsOf({ seed, without: new Set(range.without) });
  const all = faultsOf({ seed }).map(({ number }) => number);
  const leftOut = (kept: readonly number[]): number[] => all.filter((number) => !kept.includes(number));
  const { kept, runs } = await shrinkFaults(
    faults.map(({ number }) => number),
    async (some) =>
      (await pool.run({ simulation, seed, without: leftOut(some) })).failure?.invariant === failure.invariant,
    SHRINK_RUNS_MAX,
  );
  console.log(
    `${failure.invariant} also fails with ${kept.length} of the ${faults.length} faults (found in ${runs} runs):`,
  );
  for (const fault of faults) if (kept.includes(fault.number)) console.log(`  ${describeFault(fault)}`);
  console.log(`replay only these: ${replayCommand(simulation, seed, leftOut(kept))}`);
}
