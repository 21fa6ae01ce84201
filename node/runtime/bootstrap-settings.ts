/** Warns about settings that apply only when a cluster is created, if they differ from the cluster's. */
import { machineCountOf } from "../../ring/machines.js";
import type { Topology } from "../../ring/topology.js";
import type { NodeConfig } from "../config/settings.js";

/** Returns a warning for each explicit setting that differs from the cluster's value. */
export function ignoredSettings({ name, explicit }: NodeConfig, topology: Topology): string[] {
  const { foundingCount, replicationFactor: factor, arnScope } = topology;
  const { replicationFactor = factor } = explicit;
  const fixed = { partitions: foundingCount, ...arnScope };
  const warnings: string[] = [];
  for (const setting of ["partitions", "region", "accountId"] as const) {
    const given = explicit[setting];
    if (given !== undefined && given !== fixed[setting])
      warnings.push(
        `${name} runs with ${setting} = ${given}, but the cluster began with ${fixed[setting]}. Correct the setting.`,
      );
  }
  if (replicationFactor !== factor)
    warnings.push(
      `${name} runs with replicationFactor = ${replicationFactor}, but the cluster uses ${factor}. Run "covey set-replication-factor ${replicationFactor}", or correct the setting.`,
    );
  return warnings;
}

/**
 * Returns a warning if a member of a cluster of several machines runs with expect = 1. If it ever started with an empty data
 * directory, it would create a new cluster instead of looking for the existing one.
 */
export function refoundingWarnings({ name, expect }: NodeConfig, { members }: Topology): string[] {
  if (expect !== 1 || machineCountOf(members) === 1) return [];
  return [
    `${name} runs with expect = 1, so with an empty data directory it may create a new, empty cluster instead of joining this one. Give it seeds and expect = 0.`,
  ];
}
