/**
 * A seeded run in which clients run transactions under the faults of `chaos.ts` plus a few more. The history must be
 * strictly serializable, and no item may stay locked.
 */
import { nextInteger } from "../../../core/random.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { TransactionClients } from "../../support/transaction-clients.js";
import { faultsOf, type DerivedDataOptions } from "../derived-data/derived-data-chaos.js";
import { DatabaseCluster } from "../derived-data/database-cluster.js";
import { ItemClients } from "../derived-data/item-clients.js";
import { newTable, SIMULATED_TABLE } from "../derived-data/simulated-table.js";
import { describeFault } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import { Recovery, type Clients } from "../recovery.js";
import type { SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { Watch } from "../watch.js";
import { World } from "../world/world.js";
import { checkLocksOfDeadCoordinator, checkTokenMisuse, lockCount } from "./post-fault-checks.js";
import { Coordinators } from "./coordinators.js";
import { SlowSteps } from "./slow-steps.js";

/**
 * Duration of the initial phase, in which the only faults come from `SlowSteps`. Far more transactions conflict in this
 * phase than while nodes are failing.
 */
const RACES_MS = 3_000;
const CHAOS_MS = 10_000;
const CALM_MS = 1_500;
const CLIENTS = 6;
/** One partition that decides a transaction's outcome, plus two other participants. */
const PARTITIONS = 3;
const FORGET_MS = 250;
const CREATED_MS = 15_000;
const READ_MS = 60_000;
/** Deadline for releasing all locks after the last client has finished. */
const FREE_MS = 10_000;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runTransactionsChaos(options: DerivedDataOptions): Promise<SeedReport> {
  const log = options.log ?? ((): void => undefined);
  const world = new World(options.seed);
  const shape = { ...drawShape(world.stream("shape")), partitionCount: PARTITIONS };
  log(JSON.stringify(shape));
  const watch = new Watch({
    world,
    agreement: new LogAgreement(),
    partitionCount: shape.partitionCount,
    onStopped: (node) => nemesis.nodeStopped(node),
    corruptible: shape.corruptible.map((number) => `n${number + 1}`),
  });
  const slowSteps = new SlowSteps(world);
  const cluster = new DatabaseCluster(world, {
    ...shape,
    observer: watch,
    disturb: (partitions, clock) => slowSteps.around(partitions, clock),
  });
  const nemesis = new Nemesis(cluster, shape.corruptible, log);
  const coordinators = new Coordinators(cluster);
  const random = world.stream("transactions");
  const forgetsEarly = random.next() < 0.5;
  const transactions = new TransactionClients({
    table: SIMULATED_TABLE,
    itemCount: 2 + nextInteger(random, 3) ** 2,
    pauseMsMax: 100,
    send: (call, ofClient) => coordinators.send(call, ofClient),
    sleep: (ms) => world.sleep(ms),
    onTokenDone: (token) => coordinators.tokenDone(token),
  });
  const others = new ItemClients(cluster);
  const clients: Clients = {
    get active() {
      return transactions.active + coordinators.running;
    },
    probeWrite: (random, node, partition) => others.probeWrite(random, node, partition),
    probeRead: (node, partition) => others.probeRead(node, partition),
    readEverything: () => Promise.resolve(),
  };

  await cluster.start();
  // Wait for the nodes to connect.
  await world.run(world.nowMs + 1_000);
  await world.within(CREATED_MS, cluster.databaseOf(cluster.nodesUp[0]!).tables.create(newTable()));
  for (let i = 0; i < CLIENTS; i++)
    transactions.run(world.stream(`client ${i}`)).catch((error: unknown) => world.fail(error));
  const runFor = async (durationMs: number): Promise<void> => {
    for (let ms = 0; ms < durationMs; ms += FORGET_MS) {
      await world.run(world.nowMs + FORGET_MS);
      if (forgetsEarly) coordinators.forgetEarly();
    }
  };
  await runFor(RACES_MS);
  nemesis.start(faultsOf(options), describeFault);
  await runFor(CHAOS_MS);
  nemesis.heal();
  slowSteps.heal();
  log(`${world.nowMs.toFixed(0)} ms: healed`);
  await world.run(world.nowMs + CALM_MS);
  transactions.stop();
  await new Recovery(cluster, clients).complete();
  await world.run(world.nowMs + FREE_MS, () => lockCount(cluster) === 0);
  if (lockCount(cluster) > 0) throw new InvariantViolation("T8", "items stay locked");
  await world.within(READ_MS, transactions.check(random));
  let lockedMs = 0;
  // Skip these checks if disks may be corrupt. They need a majority, which a partition could lose if a flipped bit were
  // detected now.
  if (shape.corruptible.length === 0) {
    await checkTokenMisuse(cluster, coordinators);
    lockedMs = await checkLocksOfDeadCoordinator(cluster, coordinators);
    log(`locks outlived their coordinator by ${lockedMs} ms`);
  }
  const { ok, ...counts } = transactions.counts;
  return {
    seed: world.seed,
    traceHash: world.traceHash(),
    counts: { operations: ok, ...counts, "coordinators killed with locks": Math.sign(lockedMs) },
    faults: { ...nemesis.faultCounts },
  };
}
