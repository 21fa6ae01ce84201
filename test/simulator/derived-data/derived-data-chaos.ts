/**
 * A seeded run with the same faults as `chaos.ts`, in which clients write to a table with global indexes, a stream and
 * a TTL attribute. After the faults heal and all changes have propagated, each index must match the table (I9) and the
 * stream must contain every change exactly once (I10).
 */
import { checkIndexProjection } from "../../checkers/index-projection.js";
import { textOfItem, textOfKey } from "../../checkers/item-text.js";
import { LogAgreement } from "../../checkers/log-agreement.js";
import { checkReplicaStates } from "../../checkers/replica-states.js";
import { StreamChain } from "../../checkers/stream-chain.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { nextBetween } from "../../../core/random.js";
import { derivedDataOf } from "../../../database/tables/derived-data.js";
import { describeFault, drawFaults, type Fault } from "../faults/faults.js";
import { Nemesis } from "../faults/nemesis.js";
import type { ReplicaNode } from "../log/replica-node.js";
import { hasConverged, Recovery } from "../recovery.js";
import { replay, stateOn } from "../replayed-state.js";
import type { SeedReport } from "../seeds/tally.js";
import { drawShape } from "../shape.js";
import { Watch } from "../watch.js";
import { World } from "../world/world.js";
import { ActivationCheck } from "./activation-check.js";
import { ChangeFaults } from "./change-faults.js";
import { DatabaseCluster } from "./database-cluster.js";
import { ItemClients } from "./item-clients.js";
import { UnsafeRecoveries } from "./unsafe-recoveries.js";
import { QuietRecovery } from "./quiet-recovery.js";
import { StoredTable } from "./stored-table.js";
import { StreamReader } from "./stream-reader.js";
import { TableOperator } from "./table-operator.js";
import { newTable, SIMULATED_TABLE } from "./simulated-table.js";

export interface DerivedDataOptions {
  readonly seed: number;
  /** Numbers of the faults to skip. */
  readonly without?: ReadonlySet<number>;
  /** Receives a log of the run's events. */
  readonly log?: (line: string) => void;
}

const CHAOS_MS = 10_000;
const CALM_MS = 1_500;
const CLIENTS = 5;
const RECOVERED_SHARE = 0.4;
const RECOVERIES = 2;
/** Fraction of the runs with unsafe recoveries that end with one more recovery in the idle cluster. */
const QUIET_RECOVERY_SHARE = 0.5;
const LAST_WRITE_MS = 30_000;
const HANDED_OVER_MS = 1_000;
const POLL_MS = 25;
const CREATED_MS = 15_000;
/** Long enough for all items with a short TTL to expire. */
const EXPIRED_MS = 14_000;
/** Long enough for all changes to propagate, and for another node to finish the work of a crashed one. */
const ARRIVED_MS = 120_000;

/** Runs one seed. Throws InvariantViolation, or the error from a failed assertion in Covey itself. */
export async function runDerivedDataChaos(options: DerivedDataOptions): Promise<SeedReport> {
  return await new DerivedDataChaos(options).run();
}

class DerivedDataChaos {
  readonly #options: DerivedDataOptions;
  readonly #world: World;
  readonly #agreement = new LogAgreement();
  readonly #cluster: DatabaseCluster;
  readonly #nemesis: Nemesis;
  readonly #clients: ItemClients;
  readonly #chain = new StreamChain();
  readonly #reader: StreamReader;
  readonly #operator: TableOperator;
  /** Injects unsafe recoveries. Set only in some runs, and never in runs with disk corruption. */
  readonly #lostEnds: UnsafeRecoveries | undefined;
  readonly #changeFaults: ChangeFaults;
  readonly #log: (line: string) => void;

  constructor(options: DerivedDataOptions) {
    this.#options = options;
    this.#log = options.log ?? ((): void => undefined);
    const world = new World(options.seed);
    this.#world = world;
    const shape = drawShape(world.stream("shape"));
    this.#log(JSON.stringify(shape));
    const watch = new Watch({
      world,
      agreement: this.#agreement,
      partitionCount: shape.partitionCount,
      onStopped: (node) => this.#nemesis.nodeStopped(node),
      corruptible: shape.corruptible.map((number) => `n${number + 1}`),
    });
    this.#cluster = new DatabaseCluster(world, { ...shape, observer: watch });
    this.#nemesis = new Nemesis(this.#cluster, shape.corruptible, this.#log);
    this.#clients = new ItemClients(this.#cluster);
    this.#reader = new StreamReader(this.#cluster, this.#chain);
    this.#changeFaults = new ChangeFaults(this.#cluster, this.#clients);
    this.#operator = new TableOperator(this.#cluster, this.#changeFaults);
    if (shape.corruptible.length === 0 && world.stream("recoveries").next() < RECOVERED_SHARE) {
      this.#lostEnds = new UnsafeRecoveries({
        cluster: this.#cluster,
        agreement: this.#agreement,
        onRecovered: (partition) => this.#chain.recovered(this.#reader.shardOf(partition)),
      });
    }
  }

  async run(): Promise<SeedReport> {
    const world = this.#world;
    await this.#cluster.start();
    // Wait for the nodes to connect.
    await world.run(world.nowMs + 1_000);
    await world.within(CREATED_MS, this.#createTable());
    await world.within(CREATED_MS, this.#reader.start());
    await world.within(CREATED_MS, this.#clients.putQuietItems(this.#cluster.nodesUp[0]!));
    const activations = new ActivationCheck(this.#cluster);
    this.#clients.start(CLIENTS);
    this.#operator.start();
    for (let i = 0; i < RECOVERIES; i++)
      this.#lostEnds?.start(nextBetween(world.random, 1_000, CHAOS_MS), CHAOS_MS);
    this.#nemesis.start(faultsOf(this.#options), describeFault);
    for (const endMs = world.nowMs + CHAOS_MS; world.nowMs < endMs;) {
      await world.run(Math.min(endMs, world.nowMs + POLL_MS));
      this.#cluster.checkOutboxes();
      activations.check();
    }
    this.#changeFaults.heal();
    this.#nemesis.heal();
    this.#log(`${world.nowMs.toFixed(0)} ms: healed`);
    await world.run(world.nowMs + CALM_MS);
    this.#clients.stop();
    this.#reader.stop();
    this.#operator.stop();
    await new Recovery(this.#cluster, this.#clients).complete();
    // Let due items expire, so that nothing changes afterward.
    await world.run(world.nowMs + EXPIRED_MS);
    await this.#waitUntilIdle();
    await this.#feedLastWrites();
    do {
      await this.#waitUntilIdle();
      await world.within(ARRIVED_MS, this.#reader.readEverything());
    } while (!this.#isAtRest);
    this.#check();
    if (this.#lostEnds !== undefined && world.stream("quiet recovery").next() < QUIET_RECOVERY_SHARE) {
      const rest = (): Promise<void> => this.#waitUntilIdle();
      await new QuietRecovery({
        cluster: this.#cluster,
        clients: this.#clients,
        lostEnds: this.#lostEnds,
        rest,
      }).run();
      this.#checkIndexes();
    }
    const { ok, failed, unknown } = this.#clients.counts;
    return {
      seed: world.seed,
      traceHash: world.traceHash(),
      counts: {
        operations: ok,
        failed,
        unknown,
        "stream records": this.#chain.count,
        "expired items": this.#reader.expiredItems,
        "index changes": this.#operator.changes,
        "indexes built": activations.count,
        "unsafe recoveries": this.#lostEnds?.count ?? 0,
      },
      faults: { ...this.#nemesis.faultCounts },
    };
  }

  async #createTable(): Promise<void> {
    const { tables } = this.#cluster.databaseOf(this.#cluster.nodesUp[0]!);
    await tables.create(newTable());
  }

  /**
   * Checks that the last write to each partition reaches its indexes without a later write to trigger the feed (X7).
   */
  async #feedLastWrites(): Promise<void> {
    const world = this.#world;
    const storedTable = new StoredTable(this.#cluster);
    const random = world.stream("last writes");
    const write = (partition: number): Promise<boolean> =>
      world.within(ARRIVED_MS, this.#clients.probeWrite(random, this.#cluster.nodes[0]!, partition));
    for (const { partition } of this.#cluster.partitions) {
      const before = this.#cluster.leaderOf(partition);
      if (random.next() < 0.5) {
        await write(partition);
        await this.#restartLeader(partition);
      } else {
        // Write under an interim leader and then hand leadership back. The original leader must deliver an index change
        // that it did not propose.
        const other = this.#cluster.partitions[partition]!.replicas.find(({ node }) => node !== before)!;
        await this.#handOver(partition, other.node);
        await write(partition);
        if (before !== undefined) await this.#handOver(partition, before);
      }
      await world.run(world.nowMs + LAST_WRITE_MS, () => !storedTable.isAnythingWaiting);
      if (storedTable.isAnythingWaiting)
        throw new InvariantViolation(
          "X7",
          `the last write to partition ${partition} does not reach its indexes`,
        );
      // This extra write carries the commit index to the other replicas.
      await write(partition);
    }
  }

  async #restartLeader(partition: number): Promise<void> {
    const leader = this.#cluster.leaderOf(partition);
    if (leader === undefined) return;
    leader.crash({ powerCut: false });
    await this.#cluster.startNode(leader);
  }

  async #handOver(partition: number, to: ReplicaNode): Promise<void> {
    this.#cluster.leaderOf(partition)?.driver.replicaOf(partition)!.handOver(to.nodeId);
    await this.#world.run(this.#world.nowMs + HANDED_OVER_MS, () => this.#cluster.leaderOf(partition) === to);
  }

  get #isAtRest(): boolean {
    const isFed = new StoredTable(this.#cluster).waiting().every((count) => count === 0);
    return isFed && this.#operator.isSettled && hasConverged(this.#cluster);
  }

  /** Waits until the cluster is idle. Items still expire occasionally, so it may not stay idle. */
  async #waitUntilIdle(): Promise<void> {
    const deadlineMs = this.#world.nowMs + ARRIVED_MS;
    while (!this.#isAtRest && this.#world.nowMs < deadlineMs) await this.#world.run(this.#world.nowMs + 20);
    if (this.#isAtRest) return;
    const waiting = new StoredTable(this.#cluster).waiting().join(", ");
    throw new InvariantViolation(
      "I14",
      `indexes are not at rest: settled ${this.#operator.isSettled}, waiting changes ${waiting}`,
    );
  }

  #check(): void {
    const storedTable = new StoredTable(this.#cluster);
    for (const { partition, replicas } of this.#cluster.partitions) {
      const states = replicas.map(({ node }) => ({
        nodeId: node.nodeId,
        state: stateOn(node.disk, partition),
      }));
      checkReplicaStates(partition, replay(this.#agreement.entries(partition)), states);
    }
    this.#checkIndexes();
    const items = storedTable.items();
    const texts = new Map(items.map((item) => [textOfKey(item, ["pk"]), textOfItem(item)]));
    this.#chain.check({ items: texts, writes: this.#clients.writes });
  }

  /** Checks that the global indexes and the TTL index match the items (I9). */
  #checkIndexes(): void {
    const storedTable = new StoredTable(this.#cluster);
    const items = storedTable.items();
    const { table } = this.#cluster.databaseOf(this.#cluster.nodes[0]!).tables.described(SIMULATED_TABLE);
    const rows = storedTable.indexRows();
    for (const { id, name, partition, sort, projection, included } of derivedDataOf(table).globalIndexes) {
      const projects = projection === "ALL" ? projection : included;
      const index = { name, tableKeys: ["pk"], keys: [...partition, ...sort], projects } as const;
      const stats = storedTable.stats(table.id, id);
      checkIndexProjection(index, items, { rows: rows.get(id) ?? [], ...(stats && { stats }) });
      rows.delete(id);
    }
    for (const [id, left] of rows) {
      const index = {
        name: `index ${id}, which was deleted,`,
        tableKeys: ["pk"],
        keys: [],
        projects: "ALL",
      } as const;
      checkIndexProjection(index, [], { rows: left });
    }
    const { id, attribute } = derivedDataOf(table).expiry!;
    const { found, expected } = storedTable.expiries(id, attribute);
    if (found.join() !== expected.join())
      throw new InvariantViolation(
        "I9",
        `expiries are ${found.join()}, and the items give ${expected.join()}`,
      );
  }
}

/**
 * Returns a run's faults, minus the skipped ones. Clock jumps always hit the same node, because with three nodes, two
 * wrong clocks would form a majority.
 */
export function faultsOf({ seed, without }: DerivedDataOptions): Fault[] {
  const world = new World(seed);
  const { nodeCount, corruptible } = drawShape(world.stream("shape"));
  const flipsBits = corruptible.length > 0;
  const faults = drawFaults(world.stream("faults"), { nodeCount, chaosMs: CHAOS_MS, flipsBits });
  const wrong = seed % nodeCount;
  return faults
    .filter(({ number }) => without?.has(number) !== true)
    .map((fault) =>
      fault.kind === "clockJump"
        ? { ...fault, nodes: [wrong, ...fault.nodes.filter((node) => node !== wrong)] }
        : fault,
    );
}
