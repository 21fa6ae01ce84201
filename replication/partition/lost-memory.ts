/**
 * What a replica has promised, and how far its log went, when it does not know that any more: its record cannot be read,
 * or its store has forgotten what it had synced.
 *
 * A replica that forgot and votes is amnesiac (R16). It may help an older ballot to commit what the owner of a newer one,
 * to whom it promised its log as it was, does not know of; and it may help to elect a proposer without an entry that was
 * committed because this replica had it. The others know enough, if *all* other voters are asked after the loss:
 *
 * - A candidate persists its own ballot before it asks anybody (R1), and what a replica has promised never goes down. So
 *   one of their promises is at least as high as ours was, unless ours was given to ourselves, in an earlier life whose
 *   ballots nobody continues. Promising the highest is safe.
 * - An entry that was committed with our help is in the log of at least one of them, and stays there. So nothing above
 *   the greatest of their ends, by (last ballot, last index), counts on us, and a copy that reaches it lacks nothing.
 *
 * A majority of them would not be enough: the one that matters may be missing from it. A voter that has forgotten too
 * says so: nobody continues its ballots either, and an entry that was committed with its help and ours is in a third log
 * as long as those who forgot are no majority.
 *
 * The question is a Prepare with a ballot that nobody can promise; its refusal says all that is needed. A replica that lost
 * its promise may grant this ballot, because no one can campaign with it.
 */
import { BALLOT_NONE, compareBallots, sameBallot, type Ballot } from "../../core/ballot.js";
import type { NodeId } from "../../core/ids.js";
import { majorityOf, votersOf } from "../../ring/configuration.js";
import { EMPTY_LOG } from "../consensus/messages.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";
import { compareEnds, type Applied } from "../log/records.js";
import type { Prepare, Promised } from "../messages.js";

export interface Memory {
  readonly promised: Ballot;
  /** The end of the log. */
  readonly accepted: Applied;
}

export class LostMemory {
  readonly #context: Pick<NodeContext, "self" | "transport">;
  readonly #consensus: Pick<Replica, "partition" | "configuration">;
  /** Names the question, so that an answer to an earlier life is not taken for one: no ballot that can be promised. */
  readonly #question: Ballot;
  readonly #answers = new Map<NodeId, Memory>();
  readonly #forgetful = new Set<NodeId>();
  readonly #hasForgotten: boolean;

  /** `forgotten` is false if this replica may have lost nothing: only its last journal record is damaged (R39). */
  constructor(
    context: Pick<NodeContext, "self" | "boot" | "transport">,
    consensus: Pick<Replica, "partition" | "configuration">,
    { forgotten } = { forgotten: true },
  ) {
    this.#hasForgotten = forgotten;
    this.#context = context;
    this.#consensus = consensus;
    this.#question = { round: 0, nodeId: context.self, boot: context.boot };
  }

  /** Another replica asks for a promise, or the same as this one. */
  asked(from: NodeId, { partition, epoch, ballot }: Prepare): void {
    if (ballot.round !== 0) return;
    const nothing = { promised: BALLOT_NONE, ...EMPTY_LOG, commitIndex: 0 };
    const answer = { kind: "promised", partition, epoch, ballot, granted: true, ...nothing } as const;
    this.#context.transport.send(from, answer);
  }

  /** A voter tells what it knows. If that is a ballot of ours, it must not wait for us to use it. */
  heard(from: NodeId, message: Promised): void {
    const { ballot, granted, promised, lastBallot, lastIndex, partition, epoch } = message;
    if (sameBallot(ballot, this.#question)) {
      if (granted) {
        this.#forgetful.add(from);
      } else {
        this.#forgetful.delete(from);
        this.#answers.set(from, { promised, accepted: { index: lastIndex, ballot: lastBallot } });
      }
    }
    if (promised.nodeId !== this.#context.self || promised.round === 0) return;
    this.#context.transport.send(from, { kind: "takeOver", partition, epoch, ballot: promised });
  }

  /**
   * The least that is safe to promise, and to hold. Undefined while one of the other voters has not answered: then they are
   * asked again. To be called about once a second.
   */
  recover(): Memory | undefined {
    // During a move there are two sets of voters, and those that forgot could be a majority of either.
    const isMoving = this.#consensus.configuration.voters.length > 1;
    const mustWait = isMoving && (this.#hasForgotten || this.#forgetful.size > 0);
    const memory = mustWait ? undefined : this.#greatestOf(this.#others);
    if (memory === undefined) this.ask();
    return memory;
  }

  /** Asks all other voters. A voter's newest reply replaces its earlier ones. */
  ask(): void {
    const { configuration, partition } = this.#consensus;
    const question = { partition, epoch: configuration.epoch, ballot: this.#question, ...EMPTY_LOG };
    for (const to of this.#others) this.#context.transport.send(to, { kind: "prepare", ...question });
  }

  get #others(): NodeId[] {
    return votersOf(this.#consensus.configuration).filter((id) => id !== this.#context.self);
  }

  #greatestOf(others: readonly NodeId[]): Memory | undefined {
    let promised = BALLOT_NONE;
    let accepted: Applied = { index: 0, ballot: BALLOT_NONE };
    let forgetful = this.#hasForgotten ? 1 : 0;
    for (const nodeId of others) {
      const answer = this.#answers.get(nodeId);
      if (answer === undefined) {
        if (!this.#forgetful.has(nodeId) || ++forgetful >= majorityOf(others.length + 1)) return undefined;
        continue;
      }
      if (compareBallots(answer.promised, promised) > 0) promised = answer.promised;
      if (compareEnds(answer.accepted, accepted) > 0) accepted = answer.accepted;
    }
    return { promised, accepted };
  }
}
