/**
 * Checks that a partition never has two simultaneous majorities under different epochs (I11). Each majority could
 * otherwise commit entries without the other knowing.
 *
 * A sweep polls the nodes one at a time, so it is not an atomic snapshot. However, epochs only increase, so a node that
 * reports the same epoch in two sweeps had that epoch the whole time in between. Only those nodes are counted.
 */
import type { NodeId } from "../../core/ids.js";
import { configurationOf, isQuorum } from "../../ring/configuration.js";
import type { PartitionConfiguration } from "../../ring/topology.js";
import { InvariantViolation } from "./violation.js";

/** The current configurations of each node that replied, indexed by partition. */
export type ConfigurationsByNode = ReadonlyMap<NodeId, readonly PartitionConfiguration[]>;

/** Compares two sweeps. `after` must have started after `before` finished. Throws InvariantViolation. */
export function checkOneMajority(before: ConfigurationsByNode, after: ConfigurationsByNode): void {
  const partitions = Math.max(0, ...[...after.values()].map(({ length }) => length));
  for (let partition = 0; partition < partitions; partition++) {
    const held = new Map<number, { configuration: PartitionConfiguration; by: Set<NodeId> }>();
    for (const [nodeId, { [partition]: configuration }] of after) {
      if (configuration === undefined) continue;
      if (before.get(nodeId)?.[partition]?.epoch !== configuration.epoch) continue;
      const holders = held.get(configuration.epoch) ?? { configuration, by: new Set() };
      held.set(configuration.epoch, holders);
      holders.by.add(nodeId);
    }
    const majorities = [...held.values()].filter(({ configuration, by }) =>
      isQuorum(configurationOf(configuration), (nodeId) => by.has(nodeId)),
    );
    if (majorities.length < 2) continue;
    const described = majorities.map(
      ({ configuration: { epoch, phase }, by }) => `${[...by].join(", ")} under epoch ${epoch} (${phase})`,
    );
    throw new InvariantViolation("I11", `partition ${partition} has two majorities: ${described.join("; ")}`);
  }
}
