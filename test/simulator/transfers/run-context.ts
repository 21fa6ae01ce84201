/** State shared by all parts of a run: the cluster, the random generator and the fault counts. */
import { nextBetween, type Random } from "../../../core/random.js";
import type { PartitionReplica } from "../../../replication/partition/partition-replica.js";
import type { ReplicaCluster } from "../log/replica-cluster.js";
import type { SimulatedProcess } from "../process.js";

/** The run has a single partition, so that all clients and faults hit the same one. */
export const PARTITION = 0;
/** Upper bound on disk stalls and message delays. */
export const FAULT_MS_MAX = 8_000;

/** Returns the node's replica, or undefined if the node is down or has none. */
export function replicaOn(node: SimulatedProcess): PartitionReplica | undefined {
  return node.isUp ? node.driver.replicaOf(PARTITION) : undefined;
}

export class RunContext {
  readonly cluster: ReplicaCluster;
  readonly random: Random;
  /** Number of faults injected, by kind. */
  readonly faultCounts: Record<string, number> = {};
  /** Once true, no new faults start. */
  isOver = false;
  /** No fault starts before this time. */
  calmUntilMs = 0;
  readonly #log: (line: string) => void;
  readonly #weights = new Map<string, number>();

  constructor(cluster: ReplicaCluster, log: (line: string) => void) {
    this.cluster = cluster;
    this.random = cluster.world.stream("stage");
    this.#log = log;
  }

  /**
   * Randomly decides whether to inject a fault now. Each seed disables some kinds of fault entirely, because one fault
   * often interrupts a scenario that another has set up.
   */
  shouldInject(kind: string, probability: number, where: string): boolean {
    if (this.cluster.world.nowMs < this.calmUntilMs) return false;
    if (!this.#weights.has(kind)) this.#weights.set(kind, this.random.next() < 0.3 ? 0 : 1);
    if (this.random.next() >= probability * this.#weights.get(kind)!) return false;
    this.count(kind, where);
    return true;
  }

  count(kind: string, where: string): void {
    this.faultCounts[kind] = (this.faultCounts[kind] ?? 0) + 1;
    this.#log(`${this.cluster.world.nowMs.toFixed(0)} ms: ${kind} (${where})`);
  }

  /** Calls `step` repeatedly until the faults end, with a random pause in the range `pauseMs` before each call. */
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
