/**
 * Recovers upper bounds on a replica's promise and log end after it has lost them, because its records are unreadable
 * or its store lost synced writes.
 *
 * Such a replica must not vote (R16). It could break a forgotten promise and help an old leader commit entries that the
 * new leader does not know about. It could also help elect a leader that lacks an entry committed with this replica's
 * vote. The other voters know enough to prevent both, provided that *all* of them are asked after the loss:
 *
 * - A candidate persists its own ballot before sending any Prepare (R1), and promises never decrease. So some other
 *   voter's promise is at least as high as ours was. The exception is a promise to our own ballot, but ballots from
 *   before a restart are never resumed. It is therefore safe to adopt the highest promise reported.
 * - An entry committed with our vote is in at least one other voter's log, and stays there. So no entry beyond the most
 *   advanced of their logs, by (last ballot, last index), depends on us, and a snapshot that reaches the end of that
 *   log is complete.
 *
 * Asking only a majority could miss the one voter that has the promise or entry. A voter that has also lost its state
 * reports that instead. Its ballots are never resumed either, and an entry committed with its vote and ours is in a
 * third log, as long as the affected voters are a minority.
 *
 * A learner does not wait for a voter whose store is fenced, which is often the very node that it replaces. It can have
 * voted only in a later configuration, and by then it refused that node.
 *
 * The query is a Prepare with a ballot that cannot be promised, and the refusal carries the promise and log end. A
 * replica that has lost its own state signals this by granting the ballot, which is safe because no one can campaign
 * with it.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { NodeId } from "../../core/ids.js";
import { majorityOf, votersOf } from "../../ring/configuration.js";
import { EMPTY_LOG } from "../consensus/messages.js";
import { isVoter } from "../consensus/quorum.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";
import { compareEnds, type Applied } from "../log/records.js";
import type { Prepare, Promised } from "../messages.js";

export interface VoterState {
  readonly promised: Ballot;
  /** The end of the log. */
  readonly accepted: Applied;
}

export class VoterStateQuery {
  readonly #context: Pick<NodeContext, "self" | "transport" | "isFenced">;
  readonly #consensus: Pick<Replica, "partition" | "configuration" | "hasForgotten">;
  /** A ballot that cannot be promised. It includes the boot id, so that replies from before a restart are ignored. */
  readonly #queryBallot: Ballot;
  readonly #replies = new Map<NodeId, VoterState>();
  readonly #forgetful = new Set<NodeId>();

  constructor(
    context: Pick<NodeContext, "self" | "boot" | "transport" | "isFenced">,
    consensus: Pick<Replica, "partition" | "configuration" | "hasForgotten">,
  ) {
    this.#context = context;
    this.#consensus = consensus;
    this.#queryBallot = { round: 0, nodeId: context.self, boot: context.boot };
  }

  /**
   * Replies to another replica's recovery query, reporting that we have lost our state too. Ignores a Prepare with a
   * real ballot.
   */
  asked(from: NodeId, { partition, epoch, ballot }: Prepare): void {
    if (ballot.round !== 0) return;
    const nothing = { promised: BALLOT_NONE, ...EMPTY_LOG, commitIndex: 0 };
    const reply = { kind: "promised", partition, epoch, ballot, granted: true, ...nothing } as const;
    this.#context.transport.send(from, reply);
  }

  /**
   * Records a voter's reply. If the voter has promised one of our ballots, asks it to take over instead of waiting for
   * us to lead.
   */
  heard(from: NodeId, message: Promised): void {
    const { ballot, granted, promised, lastBallot, lastIndex, partition, epoch } = message;
    if (sameBallot(ballot, this.#queryBallot)) {
      if (granted) {
        this.#forgetful.add(from);
      } else {
        this.#forgetful.delete(from);
        this.#replies.set(from, { promised, accepted: { index: lastIndex, ballot: lastBallot } });
      }
    }
    if (promised.nodeId !== this.#context.self || promised.round === 0) return;
    this.#context.transport.send(from, { kind: "takeOver", partition, epoch, ballot: promised });
  }

  /**
   * Returns the lowest safe promise and log end. While replies are missing, asks the other voters again and returns
   * undefined. Call about once a second.
   */
  recover(): VoterState | undefined {
    // During a move, wait if any voter has lost its state. There are two voter sets then, and the affected voters could
    // be a majority of either.
    const isMoving = this.#consensus.configuration.voters.length > 1;
    const mustWait = isMoving && (this.#consensus.hasForgotten || this.#forgetful.size > 0);
    const memory = mustWait ? undefined : this.#greatestOf(this.#others);
    if (memory === undefined) this.ask();
    return memory;
  }

  /** Asks all other voters. A voter's newest reply replaces its earlier ones. */
  ask(): void {
    const { configuration, partition } = this.#consensus;
    const query = { partition, epoch: configuration.epoch, ballot: this.#queryBallot, ...EMPTY_LOG };
    for (const to of this.#others) this.#context.transport.send(to, { kind: "prepare", ...query });
  }

  get #others(): NodeId[] {
    return votersOf(this.#consensus.configuration).filter((id) => id !== this.#context.self);
  }

  #greatestOf(others: readonly NodeId[]): VoterState | undefined {
    let promised = BALLOT_NONE;
    let accepted: Applied = { index: 0, ballot: BALLOT_NONE };
    let forgetful = this.#consensus.hasForgotten ? 1 : 0;
    const isLearner = !isVoter(this.#consensus.configuration, this.#context.self);
    for (const nodeId of others) {
      const reply = this.#replies.get(nodeId);
      if (reply === undefined) {
        const isGone = isLearner && this.#context.isFenced(nodeId);
        if (!(isGone || this.#forgetful.has(nodeId)) || ++forgetful >= majorityOf(others.length + 1))
          return undefined;
        continue;
      }
      if (compareBallots(reply.promised, promised) > 0) promised = reply.promised;
      if (compareEnds(reply.accepted, accepted) > 0) accepted = reply.accepted;
    }
    return { promised, accepted };
  }
}
