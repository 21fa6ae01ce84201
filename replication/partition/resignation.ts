/**
 * Hands a stopping node's ballots to other voters, so that they do not have to detect its absence first. It starts with
 * a graceful handover to an up-to-date follower, which loses no writes in flight. Under constant writes no follower may
 * ever be fully up to date. In that case the node steps down anyway, and coordinators retry the writes that were in
 * flight (R11).
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { pause } from "../../core/async/pause.js";
import { votersOf } from "../../ring/configuration.js";
import type { PartitionReplica } from "./partition-replica.js";

const ROUND_MS = 50;
/** Number of initial rounds that try only a graceful handover. */
const GRACEFUL_ROUNDS = 6;
/** Rounds to wait before asking the next voter to take over. */
const ROUNDS_PER_CANDIDATE = 6;

export interface Resignation {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly replicas: () => Iterable<PartitionReplica>;
  /** Whether a voter can take over: it is another node, is reachable, and is not stopping too. */
  readonly isCandidate: (nodeId: NodeId) => boolean;
  readonly timeoutMs: number;
}

/** Resolves to true once this node leads no partition that another node could lead, or to false on timeout. */
export async function resign({
  self,
  clock,
  replicas,
  isCandidate,
  timeoutMs,
}: Resignation): Promise<boolean> {
  const untilMs = clock.monotonicMs() + timeoutMs;
  for (let round = 0; ; round++) {
    let left = 0;
    for (const replica of replicas()) {
      if (replica.consensus.leader !== self) continue;
      const candidates = votersOf(replica.consensus.configuration).filter(isCandidate);
      if (candidates.length === 0) continue;
      left++;
      const candidate = candidates[Math.floor(round / ROUNDS_PER_CANDIDATE) % candidates.length]!;
      if (round < GRACEFUL_ROUNDS) replica.handOver(candidate);
      else if (round % ROUNDS_PER_CANDIDATE === 0) replica.abdicate(candidate);
    }
    if (left === 0) return true;
    if (clock.monotonicMs() >= untilMs) return false;
    await pause(clock, ROUND_MS);
  }
}
