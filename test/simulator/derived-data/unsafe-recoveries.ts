/**
 * Simulates unsafe recoveries (R33), in which a partition permanently loses its majority and continues from a replica
 * that lacks the latest entries. Every replica is rolled back to a recent snapshot of one of them, under a new epoch.
 */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { LogAgreement } from "../../checkers/log-agreement.js";
import type { Row } from "../../../storage/store.js";
import type { DatabaseCluster } from "./database-cluster.js";

const LOST_MS = [20, 1_500] as const;
const AWAY_MS = 100;
const RETRY_MS = 50;
const WHOLE_FAMILY = { gte: Uint8Array.of(0), lt: Uint8Array.of(0xff), limit: Infinity };

export interface Survivor {
  readonly epoch: number;
  readonly rows: readonly Row[];
  /** The survivor's last log index. All of its entries are applied. */
  readonly index: number;
}

export class UnsafeRecoveries {
  readonly #cluster: DatabaseCluster;
  readonly #agreement: LogAgreement;
  readonly #onRecovered: (partition: number) => void;
  readonly #random: Random;
  count = 0;

  constructor(options: {
    readonly cluster: DatabaseCluster;
    readonly agreement: LogAgreement;
    readonly onRecovered: (partition: number) => void;
  }) {
    this.#cluster = options.cluster;
    this.#agreement = options.agreement;
    this.#onRecovered = options.onRecovered;
    this.#random = options.cluster.world.stream("lost ends");
  }

  /** Schedules an unsafe recovery of a random partition between `atMs` and `endMs` from now. */
  start(atMs: number, endMs: number): void {
    const { world, options } = this.#cluster;
    const partition = nextInteger(this.#random, options.partitionCount);
    const lostMs = nextBetween(this.#random, ...LOST_MS);
    const deadlineMs = world.nowMs + endMs;
    const check = (): void => {
      if (world.nowMs + lostMs >= deadlineMs) return;
      const survivor = this.survivorOf(partition);
      if (survivor === undefined) world.after(RETRY_MS, check);
      else world.after(lostMs, () => this.recover(partition, survivor));
    };
    world.after(atMs, check);
  }

  /** Snapshots a random replica. Returns undefined if that replica has not applied its whole log. */
  survivorOf(partition: number): Survivor | undefined {
    const { replicas } = this.#cluster.partitions[partition]!;
    const { node, replica } = replicas[nextInteger(this.#random, Math.max(1, replicas.length))] ?? {};
    if (node === undefined || replica === undefined) return undefined;
    const { canVote, lastIndex, commitIndex } = replica.consensus;
    // Require a fully committed and applied log, because an uncommitted entry may differ from what the other replicas
    // have at that index.
    if (!canVote || lastIndex !== commitIndex || replica.visibleIndex !== commitIndex) return undefined;
    const { epoch } = replica.consensus.configuration;
    return { epoch, rows: node.disk.rowsNow(partition, WHOLE_FAMILY), index: commitIndex };
  }

  /** Rolls the partition back to the survivor's state and restarts all nodes. */
  recover(partition: number, { epoch: seenEpoch, rows, index }: Survivor): void {
    const { nodes, world } = this.#cluster;
    // Do nothing if another recovery has rolled the partition back since the snapshot was taken.
    if (this.#cluster.configurations[partition]!.epoch !== seenEpoch) return;
    this.count++;
    for (const node of nodes) node.crash({ powerCut: false });
    this.#cluster.configurations = this.#cluster.configurations.map((configuration, i) => {
      const epoch = configuration.epoch + 1;
      return i === partition ? { ...configuration, epoch, recoveryEpoch: epoch } : configuration;
    });
    const { voters } = this.#cluster.configurations[partition]!;
    for (const node of nodes)
      if (voters.flat().includes(node.nodeId)) node.disk.replaceFamily(partition, rows);
    this.#agreement.lost(partition, index);
    this.#onRecovered(partition);
    world.trace(`partition ${partition} goes on from ${index}`);
    world.after(AWAY_MS, () => {
      for (const node of nodes) node.start().catch((error: unknown) => world.fail(error));
    });
  }
}
