/**
 * A node that is about to stop gives the ballots that it holds to other voters, so that nobody has to find out that it is
 * gone. First in peace: a follower that has everything takes over, and nothing in flight is lost. Where writes keep coming
 * that moment may never be there; then the ballot is given up as it is, and coordinators repeat what was in flight (R11).
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { pause } from "../../core/pause.js";
import { votersOf } from "../../ring/configuration.js";
import type { PartitionReplica } from "./partition-replica.js";

const ROUND_MS = 50;
/** Rounds in which ballots are only handed over in peace. */
const PEACEFUL_ROUNDS = 6;
/** After a ballot was given up, another voter is asked when so many rounds have passed. */
const ROUNDS_PER_CANDIDATE = 6;

export interface Resignation {
  readonly self: NodeId;
  readonly clock: Clock;
  readonly replicas: () => Iterable<PartitionReplica>;
  /** Whether a voter is another node, can be reached, and is not about to stop as well. */
  readonly isCandidate: (nodeId: NodeId) => boolean;
  readonly timeoutMs: number;
}

/** Resolves to true when this node leads nothing that another one could lead, or to false after the time allowed. */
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
      if (replica.consensus.proposer !== self) continue;
      const candidates = votersOf(replica.consensus.configuration).filter(isCandidate);
      if (candidates.length === 0) continue;
      left++;
      const candidate = candidates[Math.floor(round / ROUNDS_PER_CANDIDATE) % candidates.length]!;
      if (round < PEACEFUL_ROUNDS) replica.handOver(candidate);
      else if (round % ROUNDS_PER_CANDIDATE === 0) replica.abdicate(candidate);
    }
    if (left === 0) return true;
    if (clock.monotonicMs() >= untilMs) return false;
    await pause(clock, ROUND_MS);
  }
}
