/**
 * Assigns partitions to nodes, as a pure and deterministic function of the members and the previous placement. A
 * partition's replicas are on different machines (S17), and in as many zones as possible.
 *
 * There are three passes. The first keeps existing replicas where possible. The second fills each gap by walking the
 * ring from the partition's point, skipping nodes and zones that already have their share ("bounded load"). The third
 * balances every node to its fair share, rounded up or down. It also balances how often each node is listed first,
 * because a partition's first replica is its preferred leader and does the most work.
 *
 * The ring walk alone is not enough. With a 5% bound, recomputing it from scratch moves 1.5 times the ideal amount of
 * data when growing from 50 to 51 nodes. With a 0% bound, it can leave the last partitions without an eligible node.
 * See docs/adr/0004-placement.md for the measurements.
 *
 * Source: Mirrokni, Thorup, Zadimoghaddam, "Consistent Hashing with Bounded Loads" (SODA 2018); Dynamo section 6.2,
 * strategy 3 (equal partitions).
 */
import type { NodeId } from "../core/ids.js";
import { balance, type Shift } from "./balance.js";
import { fairShares, roundedDown, roundedUp } from "./fair-share.js";
import { replicaCountOn } from "./machines.js";
import { walkRing } from "./walk.js";
import { zoneBounds, zonesOf, type ZoneBounds } from "./zones.js";

export interface PlacementMember {
  readonly nodeId: NodeId;
  /** Nodes in the same zone may fail together. Nodes without a zone share the zone "". */
  readonly zone: string;
  readonly machine: string;
  /** Must be positive. A node of weight 2 gets twice the share of a node of weight 1. */
  readonly weight: number;
}

export interface PlacementRequest {
  /** At least one member, with distinct ids, in any order. */
  readonly members: readonly PlacementMember[];
  readonly partitionCount: number;
  /** The number of partitions before the first split. Defaults to `partitionCount`. */
  readonly foundingCount?: number;
  /** Replicas per partition. If there are fewer machines than this, every machine holds every partition. */
  readonly replicationFactor: number;
  /**
   * The previous placement, which is changed as little as possible. Lists each partition's nodes in preference order.
   * Nodes that are no longer members are replaced.
   */
  readonly previous?: readonly (readonly NodeId[])[] | undefined;
}

/** Returns each partition's replicas in preference order. The first is the preferred leader. */
export function place(request: PlacementRequest): NodeId[][] {
  const members = [...request.members].sort((a, b) => (a.nodeId < b.nodeId ? -1 : 1));
  if (members.length === 0) throw new RangeError("placement needs at least one member");
  const placement = new Placement(members, request);
  placement.keep(request.previous);
  placement.fill();
  placement.balanceReplicas();
  placement.chooseFirsts();
  return placement.inPreferenceOrder().map((replicas) => replicas.map((node) => members[node]!.nodeId));
}

/** A placement under construction. Nodes are represented by their index in the sorted member list. */
class Placement {
  readonly #replicas: number[][];
  readonly #members: readonly PlacementMember[];
  readonly #replicaCount: number;
  readonly #bounds: readonly ZoneBounds[];
  readonly #zoneOf: readonly number[];
  /** Each node's machine, represented by the machine's first node. */
  readonly #machineOf: readonly number[];
  readonly #walks: readonly Uint16Array[];
  readonly #loads: number[];
  readonly #low: readonly number[];
  readonly #high: readonly number[];
  /**
   * The replicas that each partition kept from the previous placement. Moving one of these costs a data transfer,
   * whereas reassigning a newly placed replica is free.
   */
  #kept: readonly ReadonlySet<number>[];
  /** Each partition's first replica (its preferred leader), or undefined until one is chosen. */
  readonly #firsts: (number | undefined)[];
  #keptFirsts: readonly (number | undefined)[];
  /** Number of partitions for which each node is the preferred leader. */
  readonly #firstLoads: number[];
  readonly #firstLow: readonly number[];
  readonly #firstHigh: readonly number[];

  constructor(members: readonly PlacementMember[], request: PlacementRequest) {
    const { partitionCount, replicationFactor } = request;
    this.#members = members;
    this.#replicaCount = replicaCountOn(members, replicationFactor);
    const machines = members.map(({ machine }) => machine);
    this.#machineOf = machines.map((machine) => machines.indexOf(machine));
    const { zoneOf, sizes } = zonesOf(members);
    this.#zoneOf = zoneOf;
    this.#bounds = zoneBounds(sizes, this.#replicaCount);
    this.#walks = walkRing(members, request);
    const shares = fairShares(members, { partitionCount, replicas: this.#replicaCount });
    this.#low = shares.map(roundedDown);
    this.#high = shares.map(roundedUp);
    this.#loads = members.map(() => 0);
    this.#replicas = this.#walks.map(() => []);
    this.#kept = this.#walks.map(() => new Set());

    const totalWeight = members.reduce((sum, { weight }) => sum + weight, 0);
    const firstShares = members.map(({ weight }) => (weight / totalWeight) * partitionCount);
    this.#firstLow = firstShares.map(roundedDown);
    this.#firstHigh = firstShares.map(roundedUp);
    this.#firstLoads = members.map(() => 0);
    this.#firsts = this.#walks.map(() => undefined);
    this.#keptFirsts = this.#firsts;
  }

  /** Keeps previous replicas that are still members and fit their machine and their zone's bounds. */
  keep(previous: PlacementRequest["previous"]): void {
    if (previous === undefined) return;
    const numberOf = new Map(this.#members.map(({ nodeId }, node) => [nodeId, node]));
    this.#replicas.forEach((replicas, partition) => {
      for (const nodeId of previous[partition] ?? []) {
        const node = numberOf.get(nodeId);
        if (node !== undefined && this.#fits(replicas, node)) this.#add(partition, node);
      }
    });
    this.#kept = this.#replicas.map((replicas) => new Set(replicas));
    this.#keptFirsts = this.#replicas.map(([first], partition) =>
      first !== undefined && this.#members[first]!.nodeId === previous[partition]?.[0] ? first : undefined,
    );
    this.#keptFirsts.forEach((first, partition) => {
      if (first !== undefined) this.#setFirst(partition, first);
    });
  }

  /**
   * Fills each partition from its ring walk. Prefers nodes below their rounded-down share, then those below their
   * rounded-up share, then any node that fits.
   */
  fill(): void {
    const tests = [
      (node: number) => this.#loads[node]! < this.#low[node]!,
      (node: number) => this.#loads[node]! < this.#high[node]!,
      () => true,
    ];
    this.#replicas.forEach((replicas, partition) => {
      for (const test of tests) {
        for (const node of this.#walks[partition]!) {
          if (replicas.length === this.#replicaCount) break;
          if (test(node) && this.#fits(replicas, node)) this.#add(partition, node);
        }
      }
    });
  }

  /** Brings each node to its share of replicas, rounded down or up. */
  balanceReplicas(): void {
    balance({
      loads: this.#loads,
      low: this.#low,
      high: this.#high,
      shiftsFrom: (from) => this.#replicaShiftsFrom(from),
      shift: (from, to, via) => {
        const replicas = this.#replicas[via]!;
        replicas[replicas.indexOf(from)] = to;
        this.#loads[from]!--;
        this.#loads[to]!++;
        if (this.#firsts[via] === from) this.#setFirst(via, to);
      },
    });
  }

  /**
   * Chooses each partition's preferred leader from its replicas, spreading leadership as closely as possible in
   * proportion to node weight.
   */
  chooseFirsts(): void {
    const surplus = (node: number): number => this.#firstLoads[node]! - this.#firstHigh[node]!;
    this.#replicas.forEach((replicas, partition) => {
      if (this.#firsts[partition] !== undefined) return;
      this.#setFirst(
        partition,
        replicas.reduce((best, node) => (surplus(node) < surplus(best) ? node : best)),
      );
    });
    balance({
      loads: this.#firstLoads,
      low: this.#firstLow,
      high: this.#firstHigh,
      shiftsFrom: (from) => this.#firstShiftsFrom(from),
      shift: (_from, to, via) => this.#setFirst(via, to),
    });
  }

  inPreferenceOrder(): number[][] {
    return this.#replicas.map((replicas, partition) => {
      const first = this.#firsts[partition]!;
      return [first, ...replicas.filter((node) => node !== first)];
    });
  }

  #setFirst(partition: number, node: number): void {
    const former = this.#firsts[partition];
    if (former !== undefined) this.#firstLoads[former]!--;
    this.#firsts[partition] = node;
    this.#firstLoads[node]!++;
  }

  #add(partition: number, node: number): void {
    this.#replicas[partition]!.push(node);
    this.#loads[node]!++;
  }

  /** Whether a node can be added to the replicas while leaving room for the other zones' minimums. */
  #fits(replicas: readonly number[], node: number): boolean {
    if (this.#replicaBeside(replicas, node) !== undefined) return false;
    const counts = this.#zoneCounts(replicas);
    const zone = this.#zoneOf[node]!;
    counts[zone]!++;
    if (counts[zone]! > this.#bounds[zone]!.high) return false;
    const owed = this.#bounds.reduce((sum, { low }, i) => sum + Math.max(0, low - counts[i]!), 0);
    return replicas.length + 1 + owed <= this.#replicaCount;
  }

  /** Returns the replica that is on the same machine as `node`, if there is one. It may be `node` itself. */
  #replicaBeside(replicas: readonly number[], node: number): number | undefined {
    return replicas.find((replica) => this.#machineOf[replica] === this.#machineOf[node]);
  }

  #zoneCounts(replicas: readonly number[]): number[] {
    const counts = this.#bounds.map(() => 0);
    for (const node of replicas) counts[this.#zoneOf[node]!]!++;
    return counts;
  }

  #replicaShiftsFrom(from: number): (Shift | undefined)[] {
    const best: (Shift | undefined)[] = this.#members.map(() => undefined);
    const zone = this.#zoneOf[from]!;
    this.#replicas.forEach((replicas, via) => {
      if (!replicas.includes(from)) return;
      const counts = this.#zoneCounts(replicas);
      const mayLeaveZone = counts[zone]! > this.#bounds[zone]!.low;
      const kept = this.#kept[via]!;
      const walk = this.#walks[via]!;
      for (let rank = 0; rank < walk.length; rank++) {
        const to = walk[rank]!;
        const toZone = this.#zoneOf[to]!;
        if (toZone !== zone && (!mayLeaveZone || counts[toZone]! >= this.#bounds[toZone]!.high)) continue;
        if (to === from || (this.#replicaBeside(replicas, to) ?? from) !== from) continue;
        const transfers = (kept.has(to) ? 0 : 1) - (kept.has(from) ? 0 : 1);
        const cost = (transfers * 3 + this.#firstCost(from, to, via)) * walk.length + rank;
        const known = best[to];
        if (known === undefined || cost < known.cost) best[to] = { via, cost };
      }
    });
    return best;
  }

  /**
   * Scores a shift's effect on the balance of preferred leaders: 0 if it helps, 1 if it is neutral, and 2 if it would
   * have to be undone.
   */
  #firstCost(from: number, to: number, via: number): 0 | 1 | 2 {
    if (this.#firsts[via] !== from) return 1;
    const mayGive = this.#firstLoads[from]! > this.#firstLow[from]!;
    const mayTake = this.#firstLoads[to]! < this.#firstHigh[to]!;
    return mayGive && mayTake ? 0 : 2;
  }

  #firstShiftsFrom(from: number): (Shift | undefined)[] {
    const best: (Shift | undefined)[] = this.#members.map(() => undefined);
    this.#replicas.forEach((replicas, via) => {
      if (this.#firsts[via] !== from) return;
      const changes = this.#keptFirsts[via] === from ? 1 : 0;
      replicas.forEach((to, position) => {
        if (to === from) return;
        const cost = changes * replicas.length + position;
        const known = best[to];
        if (known === undefined || cost < known.cost) best[to] = { via, cost };
      });
    });
    return best;
  }
}
