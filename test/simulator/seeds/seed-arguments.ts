/** Command-line options of the simulators: `--seeds 2000 --from 1 --jobs 2 --without 3,5-9 --verbose`. */
import { randomInt } from "node:crypto";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { formatNumbers, parseNumbers } from "./number-list.js";
import type { Simulation } from "./seed-run.js";

export interface SeedArguments {
  readonly from: number;
  readonly seeds: number;
  /** Number of worker threads. */
  readonly jobs: number;
  /** Numbers of the faults to skip. */
  readonly without: readonly number[];
  readonly verbose: boolean;
}

/** Parses the options. Throws an Error with a user-facing message if they are invalid. */
export function parseSeedArguments(args: readonly string[]): SeedArguments {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: "string", default: "200" },
      from: { type: "string", default: String(freshSeed()) },
      jobs: { type: "string", default: String(availableParallelism()) },
      without: { type: "string", default: "" },
      verbose: { type: "boolean", default: false },
    },
  });
  return {
    seeds: wholeNumber("--seeds", values.seeds, 1),
    from: wholeNumber("--from", values.from, 0),
    jobs: wholeNumber("--jobs", values.jobs, 1),
    without: parseNumbers(values.without),
    verbose: values.verbose,
  };
}

/** A random seed, far above those that `npm test` runs. */
export function freshSeed(): number {
  return randomInt(1_000_000, 1_000_000_000);
}

/** The command that runs one seed again with its log, leaving out the faults in `without`. */
export function replayCommand(simulation: Simulation, seed: number, without: readonly number[] = []): string {
  const command = `npm run sim ${simulation} -- --from ${seed} --seeds 1 --verbose`;
  return without.length === 0 ? command : `${command} --without ${formatNumbers(without)}`;
}

export function wholeNumber(name: string, text: string, min: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || !Number.isSafeInteger(value) || value < min)
    throw new Error(`${name} is to be a whole number, at least ${min}, not "${text}"`);
  return value;
}
