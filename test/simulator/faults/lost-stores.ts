/**
 * Restarts a node with a store that is missing, outdated or has a damaged journal. The whole data directory may be
 * rolled back along with the store (R16). Only corruptible nodes are affected, and they are a minority of each
 * partition's replicas.
 */
import { nextInteger, type Random } from "../../../core/random.js";
import type { FaultActions } from "./ambushes.js";
import type { ProcessGroup } from "../process-group.js";
import type { Loss } from "./faults.js";
import { between } from "./links.js";
import type { SimulatedProcess } from "../process.js";
import type { JournalDamage } from "../world/journal-damage.js";

/**
 * Durations of the three phases: how long some nodes lag behind the victim (at most), how long the victim is down, and
 * how long the up-to-date nodes are then cut off.
 */
const BEHIND_MS_MAX = 1_500;
const AWAY_MS = 100;
const APART_MS = 2_500;

const JOURNAL_DAMAGE: Partial<Record<Loss, JournalDamage>> = {
  damagedLastRecord: "lastRecord",
  damagedRecord: "anyRecord",
};

export class LostStores {
  readonly #cluster: ProcessGroup;
  readonly #corruptible: readonly number[];
  readonly #random: Random;
  readonly #blows: FaultActions;

  constructor(
    cluster: ProcessGroup,
    options: {
      readonly corruptible: readonly number[];
      readonly random: Random;
      readonly blows: FaultActions;
    },
  ) {
    this.#cluster = cluster;
    this.#corruptible = options.corruptible;
    this.#random = options.random;
    this.#blows = options.blows;
  }

  /**
   * Cuts off half of the other nodes while the victim continues with the rest. The victim then loses its store and can
   * reach only the lagging half. Returns false if no victim is available.
   */
  strike(kind: Loss, nodes: readonly SimulatedProcess[], durationMs: number): boolean {
    const { world, network, nodes: all } = this.#cluster;
    const number = this.#corruptible[nextInteger(this.#random, Math.max(1, this.#corruptible.length))];
    const victim = number === undefined ? undefined : all[number];
    if (victim?.isUp !== true) return false;
    const others = nodes.filter((other) => other !== victim);
    const behind = others.splice(0, others.length / 2);
    const behindMs = Math.min(durationMs, BEHIND_MS_MAX);
    this.#blows.cut(between(behind, [victim, ...others]), behindMs);
    world.after(behindMs, () => {
      if (!victim.isUp) return;
      // Wait until just before the restart to replace the store. The peers must still remember the store's newer
      // generation when the node comes back.
      const damage = JOURNAL_DAMAGE[kind];
      world.after(AWAY_MS, () => {
        if (!victim.isRunning && damage === undefined) this.#lose(kind, victim);
      });
      const apart = between(others, [victim, ...behind]);
      this.#blows.cut(apart, APART_MS);
      for (const [from, to] of apart) network.breakLink(from.name, to.name);
      this.#blows.crash(victim, { powerCut: false, awayMs: AWAY_MS, damage });
    });
    return true;
  }

  #lose(kind: Loss, node: SimulatedProcess): void {
    const { copies, disk } = node;
    const copy = copies[nextInteger(this.#random, copies.length)];
    if (copy === undefined) return;
    if (kind === "lostStore") disk.clear();
    else if (kind === "olderStore") disk.restore(copy.disk);
    else if (this.#isRemembered(node, copy.generation)) {
      disk.restore(copy.disk);
      copy.restoreIdentity();
    } else return;
    this.#cluster.world.trace(`${node.name}: ${kind}`);
  }

  /**
   * Returns true if every peer remembers a store generation later than `generation`. Otherwise, the peers might not
   * detect a rollback to that generation.
   */
  #isRemembered(node: SimulatedProcess, generation: number): boolean {
    const others = this.#cluster.nodes.filter((other) => other !== node && !other.isGone);
    const remembered = (other: SimulatedProcess): number =>
      other.isUp ? (other.stores.report(node.storeId).yours?.generation ?? 0) : 0;
    return others.every((other) => remembered(other) > generation);
  }
}
