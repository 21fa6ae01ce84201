/** What a node knows of the other members, from gossip, its links and the topology. */
import type { Clock } from "../../core/clock.js";
import type { NodeId, PartitionId } from "../../core/ids.js";
import type { DiskLevel } from "../../database/replica/disk-bound.js";
import type { GossipDriver } from "../../gossip/gossip-driver.js";
import { isLive, type Member } from "../../gossip/wire/member.js";
import type { RingView } from "../../replication/catch-up/stand-ins.js";
import type { Transport } from "../../replication/transport.js";
import { RingOrder } from "../../ring/stand-ins.js";
import { memberOf, type Topology } from "../../ring/topology.js";

/** Time allowed after startup for gossip to discover all members. After that, an undiscovered member is considered dead. */
const DISCOVERY_MS = 10_000;

export interface MemberViewOptions {
  readonly self: NodeId;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly gossip: Pick<GossipDriver, "member">;
  readonly transport: Pick<Transport, "isLinked">;
  readonly topology: () => Topology;
  /** Returns the members whose links stay open, or undefined if all do (S19). */
  readonly neighbors: () => ReadonlySet<NodeId> | undefined;
}

export class MemberView implements RingView {
  readonly #options: MemberViewOptions;
  readonly #startedMs: number;
  #order: { readonly topology: Topology; readonly ring: RingOrder } | undefined;

  constructor(options: MemberViewOptions) {
    this.#options = options;
    this.#startedMs = options.clock.monotonicMs();
  }

  get uptimeMs(): number {
    return this.#options.clock.monotonicMs() - this.#startedMs;
  }

  /** True just after startup, while gossip may still be discovering members. */
  get isDiscovering(): boolean {
    return this.uptimeMs < DISCOVERY_MS;
  }

  /** Whether a member talks only to its neighbors, and relies on the system group's voters to reach the rest (S19). */
  reliesOnVoters(nodeId = this.#options.self): boolean {
    const { neighbors, topology } = this.#options;
    return neighbors() !== undefined && !topology().voters.includes(nodeId);
  }

  /** In a small cluster, these are all other members. */
  neighbors(): NodeId[] {
    const { self, neighbors, topology } = this.#options;
    const all = neighbors() ?? topology().members.map(({ nodeId }) => nodeId);
    return [...all].filter((nodeId) => nodeId !== self);
  }

  linkedNeighbors(): NodeId[] {
    return this.neighbors().filter((nodeId) => this.#options.transport.isLinked(nodeId));
  }

  live(nodeId: NodeId): Member | undefined {
    const member = this.#options.gossip.member(nodeId);
    return member !== undefined && isLive(member) ? member : undefined;
  }

  /** Whether gossip says that the member is draining or gone. */
  isLeaving(nodeId: NodeId): boolean {
    const member = this.#options.gossip.member(nodeId);
    return member !== undefined && (!isLive(member) || member.status.draining);
  }

  /** Returns the name of one of these nodes whose disk is almost full. One that is down takes no writes, so it does not count. */
  fullAmong(nodeIds: readonly NodeId[], level: DiskLevel = "diskFull"): string | undefined {
    for (const nodeId of nodeIds) {
      const member = this.#options.gossip.member(nodeId);
      if (member?.status[level] === true && member.state === "alive") return member.name;
    }
    return undefined;
  }

  isDead(nodeId: NodeId): boolean {
    const { gossip, transport } = this.#options;
    if (transport.isLinked(nodeId)) return false;
    const member = gossip.member(nodeId);
    return member === undefined ? !this.isDiscovering : !isLive(member);
  }

  ringOf(partition: PartitionId): ReturnType<RingView["ringOf"]> {
    const topology = this.#options.topology();
    if (this.#order?.topology !== topology)
      this.#order = { topology, ring: this.#order?.ring.after(topology) ?? new RingOrder(topology) };
    return this.#order.ring.of(partition);
  }

  readonly machineOf: RingView["machineOf"] = (nodeId) => memberOf(this.#options.topology(), nodeId)?.machine;
}
