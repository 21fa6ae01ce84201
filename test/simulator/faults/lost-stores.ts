/**
 * Stores that are gone, have a damaged journal, or are older than they were, when their node starts again; with an older store the rest of the data
 * directory may be older too (R16). It happens to the nodes whose disks may be wrong: they are a minority of all replicas.
 */
import { nextInteger, type Random } from "../../../core/random.js";
import type { Blows } from "./ambushes.js";
import type { SimulatedCluster } from "../cluster.js";
import type { Fault, Loss } from "./faults.js";
import { between } from "./links.js";
import type { SimulatedNode } from "../node.js";
import type { JournalDamage } from "../world/journal-damage.js";

/** How long the others miss what the victim accepts, at most; how long it is away; how long those that have it are. Milliseconds. */
const BEHIND_MS_MAX = 1_500;
const AWAY_MS = 100;
const APART_MS = 2_500;

const JOURNAL_DAMAGE: Partial<Record<Loss, JournalDamage>> = {
  damagedLastRecord: "lastRecord",
  damagedRecord: "anyRecord",
};

export class LostStores {
  readonly #cluster: SimulatedCluster;
  readonly #corruptible: readonly number[];
  readonly #random: Random;
  readonly #blows: Blows;

  constructor(
    cluster: SimulatedCluster,
    options: { readonly corruptible: readonly number[]; readonly random: Random; readonly blows: Blows },
  ) {
    this.#cluster = cluster;
    this.#corruptible = options.corruptible;
    this.#random = options.random;
    this.#blows = options.blows;
  }

  /**
   * One half of the others is cut off while the victim and the other half go on; then the victim loses its store, and has
   * only the first half. False: there was nothing to lose.
   */
  strike(kind: Loss, { durationMs, nodes }: Pick<Fault, "durationMs" | "nodes">): boolean {
    const { world, network, nodes: all } = this.#cluster;
    const number = this.#corruptible[nextInteger(this.#random, Math.max(1, this.#corruptible.length))];
    const victim = number === undefined ? undefined : all[number];
    if (victim?.isUp !== true) return false;
    const others = nodes.filter((other) => other !== number).map((other) => all[other]!);
    const behind = others.splice(0, others.length / 2);
    const behindMs = Math.min(durationMs, BEHIND_MS_MAX);
    this.#blows.cut(between(behind, [victim, ...others]), behindMs);
    world.after(behindMs, () => {
      if (!victim.isUp) return;
      // Just before it is started again: what others remember must still be there then.
      const damage = JOURNAL_DAMAGE[kind];
      world.after(AWAY_MS, () => {
        if (!victim.isRunning && damage === undefined) this.#lose(kind, victim);
      });
      const apart = between(others, [victim, ...behind]);
      this.#blows.cut(apart, APART_MS);
      for (const [from, to] of apart) network.breakLink(from.nodeId, to.nodeId);
      this.#blows.crash(victim, { powerCut: false, awayMs: AWAY_MS, damage });
    });
    return true;
  }

  #lose(kind: Loss, node: SimulatedNode): void {
    const { copies, disk } = node;
    const copy = copies[nextInteger(this.#random, copies.length)]!;
    if (kind === "lostStore") disk.clear();
    else if (kind === "olderStore") disk.putBack(copy.disk);
    else if (this.#isRemembered(node, copy.edition)) {
      disk.putBack(copy.disk);
      copy.putIdentityBack();
    } else return;
    this.#cluster.world.trace(`${node.nodeId}: ${kind}`);
  }

  /** Only then can the loss be noticed: a copy that is as new as all that others have heard is beyond the guarantee. */
  #isRemembered({ nodeId, identity }: SimulatedNode, edition: number): boolean {
    const others = this.#cluster.nodes.filter((other) => other.nodeId !== nodeId);
    const remembered = (other: SimulatedNode): number =>
      other.isUp ? (other.stores.report(identity.storeId).yours?.edition ?? 0) : 0;
    return others.every((other) => remembered(other) > edition);
  }
}
