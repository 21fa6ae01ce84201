/**
 * The voter role of a replica. It promises ballots (R1), accepts the leader's entries in order (R4), and learns which
 * entries are committed. A replica without a vote does none of this (R16).
 *
 * Sources: Lamport, "Paxos Made Simple", section 2.2; Ongaro, "In Search of an Understandable Consensus Algorithm",
 * section 5.3 (log matching).
 */
import { compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { BallotPromise } from "./ballot-promise.js";
import type {
  Accept,
  CaughtUp,
  CommitReply,
  Confirm,
  Fetch,
  LogEntry,
  Prepare,
  PreVote,
  Promised,
} from "./messages.js";
import type { OutgoingMessages } from "./outgoing-messages.js";
import { isVoter } from "./quorum.js";
import type { ReplicaLog } from "./replica-log.js";
import type { DiskRequest, Outgoing } from "./replica-output.js";
import { headerOf, type ReplicaParts } from "./replica-parts.js";
import { canVote, endsTooEarly } from "./standing.js";

export class Acceptor {
  readonly #parts: ReplicaParts;
  readonly #log: ReplicaLog;
  readonly #promise: BallotPromise;
  readonly #outgoing: OutgoingMessages;
  readonly #standAside: () => void;
  /** When we last heard from the leader we promised. -Infinity if we never have, or if the link to it broke. */
  #heardMs = -Infinity;

  /** `standAside` is called when another node leads or is campaigning, so this replica must stop doing either. */
  constructor(parts: ReplicaParts, standAside: () => void) {
    this.#parts = parts;
    this.#log = parts.log;
    this.#promise = parts.promise;
    this.#outgoing = parts.outgoing;
    this.#standAside = standAside;
  }

  get canVote(): boolean {
    return canVote(this.#parts.standing);
  }

  /** The node we last promised. Undefined before the first promise, or if that node is no longer a voter. */
  get leader(): NodeId | undefined {
    const { round, nodeId } = this.#promise.ballot;
    return round > 0 && isVoter(this.#parts.configuration, nodeId) ? nodeId : undefined;
  }

  linkBroke(peer: NodeId): void {
    if (peer === this.#promise.ballot.nodeId) this.#heardMs = -Infinity;
  }

  /** Refuses the pre-vote while we still hear from the leader (R12). A pre-vote does not change the promise. */
  preVote(from: NodeId, message: PreVote, nowMs: number, isLeading: boolean): void {
    this.#promise.sawRound(message.ballot.round - 1);
    const { leader } = this;
    const isLoyal =
      leader !== undefined && leader !== from && nowMs - this.#heardMs < this.#parts.settings.leaderSilentMs;
    this.#outgoing.send(from, {
      kind: "preVoteReply",
      ...headerOf(this.#parts),
      ballot: message.ballot,
      granted: this.canVote && !isLoyal && !isLeading,
      promised: this.#promise.ballot,
    });
  }

  prepare(from: NodeId, message: Prepare, nowMs: number): void {
    this.#promise.sawRound(message.ballot.round);
    if (!this.canVote) return;
    const before = this.#promise.ballot;
    const order = compareBallots(message.ballot, before);
    // Round 0 is never a real ballot. Such a Prepare only queries our state (see voter-state-query.ts).
    const asked = message.ballot.round === 0;
    const isNewest = order > 0 || (order === 0 && from === before.nodeId);
    const granted = !asked && isNewest && !endsTooEarly(this.#parts.standing, message);
    if (granted && order > 0) {
      this.#standAside();
      this.#promise.raise(message.ballot);
      this.#heardMs = nowMs;
    }
    const reply: Promised = {
      kind: "promised",
      ...headerOf(this.#parts),
      ballot: message.ballot,
      granted,
      promised: this.#promise.ballot,
      lastBallot: this.#log.lastBallot,
      lastIndex: this.#log.lastIndex,
      commitIndex: this.#log.commitIndex,
    };
    // A refusal promises nothing, so it need not wait for the disk.
    if (granted) this.#outgoing.sendAfterWrite(from, reply);
    else this.#outgoing.send(from, reply);
  }

  /** Sends missing entries to the candidate we promised (R2). */
  fetch(from: NodeId, message: Fetch): void {
    if (!sameBallot(message.ballot, this.#promise.ballot) || !this.canVote) return;
    const { tail } = this.#log;
    const request = { to: from, ballot: message.ballot, fromIndex: message.fromIndex };
    if (message.fromIndex <= tail.baseIndex) return this.#outgoing.sendFromDisk(request);
    const entries = tail.slice(message.fromIndex, this.#parts.settings.acceptBytesMax);
    const reply = this.fetchedFrom(request, entries, false)!;
    this.#outgoing.send(reply.to, reply.message);
  }

  /** See `Replica.fetchedFrom`. */
  fetchedFrom(request: DiskRequest, entries: readonly LogEntry[], trimmed: boolean): Outgoing | undefined {
    const { to, ballot } = request;
    if (!sameBallot(ballot, this.#promise.ballot)) return undefined;
    const { lastIndex } = this.#log;
    return {
      to,
      message: { kind: "fetched", ...headerOf(this.#parts), ballot, entries, lastIndex, trimmed },
    };
  }

  accept(from: NodeId, message: Accept, nowMs: number): void {
    if (!this.#checkBallot(from, message.ballot, nowMs)) return;
    if (message.previousIndex > this.#log.commitIndex) {
      const ballot = this.#log.tail.ballotAt(message.previousIndex);
      if (ballot === undefined) return this.#refuse(from, message.ballot, this.#log.lastIndex + 1);
      if (!sameBallot(ballot, message.previousBallot)) {
        return this.#refuse(from, message.ballot, this.#log.startOfBallot(message.previousIndex));
      }
    }
    // Ignore an Accept that conflicts with our committed entries. Either the sender is no longer the leader, or
    // replicas have committed different entries, which catch-up detects (R40).
    if (this.#log.conflictsAt(message.previousIndex, message.previousBallot)) return;
    if (this.#log.conflictsWith(message.entries)) return;
    const verified = message.previousIndex + message.entries.length;
    this.#log.adopt(message.entries);
    this.#log.verified(message.ballot, verified);
    this.#log.learnCommit(message.commitIndex);
    this.#log.learnMatched(message.matchedEverywhere);
    if (message.entries.length === 0) return;
    this.#outgoing.sendAfterWrite(from, {
      kind: "accepted",
      partition: this.#parts.partition,
      epoch: this.#parts.configuration.epoch,
      ballot: message.ballot,
      matchIndex: verified,
    });
  }

  /** Replies to the leader's check that it still holds the ballot (R7). */
  confirm(from: NodeId, message: Confirm, nowMs: number): void {
    const { ballot, round } = message;
    if (!this.#checkBallot(from, ballot, nowMs)) return;
    if (this.#log.isVerifiedBy(ballot)) this.#log.learnCommit(message.commitIndex);
    const reply = { kind: "confirmed", ...headerOf(this.#parts), ballot, round } as const;
    if (this.#promise.isChanged) this.#outgoing.sendAfterWrite(from, reply);
    else this.#outgoing.send(from, reply);
  }

  /** Whether we are sure to have promised `ballot`, and nothing higher. */
  promises(ballot: Ballot): boolean {
    return this.canVote && sameBallot(ballot, this.#promise.ballot);
  }

  /** Records that the leader we promised is alive (R12). */
  heardLeader(nowMs: number): void {
    this.#heardMs = nowMs;
  }

  /** Learns the commit index from the leader's reply to our request (R37). */
  commitReply({ ballot, commitIndex }: CommitReply): void {
    if (this.promises(ballot) && this.#log.isVerifiedBy(ballot)) this.#log.learnCommit(commitIndex);
  }

  /** Appends committed entries from a peer. They must be contiguous and start at or below our commit index + 1 (R9). */
  caughtUp(message: CaughtUp): void {
    const first = message.entries[0];
    if (first === undefined || first.index > this.#log.commitIndex + 1 || !this.canVote) return;
    if (this.#log.conflictsWith(message.entries)) return;
    const last = message.entries.at(-1)!;
    // Raise our promise to the last entry's ballot, which has already won an election. A log must never contain a
    // ballot higher than the promise.
    if (compareBallots(last.ballot, this.#promise.ballot) > 0) {
      this.#standAside();
      this.#promise.raise(last.ballot);
    }
    this.#log.adopt(message.entries);
    this.#log.commitTo(Math.min(message.commitIndex, last.index));
  }

  /**
   * Checks the ballot of a leader's message. Returns false if the ballot is stale, in which case the sender gets a
   * refusal, or if we have no vote. A newer ballot raises our promise, because a majority has already promised it.
   */
  #checkBallot(from: NodeId, ballot: Ballot, nowMs: number): boolean {
    if (!this.canVote) {
      // A learner that is waiting for its snapshot refuses explicitly. Otherwise the leader would keep resending the
      // same entries.
      if (!isVoter(this.#parts.configuration, this.#parts.self)) this.#refuse(from, ballot, 0);
      return false;
    }
    this.#promise.sawRound(ballot.round);
    const order = compareBallots(ballot, this.#promise.ballot);
    if (order < 0) {
      this.#refuse(from, ballot, 0);
      return false;
    }
    this.#standAside();
    if (order > 0) this.#promise.raise(ballot);
    this.#heardMs = nowMs;
    return true;
  }

  #refuse(to: NodeId, ballot: Ballot, nextIndex: LogIndex): void {
    const promised = this.#promise.ballot;
    this.#outgoing.send(to, { kind: "acceptRefused", ...headerOf(this.#parts), ballot, promised, nextIndex });
  }
}
