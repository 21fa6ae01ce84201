/** Hinted handoff: the committed entries that a node's replicas keep for peers that have not applied them. */
import type { LogIndex, NodeId, PartitionId } from "../core/ids.js";
import { replicasOf } from "./consensus/quorum.js";
import type { Hints } from "./log/log-retention.js";
import type { PartitionReplica } from "./partition/partition-replica.js";

/** Returns the number and size of the hints kept for each peer. `appliedBy` returns Infinity if none are kept for it. */
export function keptHints(
  self: NodeId,
  replicas: Iterable<PartitionReplica>,
  appliedBy: (peer: NodeId, partition: PartitionId) => LogIndex,
): Map<NodeId, Hints> {
  const hints = new Map<NodeId, Hints>();
  for (const { partition, consensus, log } of replicas) {
    for (const peer of replicasOf(consensus.configuration)) {
      const applied = appliedBy(peer, partition);
      if (peer === self || applied === Infinity) continue;
      const more = log.hintsAfter(applied, consensus.commitIndex);
      const { entries, bytes } = hints.get(peer) ?? { entries: 0, bytes: 0 };
      hints.set(peer, { entries: entries + more.entries, bytes: bytes + more.bytes });
    }
  }
  return hints;
}
