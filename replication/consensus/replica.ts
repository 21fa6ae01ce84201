/**
 * One replica of a partition's log. It is always an acceptor (acceptor.ts), and sometimes also a candidate
 * (campaign.ts) or the leader (proposer.ts). These roles share the log, the promise and the outgoing messages. The
 * class is pure: time is passed in, and `takeOutput` returns all effects.
 *
 * The protocol is Multi-Paxos with a Raft-style log. Any voter may campaign. The winner adopts the most advanced log
 * among the promises (logs are never merged), opens its ballot with a no-op, and appends from there. Entries are
 * accepted only in order, so a majority's match index marks a committed prefix.
 *
 * Rejected alternative: unordered per-item registers. docs/adr/0003 has a counterexample for merging log tails.
 *
 * Rules such as R1 refer to docs/protocol.md. Each role's file cites its sources, and `Output` states the durability contract.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { Epoch, LogIndex, NodeId, PartitionId } from "../../core/ids.js";
import { NONE } from "../../core/lists.js";
import type { Random } from "../../core/random.js";
import type { Configuration } from "../../ring/configuration.js";
import { Acceptor } from "./acceptor.js";
import { FailedAssertion } from "./assertion.js";
import { BallotPromise } from "./ballot-promise.js";
import { Campaign } from "./campaign.js";
import type { LogTail } from "./log-tail.js";
import {
  NOT_CONFIRMED,
  type Accepted,
  type AcceptRefused,
  type BallotCheck,
  type BallotCheckResult,
  type CommitRequest,
  type LogEnd,
  type LogEntry,
  type ConsensusMessage,
  type MessageHeader,
  type TakeOver,
} from "./messages.js";
import { OutgoingMessages } from "./outgoing-messages.js";
import { Proposer } from "./proposer.js";
import { isVoter } from "./quorum.js";
import { ReadBarrier } from "./read-barrier.js";
import { ReplicaLog } from "./replica-log.js";
import type { DiskRequest, LogWrite, Outgoing, Output } from "./replica-output.js";
import { headerOf, type ReplicaParts } from "./replica-parts.js";
import { DEFAULT_REPLICA_SETTINGS, type ReplicaSettings } from "./replica-settings.js";
import { endsTooEarly, hasData, mayCampaign, nextStanding } from "./standing.js";
import type { Standing, StandingEvent } from "./standing.js";

export class Replica {
  readonly partition: PartitionId;
  readonly #parts: ReplicaParts;
  /** The latest epoch in which this replica committed an OPEN as leader (R30), or 0. */
  #openedEpoch: Epoch = 0;

  readonly #promise: BallotPromise;
  readonly #log: ReplicaLog;
  readonly #outgoing = new OutgoingMessages();
  readonly #acceptor: Acceptor;
  readonly #campaign: Campaign;
  /** Set while this replica holds the ballot. Invariant: no campaign runs during that time. */
  #proposer: Proposer | undefined;
  #nowMs = 0;

  #mark = 0;
  /** For each write that is not yet durable, our last index and the ballot we held when it was issued. */
  #writesInFlight: { mark: number; lastIndex: LogIndex; ballot: Ballot }[] = [];
  #lost = false;

  constructor(options: {
    readonly partition: PartitionId;
    readonly self: NodeId;
    readonly boot: number;
    readonly configuration: Configuration;
    readonly standing: Standing;
    readonly random: Random;
    readonly settings?: ReplicaSettings;
    /** The state loaded from disk. `tail` must reach back to `commitIndex`. */
    readonly restored: {
      readonly promised: Ballot;
      readonly commitIndex: LogIndex;
      readonly tail: LogTail;
    };
  }) {
    const { partition, self, boot, restored, ...shared } = options;
    this.partition = partition;
    this.#promise = new BallotPromise({ self, boot, ballot: restored.promised });
    this.#log = new ReplicaLog(partition, restored.tail, restored.commitIndex);
    const parts = { log: this.#log, promise: this.#promise, outgoing: this.#outgoing };
    this.#parts = { partition, self, settings: DEFAULT_REPLICA_SETTINGS, ...shared, ...parts };
    this.#acceptor = new Acceptor(this.#parts, () => this.#standAside());
    this.#campaign = new Campaign(this.#parts);
    // Raise the promise to the log's last ballot, in case the node crashed between storing a transfer and raising it.
    if (this.isComplete) this.promiseAtLeast(this.#log.lastBallot);
  }

  // State that the driver can read.

  get configuration(): Configuration {
    return this.#parts.configuration;
  }

  /** The header for messages about this partition. */
  get header(): MessageHeader {
    return headerOf(this.#parts);
  }

  get promised(): Ballot {
    return this.#promise.ballot;
  }

  get commitIndex(): LogIndex {
    return this.#log.commitIndex;
  }

  /** The ballot of the entry at the commit index. */
  get commitBallot(): Ballot {
    return this.#log.commitBallot;
  }

  get lastIndex(): LogIndex {
    return this.#log.lastIndex;
  }

  get lastBallot(): Ballot {
    return this.#log.lastBallot;
  }

  get tail(): LogTail {
    return this.#log.tail;
  }

  get standing(): Standing {
    return this.#parts.standing;
  }

  get canVote(): boolean {
    return this.#acceptor.canVote;
  }

  /** No transfer starts while this is true, because it would restore the vote too early. */
  get hasForgotten(): boolean {
    return this.standing.kind === "forgotten";
  }

  /** False if the replica needs a transfer to regain its vote. */
  get isComplete(): boolean {
    return hasData(this.standing);
  }

  /** Ends `mustFollow` once this replica has committed an entry of the current leader, or no voter has any entry. */
  mayStopFollowing(areAllEmpty: boolean): void {
    if (areAllEmpty || (this.commitIndex > 0 && sameBallot(this.commitBallot, this.promised)))
      this.#note("followed");
  }

  /** Whether a log with these contiguous entries is known to differ from our committed entries (R40). */
  conflictsWith(entries: readonly LogEntry[]): boolean {
    return this.#log.conflictsWith(entries);
  }

  get isLeading(): boolean {
    return this.#proposer !== undefined;
  }

  /** Whether entries may be proposed: OPEN is committed and no handover is in progress (R3). */
  get isOpen(): boolean {
    return this.#proposer?.mayPropose(this.#nowMs) === true;
  }

  get isCampaigning(): boolean {
    return this.#campaign.isUnderWay;
  }

  /** Index of our ballot's OPEN entry, or undefined if we are not the leader. */
  get openIndex(): LogIndex | undefined {
    return this.#proposer?.openIndex;
  }

  /** The latest configuration epoch in which this replica committed an OPEN as leader, or 0 (R30). */
  get openedEpoch(): Epoch {
    return this.#openedEpoch;
  }

  /** How long the current ballot has been held, in milliseconds. */
  leadingForMs(nowMs: number): number {
    return this.#proposer === undefined ? 0 : nowMs - this.#proposer.sinceMs;
  }

  /** The node we last promised. Undefined before the first promise, or if that node is no longer a voter. */
  get leader(): NodeId | undefined {
    return this.#acceptor.leader;
  }

  /**
   * The voter that refused the last pre-vote because it still hears from the leader. Requests can go through it to
   * bypass a broken link (R12, R13).
   */
  get loyalVoter(): NodeId | undefined {
    return this.#campaign.loyalVoter;
  }

  /** Highest index at which a follower's log is known to match ours. Undefined unless this replica is the leader. */
  matchIndexOf(nodeId: NodeId): LogIndex | undefined {
    return this.#proposer?.matchIndexOf(nodeId);
  }

  // Inputs.

  receive(from: NodeId, message: ConsensusMessage, nowMs: number): void {
    this.#nowMs = nowMs;
    switch (message.kind) {
      case "preVote":
        return this.#acceptor.preVote(from, message, nowMs, this.isLeading);
      case "preVoteReply":
        this.#promise.sawRound(message.promised.round);
        return this.#campaign.preVoteReplied(from, message, nowMs);
      case "prepare":
        return this.#acceptor.prepare(from, message, nowMs);
      case "promised":
        this.#promise.sawRound(message.promised.round);
        return this.#leadWith(this.#campaign.promised(from, message, nowMs));
      case "fetch":
        return this.#acceptor.fetch(from, message);
      case "fetched":
        return this.#leadWith(this.#campaign.fetched(from, message, nowMs));
      case "accept":
        return this.#acceptor.accept(from, message, nowMs);
      case "accepted":
        return this.#onAccepted(from, message);
      case "acceptRefused":
        return this.#onAcceptRefused(from, message);
      case "confirm":
        return this.#acceptor.confirm(from, message, nowMs);
      case "confirmed":
        return this.#proposerWith(message.ballot)?.confirmed(from, message, nowMs);
      case "commitRequest":
        return this.#onCommitRequest(from, message);
      case "commitReply":
        return this.#acceptor.commitReply(message);
      case "takeOver":
        return this.#onTakeOver(message);
      case "caughtUp":
        // A leader ignores catch-up entries. It already has every committed entry and commits the rest itself.
        return this.isLeading ? undefined : this.#acceptor.caughtUp(message);
      default:
        return message satisfies never;
    }
  }

  /**
   * Tries to become the leader, unless a campaign is running or we are backing off after a failed one. Set
   * `skipPreVote` when the leader has asked us to take over.
   */
  campaign(nowMs: number, options: { readonly skipPreVote?: boolean } = {}): void {
    this.#nowMs = nowMs;
    const isBusy = this.isLeading || this.isCampaigning;
    if (isBusy || !mayCampaign(this.standing) || !isVoter(this.configuration, this.#parts.self)) return;
    if (options.skipPreVote === true) this.#campaign.prepare(nowMs);
    else this.#campaign.begin(nowMs);
  }

  /** Appends an entry under our ballot. Returns its index, or undefined if this replica may not propose now. */
  propose(bytes: Uint8Array): LogIndex | undefined {
    return this.isOpen ? this.#proposer!.propose(bytes) : undefined;
  }

  /**
   * Registers a strong read (R7). It becomes ready once a majority has confirmed the ballot after this call and
   * `dependsOn` is committed. Returns false if this replica may not serve it.
   */
  requestRead(id: number, dependsOn: LogIndex): boolean {
    if (this.#proposer?.isOpen !== true) return false;
    this.#proposer.requestRead(id, dependsOn);
    return true;
  }

  /**
   * Begins a barrier for the strong reads that have arrived so far, with this replica's own result (R43). Returns
   * undefined if it has no vote, or knows of no leader.
   */
  beginBarrier(): ReadBarrier | undefined {
    if (this.leader === undefined) return undefined;
    const barrier = new ReadBarrier(this.partition, this.configuration, this.promised);
    return barrier.add(this.#parts.self, this.#resultOf(barrier)) ? barrier : undefined;
  }

  /** Returns this replica's result for a peer's barrier (R43). */
  checkBallot(from: NodeId, check: BallotCheck, nowMs: number): BallotCheckResult {
    const result = this.#resultOf(check);
    if (result.isConfirmed && from === check.ballot.nodeId) this.#acceptor.heardLeader(nowMs);
    return result;
  }

  /**
   * Commits the entries up to a barrier's read index (R43). Returns false unless our log has them from that ballot's
   * leader, in which case the reads must be served elsewhere.
   */
  passBarrier(ballot: Ballot, readIndex: LogIndex, nowMs: number): boolean {
    // The leader's entry at the read index has its own ballot, and two logs with one entry agree up to it (R4).
    const ours = this.tail.ballotAt(Math.max(readIndex, this.commitIndex));
    if (ours === undefined || !sameBallot(ours, ballot) || !this.#acceptor.promises(ballot)) return false;
    this.#log.commitTo(readIndex);
    if (!this.isLeading) this.#acceptor.heardLeader(nowMs);
    return true;
  }

  /** Records that all writes up to this mark are on stable storage. */
  persisted(mark: number, nowMs: number): void {
    if (mark > this.#mark)
      throw new FailedAssertion("R14", `write ${mark} is durable before it began`, this.partition);
    this.#nowMs = nowMs;
    const proposer = this.#proposer;
    while (this.#writesInFlight.length > 0 && this.#writesInFlight[0]!.mark <= mark) {
      const { ballot, lastIndex } = this.#writesInFlight.shift()!;
      if (proposer !== undefined && sameBallot(ballot, proposer.ballot)) proposer.persisted(lastIndex);
    }
    if (proposer !== undefined) this.#advanceCommit(proposer);
    else this.#leadWith(this.#campaign.persisted(mark, nowMs));
  }

  /** Call every 50 to 100 ms while there is pending work, and at least once a second otherwise. */
  tick(nowMs: number): void {
    this.#nowMs = nowMs;
    if (this.#proposer === undefined) this.#campaign.tick(nowMs);
    else if (!this.#proposer.tick(nowMs)) this.#stepDown();
  }

  /** Called when the link to a peer comes up or breaks. */
  linkChanged(peer: NodeId, up: boolean): void {
    if (up) (this.#proposer ?? this.#campaign).linkCameUp(peer);
    else this.#acceptor.linkBroke(peer);
  }

  /** Hands leadership over to a follower. Returns false if the follower is not up to date or we are not the leader. */
  handOver(to: NodeId, nowMs: number): boolean {
    this.#nowMs = nowMs;
    if (this.#proposer?.pauseForHandOver(to, nowMs) !== true) return false;
    this.#outgoing.send(to, { kind: "takeOver", ...this.header, ballot: this.#proposer.ballot });
    return true;
  }

  /**
   * Proposes nothing until a follower has the whole log, and then hands over to it. Under constant writes, no follower gets there
   * otherwise. If it takes too long, the leader goes on (Ongaro 2014, section 3.10).
   */
  handOverSoon(to: NodeId, nowMs: number): void {
    this.#nowMs = nowMs;
    this.#proposer?.awaitSuccessor(to, nowMs);
  }

  /**
   * Steps down, even with writes in flight, and asks `to` to take over. Used when our disk has stalled. It also works
   * for a candidate that has promised its own ballot but not won. The message may be lost, so call this repeatedly
   * until we have promised another node's ballot.
   */
  abdicate(to: NodeId, nowMs: number): void {
    this.#nowMs = nowMs;
    if (this.isLeading) this.#stepDown();
    const { ballot } = this.#promise;
    if (ballot.nodeId !== this.#parts.self || ballot.round === 0) return;
    this.#outgoing.send(to, { kind: "takeOver", ...this.header, ballot });
  }

  /**
   * Adopts a newer configuration, which must already be on disk. Epochs only increase (R29), and within an epoch only
   * the learners may change.
   *
   * A leader that is still a voter keeps its ballot and appends another OPEN. No follower can have accepted that entry
   * earlier, and messages from other epochs are ignored. So once it is committed, a quorum of the new configuration has
   * accepted it under the new epoch, along with everything committed before (R30).
   */
  configure(configuration: Configuration, nowMs: number): void {
    this.#nowMs = nowMs;
    const { epoch } = this.configuration;
    if (configuration.epoch < epoch) return;
    this.#parts.configuration = configuration;
    const isNewEpoch = configuration.epoch > epoch;
    const proposer = this.#proposer;
    if (proposer !== undefined) {
      if (!isVoter(configuration, this.#parts.self)) return this.#stepDown();
      proposer.reconfigured(isNewEpoch, nowMs);
      this.#advanceCommit(proposer);
    } else if (this.isCampaigning && isNewEpoch) {
      this.#campaign.giveUp(nowMs);
    }
  }

  /** Continues the log after `index`, once a transfer has replaced everything up to it (R18). */
  installed(index: LogIndex, ballot: Ballot): void {
    this.#log.reset(index, ballot);
    this.promiseAtLeast(ballot);
    this.#note("installed");
  }

  /**
   * Raises the promise to `ballot` if it is lower. Used to cover promises that this replica has forgotten (R16).
   * Nothing relies on the new promise while the replica cannot vote, and it reaches the disk before `installed`
   * restores the vote.
   */
  promiseAtLeast(ballot: Ballot): void {
    if (compareBallots(ballot, this.promised) > 0) this.#promise.raise(ballot);
  }

  /** Records the highest promise and log position that this replica could have lost, as the other voters report (R16, R39). */
  requireAtLeast(promised: Ballot, end: LogEnd): void {
    this.promiseAtLeast(promised);
    this.#note("replied", end);
  }

  /**
   * Suspends this replica's vote until `installed` is called (R16). Pending writes are discarded, because a transfer is
   * about to replace the data on disk.
   */
  forget(): void {
    this.#note("discarded");
    this.#log.forget();
    this.#outgoing.dropAfterWrite();
    this.#standAside();
  }

  /** Whether any follower still needs the commit index. It is sent with the next entries, or after `sendCommitNotice`. */
  get hasUnsentCommit(): boolean {
    return this.#proposer?.hasUnsentCommit === true;
  }

  /** Makes the next output send the commit index even if there are no entries to carry it. */
  sendCommitNotice(): void {
    this.#proposer?.sendCommitNotice();
  }

  /** False if `takeOutput` would return no effects. */
  get hasOutput(): boolean {
    return (
      this.#proposer?.hasOutput === true ||
      this.isCampaigning ||
      this.#log.isChanged ||
      this.#log.hasCommitted ||
      !this.#outgoing.isEmpty ||
      this.#promise.isChanged ||
      this.#lost
    );
  }

  /** Returns all effects accumulated since the last call. */
  takeOutput(): Output {
    const proposer = this.#proposer;
    if (proposer !== undefined) this.#assertMayLead(proposer);
    proposer?.sendToFollowers(this.#nowMs);
    const successor = proposer?.takeSuccessor(this.#nowMs);
    if (successor !== undefined)
      this.#outgoing.send(successor, { kind: "takeOver", ...this.header, ballot: proposer!.ballot });
    if (this.standing.requiredEnd !== undefined && !endsTooEarly(this.standing, this.#log))
      this.#note("reachedEnd");
    let write: LogWrite | undefined;
    if (this.#log.isChanged || this.#promise.isChanged) {
      write = this.#log.takeWrite(++this.#mark, this.#promise.takeChange());
      if (write.append.length > 0) this.#assertMayAppend();
      const ballot = proposer?.ballot ?? BALLOT_NONE;
      this.#writesInFlight.push({ mark: write.mark, lastIndex: this.#log.lastIndex, ballot });
      this.#campaign.wrote(write.mark);
    }
    const { send, sendAfterWrite, diskRequests } = this.#outgoing.take();
    // Promises and acknowledgments are the messages that wait for a write.
    if (!this.canVote && (sendAfterWrite.length > 0 || this.#log.hasCommitted))
      throw new FailedAssertion("R16", "a replica without a vote votes or commits", this.partition);
    const output: Output = {
      write,
      send,
      sendAfterWrite,
      diskRequests,
      committed: this.#log.takeCommitted(),
      readsReady: proposer?.takeReadsReady() ?? NONE,
      lost: this.#lost,
    };
    this.#lost = false;
    return output;
  }

  /**
   * Builds the reply to a Fetch from entries that the driver read from disk. Returns undefined if the promise has
   * changed since.
   */
  fetchedFrom(request: DiskRequest, entries: readonly LogEntry[], trimmed: boolean): Outgoing | undefined {
    return this.#acceptor.fetchedFrom(request, entries, trimmed);
  }

  /**
   * Drops applied entries from memory once every replica has them. If the in-memory tail is still over its limit,
   * drops more applied entries, oldest first. The entries remain on disk.
   */
  releaseTail(appliedIndex: LogIndex): void {
    if (this.#proposer !== undefined) this.#log.learnMatched(this.#proposer.matchedEverywhere);
    this.#log.release(appliedIndex, this.#parts.settings.tailBytesMax);
  }

  #note(...event: StandingEvent): void {
    this.#parts.standing = nextStanding(this.standing, ...event);
  }

  #assertMayLead({ ballot }: Proposer): void {
    if (!mayCampaign(this.standing))
      throw new FailedAssertion("R16", `a replica leads while it is ${this.standing.kind}`, this.partition);
    if (this.isCampaigning || !sameBallot(ballot, this.#promise.ballot))
      throw new FailedAssertion("R1", "a leader has gone on to another ballot", this.partition);
  }

  #assertMayAppend(): void {
    if (!this.isComplete) throw new FailedAssertion("R16", "an incomplete replica appended", this.partition);
    if (compareBallots(this.lastBallot, this.promised) > 0)
      throw new FailedAssertion("R1", `entry ${this.lastIndex} is newer than the promise`, this.partition);
  }

  #resultOf({ epoch, ballot }: BallotCheck): BallotCheckResult {
    if (epoch !== this.configuration.epoch || !this.#acceptor.promises(ballot)) return NOT_CONFIRMED;
    if (ballot.nodeId !== this.#parts.self) return { isConfirmed: true, commitIndex: 0 };
    // Until OPEN is committed, and after a restart, our commit index may lack acknowledged writes (R3).
    return this.#proposer?.isOpen === true
      ? { isConfirmed: true, commitIndex: this.commitIndex }
      : NOT_CONFIRMED;
  }

  // Leader role.

  #onTakeOver(message: TakeOver): void {
    this.#promise.sawRound(message.ballot.round);
    if (sameBallot(message.ballot, this.promised)) this.campaign(this.#nowMs, { skipPreVote: true });
  }

  #onCommitRequest(to: NodeId, { requestNumber }: CommitRequest): void {
    if (this.#proposer?.isOpen !== true) return;
    const { ballot } = this.#proposer;
    const { commitIndex } = this;
    this.#outgoing.send(to, {
      kind: "commitReply",
      ...this.header,
      ballot,
      requestNumber,
      commitIndex,
    });
  }

  #leadWith(won: Ballot | undefined): void {
    if (won === undefined) return;
    this.#proposer = new Proposer(this.#parts, won, this.#nowMs);
  }

  #onAccepted(from: NodeId, message: Accepted): void {
    const proposer = this.#proposerWith(message.ballot);
    if (proposer === undefined) return;
    proposer.accepted(from, message, this.#nowMs);
    this.#advanceCommit(proposer);
  }

  #onAcceptRefused(from: NodeId, message: AcceptRefused): void {
    this.#promise.sawRound(message.promised.round);
    const proposer = this.#proposerWith(message.ballot);
    if (proposer?.refused(from, message, this.#nowMs) === false) this.#stepDown();
  }

  #proposerWith(ballot: Ballot): Proposer | undefined {
    const proposer = this.#proposer;
    return proposer !== undefined && sameBallot(proposer.ballot, ballot) ? proposer : undefined;
  }

  #advanceCommit(proposer: Proposer): void {
    const before = this.commitIndex;
    proposer.advanceCommit();
    if (this.commitIndex > before && !sameBallot(this.commitBallot, proposer.ballot))
      throw new FailedAssertion("R3", `entry ${this.commitIndex} is committed before OPEN`, this.partition);
    if (proposer.hasOpenedEpoch) this.#openedEpoch = this.configuration.epoch;
  }

  /** Stops leading or campaigning, because another node is doing so. */
  #standAside(): void {
    if (this.#proposer !== undefined) this.#stepDown();
    this.#campaign.end();
  }

  #stepDown(): void {
    this.#proposer = undefined;
    this.#lost = true;
    this.#campaign.backOff(this.#nowMs);
  }
}
