/**
 * Who may add to a partition's log. Ballots are totally ordered, and two proposers never hold the same one: the node
 * breaks ties between nodes, and the boot id between two starts of one node. A restarted proposer takes a higher round
 * (R1), so the boot id matters only if its disk has forgotten a round (R38).
 *
 * Source: Lamport, "Paxos Made Simple", section 2.2 (proposal numbers).
 */
import type { ByteReader, ByteWriter } from "./byte-writer.js";
import type { BootId, NodeId } from "./ids.js";

export interface Ballot {
  /** Grows with every attempt to lead. 0 only in `BALLOT_NONE`. */
  readonly round: number;
  readonly nodeId: NodeId;
  /** The start of the node that made the ballot. */
  readonly boot: BootId;
}

/** Lower than every ballot that a node can make. */
export const BALLOT_NONE: Ballot = Object.freeze({ round: 0, nodeId: "", boot: 0 });

/** Negative when `a` is older than `b`, 0 when they are the same ballot, positive when `a` is newer. */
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

/** Throws MalformedRecordError. */
export function readBallot(reader: ByteReader): Ballot {
  return { round: reader.varint(), nodeId: reader.string(), boot: reader.varint() };
}
