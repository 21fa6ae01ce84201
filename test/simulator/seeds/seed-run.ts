/** Runs one seed of a simulation and returns the outcome as plain data that can cross thread and process boundaries. */
import { InvariantViolation } from "../../checkers/violation.js";
import { runBackupsChaos } from "../backups/backups-chaos.js";
import { runDerivedDataChaos } from "../derived-data/derived-data-chaos.js";
import { runCacheChaos } from "../cache/cache-chaos.js";
import { runCapacityChaos } from "../capacity/capacity-chaos.js";
import { runCatalogChaos } from "../catalog/catalog-chaos.js";
import { runChaos } from "../log/log-chaos.js";
import { runSynchronousChaos } from "../synchronous-indexes/synchronous-chaos.js";
import { runBootstrapChaos } from "../topology/bootstrap-chaos.js";
import { runMoveFault } from "../topology/move-faults.js";
import { runTopologyChaos } from "../topology/topology-chaos.js";
import { runUpgradeChaos } from "../topology/upgrade-chaos.js";
import { runTransactionsChaos } from "../transactions/transactions-chaos.js";
import { runTransfersChaos } from "../transfers/transfers-chaos.js";
import type { SeedReport } from "./tally.js";

/** Each simulation is implemented in `<name>-chaos.ts`, except `log` (`chaos.ts`) and `move` (`move-faults.ts`). */
export type Simulation =
  | "log"
  | "transfers"
  | "derived"
  | "synchronous"
  | "transactions"
  | "topology"
  | "move"
  | "bootstrap"
  | "upgrade"
  | "cache"
  | "catalog"
  | "capacity"
  | "backups";

export interface SeedTask {
  readonly simulation: Simulation;
  readonly seed: number;
  /**
   * Numbers of the faults to skip. Only the simulations with `faultsOf` in `main.ts` support this.
   */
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

export async function runSeed(task: SeedTask, log?: Log): Promise<SeedOutcome> {
  const { seed } = task;
  try {
    return { seed, report: await reportOf(task, log) };
  } catch (error) {
    if (error instanceof InvariantViolation)
      return { seed, failure: { invariant: error.invariant, message: error.message } };
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { seed, failure: { invariant: "assertion", message } };
  }
}

function reportOf({ simulation, seed, without }: SeedTask, log?: Log): Promise<SeedReport> {
  const options = {
    seed,
    ...(without.length === 0 ? {} : { without: new Set(without) }),
    ...(log === undefined ? {} : { log }),
  };
  switch (simulation) {
    case "log":
      return runChaos(options);
    case "transfers":
      return runTransfersChaos(options);
    case "derived":
      return runDerivedDataChaos(options);
    case "synchronous":
      return runSynchronousChaos(options);
    case "transactions":
      return runTransactionsChaos(options);
    case "catalog":
      return runCatalogChaos(options);
    case "capacity":
      return runCapacityChaos(options);
    case "backups":
      return runBackupsChaos(options);
    case "topology":
      return runTopologyChaos(seed, log);
    case "move":
      return runMoveFault(seed, log);
    case "cache":
      return runCacheChaos(seed);
    case "upgrade":
      return runUpgradeChaos(seed, log);
    case "bootstrap":
      return runBootstrapChaos(seed, log);
  }
}
