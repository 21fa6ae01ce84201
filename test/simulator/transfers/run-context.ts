/** What the parts of a run share: the cluster, the dice, and the count of faults. */
import { nextBetween, type Random } from "../../../core/random.js";
import type { PartitionReplica } from "../../../replication/partition/partition-replica.js";
import type { SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";

/** The only one, so that all clients and faults meet in it. */
export const PARTITION = 0;
/** No disk stalls for longer, and no message is held for longer. */
export const TROUBLE_MS_MAX = 8_000;

/** Undefined: the node is down, or holds none. */
export function replicaOn(node: SimulatedNode): PartitionReplica | undefined {
  return node.isUp ? node.driver.replicaOf(PARTITION) : undefined;
}

export class RunContext {
  readonly cluster: SimulatedCluster;
  readonly random: Random;
  /** How often a fault of each kind happened. */
  readonly bitten: Record<string, number> = {};
  /** No fault begins any more. */
  isOver = false;
  readonly #log: (line: string) => void;
  readonly #weights = new Map<string, number>();

  constructor(cluster: SimulatedCluster, log: (line: string) => void) {
    this.cluster = cluster;
    this.random = cluster.world.stream("stage");
    this.#log = log;
  }

  /** Whether a fault happens now. Each seed does without some kinds, as one fault often cuts short what another began. */
  strikes(kind: string, probability: number, where: string): boolean {
    if (!this.#weights.has(kind)) this.#weights.set(kind, this.random.next() < 0.3 ? 0 : 1);
    if (this.random.next() >= probability * this.#weights.get(kind)!) return false;
    this.count(kind, where);
    return true;
  }

  count(kind: string, where: string): void {
    this.bitten[kind] = (this.bitten[kind] ?? 0) + 1;
    this.#log(`${this.cluster.world.nowMs.toFixed(0)} ms: ${kind} (${where})`);
  }

  /** Calls `step` again and again, with pauses within these bounds, until the faults are over. */
  repeat(pauseMs: readonly [number, number], step: () => void | Promise<void>): void {
    const { world } = this.cluster;
    const run = async (): Promise<void> => {
      for (;;) {
        await world.sleep(nextBetween(this.random, ...pauseMs));
        if (this.isOver) return;
        await step();
      }
    };
    run().catch((error: unknown) => world.fail(error));
  }
}
