/** Runs seeds of a simulation inside a test. They are the same in every run; `npm run sim` tries fresh ones. */
import { replayCommand } from "./seed-arguments.js";
import { runSeed, type Simulation } from "./seed-run.js";
import { ReportTally } from "./tally.js";

/** Runs seeds 1 to `count`. Throws at the first one that fails, with the command that replays it. */
export async function runTestSeeds(simulation: Simulation, count: number): Promise<ReportTally> {
  const tally = new ReportTally();
  for (let seed = 1; seed <= count; seed++) {
    const { failure, ...outcome } = await runSeed({ simulation, seed, without: [] });
    if (failure !== undefined) throw new Error(`${failure.message}\nSee ${replayCommand(simulation, seed)}`);
    if ("report" in outcome) tally.add(outcome.report);
  }
  console.log(`${simulation}: seeds 1 to ${count} passed\n${tally.lines.join("\n")}`);
  return tally;
}
