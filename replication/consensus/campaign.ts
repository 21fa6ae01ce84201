/**
 * How a replica takes a ballot: asks the voters whether they still hear from a proposer (pre-vote, R12), persists a ballot
 * of its own, has a majority promise it (R1), and makes its log that of the promiser whose log is the most advanced (R2).
 * The winner continues in proposer.ts.
 *
 * Sources: Lamport, "Paxos Made Simple", section 2.2 (phase 1); Ongaro's thesis, section 9.6 (pre-vote).
 */
import { sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { nextBetween } from "../../core/random.js";
import { votersOf } from "../../ring/configuration.js";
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
      /** The mark of the write that makes our own promise durable: it counts only then (R1). Unknown until it is taken. */
      ownMark: number | undefined;
      readonly promises: Map<NodeId, LogEnd>;
      readonly tally: Tally;
      readonly sinceMs: number;
    }
  | {
      readonly kind: "fetching";
      readonly ballot: Ballot;
      readonly source: NodeId;
      /** Where the page that was last asked for begins. */
      fromIndex: LogIndex;
      readonly sinceMs: number;
    };

const NONE: Stage = { kind: "none" };

/** Where an input decides the matter, it returns the ballot that was won: this replica leads now, and must open it (R3). */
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

  /** The voter that refused the last pre-vote because it still hears from the proposer: a way around a broken link (R12, R13). */
  get loyalVoter(): NodeId | undefined {
    return this.#loyalVoter;
  }

  /** Begins, unless the last attempt failed too recently. Not to be called while one is under way. */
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
   * Begins without a pre-vote, at once: the proposer itself told us to take over. R1: our own promise is persisted before
   * anyone is asked.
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

  /** A write with this mark was taken to be made durable. */
  wrote(mark: number): void {
    if (this.#stage.kind === "preparing") this.#stage.ownMark ??= mark;
  }

  /** The write with this mark, and every earlier one, is durable: our own promise may count now. */
  persisted(mark: number, nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "preparing" || stage.ownMark === undefined || mark < stage.ownMark) return undefined;
    if (stage.promises.has(this.#self)) return undefined;
    stage.promises.set(this.#self, this.#ownEnd());
    stage.tally.add(this.#self, true);
    return this.#decidePrepare(nowMs);
  }

  /** Entries of the log that is to be adopted. */
  fetched(from: NodeId, message: Fetched, nowMs: number): Ballot | undefined {
    const stage = this.#stage;
    if (stage.kind !== "fetching" || stage.source !== from || !sameBallot(stage.ballot, message.ballot))
      return undefined;
    // Every copy of a page would ask for the next one, and so multiply the copies.
    if ((message.entries[0]?.index ?? Infinity) < stage.fromIndex) return undefined;
    const { ballot } = stage;
    // Nothing, although there is something: it was trimmed while it was being read.
    const trimmed = message.entries.length === 0 && message.lastIndex > this.#log.commitIndex;
    if (message.trimmed || trimmed) {
      // Only a transfer can help us; the other one has everything and may lead.
      this.#outgoing.send(from, { kind: "takeOver", ...headerOf(this.#parts), ballot });
      this.giveUp(nowMs);
      return undefined;
    }
    // Adopting this log would undo a committed entry (R40).
    if (message.lastIndex < this.#log.commitIndex || this.#log.conflictsWith(message.entries)) {
      this.giveUp(nowMs);
      return undefined;
    }
    this.#log.adopt(message.entries);
    const lastFetched = message.entries.at(-1)?.index ?? message.lastIndex;
    if (lastFetched < message.lastIndex) {
      stage.fromIndex = lastFetched + 1;
      this.#fetch(stage);
      return undefined;
    }
    // What we have beyond the adopted log was never committed (R2).
    if (this.#log.lastIndex > message.lastIndex) this.#log.truncate(message.lastIndex + 1);
    return this.#won(ballot);
  }

  /** Gives up what has lasted too long. */
  tick(nowMs: number): void {
    if (this.#stage.kind !== "none" && nowMs - this.#stage.sinceMs > this.#parts.settings.campaignMs)
      this.giveUp(nowMs);
  }

  /** Ends the attempt, and begins no other for a while. */
  giveUp(nowMs: number): void {
    this.#stage = NONE;
    this.backOff(nowMs);
  }

  /** Ends the attempt, if one is under way. */
  end(): void {
    this.#stage = NONE;
  }

  /** Begins none for a random while: others are to have their chance. */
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

  /** R2: the log of the promiser with the greatest (last ballot, last index), never a union. */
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
