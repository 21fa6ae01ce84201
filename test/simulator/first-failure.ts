/**
 * Runs seeds until one fails, and prints the outcome as one line of JSON, or `null` if all pass. It runs the build that
 * contains this file, which may be a mutant (see `test/mutants`).
 */
import { parseArgs } from "node:util";
import { runSeed, type SeedOutcome, type Simulation } from "./seeds/seed-run.js";

const { values } = parseArgs({
  options: { simulation: { type: "string" }, from: { type: "string" }, seeds: { type: "string" } },
});
const from = Number(values.from);
const simulation = values.simulation as Simulation;

async function firstFailure(): Promise<SeedOutcome | null> {
  for (let seed = from; seed < from + Number(values.seeds); seed++) {
    const outcome = await runSeed({ simulation, seed, without: [] });
    if (outcome.failure !== undefined) return outcome;
  }
  return null;
}

console.log(JSON.stringify(await firstFailure()));
