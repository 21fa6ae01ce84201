/**
 * The consensus messages between a partition's replicas, all handled by replica.ts. Other messages are in
 * replication/messages.ts.
 */
import { BALLOT_NONE, compareBallots, type Ballot } from "../../core/ballot.js";
import type { Epoch, LogIndex, PartitionId } from "../../core/ids.js";

/** An entry as it is stored and sent: the ballot under which it was first proposed, and opaque bytes (see entry.ts). */
export interface LogEntry {
  readonly index: LogIndex;
  readonly ballot: Ballot;
  readonly bytes: Uint8Array;
}

/** The last entry of a log. */
export interface LogEnd {
  readonly lastBallot: Ballot;
  readonly lastIndex: LogIndex;
}

export const EMPTY_LOG: LogEnd = { lastBallot: BALLOT_NONE, lastIndex: 0 };

/** Returns a positive number if `a` is the more advanced log (R2). */
export function compareLogs(a: LogEnd, b: LogEnd): number {
  return compareBallots(a.lastBallot, b.lastBallot) || a.lastIndex - b.lastIndex;
}

/** Fields common to all messages about a partition. */
export interface MessageHeader {
  readonly partition: PartitionId;
  /**
   * The sender's configuration epoch for this partition. The receiver refuses an older epoch, and updates its topology
   * before handling a newer one (R31).
   */
  readonly epoch: Epoch;
}

/** Fields common to all messages about a ballot. */
interface BallotHeader extends MessageHeader {
  readonly ballot: Ballot;
}

/** Asks whether the receiver would promise this ballot. The reply is not binding (R12). */
export interface PreVote extends BallotHeader {
  readonly kind: "preVote";
}

export interface PreVoteReply extends BallotHeader {
  readonly kind: "preVoteReply";
  readonly granted: boolean;
  /**
   * The highest ballot that the sender has promised. The candidate must pick a higher ballot or, if it was refused,
   * follow the node that holds this one.
   */
  readonly promised: Ballot;
}

/** Phase 1 (R1). Includes the end of the candidate's log, for voters that may have lost entries (R39). */
export interface Prepare extends BallotHeader, LogEnd {
  readonly kind: "prepare";
}

/** Sent only after the promise is on stable storage (R1, R14). */
export interface Promised extends BallotHeader, LogEnd {
  readonly kind: "promised";
  /** False if the sender refused, usually because `promised` is higher than the requested ballot. */
  readonly granted: boolean;
  readonly promised: Ballot;
  readonly commitIndex: LogIndex;
}

/**
 * A candidate's request for missing entries. It goes to the voter whose promise reported the greatest (lastBallot,
 * lastIndex) (R2).
 */
export interface Fetch extends BallotHeader {
  readonly kind: "fetch";
  readonly fromIndex: LogIndex;
}

export interface Fetched extends BallotHeader {
  readonly kind: "fetched";
  /** Contiguous entries from the requested index, possibly not all of them. Empty if `trimmed` is set. */
  readonly entries: readonly LogEntry[];
  readonly lastIndex: LogIndex;
  /** True if the sender has trimmed the requested index, so the candidate needs a transfer. */
  readonly trimmed: boolean;
}

/** Phase 2, sent in index order (R4). An Accept without entries is a commit notice. */
export interface Accept extends BallotHeader {
  readonly kind: "accept";
  readonly previousIndex: LogIndex;
  readonly previousBallot: Ballot;
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /**
   * Every replica's log is known to match the leader's up to this index, so these entries can be evicted from memory. A
   * replica that joins later or has lost its commit index is served from disk.
   */
  readonly matchedEverywhere: LogIndex;
  /** Tracing data, ignored by the protocol (see partition/entry-traces.ts). */
  readonly traces?: string | undefined;
}

/** Sent only after the entries are on stable storage (R14). */
export interface Accepted extends BallotHeader {
  readonly kind: "accepted";
  readonly matchIndex: LogIndex;
}

/** The reply to an Accept that was refused. */
export interface AcceptRefused extends BallotHeader {
  readonly kind: "acceptRefused";
  /** If newer than `ballot`, the leader has been replaced. If equal, the log has a gap or a mismatch. */
  readonly promised: Ballot;
  /** The index from which the leader should resend, if its ballot is still current. */
  readonly nextIndex: LogIndex;
}

/**
 * Asks the receiver to confirm that it has not promised a higher ballot. All reads in a turn share one round of
 * confirmations (R7).
 */
export interface Confirm extends BallotHeader {
  readonly kind: "confirm";
  readonly round: number;
  readonly commitIndex: LogIndex;
}

export interface Confirmed extends BallotHeader {
  readonly kind: "confirmed";
  readonly round: number;
}

/** Asks whether the receiver still promises exactly this ballot, for a read barrier (R43). It changes nothing. */
export type BallotCheck = BallotHeader;

export interface BallotCheckResult {
  readonly isConfirmed: boolean;
  /** The commit index of the leader that holds the ballot. 0 from any other voter. */
  readonly commitIndex: LogIndex;
}

export const NOT_CONFIRMED: BallotCheckResult = { isConfirmed: false, commitIndex: 0 };

/**
 * Asks the leader for its commit index. Sent by a replica that has eventual reads waiting and holds entries that may be
 * committed (R37).
 */
export interface CommitRequest extends MessageHeader {
  readonly kind: "commitRequest";
  /** Request id, unique until the sender restarts. */
  readonly requestNumber: number;
}

/** The leader's reply to a `CommitRequest`. Other replicas do not reply. */
export interface CommitReply extends BallotHeader {
  readonly kind: "commitReply";
  readonly requestNumber: number;
  readonly commitIndex: LogIndex;
}

/** Tells an up-to-date replica to campaign immediately, so that it takes over as leader (R12). */
export interface TakeOver extends BallotHeader {
  readonly kind: "takeOver";
}

/** Committed entries sent to a lagging replica at its request (R9, R20). */
export interface CaughtUp extends MessageHeader {
  readonly kind: "caughtUp";
  /** Contiguous, starting at or below the requested index. None is above `commitIndex` (R9). */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /** True if the sender has trimmed the requested index, so the receiver needs a transfer (R18). */
  readonly trimmed: boolean;
}

export type ConsensusMessage =
  | PreVote
  | PreVoteReply
  | Prepare
  | Promised
  | Fetch
  | Fetched
  | Accept
  | Accepted
  | AcceptRefused
  | Confirm
  | Confirmed
  | CommitRequest
  | CommitReply
  | TakeOver
  | CaughtUp;
