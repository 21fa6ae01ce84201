/** Injects faults during topology changes, mainly targeting nodes involved in a move. */
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { takesPart, type Topology } from "../../../ring/topology.js";
import { CALM } from "../world/network.js";
import type { TopologyCluster, TopologyNode } from "./topology-cluster.js";
import type { World } from "../world/world.js";

/** Maximum time that `#leaveBehind` waits between cutting off the first replica and cutting off the second. */
const MOVE_MS = 4_000;
/**
 * How long the two cut-off replicas can reach only each other. Both sides of the split need time to elect a leader and
 * commit entries.
 */
const ALONE_MS = [1_000, 4_000] as const;

type SeenBy = (node: TopologyNode, topology: Topology) => void;

export class TopologyNemesis {
  readonly #world: World;
  readonly #cluster: TopologyCluster;
  readonly #random: Random;
  readonly #log: (line: string) => void;
  /** Permanently lost nodes. */
  readonly gone = new Set<TopologyNode>();
  /** Number of faults injected, by kind. */
  readonly faultCounts: Record<string, number> = {};
  /** Listeners called whenever a node sees a topology. */
  readonly #topologyListeners = new Set<SeenBy>();
  #over = false;

  constructor(cluster: TopologyCluster, log: (line: string) => void) {
    this.#world = cluster.world;
    this.#cluster = cluster;
    this.#random = cluster.world.stream("nemesis");
    this.#log = log;
  }

  async injectFaults(): Promise<void> {
    const random = this.#random;
    while (!this.#over) {
      await this.#world.sleep(nextBetween(random, 100, 1_500));
      if (!this.#over) this.#injectFault();
    }
  }

  /** Stops injecting faults and heals the network. The caller restarts any nodes that are down. */
  end(): void {
    this.#over = true;
    this.#cluster.network.healAll();
  }

  crash(node: TopologyNode, how: { readonly powerCut: boolean; readonly forGood?: boolean }): void {
    if (!node.isUp) return;
    this.#count(how.forGood === true ? "lost for good" : how.powerCut ? "power cut" : "crash", node.nodeId);
    node.crash(how);
    if (how.forGood === true) this.gone.add(node);
    else this.#world.after(nextBetween(this.#random, 50, 2_500), () => this.restart(node));
  }

  restart(node: TopologyNode): void {
    if (!this.gone.has(node)) node.start();
  }

  /**
   * Called when a node sees a topology. During a move, it may crash an involved node or cut off some of the old
   * replicas.
   */
  saw(node: TopologyNode, topology: Topology): void {
    const random = this.#random;
    if (this.#over) return;
    for (const seen of this.#topologyListeners) seen(node, topology);
    const moving = topology.partitions.filter(({ phase }) => phase !== "stable");
    if (moving.length === 0 || random.next() > 0.12) return;
    const partition = moving[nextInteger(random, moving.length)]!;
    const involved = this.#cluster.nodes.filter((one) => one.isUp && takesPart(partition, one.nodeId));
    const victim = random.next() < 0.4 ? node : involved[nextInteger(random, Math.max(1, involved.length))];
    if (victim === undefined) return;
    if (random.next() < 0.5) return this.#leaveBehind(topology.partitions.indexOf(partition), partition);
    this.#world.after(nextBetween(random, 0, 30), () =>
      this.crash(victim, { powerCut: random.next() < 0.5 }),
    );
  }

  #injectFault(): void {
    const random = this.#random;
    const { nodes, network } = this.#cluster;
    const node = nodes[nextInteger(random, nodes.length)]!;
    const other = nodes[nextInteger(random, nodes.length)]!;
    const durationMs = nextBetween(random, 300, 3_000);
    const dice = random.next();
    if (dice < 0.3) {
      this.crash(node, { powerCut: random.next() < 0.5 });
    } else if (dice < 0.5 && node !== other) {
      this.#count("cut", `${node.nodeId} ${other.nodeId}`);
      this.#cutBetween([node], [other], durationMs);
    } else if (dice < 0.6) {
      this.#count("isolate", node.nodeId);
      this.#cutBetween([node], nodes, durationMs);
    } else if (dice < 0.75) {
      this.#count("pause", node.nodeId);
      node.parts?.clock.pauseUntil(this.#world.nowMs + durationMs);
    } else if (dice < 0.85) {
      this.#count("slow disk", node.nodeId);
      node.disk.slowness = nextBetween(random, 10, 80);
      this.#world.after(durationMs, () => {
        node.disk.slowness = 1;
      });
    } else {
      this.#count("bad network", "");
      network.faults = { delayMs: [0.1, 60], lossRate: 0.1, duplicateRate: 0.1, reorderRate: 0.2 };
      this.#world.after(durationMs, () => {
        network.faults = CALM;
      });
    }
  }

  /**
   * Cuts off two of a moving partition's old replicas, one after the other, so that they are stuck at different epochs.
   * The two can then reach only each other while the rest of the cluster continues. They must not acknowledge any write
   * that the rest of the cluster does not have. If the move has just started, the second replica stays connected until
   * the joint phase ends, and is cut off before it learns of the next configuration.
   */
  #leaveBehind(partition: number, { replicas, phase }: Topology["partitions"][number]): void {
    const random = this.#random;
    const { nodes } = this.#cluster;
    const old = nodes.filter(({ nodeId }) => replicas.includes(nodeId));
    if (old.length < 2) return;
    const first = old.splice(nextInteger(random, old.length), 1)[0]!;
    const second = old[nextInteger(random, old.length)]!;
    this.#count("left behind", `${first.nodeId}, then ${second.nodeId}`);
    const both = (): void => {
      const others = nodes.filter((node) => node !== first && node !== second);
      this.#cutBetween([first, second], others, nextBetween(random, ...ALONE_MS));
    };
    if (phase !== "learners") {
      const firstMs = nextBetween(random, 50, 1_500);
      this.#cutBetween([first], nodes, firstMs);
      this.#world.after(firstMs, both);
      return;
    }
    const heal = this.#cutBetween([first], nodes, MOVE_MS);
    let jointEpoch = Infinity;
    const seen: SeenBy = (node, topology) => {
      const moved = topology.partitions[partition]!;
      if (moved.phase === "joint") jointEpoch = Math.min(jointEpoch, moved.epoch);
      if (moved.epoch <= jointEpoch) return;
      this.#topologyListeners.delete(seen);
      if (node === second) return;
      this.#count("left behind in time", `${first.nodeId}, ${second.nodeId}`);
      heal();
      both();
    };
    this.#topologyListeners.add(seen);
    this.#world.after(MOVE_MS, () => this.#topologyListeners.delete(seen));
  }

  /** Cuts the links between two groups. Returns a function that heals them early. */
  #cutBetween(
    some: readonly TopologyNode[],
    others: readonly TopologyNode[],
    durationMs: number,
  ): () => void {
    if (this.#over) return () => undefined;
    const { network } = this.#cluster;
    const cut = (isCut: boolean): void => {
      for (const a of some) {
        for (const b of others) {
          if (a === b) continue;
          network.cut(a.nodeId, b.nodeId, isCut);
          network.cut(b.nodeId, a.nodeId, isCut);
        }
      }
    };
    cut(true);
    const cancel = this.#world.after(durationMs, () => cut(false));
    return () => {
      cancel();
      cut(false);
    };
  }

  #count(kind: string, what: string): void {
    this.faultCounts[kind] = (this.faultCounts[kind] ?? 0) + 1;
    this.#log(`${kind}: ${what}`);
  }
}
