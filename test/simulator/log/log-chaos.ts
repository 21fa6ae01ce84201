/**
 * One seeded run in two phases. First, clients send requests while faults are injected. Then all faults heal, the
 * cluster must converge, and the history is checked. The seed determines everything, and individual faults can be
 * skipped.
 */
import { CLUSTER_VERSION_0_2 } from "../../../core/version.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { MonotonicReads } from "../../checkers/monotonic-reads.js";
import { InvariantViolation } from "../../checkers/violation.js";
import type { PartitionMachine } from "../../../replication/machine.js";
import { ReplicaCluster } from "./replica-cluster.js";
import { describeFault, drawFaults, type Fault } from "../faults/faults.js";
import { checkRun, type Findings } from "./final-checks.js";
import { History } from "../history.js";
import { Nemesis } from "../faults/nemesis.js";
import { Recovery } from "../recovery.js";
import type { SeedOptions, SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { VoteWatch } from "./vote-watch.js";
import { RegisterClients } from "./register-clients.js";
import { World } from "../world/world.js";

export interface ChaosOptions extends SeedOptions {
  readonly machine?: () => PartitionMachine;
}

const CHAOS_MS = 12_000;
const CALM_MS = 1_500;
const CLIENTS = 6;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runChaos(options: ChaosOptions): Promise<SeedReport> {
  const world = new World(options.seed);
  const log = options.log ?? ((): void => undefined);
  const shape = drawShape(world.stream("shape"));
  const { partitionCount } = shape;
  log(JSON.stringify(shape));

  const agreement = new LogAgreement();
  const corruptible = shape.corruptible.map((number) => `n${number + 1}`);
  const watch = new VoteWatch({
    world,
    agreement,
    partitionCount,
    onStopped: (node) => nemesis.nodeStopped(node),
    onTransferBegun: (node) => nemesis.transferBegun(node),
    corruptible,
  });
  const machine = options.machine === undefined ? {} : { machine: options.machine };
  // Before an upgrade is finished, all strong reads take the path that is otherwise only for failed barriers.
  const version = options.seed % 4 === 0 ? { clusterVersion: CLUSTER_VERSION_0_2 } : {};
  const cluster = new ReplicaCluster(world, { ...shape, ...machine, ...version, observer: watch });
  cluster.network.intercept = ({ from, message }) => {
    watch.sent(
      cluster.nodes.find(({ name }) => name === from)!,
      message,
    );
    return false;
  };
  const history = new History();
  const workload = new RegisterClients({ cluster, history, monotonic: new MonotonicReads() });
  const nemesis = new Nemesis(cluster, shape.corruptible, log);

  await cluster.start();
  workload.start(CLIENTS);
  nemesis.start(faultsOf(options), describeFault);
  await world.run(world.nowMs + CHAOS_MS);
  nemesis.heal();
  log(`${world.nowMs.toFixed(0)} ms: healed`);
  // Keep the clients running for a while, to expose any damage that the faults left behind.
  await world.run(world.nowMs + CALM_MS);
  workload.stop();
  await new Recovery(cluster, workload).complete();
  const findings = checkRun(cluster, history, agreement);
  const faultCount = Object.values(nemesis.faultCounts).reduce((sum, count) => sum + count, 0);
  if (options.without === undefined && faultCount === 0)
    throw new InvariantViolation("usefulness", "no fault had an effect");
  return {
    seed: options.seed,
    traceHash: world.traceHash(),
    counts: countsOf(cluster, history, { ...findings, transfers: watch.transfers }),
    faults: { ...nemesis.faultCounts },
  };
}

/** Collects the counts for a run's report. */
export function countsOf(
  cluster: ReplicaCluster,
  history: History,
  { entries, undecided, transfers }: Findings & { readonly transfers: number },
): Record<string, number> {
  const { network, nodesUp, integrity } = cluster;
  for (const node of nodesUp) cluster.exiting(node);
  const { ok, failed, unknown, repeated } = history.counts;
  const delivered = (kind: string): number => network.delivered[kind] ?? 0;
  return {
    operations: ok,
    failed,
    unknown,
    repeated,
    "log entries": entries,
    "ballots asked for": delivered("prepare"),
    "logs fetched": delivered("fetched"),
    "hand-overs": delivered("takeOver"),
    "catch-ups": delivered("caughtUp"),
    transfers,
    "stand-ins asked": delivered("hintRequest"),
    "stand-ins' offers": delivered("hintOffer"),
    "barrier reads": nodesUp.reduce((sum, { driver }) => sum + driver.barrierReads.passed, 0),
    "barriers failed": nodesUp.reduce((sum, { driver }) => sum + driver.barrierReads.failed, 0),
    "quorum reads": nodesUp.reduce((sum, { driver }) => sum + driver.quorumReads.replied, 0),
    scrubs: integrity.scrubs,
    "scrubs given up": integrity.scrubsGivenUp,
    "rows healed": integrity.rowsHealed,
    quarantines: integrity.quarantines,
    "messages lost": network.dropped,
    "histories undecided": undecided,
  };
}

/** Returns a run's faults, minus the skipped ones. */
export function faultsOf({ seed, without }: SeedOptions): Fault[] {
  const world = new World(seed);
  const { nodeCount, corruptible } = drawShape(world.stream("shape"));
  const flipsBits = corruptible.length > 0;
  const faults = drawFaults(world.stream("faults"), { nodeCount, chaosMs: CHAOS_MS, flipsBits });
  // Few strong reads overlap, so a short fault would rarely meet two of them.
  if (seed % 4 === 1)
    faults.unshift({
      number: 0,
      kind: "slowBarriers",
      atMs: 0,
      durationMs: CHAOS_MS,
      nodes: [0],
      strength: 0,
    });
  return faults.filter(({ number }) => without?.has(number) !== true);
}
