/**
 * The leader role of a replica. It opens the ballot, appends entries, streams them to the followers and counts
 * acknowledgments. An instance lasts as long as the replica holds the ballot.
 *
 * Sources: Lamport, "Paxos Made Simple", section 2.2 (phase 2); Ongaro, "In Search of an Understandable Consensus
 * Algorithm", section 5.4.2 (why no older entry counts before OPEN), and his thesis, section 6.4 (read index).
 */
import { compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { NONE } from "../../core/lists.js";
import { isQuorum } from "../../ring/configuration.js";
import { FailedAssertion } from "./assertion.js";
import { encodeOpenEntry } from "./entry.js";
import { FollowerProgress } from "./follower-progress.js";
import type { Accepted, AcceptRefused, Confirmed } from "./messages.js";
import { isVoter, quorumReached, replicasOf } from "./quorum.js";
import { ReadRounds } from "./read-rounds.js";
import type { ReplicaLog } from "./replica-log.js";
import type { Output } from "./replica-output.js";
import type { ReplicaParts } from "./replica-parts.js";

export class Proposer {
  readonly ballot: Ballot;
  /** Index of this ballot's OPEN entry. */
  readonly openIndex: LogIndex;
  readonly sinceMs: number;
  readonly #parts: ReplicaParts;
  readonly #self: NodeId;
  readonly #log: ReplicaLog;
  /** Index of the first entry proposed under the current configuration, which is always an OPEN. */
  #configuredIndex: LogIndex;
  readonly #followers = new Map<NodeId, FollowerProgress>();
  readonly #reads = new ReadRounds();
  /** Highest index of our own log that is durable under this ballot. */
  #selfMatch: LogIndex = 0;
  /** During a handover, nothing new is proposed until this time. */
  #pausedUntilMs = -Infinity;
  /** The follower that takes over if it gets the whole log during the pause. */
  #successor: NodeId | undefined;
  /** When the leader last went from idle to having uncommitted entries or waiting reads. Undefined while idle. */
  #workingSinceMs: number | undefined;
  /** Whether to send the commit index even if there are no entries to carry it. */
  #sendCommitNotice = false;

  /** Appends the OPEN entry. No other entry counts as committed until OPEN is committed (R3). */
  constructor(parts: ReplicaParts, ballot: Ballot, nowMs: number) {
    this.#parts = parts;
    this.#self = parts.self;
    this.#log = parts.log;
    this.ballot = ballot;
    this.sinceMs = nowMs;
    this.openIndex = this.#appendOpen();
    this.#configuredIndex = this.openIndex;
    this.#followEveryone(nowMs);
  }

  /** True once OPEN is committed. No request is served before then. */
  get isOpen(): boolean {
    return this.#log.commitIndex >= this.openIndex;
  }

  /** False during a handover and before OPEN is committed. */
  mayPropose(nowMs: number): boolean {
    return this.isOpen && nowMs >= this.#pausedUntilMs;
  }

  /** Whether the current configuration's OPEN is committed (R30). */
  get hasOpenedEpoch(): boolean {
    return this.#log.commitIndex >= this.#configuredIndex;
  }

  /** Appends an entry. Returns its index. */
  propose(bytes: Uint8Array): LogIndex {
    if (!sameBallot(this.ballot, this.#parts.promise.ballot))
      throw new FailedAssertion("R1", "the leader's ballot is not the promised one", this.#parts.partition);
    return this.#log.append(this.ballot, bytes);
  }

  /** See `Replica.requestRead`. The ballot must be open. */
  requestRead(id: number, dependsOn: LogIndex): void {
    this.#reads.request({ id, index: Math.max(this.#log.commitIndex, dependsOn) });
  }

  /** Records that our own log is durable up to `index` under this ballot. */
  persisted(index: LogIndex): void {
    if (index > this.#log.lastIndex)
      throw new FailedAssertion("R4", `the leader has dropped its entry ${index}`, this.#parts.partition);
    this.#selfMatch = Math.max(this.#selfMatch, index);
  }

  accepted(from: NodeId, message: Accepted, nowMs: number): void {
    this.#followers.get(from)?.accepted(message.matchIndex, nowMs);
  }

  /** Returns false if the follower has promised a higher ballot. */
  refused(from: NodeId, message: AcceptRefused, nowMs: number): boolean {
    if (compareBallots(message.promised, this.ballot) > 0) return false;
    this.#followers.get(from)?.refused(message.nextIndex, this.#log.lastIndex, nowMs);
    return true;
  }

  confirmed(from: NodeId, message: Confirmed, nowMs: number): void {
    this.#followers.get(from)?.confirmed(message.round, nowMs);
  }

  /**
   * Advances the commit index to the highest index that a majority has stored, but only once a majority has stored OPEN
   * (R3).
   */
  advanceCommit(): void {
    const reached = quorumReached(this.#parts.configuration, (nodeId) =>
      nodeId === this.#self ? this.#selfMatch : (this.#followers.get(nodeId)?.matchIndex ?? 0),
    );
    if (reached >= this.openIndex) this.#log.commitTo(reached);
  }

  /** Resends unacknowledged messages. Returns false if no majority has replied for too long (R13). */
  tick(nowMs: number): boolean {
    const { resendMs, quorumSilentMs } = this.#parts.settings;
    for (const follower of this.#followers.values()) follower.tick(nowMs, resendMs);
    this.#reads.tick(nowMs, resendMs);
    const isWorking = this.#log.lastIndex > this.#log.commitIndex || this.#reads.waiting;
    if (!isWorking) {
      this.#workingSinceMs = undefined;
      return true;
    }
    this.#workingSinceMs ??= nowMs;
    const silentSince = nowMs - quorumSilentMs;
    const heard = (nodeId: NodeId): boolean =>
      nodeId === this.#self || (this.#followers.get(nodeId)?.heardMs ?? -Infinity) > silentSince;
    return this.#workingSinceMs >= silentSince || isQuorum(this.#parts.configuration, heard);
  }

  /** Called when the link to a follower reconnects. */
  linkCameUp(peer: NodeId): void {
    this.#followers.get(peer)?.restart();
  }

  /**
   * Pauses proposals so that `to` can take over. Returns false if we cannot hand over now or `to` is not up to date.
   */
  pauseForHandOver(to: NodeId, nowMs: number): boolean {
    if (!this.mayPropose(nowMs) || !this.#hasWholeLog(to)) return false;
    this.#pause(nowMs);
    return true;
  }

  /** See `Replica.handOverSoon`. */
  awaitSuccessor(to: NodeId, nowMs: number): void {
    if (!this.mayPropose(nowMs)) return;
    this.#pause(nowMs);
    this.#successor = to;
  }

  /** Returns the awaited follower once, when it can take over. */
  takeSuccessor(nowMs: number): NodeId | undefined {
    if (nowMs >= this.#pausedUntilMs) this.#successor = undefined;
    const to = this.#successor;
    if (to === undefined || !this.#hasWholeLog(to)) return undefined;
    this.#successor = undefined;
    this.#pause(nowMs);
    return to;
  }

  #pause(nowMs: number): void {
    this.#pausedUntilMs = nowMs + this.#parts.settings.campaignMs / 2;
  }

  #hasWholeLog(follower: NodeId): boolean {
    const { commitIndex, lastIndex } = this.#log;
    return this.matchIndexOf(follower) === lastIndex && commitIndex === lastIndex;
  }

  /** Handles a configuration change: either a new epoch, or only different learners (see `Replica.configure`). */
  reconfigured(isNewEpoch: boolean, nowMs: number): void {
    this.#followEveryone(nowMs);
    if (!isNewEpoch) return;
    for (const follower of this.#followers.values()) follower.reconfigured();
    this.#reads.sendAgain();
    this.#configuredIndex = this.#appendOpen();
  }

  /** How far a follower's log is known to match ours. */
  matchIndexOf(nodeId: NodeId): LogIndex | undefined {
    return this.#followers.get(nodeId)?.matchIndex;
  }

  /** The index up to which every replica's log is known to match ours. */
  get matchedEverywhere(): LogIndex {
    let index = this.#selfMatch;
    for (const { matchIndex } of this.#followers.values()) if (matchIndex < index) index = matchIndex;
    return index;
  }

  /** Whether any follower still needs the commit index. It is sent with the next entries, or after `sendCommitNotice`. */
  get hasUnsentCommit(): boolean {
    for (const follower of this.#followers.values())
      if (follower.needsCommitNotice(this.#log.commitIndex)) return true;
    return false;
  }

  /** Whether there is anything to send or any read is waiting. */
  get hasOutput(): boolean {
    for (const follower of this.#followers.values())
      if (follower.needsEntries(this.#log.lastIndex)) return true;
    return this.#reads.any || this.hasUnsentCommit;
  }

  /** Makes the next output send the commit index even if there are no entries to carry it. */
  sendCommitNotice(): void {
    this.#sendCommitNotice = true;
  }

  /** Sends each follower its pending entries, and starts one read round for all waiting reads. */
  sendToFollowers(nowMs: number): void {
    const { partition, configuration, settings, outgoing } = this.#parts;
    const { epoch } = configuration;
    const { commitIndex, tail } = this.#log;
    const { ballot, matchedEverywhere } = this;
    const round = this.#reads.startRound(nowMs);
    const commit = { commitIndex, tell: this.#sendCommitNotice };
    this.#sendCommitNotice = false;
    // `for...of` would allocate a pair for each follower and an iterator for its spans.
    this.#followers.forEach((follower, to) => {
      const spans = follower.next(tail, settings, nowMs, commit);
      for (let i = 0; i < spans.length; i++) {
        const { previousIndex, previousBallot, entries } = spans[i]!;
        outgoing.send(to, {
          kind: "accept",
          partition,
          epoch,
          ballot,
          previousIndex,
          previousBallot,
          entries,
          commitIndex,
          matchedEverywhere,
        });
      }
      if (round !== undefined && isVoter(configuration, to))
        outgoing.send(to, { kind: "confirm", partition, epoch, ballot, round, commitIndex });
    });
  }

  /** Removes and returns the reads whose round a majority has confirmed and whose dependencies are committed (R7). */
  takeReadsReady(): Output["readsReady"] {
    if (!this.#reads.any) return NONE;
    const confirmedRound = quorumReached(this.#parts.configuration, (nodeId) =>
      nodeId === this.#self ? Infinity : (this.#followers.get(nodeId)?.confirmedRound ?? 0),
    );
    return this.#reads.takeReady(confirmedRound, this.#log.commitIndex);
  }

  #appendOpen(): LogIndex {
    return this.propose(encodeOpenEntry(this.#log.lastBallot));
  }

  #followEveryone(nowMs: number): void {
    const others = replicasOf(this.#parts.configuration).filter((id) => id !== this.#self);
    for (const nodeId of this.#followers.keys()) if (!others.includes(nodeId)) this.#followers.delete(nodeId);
    for (const nodeId of others) {
      if (!this.#followers.has(nodeId))
        this.#followers.set(nodeId, new FollowerProgress(this.openIndex, nowMs));
    }
  }
}
