/**
 * A variant of `../chaos.ts` in which a transfer is almost always in progress (R16, R18, R38). In `chaos.ts`, transfers
 * take milliseconds and randomly timed faults rarely hit one. Here, the transfer's own messages trigger the faults.
 */
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { MonotonicReads } from "../../checkers/monotonic-reads.js";
import { countsOf } from "../log/log-chaos.js";
import { ReplicaCluster } from "../log/replica-cluster.js";
import { describeFault, type Fault, type FaultKind } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import { checkRun } from "../log/final-checks.js";
import { History } from "../history.js";
import { Recovery } from "../recovery.js";
import type { SeedOptions, SeedReport } from "../seeds/tally.js";
import { drawShape, type Shape } from "../shape.js";
import { RegisterClients } from "../log/register-clients.js";
import { World } from "../world/world.js";
import { CopyWatch } from "./copy-watch.js";
import { FollowerReads } from "./follower-reads.js";
import { LateMessages } from "./late-messages.js";
import { Learner } from "./learner.js";
import { PARTITION, RunContext, FAULT_MS_MAX } from "./run-context.js";
import { TransferFaults } from "./transfer-faults.js";

const CHAOS_MS = 40_000;
const CLIENTS = 2;
/** Number of voters. The cluster has one more node, which is the learner. */
const VOTERS = 3;
const FAULTS: readonly FaultKind[] = ["crash", "powerCut", "isolate", "cutPair", "badNetwork", "blackout"];
const LOSSES: readonly FaultKind[] = ["lostStore", "lostStore", "olderStore", "olderDirectory"];

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runTransfersChaos(options: SeedOptions): Promise<SeedReport> {
  const { seed, log = (): void => undefined } = options;
  const world = new World(seed);
  const shape = shapeOf(world.stream("shape"));
  log(JSON.stringify(shape));
  const agreement = new LogAgreement();
  const watch = new CopyWatch(world, agreement, (node) => nemesis.nodeStopped(node));
  const cluster = new ReplicaCluster(world, { ...shape, observer: watch });
  const history = new History();
  const workload = new RegisterClients({ cluster, history, monotonic: new MonotonicReads() });
  const nemesis = new Nemesis(cluster, shape.corruptible, log);
  const context = new RunContext(cluster, log);
  const learner = new Learner(context, cluster.nodes[VOTERS]!);
  const faults = new TransferFaults({ context, nemesis, learner, corruptible: shape.corruptible });
  const lateMessages = new LateMessages(context);
  const followerReads = new FollowerReads(context);

  await cluster.start();
  cluster.network.intercept = (envelope) => {
    const { message } = envelope;
    if (context.isOver || ("partition" in message && message.partition !== PARTITION)) return false;
    const isHeld = lateMessages.sent(envelope);
    return faults.sent(envelope) || isHeld;
  };
  workload.start(CLIENTS);
  nemesis.start(faultsOf(options), describeFault);
  for (const part of [learner, faults, followerReads]) part.start();
  await world.run(world.nowMs + CHAOS_MS);

  context.isOver = true;
  nemesis.heal();
  learner.leave();
  workload.stop();
  log(`${world.nowMs.toFixed(0)} ms: healed`);
  await world.run(world.nowMs + FAULT_MS_MAX);
  await new Recovery(cluster, workload).complete();
  const findings = checkRun(cluster, history, agreement);
  const counts = {
    ...countsOf(cluster, history, { ...findings, transfers: watch.transfers }),
    chunks: cluster.network.delivered["transferChunk"] ?? 0,
    "follower reads": followerReads.checked,
  };
  return {
    seed,
    traceHash: world.traceHash(),
    counts,
    faults: { ...nemesis.faultCounts, ...context.faultCounts },
  };
}

/**
 * Generates a cluster configuration that forces transfers, using either a short log or one bad disk. Using both could
 * leave the partition without a majority.
 */
function shapeOf(random: Random): Shape {
  // Transfers do not run in the scheduler's steps.
  const { settings, ...shape } = drawShape(random, false);
  const hasBadDisk = random.next() < 0.6;
  return {
    ...shape,
    nodeCount: VOTERS + 1,
    replicationFactor: VOTERS,
    partitionCount: 1,
    // Usually give the bad disk to the preferred leader, because that node campaigns every time it comes back.
    corruptible: hasBadDisk ? [random.next() < 0.6 ? 0 : 1] : [],
    settings: {
      ...settings,
      hintBytesMax: hasBadDisk ? 64_000_000 : 2_000,
      chunkBytesMax: random.next() < 0.5 ? 60 : 400,
      requestTimeoutMs: 1_000,
      handOverAfterMs: 1_500,
      // Operations never expire, so every transfer must carry all of them.
      operationWindowMs: 600_000,
      operationCountMax: 1_000_000,
    },
    backgroundPercent: random.next() < 0.5 ? 20 : undefined,
  };
}

/** Returns the faults scheduled at fixed times, minus the skipped ones. */
export function faultsOf({ seed, without }: SeedOptions): Fault[] {
  const world = new World(seed);
  const kinds = shapeOf(world.stream("shape")).corruptible.length > 0 ? [...FAULTS, ...LOSSES] : FAULTS;
  const random = world.stream("faults");
  const faults: Fault[] = [];
  for (let atMs = 2_000; atMs < CHAOS_MS - 2_000; atMs += 1_000 + nextInteger(random, 6_000)) {
    faults.push({
      number: faults.length + 1,
      kind: kinds[nextInteger(random, kinds.length)]!,
      atMs,
      durationMs: Math.round(nextBetween(random, 50, 2_500)),
      nodes: [...shuffle(random, [...Array(VOTERS).keys()]), VOTERS],
      strength: random.next(),
    });
  }
  return faults.filter(({ number }) => without?.has(number) !== true);
}
