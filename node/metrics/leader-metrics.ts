/** Metrics for partition leadership, log progress and clock offsets between nodes. */
import type { Registry } from "prom-client";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { Transport } from "../../replication/transport.js";
import { metricsOf } from "./collectors.js";

export function registerLeaderMetrics(
  registry: Registry,
  parts: { readonly replication: ReplicationDriver; readonly transport: Pick<Transport, "isLinked"> },
): void {
  const gauge = metricsOf(registry, "gauge");
  const counter = metricsOf(registry, "counter");
  const { replication, transport } = parts;
  const sum = (stat: (replica: PartitionReplica) => number): number => {
    let total = 0;
    for (const replica of replication.replicas()) total += stat(replica);
    return total;
  };
  const hasLeader = ({ consensus: { isLeading, leader } }: PartitionReplica): boolean =>
    isLeading || (leader !== undefined && transport.isLinked(leader));

  gauge("covey_partitions_leading", "Partitions whose leader is this node.", () =>
    sum(({ consensus }) => (consensus.isLeading ? 1 : 0)),
  );
  gauge(
    "covey_partitions_without_leader",
    "Partitions on this node whose leader is unknown or unreachable; the next request elects one.",
    () => sum((replica) => (hasLeader(replica) ? 0 : 1)),
  );
  gauge(
    "covey_partitions_waiting_for_leader",
    "Partitions on this node with requests waiting for an election.",
    () => sum((replica) => (replica.isWaitingForBallot ? 1 : 0)),
  );
  const { elections } = replication;
  counter("covey_elections_begun_total", "Elections started by this node.", () => elections.begun);
  counter("covey_elections_won_total", "Elections won by this node.", () => elections.won);
  counter(
    "covey_leader_roles_lost_total",
    "How often this node stopped being a partition's leader, including planned handovers.",
    () => elections.lost,
  );
  gauge("covey_log_uncommitted_entries", "Log entries not known to be committed.", () =>
    sum(({ consensus }) => consensus.lastIndex - consensus.commitIndex),
  );
  gauge("covey_log_unapplied_entries", "Committed log entries not yet visible to reads on this node.", () =>
    sum(({ consensus, visibleIndex }) => Math.max(0, consensus.commitIndex - visibleIndex)),
  );
  gauge(
    "covey_clock_offset_seconds",
    "How far the clock of another node is ahead of this node's clock, by that node; accurate to about 0.1 s.",
    () => Array.from(replication.clockOffsets(), ([peer, ms]) => ({ labels: { peer }, value: ms / 1_000 })),
  );
}
