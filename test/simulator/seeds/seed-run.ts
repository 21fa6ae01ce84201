/** Runs one seed of a simulation and returns the outcome as plain data that can cross thread and process boundaries. */
import { onReached } from "../../../core/reached.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { SIMULATIONS, type Simulation } from "../simulations.js";
import type { SeedReport } from "./tally.js";

export type { Simulation };

export interface SeedTask {
  readonly simulation: Simulation;
  readonly seed: number;
  /** Numbers of the faults to skip. Only the simulations with `faultsOf` support this. */
  readonly without: readonly number[];
}

export interface SeedFailure {
  /** The violated invariant, or `assertion` if Covey itself threw the error. */
  readonly invariant: string;
  readonly message: string;
}

export type SeedOutcome =
  | { readonly seed: number; readonly report: SeedReport; readonly failure?: undefined }
  | { readonly seed: number; readonly failure: SeedFailure };

type Log = (line: string) => void;

export async function runSeed({ simulation, seed, without }: SeedTask, log?: Log): Promise<SeedOutcome> {
  const options = { seed, ...(without.length > 0 && { without: new Set(without) }), ...(log && { log }) };
  const reached = new Set<string>();
  onReached((name) => reached.add(name));
  try {
    return { seed, report: { ...(await SIMULATIONS[simulation].run(options)), reached: [...reached] } };
  } catch (error) {
    if (error instanceof InvariantViolation)
      return { seed, failure: { invariant: error.invariant, message: error.message } };
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { seed, failure: { invariant: "assertion", message } };
  } finally {
    onReached(undefined);
  }
}
