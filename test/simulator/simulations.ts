/** All simulations, by the name that `npm run sim` takes. */
import { runCacheChaos } from "./cache/cache-chaos.js";
import type { Fault } from "./faults/faults.js";
import { faultsOf as logFaults, runChaos } from "./log/log-chaos.js";
import { drawPlan, WITHOUT_STORE } from "./plan.js";
import type { SeedOptions, SeedReport } from "./seeds/tally.js";
import { runSystem, type SystemChoice } from "./system-run.js";
import { runBootstrapChaos } from "./topology/bootstrap-chaos.js";
import { runMoveFault } from "./topology/move-faults.js";
import { faultsOf as transferFaults, runTransfersChaos } from "./transfers/transfers-chaos.js";
import type { WorkloadKind } from "./workload.js";
import { backups } from "./workloads/backups/backups.js";
import { balancing } from "./workloads/balancing.js";
import { batches } from "./workloads/batches.js";
import { bulkLoads } from "./workloads/bulk-loads.js";
import { capacity } from "./workloads/capacity.js";
import { catalog } from "./workloads/catalog/catalog.js";
import { exportsAndImports } from "./workloads/exports.js";
import { globalTables } from "./workloads/global/global-tables.js";
import { indexes } from "./workloads/indexes/indexes.js";
import { keys } from "./workloads/keys.js";
import { membership } from "./workloads/membership.js";
import { registers } from "./workloads/registers.js";
import { splits } from "./workloads/splits.js";
import { synchronous } from "./workloads/synchronous.js";
import { transactions } from "./workloads/transactions.js";
import { lostTriggers, triggers } from "./workloads/triggers/triggers.js";
import { upgrade } from "./workloads/upgrade.js";
import { vectors } from "./workloads/vectors/vectors.js";

/** Workloads are checked in this order. */
export const WORKLOADS = [
  membership,
  upgrade,
  splits,
  globalTables,
  registers,
  transactions,
  synchronous,
  vectors,
  capacity,
  catalog,
  exportsAndImports,
  bulkLoads,
  backups,
  indexes,
  keys,
];

interface Entry {
  readonly summary: string;
  /** Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
  readonly run: (options: SeedOptions) => Promise<SeedReport>;
  /** Returns a seed's faults. Only simulations that have this can skip faults, and so shrink a failure. */
  readonly faultsOf?: (options: SeedOptions) => readonly Fault[];
}

/** Returns a simulation of whole nodes. */
function simulation(
  summary: string,
  workloads: readonly WorkloadKind[],
  more: Omit<SystemChoice, "workloads"> = {},
): Entry {
  const choice = { workloads, ...more };
  return {
    summary,
    run: (options) => runSystem(choice, options),
    faultsOf: ({ seed, without }) =>
      drawPlan(seed, choice).faults.filter(({ number }) => without?.has(number) !== true),
  };
}

const aimed = (summary: string, ...workloads: WorkloadKind[]): Entry =>
  simulation(summary, workloads, { hazards: WITHOUT_STORE });

const TABLE = {
  all: simulation("the whole system: each seed picks its workloads, settings and faults", WORKLOADS, {
    count: [2, 4],
  }),
  derived: simulation("global indexes, a stream and expiry", [indexes, keys], {
    hazards: { ...WITHOUT_STORE, unsafeRecovery: 0.3, wrongClocks: 0.1 },
  }),
  synchronous: aimed("index reads right after writes with synchronous indexes", synchronous),
  transactions: aimed("transactions with late and repeated steps", transactions, keys),
  catalog: aimed("a table is deleted and recreated while a node is away", catalog),
  capacity: aimed("throttled writes, lost responses and retries", capacity),
  backups: simulation("backups, point-in-time recovery and restores", [backups], {
    hazards: { unsafeRecovery: 0.25, smallBacklog: 0.25 },
  }),
  topology: simulation("membership changes under crashes and network faults", [membership, registers], {
    hazards: { ...WITHOUT_STORE, damagedDisk: 0.1 },
  }),
  upgrade: aimed("an upgrade is finished while nodes crash, go back to the old build and join", upgrade),
  formats: aimed(
    "rows become compact, and commands shorter after an upgrade, under indexes, transactions and key rotations",
    upgrade,
    transactions,
    indexes,
    keys,
  ),
  splits: simulation(
    "partitions split under one to three other workloads",
    WORKLOADS.filter((one) => one !== vectors && one !== globalTables),
    {
      count: [1, 3],
      always: splits,
      hazards: { unsafeRecovery: 0.25 },
    },
  ),
  balancing: simulation(
    "leaders and replicas follow hot keys, under one or two other workloads",
    [membership, splits, registers, transactions, balancing],
    { count: [1, 2], always: balancing, hazards: WITHOUT_STORE },
  ),
  vectors: aimed("vector searches against an exact search, while partitions split", splits, vectors),
  batches: aimed("repeated batches that share log entries, while partitions split", splits, batches),
  triggers: simulation("triggers whose workers fail, while partitions split", [splits, triggers], {
    hazards: { ...WITHOUT_STORE, unsafeRecovery: 0.25 },
  }),
  lostTriggers: aimed("a cluster with triggers is lost and restored", splits, lostTriggers),
  bulk: aimed("bulk loads into a table that clients use", bulkLoads),
  global: aimed(
    "a global table in two or three clusters, with cuts, wrong clocks and splits",
    splits,
    globalTables,
  ),
  move: {
    summary: "every fault at every step of a move; consecutive seeds go through these cases",
    run: runMoveFault,
  },
  log: {
    summary: "replication under crashes, network faults and disk faults",
    run: runChaos,
    faultsOf: logFaults,
  },
  transfers: {
    summary: "faults aimed at snapshot transfers",
    run: runTransfersChaos,
    faultsOf: transferFaults,
  },
  bootstrap: {
    summary: "bootstrap with nodes that are late, cut off or wiped",
    run: runBootstrapChaos,
  },
  cache: {
    summary: "the row cache under overlapping reads and writes",
    run: ({ seed }) => runCacheChaos(seed),
  },
} satisfies Record<string, Entry>;

export type Simulation = keyof typeof TABLE;
export const SIMULATIONS: Readonly<Record<Simulation, Entry>> = TABLE;
