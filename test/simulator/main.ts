/**
 * `npm run sim [name]` runs seeds of a simulation on all cores until one fails. It then finds a minimal set of faults
 * that causes the failure, and prints the command to replay it.
 */
import { faultsOf as backupFaults } from "./backups/scenario.js";
import { faultsOf as derivedDataFaults } from "./derived-data/derived-data-chaos.js";
import { faultsOf as logFaults } from "./log/log-chaos.js";
import { describeFault, type Fault } from "./faults/faults.js";
import { parseSeedArguments, replayCommand } from "./seeds/seed-arguments.js";
import { SeedPool } from "./seeds/seed-pool.js";
import { runVerbose, runMany } from "./seeds/seed-range.js";
import type { Simulation } from "./seeds/seed-run.js";
import { shrinkFaults } from "./seeds/shrink.js";
import { orUsage } from "./seeds/usage.js";
import { MOVE_FAULTS } from "./topology/move-faults.js";
import { faultsOf as transferFaults } from "./transfers/transfers-chaos.js";

type FaultsOf = (run: { readonly seed: number; readonly without?: ReadonlySet<number> }) => Fault[];

/** The available simulations. Those with `faultsOf` can skip individual faults, so their failures can be shrunk. */
const SIMULATIONS: Record<Simulation, { readonly summary: string; readonly faultsOf?: FaultsOf }> = {
  log: { summary: "replication under crashes, network faults and disk faults", faultsOf: logFaults },
  transfers: { summary: "faults aimed at snapshot transfers", faultsOf: transferFaults },
  derived: { summary: "global indexes, a stream and expiry", faultsOf: derivedDataFaults },
  synchronous: {
    summary: "index reads right after writes with synchronous indexes",
    faultsOf: derivedDataFaults,
  },
  transactions: { summary: "transactions with late and repeated steps", faultsOf: derivedDataFaults },
  catalog: { summary: "a table is deleted and recreated while a node is away", faultsOf: derivedDataFaults },
  capacity: { summary: "throttled writes, lost responses and retries", faultsOf: derivedDataFaults },
  backups: { summary: "backups, point-in-time recovery and restores", faultsOf: backupFaults },
  topology: { summary: "membership changes under crashes and network faults" },
  move: { summary: "every fault at every step of a move; its seeds number these cases" },
  bootstrap: { summary: "bootstrap with nodes that are late, cut off or wiped" },
  upgrade: { summary: "an upgrade is finished while nodes crash, go back to the old build and join" },
  cache: { summary: "the row cache under overlapping reads and writes" },
};
const NAMES = Object.keys(SIMULATIONS) as Simulation[];
const SHRINK_RUNS_MAX = 150;

const USAGE = [
  "npm run sim [name] -- [--seeds 200] [--from SEED] [--jobs N] [--without 3,5-9] [--verbose]",
  "Without --from, the first seed is random. Without a name, all of these run:",
  ...NAMES.map((name) => `  ${name.padEnd(13)} ${SIMULATIONS[name].summary}`),
].join("\n");

const { simulations, range } = orUsage(USAGE, () => {
  const args = process.argv.slice(2);
  const name = args[0]?.startsWith("-") === false ? args.shift() : undefined;
  const simulations = NAMES.filter((one) => name === undefined || one === name);
  if (simulations.length === 0) throw new Error(`there is no simulation "${name}"`);
  return { simulations, range: parseSeedArguments(args) };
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
  if (range.verbose || range.seeds === 1) return (await runVerbose(simulation, range)) === undefined;
  const seeds = simulation === "move" ? { ...range, from: 0, seeds: MOVE_FAULTS.length } : range;
  const failed = await runMany(simulation, seeds, pool);
  if (failed === undefined) return true;
  console.log(`replay: ${replayCommand(simulation, failed.seed, range.without)}`);
  const { faultsOf } = SIMULATIONS[simulation];
  if (faultsOf !== undefined) await shrink(simulation, failed.seed, faultsOf);
  return false;
}

async function shrink(simulation: Simulation, seed: number, faultsOf: FaultsOf): Promise<void> {
  const faults = faultsOf({ seed, without: new Set(range.without) });
  const all = faultsOf({ seed }).map(({ number }) => number);
  const leftOut = (kept: readonly number[]): number[] => all.filter((number) => !kept.includes(number));
  const { kept, runs } = await shrinkFaults(
    faults.map(({ number }) => number),
    async (some) => (await pool.run({ simulation, seed, without: leftOut(some) })).failure !== undefined,
    SHRINK_RUNS_MAX,
  );
  console.log(`${kept.length} of ${faults.length} faults are enough (found in ${runs} runs):`);
  for (const fault of faults) if (kept.includes(fault.number)) console.log(`  ${describeFault(fault)}`);
  console.log(`replay only these: ${replayCommand(simulation, seed, leftOut(kept))}`);
}
