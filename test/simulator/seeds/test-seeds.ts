/** Runs seeds of a simulation inside a test. They are the same in every run; `npm run sim` tries fresh ones. */
import { TIER } from "../../harness/mode.js";
import { replayCommand } from "./seed-arguments.js";
import { runSeed, type Simulation } from "./seed-run.js";
import { ReportTally } from "./tally.js";

/** `npm test` runs one in this many of the gate's seeds. */
const QUICK_SHARE = 1 / 20;

/**
 * Runs seeds 1 to `count`, or in `npm test` the first few of them. Throws at the first one that fails, with the command that
 * replays it. After all seeds, it also throws unless they have done more than `work` on average: that many of each count or fault.
 */
export async function runTestSeeds(
  simulation: Simulation,
  count: number,
  work: Readonly<Record<string, number>> = {},
): Promise<ReportTally> {
  const tally = new ReportTally();
  const last = TIER === "quick" ? Math.ceil(count * QUICK_SHARE) : count;
  for (let seed = 1; seed <= last; seed++) {
    const { failure, ...outcome } = await runSeed({ simulation, seed, without: [] });
    if (failure !== undefined) throw new Error(`${failure.message}\nSee ${replayCommand(simulation, seed)}`);
    if ("report" in outcome) tally.add(outcome.report);
  }
  console.log(`${simulation}: seeds 1 to ${last} passed\n${tally.lines.join("\n")}`);
  for (const [name, least] of last === count ? Object.entries(work) : []) {
    const done = tally.sum(name) + tally.faults(name);
    if (done <= least * count)
      throw new Error(`${count} seeds of ${simulation} have only ${done} of "${name}"`);
  }
  return tally;
}
