/** Warns about settings that apply only when a cluster is created, if they differ from the cluster's. */
import type { Topology } from "../../ring/topology.js";
import type { NodeConfig } from "../config/settings.js";

/** One warning for each setting that was given explicitly and that the cluster does not follow. */
export function ignoredSettings({ name, explicit }: NodeConfig, topology: Topology): string[] {
  const { partitionCount, replicationFactor: factor } = topology;
  const { partitions = partitionCount, replicationFactor = factor } = explicit;
  const warnings: string[] = [];
  if (partitions !== partitionCount)
    warnings.push(
      `${name} runs with partitions = ${partitions}, but the cluster has ${partitionCount}, which cannot be changed. Correct the setting.`,
    );
  if (replicationFactor !== factor)
    warnings.push(
      `${name} runs with replicationFactor = ${replicationFactor}, but the cluster uses ${factor}. Run "covey set-replication-factor ${replicationFactor}", or correct the setting.`,
    );
  return warnings;
}

/** With an empty data directory, a node with expect = 1 creates a cluster without looking for an existing one. */
export function refoundingWarnings({ name, expect }: NodeConfig, { members }: Topology): string[] {
  if (expect !== 1 || members.length === 1) return [];
  return [
    `${name} runs with expect = 1, so with an empty data directory it may create a new, empty cluster instead of joining this one. Give it seeds and expect = 0.`,
  ];
}
