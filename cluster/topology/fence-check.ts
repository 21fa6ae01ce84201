/**
 * Makes sure that no partition needs a store before that store is fenced (R41). A fence is permanent, and a dead member
 * may only be a volume that was not mounted.
 *
 * It is not enough that the other replicas are reachable: they may be behind, or have no vote. So each partition must
 * commit an entry while the member is dead. A majority without it then has that entry, and all earlier ones (R4).
 *
 * The system group is checked too. Without a majority, the fence would wait in the leader's log. It would then commit
 * when the store came back, and shut out the very voter that the group needs.
 */
import { CoveyError } from "../../core/errors.js";
import { forEachBounded } from "../../core/async/for-each-bounded.js";
import { SYSTEM_PARTITION, type NodeId, type PartitionId } from "../../core/ids.js";
import type { SystemGroup } from "../../replication/system-group/system-group.js";
import { configurationOf, isQuorum, systemConfigurationOf, votersOf } from "../../ring/configuration.js";
import type { Topology, TopologyMember } from "../../ring/topology.js";
import { refused, type Refused } from "../changes/refusal.js";

const COMMIT_CONCURRENCY = 64;
const NAMED_MAX = 10;

export interface FenceCheckOptions {
  readonly isReachable: (nodeId: NodeId) => boolean;
  readonly isDead: (member: TopologyMember) => boolean;
  /** Tries to open the idle links to these nodes, so that `isDead` does not rely on gossip alone (S19). */
  readonly dial: (nodes: readonly NodeId[]) => Promise<void>;
  /** Commits a log entry that changes nothing. Rejects with CoveyError. */
  readonly commitBarrier: (partition: PartitionId) => Promise<unknown>;
  readonly systemGroup: Pick<SystemGroup, "refresh">;
}

/** Resolves to a refusal if `after` fences a store that may still be needed. Unsafe recoveries are exempt (R33). */
export async function checkFences(
  before: Topology,
  after: Topology,
  { isReachable, isDead, dial, commitBarrier, systemGroup }: FenceCheckOptions,
): Promise<Refused | undefined> {
  if (after.lineage?.id !== before.lineage?.id) return undefined;
  const stores = after.fenced.slice(before.fenced.length);
  const members = before.members.filter(({ storeId }) => stores.includes(storeId));
  const isFenced = (nodeId: NodeId): boolean => members.some((member) => member.nodeId === nodeId);
  const affected = before.partitions
    .map((one, partition) => ({ partition, configuration: configurationOf(one) }))
    .concat({ partition: SYSTEM_PARTITION, configuration: systemConfigurationOf(before) })
    .filter(({ configuration }) => votersOf(configuration).some(isFenced));
  if (affected.length === 0) return undefined;
  const stillNeeded = (why: string): Refused =>
    refused("stillNeeded", `the disk of ${namesOf(members)} may have the last copy of some writes: ${why}`);

  const remains = (nodeId: NodeId): boolean => !isFenced(nodeId) && isReachable(nodeId);
  const lacking = affected.filter(({ configuration }) => !isQuorum(configuration, remains));
  if (lacking.length > 0) {
    const voters = new Set(lacking.flatMap(({ configuration }) => votersOf(configuration)));
    const away = before.members.filter(
      ({ nodeId }) => voters.has(nodeId) && !isFenced(nodeId) && !remains(nodeId),
    );
    const cause = away.length === 0 ? "" : `, unless ${namesOf(away)} comes back`;
    const count = dataPartitions(lacking).length;
    if (count === 0) return stillNeeded(`the system group has no majority without it${cause}`);
    const subject = count === 1 ? "1 partition has" : `${count} partitions have`;
    return stillNeeded(`${subject} no majority without it${cause}`);
  }
  try {
    await forEachBounded(dataPartitions(affected), COMMIT_CONCURRENCY, (partition) =>
      commitBarrier(partition),
    );
    // A strong read proves that the system group has a majority.
    await systemGroup.refresh();
    // Find out if the member is back. If so, the barriers and the read may have used its vote and prove nothing.
    await dial(members.map(({ nodeId }) => nodeId));
    // Dialing a dead node can take seconds, so check that the majority is still there.
    await systemGroup.refresh();
  } catch (error) {
    if (!(error instanceof CoveyError)) throw error;
    return stillNeeded(
      "the other replicas are still catching up, or have no vote (their /readyz says what they wait for)",
    );
  }
  return members.every(isDead) ? undefined : refused("wrongState", `${namesOf(members)} is alive again`);
}

function dataPartitions(groups: readonly { partition: PartitionId }[]): PartitionId[] {
  return groups.map(({ partition }) => partition).filter((partition) => partition !== SYSTEM_PARTITION);
}

function namesOf(members: readonly TopologyMember[]): string {
  const names = members.slice(0, NAMED_MAX).map(({ name }) => name);
  return names.join(", ") + (members.length > NAMED_MAX ? ", …" : "");
}
