/**
 * Injects faults around index changes, while few nodes know about the change:
 * - An item is written just before the change and never again.
 * - A node learns of the change late, and then becomes the leader.
 * - The node that backfills the index has a slow disk.
 */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { ReplicaNode } from "../log/replica-node.js";
import type { DatabaseCluster } from "./database-cluster.js";
import type { ItemClients } from "./item-clients.js";

const LATE_SHARE = 0.5;
const LATE_MS = 3_000;
const SLOW_SHARE = 0.3;
const SLOW_MS = 1_000;
const SLOWNESS = 100;
const DEPOSED_SHARE = 0.3;
const DEPOSED_MS = [50, 1_500] as const;

export class ChangeFaults {
  readonly #cluster: DatabaseCluster;
  readonly #clients: ItemClients;
  readonly #random: Random;
  #isHealed = false;

  constructor(cluster: DatabaseCluster, clients: ItemClients) {
    this.#cluster = cluster;
    this.#clients = clients;
    this.#random = cluster.world.stream("changes");
  }

  /** Stops injecting faults. */
  heal(): void {
    this.#isHealed = true;
  }

  /** Injects the faults that precede an index change. Await this before asking `node` to make the change. */
  async before(node: ReplicaNode): Promise<void> {
    if (this.#isHealed) return;
    const { world, nodesUp } = this.#cluster;
    const random = this.#random;
    if (random.next() < SLOW_SHARE) {
      node.disk.slowness = SLOWNESS;
      world.after(SLOW_MS, () => {
        node.disk.slowness = 1;
      });
    }
    const others = nodesUp.filter((one) => one !== node);
    const late = others[nextInteger(random, Math.max(1, others.length))];
    if (late !== undefined && random.next() < LATE_SHARE) {
      this.#cluster.learnsLate(late, LATE_MS);
      for (const { partition } of this.#cluster.partitions) this.#handOver(partition, late);
    }
    await this.#clients.putPermanentItem(late ?? node);
  }

  /** Call this after the change is accepted. It may crash a leader shortly afterward, forcing a failover. */
  after(): void {
    const { world } = this.#cluster;
    const random = this.#random;
    if (random.next() > DEPOSED_SHARE) return;
    world.after(nextBetween(random, ...DEPOSED_MS), () => {
      const node = this.#cluster.leaderOf(nextInteger(random, this.#cluster.partitions.length));
      if (this.#isHealed || node === undefined) return;
      node.crash({ powerCut: false });
      world.after(nextBetween(random, ...DEPOSED_MS), () => {
        node.start().catch((error: unknown) => world.fail(error));
      });
    });
  }

  /** After a delay, makes `to` the partition's leader. Later hands leadership back to the previous leader. */
  #handOver(partition: number, to: ReplicaNode): void {
    const { world } = this.#cluster;
    const turn = (next: ReplicaNode): ReplicaNode | undefined => {
      const now = this.#isHealed ? undefined : this.#cluster.leaderOf(partition);
      if (now !== undefined) now.driver.replicaOf(partition)!.handOver(next.nodeId);
      return now;
    };
    world.after(nextBetween(this.#random, ...DEPOSED_MS), () => {
      const before = turn(to);
      if (before !== undefined) world.after(nextBetween(this.#random, ...DEPOSED_MS), () => turn(before));
    });
  }
}
