/**
 * Checks these invariants while the topology changes:
 * - No topology epoch or partition epoch has two values (I11).
 * - Two configurations of a partition never have a quorum at the same time (R30).
 * - The quorums of a partition's consecutive configurations intersect (R30).
 * - No voter set of a partition, old or new, has two nodes on one machine (S17).
 */
import { InvariantViolation } from "../../checkers/violation.js";
import type { Epoch, PartitionId } from "../../../core/ids.js";
import { configurationOf, isQuorum, votersOf } from "../../../ring/configuration.js";
import { encodeTopology } from "../../../ring/topology-codec.js";
import { memberOf, type PartitionConfiguration, type Topology } from "../../../ring/topology.js";
import type { SimulatedProcess } from "../process.js";
import type { World } from "../world/world.js";

export class TopologyWatch {
  readonly #world: World;
  /** The value seen for each topology epoch and partition epoch. */
  readonly #texts = new Map<string, string>();
  readonly #configurations: Map<Epoch, PartitionConfiguration>[] = [];
  /** Each node's current epoch, per partition. A node that is down keeps its last epoch. */
  readonly #epochs: Map<string, Epoch>[] = [];
  #newest: Topology | undefined;
  /** Counts of the distinct topologies and partition configurations that took effect on any node. */
  documents = 0;
  configurations = 0;

  constructor(world: World) {
    this.#world = world;
  }

  /** Called when a node is lost for good, before an unsafe recovery. */
  forget({ nodeId }: SimulatedProcess): void {
    for (const epochs of this.#epochs) epochs.delete(nodeId);
  }

  /** Called when a node has persisted and adopted a topology. */
  saw(node: SimulatedProcess, topology: Topology): void {
    this.#guard(() => {
      const text = Buffer.from(encodeTopology(topology)).toString();
      if (this.#sawEpoch(`document ${topology.epoch}`, text, node)) this.documents++;
      if (this.#newest?.epoch === topology.epoch - 1) checkStep(this.#newest, topology);
      if (topology.epoch > (this.#newest?.epoch ?? -1)) this.#newest = topology;
      for (const [partition, configuration] of topology.partitions.entries()) {
        // Ignore `target`, which can change without a new epoch.
        const { epoch, phase, replicas, next } = configuration;
        const value = JSON.stringify([phase, replicas, next]);
        if (this.#sawEpoch(`partition ${partition} ${epoch}`, value, node)) this.configurations++;
        (this.#configurations[partition] ??= new Map()).set(epoch, configuration);
        // A node that starts with an older directory has no vote, so its older epoch does not count.
        const epochs = (this.#epochs[partition] ??= new Map<string, Epoch>());
        epochs.set(node.nodeId, Math.max(epoch, epochs.get(node.nodeId) ?? 0));
        this.#checkMajorities(partition);
        for (const nodeIds of [replicas, next ?? []]) {
          const machines = new Set(nodeIds.map((nodeId) => memberOf(topology, nodeId)!.machine));
          if (machines.size < nodeIds.length)
            throw new InvariantViolation("S17", `partition ${partition} is twice on one machine: ${text}`);
        }
      }
    });
  }

  /** Records an epoch's value and returns true if the epoch is new. Throws if it had a different value before. */
  #sawEpoch(key: string, text: string, node: SimulatedProcess): boolean {
    const known = this.#texts.get(key);
    if (known !== undefined && known !== text)
      throw new InvariantViolation("I11", `${key} is ${known}, and at ${node.nodeId} ${text}`);
    this.#texts.set(key, text);
    return known === undefined;
  }

  #checkMajorities(partition: PartitionId): void {
    const epochs = this.#epochs[partition]!;
    const quorate = [...new Set(epochs.values())].filter((epoch) => {
      const configuration = configurationOf(this.#configurations[partition]!.get(epoch)!);
      return isQuorum(configuration, (nodeId) => epochs.get(nodeId) === epoch);
    });
    if (quorate.length < 2) return;
    const held = JSON.stringify([...epochs]);
    throw new InvariantViolation(
      "R30",
      `partition ${partition} has quorums at ${quorate.join(", ")}: ${held}`,
    );
  }

  /** Fails the run directly, so that checker errors do not propagate into the drivers. */
  #guard(check: () => void): void {
    try {
      check();
    } catch (error) {
      this.#world.fail(error);
    }
  }
}

/** Checks that every quorum of `before` overlaps every quorum of `after`, except across an unsafe recovery. */
function checkStep(before: Topology, after: Topology): void {
  if (before.lineage?.id !== after.lineage?.id) return;
  for (const [partition, one] of before.partitions.entries()) {
    const [old, next] = [configurationOf(one), configurationOf(after.partitions[partition]!)];
    if (old.epoch === next.epoch) continue;
    const subsets = votersOf(old).reduce<string[][]>(
      (all, id) => all.flatMap((some) => [some, [...some, id]]),
      [[]],
    );
    const apart = subsets.find(
      (some) => isQuorum(old, (id) => some.includes(id)) && isQuorum(next, (id) => !some.includes(id)),
    );
    if (apart !== undefined)
      throw new InvariantViolation(
        "R30",
        `epoch ${next.epoch} of partition ${partition} needs none of the former quorum ${apart.join()}`,
      );
  }
}
