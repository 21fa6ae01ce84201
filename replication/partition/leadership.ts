/**
 * Whether a replica should take the ballot, leave it to another, or give it away (R12). A wrong guess costs a duel or a
 * hop: what is safe is decided in replica.ts alone.
 */
import { BALLOT_NONE, sameBallot, type Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import { isMoving, isQuorum, votersOf } from "../../ring/configuration.js";
import type { NodeContext } from "../context/node-context.js";
import { isVoter } from "../consensus/quorum.js";
import type { Replica } from "../consensus/replica.js";

/** How long entries may wait for the replica whose turn it is to commit them, before it is the next one's. Milliseconds. */
const FINISH_MS = 3_000;
/** The same when their proposer is gone or may have restarted: they may lock items (T8). */
const FINISH_ORPHANED_MS = 200;

/** What to do with a request that only a proposer can answer. */
export type Lead =
  /** This replica leads or is about to. */
  | "here"
  /** Another one is to be asked; `hint` when it is known which. */
  | { readonly hint: NodeId | undefined };

type LeadershipContext = Pick<NodeContext, "self" | "transport" | "settings" | "yields" | "elections">;

export class Leadership {
  readonly #context: LeadershipContext;
  readonly #consensus: Replica;
  /** As it was when `count` was last called. */
  #was: "campaigning" | "leading" | undefined;
  /** The ballot whose owner said that it does not lead. */
  #declined: Ballot = BALLOT_NONE;
  /** The ballot to whose owner the link broke. If it has restarted, it leads no more, though it can be reached again. */
  #interrupted: Ballot = BALLOT_NONE;
  /** Since when entries after this index have been waiting for a proposer. */
  #unfinished: { readonly commitIndex: LogIndex; readonly sinceMs: number } | undefined;
  /** How often another voter was asked to take our ballot, because our disk hangs. */
  #abdications = 0;

  constructor(context: LeadershipContext, consensus: Replica) {
    this.#context = context;
    this.#consensus = consensus;
  }

  /** Counts elections. To be called in every turn; `lost`: the ballot was lost in this one. */
  count(lost: boolean): void {
    const { elections } = this.#context;
    const { isLeading, isCampaigning } = this.#consensus;
    if (lost) elections.lost++;
    if (isLeading && (lost || this.#was !== "leading")) elections.won++;
    if (isCampaigning && this.#was !== "campaigning") elections.begun++;
    this.#was = isLeading ? "leading" : isCampaigning ? "campaigning" : undefined;
  }

  /** Has no vote, or others are better asked. */
  get isUnfit(): boolean {
    const { canVote, isRecoveringTail, configuration } = this.#consensus;
    return !canVote || isRecoveringTail || this.#context.yields(configuration);
  }

  get mayLead(): boolean {
    return isVoter(this.#consensus.configuration, this.#context.self) && !this.isUnfit;
  }

  /** Takes the ballot for a request that has arrived, unless somebody else is to be asked. */
  lead(nowMs: number): Lead {
    if (this.#consensus.isLeading || this.#consensus.isCampaigning) return "here";
    const { self, transport } = this.#context;
    const proposer = this.#otherProposer;
    if (!this.mayLead || proposer !== undefined) {
      const isThere = (nodeId: NodeId): boolean => nodeId !== self && transport.isLinked(nodeId);
      return { hint: proposer ?? votersOf(this.#consensus.configuration).find(isThere) };
    }
    this.#consensus.campaign(nowMs);
    return "here";
  }

  /** Tries again to take the ballot for requests that wait for it, unless they are to go elsewhere. */
  seek(nowMs: number): Lead {
    if (this.#consensus.isLeading || this.#consensus.isCampaigning) return "here";
    const { self, transport } = this.#context;
    const { proposer } = this.#consensus;
    if (!this.mayLead) return { hint: proposer === self ? undefined : proposer };
    const other = this.#otherProposer ?? this.#consensus.loyalVoter;
    if (other !== undefined && transport.isLinked(other)) return { hint: other };
    this.#consensus.campaign(nowMs);
    return "here";
  }

  /**
   * A peer sends requests elsewhere. If that is the proposer, it does not lead any more, though it can be reached: it may
   * have lost its vote with its data. From now on this replica does not wait for that ballot.
   */
  declined(peer: NodeId): void {
    if (peer === this.#consensus.proposer) this.#declined = this.#consensus.promised;
  }

  linkBroke(peer: NodeId): void {
    if (peer === this.#consensus.proposer) this.#interrupted = this.#consensus.promised;
  }

  /** Commits what a proposer that is gone has left, or the configuration that a move waits for, when it is our turn. */
  finish(nowMs: number): void {
    const consensus = this.#consensus;
    if (consensus.isLeading || consensus.isCampaigning) return;
    const isUnfinished = consensus.lastIndex > consensus.commitIndex || isMoving(consensus.configuration);
    if (isUnfinished && this.#mayFinish(nowMs)) consensus.campaign(nowMs);
  }

  /**
   * Our disk hangs, or we have no vote, and others may still wait for us to lead: they get the ballot, one after another
   * until one has taken it.
   */
  giveWay(nowMs: number): void {
    const { self, transport } = this.#context;
    if (this.#consensus.proposer !== self) return;
    const others = votersOf(this.#consensus.configuration).filter((id) => transport.isLinked(id));
    if (others.length > 0) this.#consensus.abdicate(others[this.#abdications++ % others.length]!, nowMs);
  }

  /** The ballot goes back to the preferred replica after a pause, when that one is up to date. */
  restore(preferred: NodeId | undefined, nowMs: number): void {
    const { self, settings, transport } = this.#context;
    if (
      preferred !== undefined &&
      preferred !== self &&
      this.#consensus.leadingForMs(nowMs) > settings.handOverAfterMs &&
      transport.isLinked(preferred)
    ) {
      this.#consensus.handOver(preferred, nowMs);
    }
  }

  /** Who else is to be asked for what only a proposer can do; undefined when nobody is to be reached who may be one. */
  get #otherProposer(): NodeId | undefined {
    const { self, transport } = this.#context;
    const { proposer, promised } = this.#consensus;
    if (proposer === undefined || proposer === self || !transport.isLinked(proposer)) return undefined;
    return sameBallot(promised, this.#declined) ? undefined : proposer;
  }

  /**
   * Entries of a proposer that is gone are committed again by the first replica that is there. If that one does not know
   * of them, or has no vote, the others try in turn: a replica that lost its data may wait for what becomes of them (R16).
   */
  #mayFinish(nowMs: number): boolean {
    const { self, transport } = this.#context;
    const { configuration, commitIndex, lastIndex } = this.#consensus;
    const here = votersOf(configuration).filter((id) => id === self || transport.isLinked(id));
    if (lastIndex > commitIndex && this.#unfinished?.commitIndex !== commitIndex)
      this.#unfinished = { commitIndex, sinceMs: nowMs };
    const { sinceMs } = this.#unfinished ?? { sinceMs: nowMs };
    // As just after a start. A campaign would only time out, and delay the next one.
    if (!isQuorum(configuration, (id) => here.includes(id))) return false;
    const mayBeOrphaned =
      this.#otherProposer === undefined || sameBallot(this.#consensus.promised, this.#interrupted);
    const turnMs = mayBeOrphaned ? FINISH_ORPHANED_MS : FINISH_MS;
    const inTurn = lastIndex > commitIndex && nowMs - sinceMs >= turnMs * (1 + here.indexOf(self));
    if (this.#otherProposer !== undefined) return inTurn;
    return here[0] === self || this.#consensus.proposer === self || inTurn;
  }
}
