/**
 * What the replicas of one partition say to each other to agree on its log: every message that replica.ts handles. The
 * other messages are in replication/messages.ts.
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

/** Positive if `a` is the more advanced log (R2). */
export function compareLogs(a: LogEnd, b: LogEnd): number {
  return compareBallots(a.lastBallot, b.lastBallot) || a.lastIndex - b.lastIndex;
}

/** What every message about a partition begins with. */
export interface MessageHeader {
  readonly partition: PartitionId;
  /**
   * The sender's configuration epoch of this partition: an older one is refused, a newer one makes the receiver catch up
   * with the topology first (R31).
   */
  readonly epoch: Epoch;
}

/** What every message about a ballot begins with. */
interface BallotHeader extends MessageHeader {
  readonly ballot: Ballot;
}

/** "Would you promise me this ballot?" Changes nothing at the receiver (R12). */
export interface PreVote extends BallotHeader {
  readonly kind: "preVote";
}

export interface PreVoteReply extends BallotHeader {
  readonly kind: "preVoteReply";
  readonly granted: boolean;
  /** The highest ballot that the sender has promised: the candidate must go above it, and whom to follow if refused. */
  readonly promised: Ballot;
}

/** Phase 1 (R1). It names the end of the candidate's log, for voters that may have lost entries (R39). */
export interface Prepare extends BallotHeader, LogEnd {
  readonly kind: "prepare";
}

/** Sent only after the promise is on stable storage (R1, R14). */
export interface Promised extends BallotHeader, LogEnd {
  readonly kind: "promised";
  /** False: `promised` beat the asked ballot. */
  readonly granted: boolean;
  readonly promised: Ballot;
  readonly commitIndex: LogIndex;
}

/** A candidate asks the promiser with the greatest (lastBallot, lastIndex) for what it lacks of its log (R2). */
export interface Fetch extends BallotHeader {
  readonly kind: "fetch";
  readonly fromIndex: LogIndex;
}

export interface Fetched extends BallotHeader {
  readonly kind: "fetched";
  /** Contiguous from the asked index; possibly only a first part. Empty with `trimmed`. */
  readonly entries: readonly LogEntry[];
  readonly lastIndex: LogIndex;
  /** The asked index is below the sender's first one: only a transfer can help. */
  readonly trimmed: boolean;
}

/** Phase 2, in index order (R4). Without entries it only carries the commit index and the read round. */
export interface Accept extends BallotHeader {
  readonly kind: "accept";
  readonly previousIndex: LogIndex;
  readonly previousBallot: Ballot;
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /**
   * Up to here the log of every replica is known to equal the proposer's. Only who joins later, or has forgotten how much is
   * committed, will ask for these entries again, and gets them from disk.
   */
  readonly matchedEverywhere: LogIndex;
  /** Means nothing to the protocol (see partition/entry-traces.ts). */
  readonly traces?: string | undefined;
}

/** Sent only after the entries are on stable storage (R14). */
export interface Accepted extends BallotHeader {
  readonly kind: "accepted";
  readonly matchIndex: LogIndex;
}

/** The answer to an Accept that could not be taken. */
export interface AcceptRefused extends BallotHeader {
  readonly kind: "acceptRefused";
  /** Newer than `ballot`: the proposer has been replaced. The same: the log has a gap or a mismatch. */
  readonly promised: Ballot;
  /** Where the proposer should go on from, when the ballot is not beaten. */
  readonly nextIndex: LogIndex;
}

/** "Is this still the highest ballot you promised?" One round serves all reads that wait in a turn (R7). */
export interface Confirm extends BallotHeader {
  readonly kind: "confirm";
  readonly round: number;
  readonly commitIndex: LogIndex;
}

export interface Confirmed extends BallotHeader {
  readonly kind: "confirmed";
  readonly round: number;
}

/** "How far is the log committed?" A replica has eventual reads to answer and holds newer entries (R37). */
export interface CommitQuestion extends MessageHeader {
  readonly kind: "commitQuestion";
  /** Names the question: the sender never uses it twice in one life. */
  readonly question: number;
}

/** Only the proposer answers. */
export interface CommitAnswer extends BallotHeader {
  readonly kind: "commitAnswer";
  readonly question: number;
  readonly commitIndex: LogIndex;
}

/** The proposer hands its partition over to a replica that is up to date: "campaign now" (R12). */
export interface TakeOver extends BallotHeader {
  readonly kind: "takeOver";
}

/** Committed entries for a replica that was behind and asked a peer for them (R9, R20). */
export interface CaughtUp extends MessageHeader {
  readonly kind: "caughtUp";
  /** Contiguous, starting at or below the asked index; none above `commitIndex` (R9). */
  readonly entries: readonly LogEntry[];
  readonly commitIndex: LogIndex;
  /** The asked index is below the sender's first one: ask for a transfer (R18). */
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
  | CommitQuestion
  | CommitAnswer
  | TakeOver
  | CaughtUp;
