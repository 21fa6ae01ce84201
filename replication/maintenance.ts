/** Periodic maintenance of a node's replicas and their shared state, about once a second. */
import type { LogIndex, NodeId, PartitionId } from "../core/ids.js";
import { replicasOf } from "./consensus/quorum.js";
import type { PartitionReplica } from "./partition/partition-replica.js";

const MAINTAIN_MS = 1_000;
/**
 * A tick this much too early still runs maintenance. Timers are imprecise, and an idle node ticks too rarely to wait
 * for the next one.
 */
const TICK_EARLY_MS = 10;

export interface MaintenanceOptions {
  readonly self: NodeId;
  readonly replicas: ReadonlyMap<PartitionId, PartitionReplica>;
  /** Maximum number of operations that the node remembers. */
  readonly operationCountMax: number;
  readonly appliedBy: (peer: NodeId, partition: PartitionId) => LogIndex;
  readonly isLeaving: (nodeId: NodeId) => boolean;
}

export class Maintenance {
  readonly #options: MaintenanceOptions;
  #nextMs = 0;

  constructor(options: MaintenanceOptions) {
    this.#options = options;
  }

  /** Runs maintenance if it is due. Returns whether it ran. */
  tick(nowMs: number): boolean {
    if (nowMs < this.#nextMs) return false;
    this.#nextMs = nowMs + MAINTAIN_MS - TICK_EARLY_MS;
    for (const replica of this.#options.replicas.values()) this.#maintain(replica, nowMs);
    this.#boundOperations(nowMs);
    return true;
  }

  #maintain(replica: PartitionReplica, nowMs: number): void {
    const { self, appliedBy, isLeaving } = this.#options;
    const { configuration } = replica.consensus;
    let appliedEverywhere = Infinity;
    for (const id of replicasOf(configuration))
      if (id !== self) appliedEverywhere = Math.min(appliedEverywhere, appliedBy(id, replica.partition));
    replica.tick(nowMs);
    const first = configuration.leader ?? configuration.voters[0]?.[0];
    const preferred = first !== undefined && isLeaving(first) ? undefined : first;
    replica.maintain(nowMs, { appliedEverywhere, preferred });
  }

  /** Enforces the node-wide limit on remembered operations by evicting from the partition that has the most (R11). */
  #boundOperations(nowMs: number): void {
    let count = 0;
    let busiest: PartitionReplica | undefined;
    for (const replica of this.#options.replicas.values()) {
      count += replica.operations.size;
      if (busiest === undefined || replica.operations.size > busiest.operations.size) busiest = replica;
    }
    if (count > this.#options.operationCountMax) busiest?.operations.forgetSome(nowMs);
  }
}
