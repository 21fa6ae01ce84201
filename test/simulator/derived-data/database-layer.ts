/**
 * The layers that a simulated node runs on top of replication: the database, including indexes, streams and expiry.
 * Each restart creates a new instance.
 */
import type { Background } from "../../../core/background.js";
import type { ClusterSecrets } from "../../../access/secret/cluster-secrets.js";
import { CoveyError } from "../../../core/errors.js";
import type { PartitionId } from "../../../core/ids.js";
import { nextInteger, SeededRandom, type Random } from "../../../core/random.js";
import type { BackupDependencies } from "../../../database/backup/backup-services.js";
import { createDatabase, type DatabaseWithJobs } from "../../../database/create-database.js";
import type { FeedCommand } from "../../../database/commands/feed-command.js";
import type { FeedDriver } from "../../../database/jobs/feed/feed-driver.js";
import type { KeyRotation } from "../../../database/jobs/key-rotation.js";
import { createMachine } from "../../../database/machine.js";
import { ChangeRows } from "../../../database/replica/change-rows.js";
import { TableCatalog } from "../../../database/tables/table-catalog.js";
import type { PartitionMachine } from "../../../replication/machine.js";
import type { Partitions } from "../../../replication/partitions.js";
import type { ReplicationDriver } from "../../../replication/replication-driver.js";
import { SystemGroupFollower } from "../../../replication/system-group/follower.js";
import type { OnApplied } from "../../../replication/partition/applied-state.js";
import type { Transport } from "../../../replication/transport.js";
import type { RowCache } from "../../../storage/cache/row-cache.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { NO_LOG } from "../../support/no-log.js";
import { seededKeys } from "../../support/seeded-keys.js";
import type { NodeLayer } from "../log/replica-cluster.js";
import { LateCopies } from "./late-copies.js";
import { SIMULATED_TABLE } from "./simulated-table.js";
import type { SimulatedClock } from "../world/clock.js";
import { backupDependencies } from "../../support/backup-dependencies.js";

/**
 * Interval between scans for expired items. It is shorter than on a real node, so that items expire while faults are
 * active.
 */
const EXPIRE_MS = 1_000;
const TAKE_OVER_MS = 700;
const ROTATE_WITHIN_MS = 8_000;
const TAKEN_OVER = 0.3;
/**
 * Probability that a node, on startup, is configured to split every batch of index changes (X4) and every decided
 * transaction (T17) into the smallest possible pieces.
 */
const SPLITTING = 0.4;

export interface DatabaseLayerOptions {
  readonly clock: SimulatedClock;
  readonly random: Random;
  readonly nodeId: string;
  readonly startId: string;
  readonly transport: Transport;
  readonly others: () => readonly string[];
  /** Undefined if tables are not encrypted. */
  readonly secrets: ClusterSecrets | undefined;
  /** Without an object store in it, the cluster has no backups. */
  readonly backup?: Partial<BackupDependencies> | undefined;
  readonly rotatesKeys: boolean;
  /** The other nodes that are currently reachable. */
  readonly peers: () => readonly string[];
  /** Epoch of the last unsafe recovery, or 0 if there has been none. */
  readonly background: Background;
  readonly lastRecovery: () => number;
  readonly catalogLagMs: number;
  /** Factor by which the outbox limit is smaller than on a real node. */
  readonly outboxScale: number;
  /** Called for every batch of index changes that this node sends to a target partition. */
  readonly onFeed: (target: PartitionId, run: FeedCommand) => void;
  /** Injects extra faults between the database and the partitions. */
  readonly disturb?: ((partitions: Partitions, clock: SimulatedClock) => Partitions) | undefined;
  readonly fail: (error: unknown) => void;
}

export interface RunningDatabase {
  readonly database: DatabaseWithJobs;
  readonly tables: TableCatalog;
  readonly feed: FeedDriver;
}

export class DatabaseLayer implements NodeLayer {
  readonly machine: PartitionMachine;
  readonly #options: DatabaseLayerOptions;
  #systemGroup: SystemGroupFollower | undefined;
  #running: RunningDatabase | undefined;
  #replication: ReplicationDriver | undefined;
  readonly #changeRows = new ChangeRows(() => this.#replication!.clusterMs());
  #lateUntilMs = 0;
  readonly #lateChanges: (() => void)[] = [];
  readonly #splits: boolean;

  constructor(options: DatabaseLayerOptions) {
    this.#options = options;
    this.#splits = options.random.next() < SPLITTING;
    this.machine = createMachine({
      clock: options.clock,
      changeRows: this.#changeRows,
      ...(this.#splits && { finishBytesMax: 1 }),
      tables: {
        byId: (id) => this.#running!.tables.byId(id),
        hasIssued: (id) => this.#running!.tables.hasIssued(id),
      },
      outboxes: {
        fullness: (itemToken, rowToken) =>
          options.outboxScale * this.#running!.feed.fullness(itemToken, rowToken),
        delivery: (itemKeys) => this.#running!.feed.delivery(itemKeys),
      },
    });
  }

  /** Undefined until the node has read its disk. */
  get running(): RunningDatabase | undefined {
    return this.#running;
  }

  /** Delays catalog updates on some nodes. */
  readonly onSystemApplied: OnApplied = (index, effects) => {
    const { clock, catalogLagMs } = this.#options;
    const lagMs = Math.max(catalogLagMs, this.#lateUntilMs - clock.monotonicMs());
    // Queue the changes so that the follower receives them in log order, even if the timers fire out of order.
    this.#lateChanges.push(() => this.#systemGroup?.applied(index, effects));
    clock.after(lagMs, () => this.#lateChanges.shift()!());
  };

  learnLate(lateMs: number): void {
    this.#lateUntilMs = this.#options.clock.monotonicMs() + lateMs;
  }

  readonly onOutbox: FeedDriver["notice"] = (partition, added) =>
    this.#running?.feed.notice(partition, added);

  readonly onControl = (from: string, bytes: Uint8Array): void =>
    this.#running?.database.grants.receive(from, bytes);

  async start(replication: ReplicationDriver, cache: RowCache): Promise<void> {
    const { clock, random, nodeId, peers, lastRecovery, onFeed, fail } = this.#options;
    this.#replication = replication;
    this.#systemGroup = new SystemGroupFollower({ replication, clock, peers, fail });
    await this.#systemGroup.start();
    const { secrets } = this.#options;
    const tables = new TableCatalog(
      this.#systemGroup,
      lastRecovery,
      secrets && { secrets, notes: cache, newKey: seededKeys(random) },
    );
    const disturbed = this.#options.disturb?.(replication, clock) ?? replication;
    const partitions = new LateCopies({ partitions: disturbed, clock, random, onFeed, fail });
    const membersBehind = (version: number): string[] =>
      this.#options.others().filter((id) => replication.appliedBy(id, replication.systemPartition) < version);
    const database = createDatabase({
      backup: backupDependencies(this.#systemGroup, {
        secrets,
        ...this.#options.backup,
        changeRows: this.#changeRows,
      }),
      partitions,
      local: replication,
      tables,
      ...(this.#splits && { commandBytesMax: 1 }),
      // Every node claims to be the first replica, which tests that tasks are safe to run twice.
      isFirstReplica: () => true,
      keys: { secrets, membersBehind },
      logger: NO_LOG,
      lastRecovery,
      clock,
      background: this.#options.background,
      random: new SeededRandom(nextInteger(random, 2 ** 32)),
      newUuid: () => `uuid-${nextInteger(random, 2 ** 32)}`,
      // Uses the startup time as the boot count, so that it can repeat or decrease (R38).
      coordinator: { nodeId, startId: this.#options.startId, bootCount: Math.floor(clock.monotonicMs()) },
      isLinked: (id) => peers().includes(id),
      capacityPeers: {
        transport: this.#options.transport,
        keeperOf: () => [nodeId, ...peers()].sort().at(-1),
        nodeCount: () => 1 + this.#options.others().length,
      },
      config: { enforceProvisioned: true },
    });
    const { jobs } = database;
    this.#running = { database, tables, feed: jobs.feed };
    database.start();
    // Randomly take over the table's pending work, even if another node is still doing it. The same overlap can occur
    // in a real cluster, where a node takes over after 30 seconds.
    clock.every(TAKE_OVER_MS, () => {
      const table = tables.byName(SIMULATED_TABLE)?.table;
      if (table !== undefined && random.next() < TAKEN_OVER) tables.onOwnChange?.(table);
    });
    clock.every(EXPIRE_MS, () => void jobs.runnerOf(jobs.expirer).poll().catch(fail));
    if (secrets !== undefined && this.#options.rotatesKeys)
      clock.after(
        nextInteger(random, ROTATE_WITHIN_MS),
        () => void this.#rotate(jobs.keyRotation, tables).catch(fail),
      );
  }

  /**
   * Rotates keys once per node start, independently of other nodes. Nodes with a lagging catalog will see rows before
   * they have the key (E8).
   */
  async #rotate(rotation: KeyRotation, tables: TableCatalog): Promise<void> {
    for (const { name } of tables.all()) {
      try {
        await rotation.rotate(name);
        const { unreadable } = await rotation.reseal(name, undefined, Infinity);
        if (unreadable > 0)
          throw new InvariantViolation("E7", `${unreadable} rows of ${name} cannot be decrypted`);
      } catch (error) {
        if (!(error instanceof CoveyError)) throw error;
      }
    }
  }
}
