/** Metrics for the topology and for moves and splits. */
import type { Registry } from "prom-client";
import type { OwnershipState } from "../../ring/topology.js";
import type { MoveView } from "../../cluster/topology/move-progress.js";
import type { TopologyDriver } from "../../cluster/topology/topology-driver.js";
import { metricsOf } from "./collectors.js";

const STATES: readonly OwnershipState[] = ["joining", "active", "leaving"];
const PHASES: readonly MoveView["phase"][] = ["waiting", "learners", "joint"];

export function registerTopologyMetrics(
  registry: Registry,
  driver: TopologyDriver,
  unappliedSettings: () => number,
): void {
  const gauge = metricsOf(registry, "gauge");
  gauge("covey_topology_epoch", "Epoch of this node's current topology.", () => driver.topology.epoch);
  gauge(
    "covey_topology_cluster_version",
    "The cluster version, which `covey upgrade finish` raises.",
    () => driver.topology.clusterVersion,
  );
  gauge(
    "covey_topology_fenced_stores",
    "Stores that are permanently fenced.",
    () => driver.topology.fenced.length,
  );
  gauge(
    "covey_topology_groups_without_majority",
    "Partitions, including the system group, whose majority this node cannot reach: requests to them fail.",
    () => driver.withoutMajority().length,
  );
  gauge(
    "covey_topology_groups_at_risk",
    "Partitions, including the system group, that would lose their majority if one more node failed.",
    () => driver.atRisk().length,
  );
  gauge(
    "covey_topology_settings_unapplied",
    "Above 0 while this node's name, zone, machine, partitions or replicationFactor differs from what the cluster uses.",
    unappliedSettings,
  );
  gauge(
    "covey_topology_partitions",
    "Partitions of the cluster, without the system group.",
    () => driver.topology.partitionCount,
  );
  gauge(
    "covey_topology_balancing_paused",
    "1 while an operator has paused the balancing of load, else 0.",
    () => (driver.topology.balancing?.isPaused === true ? 1 : 0),
  );
  gauge("covey_topology_splitting", "1 while a split is under way, else 0.", () =>
    driver.topology.split === undefined ? 0 : 1,
  );
  gauge("covey_topology_partitions_to_split", "Partitions that the current split has yet to divide.", () => {
    const { split, partitionCount } = driver.topology;
    return split?.isCanceled === false ? split.count - partitionCount : 0;
  });
  gauge(
    "covey_topology_partitions_moved",
    "Partitions moved by the current or last plan.",
    () => driver.progress.partitionsDone,
  );
  gauge(
    "covey_topology_partitions_to_move",
    "Partitions still to be moved.",
    () => driver.progress.partitionsLeft,
  );
  gauge(
    "covey_topology_bytes_moved",
    "Approximate bytes copied by the current or last plan.",
    () => driver.progress.bytesDone,
  );
  gauge(
    "covey_topology_bytes_to_move",
    "Approximate bytes still to be copied.",
    () => driver.progress.bytesLeft,
  );
  gauge(
    "covey_topology_move_seconds_left",
    "Estimated seconds until all moves are complete; 0 while unknown.",
    () => (driver.progress.msLeft ?? 0) / 1_000,
  );
  gauge("covey_topology_members", "Members of the topology, by state.", () => {
    const { members } = driver.topology;
    return STATES.map((state) => ({
      labels: { state },
      value: members.filter((member) => member.state === state).length,
    }));
  });
  gauge("covey_topology_moves", "Partitions still to be moved, by phase.", () => {
    const { moves } = driver.progress;
    return PHASES.map((phase) => ({
      labels: { phase },
      value: moves.filter((move) => move.phase === phase).length,
    }));
  });
}
