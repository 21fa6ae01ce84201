/**
 * Decides whether a replica should campaign, defer to another, or hand over its ballot (R12). A wrong guess only costs
 * a competing election or an extra hop, because replica.ts alone ensures safety.
 */
import { BALLOT_NONE, sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { isMoving, isQuorum, votersOf } from "../../ring/configuration.js";
import type { NodeContext } from "../context/node-context.js";
import { isVoter } from "../consensus/quorum.js";
import type { Replica } from "../consensus/replica.js";
import { mayCampaign } from "../consensus/standing.js";

/** How long each replica in turn gets to commit leftover entries before the next one tries. */
const FINISH_MS = 3_000;
/**
 * Replaces `FINISH_MS` when the leader that proposed the entries is gone or may have restarted. It is shorter because
 * those entries may lock items (T8).
 */
const FINISH_ORPHANED_MS = 200;

/** Where to handle a request that only the leader can serve. */
export type Lead =
  /** This replica is the leader or is campaigning. */
  | "here"
  /** Try another replica, preferably `hint`. */
  | { readonly hint: NodeId | undefined };

type LeadershipContext = Pick<NodeContext, "self" | "transport" | "settings" | "shouldYield" | "elections">;

export class Leadership {
  readonly #context: LeadershipContext;
  readonly #consensus: Replica;
  /** The role at the last call to `count`. */
  #was: "campaigning" | "leading" | undefined;
  /** A ballot whose holder has reported that it is no longer the leader. */
  #declined: Ballot = BALLOT_NONE;
  /**
   * The ballot we were following when the link to its holder broke. If that node restarted, it may be reachable again
   * without being the leader.
   */
  #interrupted: Ballot = BALLOT_NONE;
  /** When we first saw uncommitted entries after this commit index. */
  #unfinished: { readonly commitIndex: LogIndex; readonly sinceMs: number } | undefined;
  /** Number of times we have asked another voter to take over. Used to rotate through the voters. */
  #abdications = 0;
  /** The end of the log at the previous attempt to hand over to the preferred leader. */
  #attemptedIndex: LogIndex = Infinity;
  /** When writes last waited for the preferred leader. */
  #awaitedMs = -Infinity;

  constructor(context: LeadershipContext, consensus: Replica) {
    this.#context = context;
    this.#consensus = consensus;
  }

  /** Updates the election counters. Call in every turn, with `lost` set if the ballot was lost in that turn. */
  count(lost: boolean): void {
    const { elections } = this.#context;
    const { isLeading, isCampaigning } = this.#consensus;
    if (lost) elections.lost++;
    if (isLeading && (lost || this.#was !== "leading")) elections.won++;
    if (isCampaigning && this.#was !== "campaigning") elections.begun++;
    this.#was = isLeading ? "leading" : isCampaigning ? "campaigning" : undefined;
  }

  /** Whether this replica cannot vote, is still recovering its log, or should let another voter lead. */
  get isIneligible(): boolean {
    const { standing, configuration } = this.#consensus;
    return !mayCampaign(standing) || this.#context.shouldYield(configuration);
  }

  get mayLead(): boolean {
    return isVoter(this.#consensus.configuration, this.#context.self) && !this.isIneligible;
  }

  /**
   * Decides where a new request should be handled. Starts a campaign if this replica may lead and no other leader is
   * reachable.
   */
  lead(nowMs: number): Lead {
    if (this.#consensus.isLeading || this.#consensus.isCampaigning) return "here";
    const { self, transport } = this.#context;
    const leader = this.#otherLeader;
    if (!this.mayLead || leader !== undefined) {
      const isThere = (nodeId: NodeId): boolean => nodeId !== self && transport.isLinked(nodeId);
      return { hint: leader ?? votersOf(this.#consensus.configuration).find(isThere) };
    }
    this.#consensus.campaign(nowMs);
    return "here";
  }

  /** Decides where the waiting requests should be handled. Starts another campaign unless they should be redirected. */
  seek(nowMs: number): Lead {
    if (this.#consensus.isLeading || this.#consensus.isCampaigning) return "here";
    const { self, transport } = this.#context;
    const { leader } = this.#consensus;
    if (!this.mayLead) return { hint: leader === self ? undefined : leader };
    const other = this.#otherLeader ?? this.#consensus.loyalVoter;
    if (other !== undefined && transport.isLinked(other)) return { hint: other };
    this.#consensus.campaign(nowMs);
    return "here";
  }

  /**
   * Records that a peer redirected a request. If the peer is our leader, it is reachable but no longer leads, perhaps
   * because it lost its data and its vote. This replica then stops deferring to that ballot.
   */
  declined(peer: NodeId): void {
    if (peer === this.#consensus.leader) this.#declined = this.#consensus.promised;
  }

  linkBroke(peer: NodeId): void {
    if (peer === this.#consensus.leader) this.#interrupted = this.#consensus.promised;
  }

  /**
   * Starts a campaign, even without client requests, if a failed leader left uncommitted entries or a move is waiting
   * for its configuration to be committed. Voters take turns (see `#mayFinish`).
   */
  finish(nowMs: number): void {
    const consensus = this.#consensus;
    if (consensus.isLeading || consensus.isCampaigning) return;
    const isUnfinished = consensus.lastIndex > consensus.commitIndex || isMoving(consensus.configuration);
    if (isUnfinished && this.#mayFinish(nowMs)) consensus.campaign(nowMs);
  }

  /**
   * Asks another voter to take over while peers may still treat us as the leader. Called when our disk has stalled or
   * we cannot vote. Each call tries the next voter, until one takes over.
   */
  giveWay(nowMs: number): void {
    const { self, transport } = this.#context;
    if (this.#consensus.leader !== self) return;
    const others = votersOf(this.#consensus.configuration).filter((id) => transport.isLinked(id));
    if (others.length > 0) this.#consensus.abdicate(others[this.#abdications++ % others.length]!, nowMs);
  }

  /**
   * Hands the ballot to the preferred leader after a delay, if that replica is up to date. Writes wait for one that lacks only
   * the entries since the previous call, but seldom, in case it is too slow (R12).
   */
  restore(preferred: NodeId | undefined, nowMs: number): void {
    const { self, settings, transport } = this.#context;
    const consensus = this.#consensus;
    const attemptedIndex = this.#attemptedIndex;
    this.#attemptedIndex = Infinity;
    if (preferred === undefined || preferred === self || !transport.isLinked(preferred)) return;
    if (consensus.leadingForMs(nowMs) <= settings.handOverAfterMs || consensus.handOver(preferred, nowMs))
      return;
    this.#attemptedIndex = consensus.lastIndex;
    const isClose = (consensus.matchIndexOf(preferred) ?? 0) >= attemptedIndex;
    if (!isClose || nowMs - this.#awaitedMs <= settings.handOverAfterMs) return;
    this.#awaitedMs = nowMs;
    consensus.handOverSoon(preferred, nowMs);
  }

  /** The other node that may be the leader, or undefined if no such node is reachable. */
  get #otherLeader(): NodeId | undefined {
    const { self, transport } = this.#context;
    const { leader, promised } = this.#consensus;
    if (leader === undefined || leader === self || !transport.isLinked(leader)) return undefined;
    return sameBallot(promised, this.#declined) ? undefined : leader;
  }

  /**
   * Whether it is our turn to campaign to commit a failed leader's entries. The first reachable voter tries first. It
   * may lack the entries or be unable to vote, so the others follow in order. The entries must not stay undecided,
   * because a replica that lost its data may be waiting for their outcome (R16).
   */
  #mayFinish(nowMs: number): boolean {
    const { self, transport } = this.#context;
    const { configuration, commitIndex, lastIndex } = this.#consensus;
    const here = votersOf(configuration).filter((id) => id === self || transport.isLinked(id));
    if (lastIndex > commitIndex && this.#unfinished?.commitIndex !== commitIndex)
      this.#unfinished = { commitIndex, sinceMs: nowMs };
    const { sinceMs } = this.#unfinished ?? { sinceMs: nowMs };
    // Do not campaign while no quorum is reachable, as happens just after startup. The campaign would only time out and
    // delay the next one.
    if (!isQuorum(configuration, (id) => here.includes(id))) return false;
    const mayBeOrphaned =
      this.#otherLeader === undefined || sameBallot(this.#consensus.promised, this.#interrupted);
    const turnMs = mayBeOrphaned ? FINISH_ORPHANED_MS : FINISH_MS;
    const inTurn = lastIndex > commitIndex && nowMs - sinceMs >= turnMs * (1 + here.indexOf(self));
    if (this.#otherLeader !== undefined) return inTurn;
    return here[0] === self || this.#consensus.leader === self || inTurn;
  }
}
