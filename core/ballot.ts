/**
 * The right to append to a partition's log. Ballots are totally ordered, and two leaders never hold the same one: the
 * node id breaks ties between nodes, and the boot id breaks ties between restarts of one node. A restarted leader takes
 * a higher round (R1), so the boot id matters only if its disk has lost a round (R38).
 *
 * Source: Lamport, "Paxos Made Simple", section 2.2 (proposal numbers).
 */
import { varintBytes, type ByteReader, type ByteWriter } from "./byte-writer.js";
import type { BootId, NodeId } from "./ids.js";

export interface Ballot {
  /** Increases with every attempt to lead. Only `BALLOT_NONE` has round 0. */
  readonly round: number;
  readonly nodeId: NodeId;
  /** Boot id of the node when it created the ballot. */
  readonly boot: BootId;
}

/** Lower than every real ballot. */
export const BALLOT_NONE: Ballot = Object.freeze({ round: 0, nodeId: "", boot: 0 });

/** Returns a negative number if `a` is older than `b`, 0 if they are equal, and a positive number if `a` is newer. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a.round !== b.round) return a.round - b.round;
  if (a.nodeId !== b.nodeId) return a.nodeId < b.nodeId ? -1 : 1;
  return a.boot - b.boot;
}

export function sameBallot(a: Ballot, b: Ballot): boolean {
  return a.round === b.round && a.boot === b.boot && a.nodeId === b.nodeId;
}

export function writeBallot(writer: ByteWriter, ballot: Ballot): ByteWriter {
  return writer.varint(ballot.round).string(ballot.nodeId).varint(ballot.boot);
}

/** Returns how many bytes `writeBallot` writes if the node id is short ASCII, as the capacity for a writer. */
export function ballotBytes({ round, nodeId, boot }: Ballot): number {
  return varintBytes(round) + 1 + nodeId.length + varintBytes(boot);
}

/** Reads a ballot written by `writeBallot`. Throws MalformedRecordError. */
export function readBallot(reader: ByteReader): Ballot {
  return { round: reader.varint(), nodeId: reader.string(), boot: reader.varint() };
}
