/**
 * Leader election. The candidate asks the voters whether they still hear from a leader (pre-vote, R12), persists its
 * own ballot, collects promises from a majority (R1), and adopts the most advanced log among them (R2). The winner
 * continues in proposer.ts.
 *
 * Sources: Lamport, "Paxos Made Simple", section 2.2 (phase 1); Ongaro's thesis, section 9.6 (pre-vote).
 */
import { sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { nextBetween } from "../../core/random.js";
import { reached } from "../../core/reached.js";
import { votersOf } from "../../ring/configuration.js";
import { FailedAssertion } from "./assertion.js";
import type { BallotPromise } from "./ballot-promise.js";
import { compareLogs, type Fetched, type LogEnd, type PreVoteReply, type Promised } from "./messages.js";
import type { OutgoingMessages } from "./outgoing-messages.js";
import { Tally } from "./quorum.js";
import type { ReplicaLog } from "./replica-log.js";
import { headerOf, type ReplicaParts } from "./replica-parts.js";

type Stage =
  | { readonly kind: "none" }
  | { readonly kind: "asking"; readonly ballot: Ballot; readonly tally: Tally; readonly sinceMs: number }
  | {
      readonly kind: "preparing";
      readonly ballot: Ballot;
      /**
       * Sequence number of the write that persists our own promise. The promise counts only once that write is durable
       * (R1). Undefined until the driver takes the write.
       */
      ownMark: number | undefined;
      readonly promises: Map<NodeId, LogEnd>;
      readonly tally: Tally;
      readonly sinceMs: number;
    }
  | {
      readonly kind: "fetching";
      readonly ballot: Ballot;
      readonly source: NodeId;
      /** First index of the page last requested. */
      fromIndex: LogIndex;
      readonly sinceMs: number;
    };

const NONE: Stage = { kind: "none" };

/**
 * Runs a replica's election attempts. When a call wins the election, it returns the ballot. The replica is then the
 * leader and must append its OPEN entry (R3).
 */
export class Campaign {
  readonly #parts: ReplicaParts;
  readonly #self: NodeId;
  readonly #log: ReplicaLog;
  readonly #promise: BallotPromise;
  readonly #outgoing: OutgoingMessages;
  #stage: Stage = NONE;
  #notBeforeMs = -Infinity;
  #loyalVoter: NodeId | undefined;

  constructor(parts: ReplicaParts) {
    this.#parts = parts;
    this.#self = parts.self;
    this.#log = parts.log;
    this.#promise = parts.promise;
    this.#outgoing = parts.outgoing;
  }

  get isUnderWay(): boolean {
    return this.#stage !== NONE;
  }

  /**
   * The voter that refused the last pre-vote because it still hears from the leader. Requests can go through it to
   * bypass a broken link (R12, R13).
   */
  get loyalVoter(): NodeId | undefined {
    return this.#loyalVoter;
  }

  /** Starts a campaign, unless we are backing off after a failed one. Must not be called during a campaign. */
  begin(nowMs: number): void {
    if (nowMs < this.#notBeforeMs) return;
    const ballot = this.#promise.next();
    this.#loyalVoter = undefined;
    const tally = new Tally(this.#parts.configuration);
    this.#stage = { kind: "asking", ballot, tally, sinceMs: nowMs };
    tally.add(this.#self, true);
    for (const to of this.#otherVoters())
      this.#outgoing.send(to, { kind: "preVote", ...headerOf(this.#parts), ballot });
    this.#decidePreVote(nowMs);
  }

  /**
   * Starts phase 1. Called directly, without a pre-vote, when the leader tells us to take over. Our own promise is
   * persisted before any Prepare is sent (R1).
   */
  prepare(nowMs: number): void {
    const ballot = this.#promise.next();
    this.#promise.raise(ballot);
    this.#stage = {
      kind: "preparing",
      ballot,
      ownMark: undefined,
      promises: new Map(),
      tally: new Tally(this.#parts.configuration),
      sinceMs: nowMs,
    };
    for (const to of this.#otherVoters())
      this.#outgoing.sendAfterWrite(to, {
        kind: "prepare",
        ...headerOf(this.#parts),
        ballot,
        ...this.#ownEnd(),
      });
  }

  /** Asks the peer again, because a pre-vote is dropped while its link is down, as it is just after a start. */
  linkCameUp(peer: NodeId): void {
    const stage = this.#stage;
    if (stage.kind === "asking" && this.#otherVoters().includes(peer))
      this.#outgoing.send(peer, { kind: "preVote", ...headerOf(this.#parts), ballot: stage.ballot });
  }

  preVoteReplied(from: NodeId, message: PreVoteReply, nowMs: number): void {
    const stage = this.#stage;
    if (stage.kind !== "asking" || !sameBallot(stage.ballot, message.ballot)) return;
    if (!message.granted) this.#loyalVoter = from;
    stage.tally.add(from, message.granted);
    this.#decidePreVote(nowMs);
  }

  promised(from: NodeId, message: Promised, nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "preparing" || !sameBallot(stage.ballot, message.ballot)) return undefined;
    stage.tally.add(from, message.granted);
    if (message.granted)
      stage.promises.set(from, { lastBallot: message.lastBallot, lastIndex: message.lastIndex });
    return this.#decidePrepare(nowMs);
  }

  /** Records that the driver has taken the write with this mark. */
  wrote(mark: number): void {
    if (this.#stage.kind === "preparing") this.#stage.ownMark ??= mark;
  }

  /** Records that all writes up to this mark are durable, and counts our own promise if it is among them. */
  persisted(mark: number, nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "preparing" || stage.ownMark === undefined || mark < stage.ownMark) return undefined;
    if (stage.promises.has(this.#self)) return undefined;
    stage.promises.set(this.#self, this.#ownEnd());
    stage.tally.add(this.#self, true);
    return this.#decidePrepare(nowMs);
  }

  /** Handles a page of the log that we are adopting. */
  fetched(from: NodeId, message: Fetched, nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "fetching" || stage.source !== from || !sameBallot(stage.ballot, message.ballot))
      return undefined;
    // Ignore duplicates. Each one would request the next page, which would multiply the duplicates.
    if ((message.entries[0]?.index ?? Infinity) < stage.fromIndex) return undefined;
    const { ballot } = stage;
    // An empty page from a longer log means that the log was trimmed during the read.
    const trimmed = message.entries.length === 0 && message.lastIndex > this.#log.commitIndex;
    if (message.trimmed || trimmed) {
      // The peer has trimmed entries that we need, so we could only catch up by a transfer. Ask the peer to become the
      // leader instead.
      this.#outgoing.send(from, { kind: "takeOver", ...headerOf(this.#parts), ballot });
      this.giveUp(nowMs);
      return undefined;
    }
    // Abandon the campaign if adopting this log would undo a committed entry (R40).
    if (message.lastIndex < this.#log.commitIndex || this.#log.conflictsWith(message.entries)) {
      reached("a campaign would undo a committed entry");
      this.giveUp(nowMs);
      return undefined;
    }
    this.#log.adopt(message.entries);
    const lastFetched = message.entries.at(-1)?.index ?? message.lastIndex;
    if (lastFetched < message.lastIndex) {
      reached("a new leader fetches its log in several parts");
      stage.fromIndex = lastFetched + 1;
      this.#fetch(stage);
      return undefined;
    }
    reached("a new leader drops the end of its own log", this.#log.lastIndex > message.lastIndex);
    // Our entries beyond the adopted log were never committed (R2).
    if (this.#log.lastIndex > message.lastIndex) this.#log.truncate(message.lastIndex + 1);
    return this.#won(ballot);
  }

  /** Abandons the campaign if it has timed out. */
  tick(nowMs: number): void {
    if (this.#stage.kind !== "none" && nowMs - this.#stage.sinceMs > this.#parts.settings.campaignMs)
      this.giveUp(nowMs);
  }

  /** Ends the campaign and backs off. */
  giveUp(nowMs: number): void {
    this.#stage = NONE;
    this.backOff(nowMs);
  }

  /** Ends the campaign, if there is one. */
  end(): void {
    this.#stage = NONE;
  }

  /** Delays the next campaign by a random time, to give other candidates a chance. */
  backOff(nowMs: number): void {
    const [low, high] = this.#parts.settings.backoffMs;
    this.#notBeforeMs = nowMs + nextBetween(this.#parts.random, low, high);
  }

  #decidePreVote(nowMs: number): void {
    if (this.#stage.kind !== "asking") return;
    const { outcome } = this.#stage.tally;
    if (outcome === "won") this.prepare(nowMs);
    else if (outcome === "lost") this.giveUp(nowMs);
  }

  /**
   * Once a majority has promised, adopts the log with the greatest (last ballot, last index). Logs are never merged
   * (R2).
   */
  #decidePrepare(nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "preparing") return undefined;
    const { ballot, promises } = stage;
    const { outcome } = stage.tally;
    if (outcome === "lost") {
      this.giveUp(nowMs);
      return undefined;
    }
    if (outcome === "open" || !promises.has(this.#self)) return undefined;
    let best = this.#self;
    let bestLog = this.#ownEnd();
    for (const [nodeId, log] of promises) {
      if (nodeId === this.#self) continue;
      const order = compareLogs(log, bestLog);
      if (order > 0) {
        best = nodeId;
        bestLog = log;
      }
    }
    if (best === this.#self) return this.#won(ballot);
    const fromIndex = this.#log.commitIndex + 1;
    this.#stage = { kind: "fetching", ballot, source: best, fromIndex, sinceMs: nowMs };
    this.#fetch(this.#stage);
    return undefined;
  }

  #won(ballot: Ballot): Ballot {
    if (this.#promise.isChanged)
      throw new FailedAssertion(
        "R1",
        "a candidate wins before its promise is written",
        this.#parts.partition,
      );
    this.#stage = NONE;
    return ballot;
  }

  #fetch({ source, ballot, fromIndex }: Extract<Stage, { kind: "fetching" }>): void {
    this.#outgoing.send(source, { kind: "fetch", ...headerOf(this.#parts), ballot, fromIndex });
  }

  #ownEnd(): LogEnd {
    return { lastBallot: this.#log.lastBallot, lastIndex: this.#log.lastIndex };
  }

  #otherVoters(): NodeId[] {
    return votersOf(this.#parts.configuration).filter((nodeId) => nodeId !== this.#self);
  }
}
