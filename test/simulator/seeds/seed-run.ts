/** Runs one seed of one of the simulations and tells how it ended as plain data, which threads and processes can pass on. */
import { InvariantViolation } from "../../checkers/violation.js";
import { runAttachmentsChaos } from "../attachments/attachments-chaos.js";
import { runCacheChaos } from "../cache/cache-chaos.js";
import { runCatalogChaos } from "../catalog/catalog-chaos.js";
import { runChaos } from "../chaos.js";
import { runFoundingChaos } from "../topology/founding-chaos.js";
import { runMoveFault } from "../topology/move-faults.js";
import { runTopologyChaos } from "../topology/topology-chaos.js";
import { runTransactionsChaos } from "../transactions/transactions-chaos.js";
import { runTransfersChaos } from "../transfers/transfers-chaos.js";
import type { SeedReport } from "./tally.js";

/** `log`: chaos.ts. `transfers`: transfers-chaos.ts. `attachments`: attachments-chaos.ts. `transactions`: transactions-chaos.ts. `topology`: topology-chaos.ts. `move`: move-faults.ts. `founding`: founding-chaos.ts. `cache`: cache-chaos.ts. `catalog`: catalog-chaos.ts. */
export type Simulation =
  | "log"
  | "transfers"
  | "attachments"
  | "transactions"
  | "topology"
  | "move"
  | "founding"
  | "cache"
  | "catalog";

export interface SeedTask {
  readonly simulation: Simulation;
  readonly seed: number;
  /** Numbers of faults that are left out; only of `log`, `transfers`, `attachments`, `transactions` and `catalog`. */
  readonly without: readonly number[];
}

export interface SeedFailure {
  /** The checker that found it; `assertion` when the product itself did. */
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
    case "attachments":
      return runAttachmentsChaos(options);
    case "transactions":
      return runTransactionsChaos(options);
    case "catalog":
      return runCatalogChaos(options);
    case "topology":
      return runTopologyChaos(seed, log);
    case "move":
      return runMoveFault(seed, log);
    case "cache":
      return runCacheChaos(seed);
    case "founding":
      return runFoundingChaos(seed, log);
  }
}
