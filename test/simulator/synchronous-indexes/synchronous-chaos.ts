/**
 * A seeded run with the faults of `chaos.ts`, in which clients write to a table with synchronous indexes and read those
 * indexes right afterward (X17 to X20). In addition, index changes are delayed, leaders change often, and two indexes
 * are backfilled.
 */
import { nextBetween, nextInteger } from "../../../core/random.js";
import { decodeCommand } from "../../../database/commands/write-command.js";
import { INDEXES_TAG } from "../../../database/tables/indexes-tag.js";
import type { TableProperties } from "../../../database/tables/table-definition.js";
import type { Partitions } from "../../../replication/partitions.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { ChangeFaults } from "../derived-data/change-faults.js";
import { DatabaseCluster } from "../derived-data/database-cluster.js";
import { faultsOf, type DerivedDataOptions } from "../derived-data/derived-data-chaos.js";
import { ItemClients } from "../derived-data/item-clients.js";
import { newTable } from "../derived-data/simulated-table.js";
import { TableOperator } from "../derived-data/table-operator.js";
import { describeFault } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import { Recovery, type Clients } from "../recovery.js";
import type { SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { Watch } from "../watch.js";
import type { SimulatedClock } from "../world/clock.js";
import { World } from "../world/world.js";
import { IndexClients } from "./index-clients.js";

/** Duration of the initial phase, which has only delays and leader changes, so that most writes are confirmed. */
const RACES_MS = 2_000;
const CHAOS_MS = 10_000;
const CALM_MS = 1_500;
const CREATED_MS = 15_000;
const READ_MS = 120_000;
const CLIENTS = 6;
/** Enough for an item, its old index row and its new one to be in different partitions. */
const PARTITIONS = 3;
const HAND_OVER_MS = 200;
const DELAYED_SHARE = 0.3;
const DELAY_MS = 150;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runSynchronousChaos(options: DerivedDataOptions): Promise<SeedReport> {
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
  const random = world.stream("synchronous indexes");
  const disturb = (partitions: Partitions, clock: SimulatedClock): Partitions => ({
    partitionCount: partitions.partitionCount,
    read: (...request) => partitions.read(...request),
    write: async (partition, command, writeOptions) => {
      if (decodeCommand(command).kind === "feed" && random.next() < DELAYED_SHARE)
        await new Promise<void>((resolve) => clock.after(nextBetween(random, 0, DELAY_MS), resolve));
      return await partitions.write(partition, command, writeOptions);
    },
  });
  const cluster = new DatabaseCluster(world, { ...shape, observer: watch, disturb });
  const nemesis = new Nemesis(cluster, shape.corruptible, log);
  const writers = new IndexClients(cluster);
  const others = new ItemClients(cluster);
  const changeFaults = new ChangeFaults(cluster, others);
  // An index that is being deleted stops following its table while some nodes still serve it.
  const operator = new TableOperator(cluster, changeFaults, { keepsIndexes: true });
  const clients: Clients = {
    get active() {
      return writers.active;
    },
    probeWrite: (random, node, partition) => others.probeWrite(random, node, partition),
    probeRead: (node, partition) => others.probeRead(node, partition),
    readEverything: () => Promise.resolve(),
  };
  const runFor = async (durationMs: number): Promise<void> => {
    for (let ms = 0; ms < durationMs; ms += HAND_OVER_MS) {
      await world.run(world.nowMs + HAND_OVER_MS);
      const { partition, replicas } = cluster.partitions[nextInteger(random, PARTITIONS)]!;
      const next = replicas[nextInteger(random, Math.max(1, replicas.length))]?.node;
      if (next !== undefined) cluster.leaderOf(partition)?.driver.replicaOf(partition)!.handOver(next.nodeId);
    }
  };

  await cluster.start();
  // Wait for the nodes to connect.
  await world.run(world.nowMs + 1_000);
  await world.within(CREATED_MS, cluster.databaseOf(cluster.nodesUp[0]!).tables.create(taggedTable()));
  writers.start(CLIENTS);
  world.after(nextBetween(random, 0, CHAOS_MS / 2), () => operator.start());
  await runFor(RACES_MS);
  nemesis.start(faultsOf(options), describeFault);
  await runFor(CHAOS_MS);
  changeFaults.heal();
  nemesis.heal();
  log(`${world.nowMs.toFixed(0)} ms: healed`);
  await world.run(world.nowMs + CALM_MS);
  writers.stop();
  operator.stop();
  await new Recovery(cluster, clients).complete();
  await world.within(READ_MS, writers.checkFailedWrites(random));
  return {
    seed: world.seed,
    traceHash: world.traceHash(),
    counts: { ...writers.counts, "index changes": operator.changes },
    faults: { ...nemesis.faultCounts },
  };
}

/** Returns the simulated table with the tag and only its first index. */
function taggedTable(): TableProperties {
  const table = newTable();
  const derived = table.derived!;
  return {
    ...table,
    derived: { ...derived, globalIndexes: derived.globalIndexes.slice(0, 1) },
    tags: [{ Key: INDEXES_TAG, Value: "synchronous" }],
  };
}
