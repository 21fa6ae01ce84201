/** Metrics for partition leadership, log progress and clock offsets between nodes. */
import type { Registry } from "prom-client";
import type { PartitionReplica } from "../../replication/partition/partition-replica.js";
import type { ReplicationDriver } from "../../replication/replication-driver.js";
import type { Transport } from "../../replication/transport.js";
import { figuresOf } from "./figures.js";

export function registerProposerMetrics(
  registry: Registry,
  parts: { readonly replication: ReplicationDriver; readonly transport: Pick<Transport, "isLinked"> },
): void {
  const gauge = figuresOf(registry, "gauge");
  const counter = figuresOf(registry, "counter");
  const { replication, transport } = parts;
  const sum = (figure: (replica: PartitionReplica) => number): number => {
    let total = 0;
    for (const replica of replication.replicas()) total += figure(replica);
    return total;
  };
  const hasProposer = ({ consensus: { isLeading, proposer } }: PartitionReplica): boolean =>
    isLeading || (proposer !== undefined && transport.isLinked(proposer));

  gauge("covey_partitions_leading", "Partitions whose proposer is this node.", () =>
    sum(({ consensus }) => (consensus.isLeading ? 1 : 0)),
  );
  gauge(
    "covey_partitions_without_proposer",
    "Partitions on this node whose proposer is unknown or unreachable; the next request elects one.",
    () => sum((replica) => (hasProposer(replica) ? 0 : 1)),
  );
  gauge(
    "covey_partitions_waiting_for_proposer",
    "Partitions on this node in which requests wait for an election.",
    () => sum((replica) => (replica.isWaitingForBallot ? 1 : 0)),
  );
  const { elections } = replication;
  counter("covey_elections_begun_total", "Elections started by this node.", () => elections.begun);
  counter("covey_elections_won_total", "Elections won by this node.", () => elections.won);
  counter(
    "covey_proposer_roles_lost_total",
    "How often this node stopped being a partition's proposer, including planned handovers.",
    () => elections.lost,
  );
  gauge("covey_log_uncommitted_entries", "Log entries not known to be committed.", () =>
    sum(({ consensus }) => consensus.lastIndex - consensus.commitIndex),
  );
  gauge("covey_log_unapplied_entries", "Committed log entries that reads on this node do not show yet.", () =>
    sum(({ consensus, visibleIndex }) => Math.max(0, consensus.commitIndex - visibleIndex)),
  );
  gauge(
    "covey_clock_offset_seconds",
    "How far the clock of another node is ahead of this node's clock, by that node; accurate to about 0.1 s.",
    () => Array.from(replication.clockOffsets(), ([peer, ms]) => ({ labels: { peer }, value: ms / 1_000 })),
  );
}
