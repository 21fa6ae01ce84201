/**
 * Restores a replica's vote after its disk has lost, or may have lost, promises and entries. In both cases the replica
 * asks all other voters for their promise and log end (voter-state-query.ts).
 *
 * - If the store is known to have lost writes, a transfer replaces its data (R16).
 * - If the last journal record is damaged, the replica keeps its data and follows the leader. It stays out of elections
 *   that could choose a log without the lost entries (R39). A power cut can leave all replicas in this state, so they
 *   reply to each other with the state that they still have.
 *
 * Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018, sections 3.3 and 3.4.
 */
import type { NodeId } from "../../core/ids.js";
import type { TransferReceiver } from "../catch-up/transfer-receiver.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";
import type { Prepare, Promised } from "../messages.js";
import { VoterStateQuery } from "./voter-state-query.js";

interface VoteRecoveryOptions {
  readonly context: Pick<NodeContext, "self" | "boot" | "transport" | "isFenced">;
  readonly consensus: Replica;
  readonly catchUp: { readonly receiver: Pick<TransferReceiver, "acceptedAtMost" | "acceptedEnd"> };
  /** See `Restored.forgotten`. */
  readonly forgotten: boolean;
}

export class VoteRecovery {
  readonly #options: VoteRecoveryOptions;
  /** The query to the other voters, or undefined if none is needed. */
  #inquiry: VoterStateQuery | undefined;

  constructor(options: VoteRecoveryOptions) {
    const { context, consensus, forgotten } = options;
    this.#options = options;
    if (forgotten || consensus.isRecoveringTail)
      this.#inquiry = new VoterStateQuery(context, consensus, { forgotten });
  }

  /** True while a replica that is known to have lost writes is still waiting for replies from the other voters. */
  get hasLostMemory(): boolean {
    return this.#options.forgotten && this.#inquiry !== undefined;
  }

  /** Replies to another replica's recovery query if this replica has no vote. Otherwise the acceptor replies. */
  asked(from: NodeId, message: Prepare): void {
    const { context, consensus, catchUp } = this.#options;
    if (this.hasLostMemory) return this.#inquiry!.asked(from, message);
    if (message.ballot.round !== 0 || consensus.canVote) return;
    const { ballot: lastBallot, index: lastIndex } = catchUp.receiver.acceptedEnd;
    if (!Number.isFinite(lastIndex)) return;
    const { header, promised, commitIndex } = consensus;
    const state = { promised, lastBallot, lastIndex, commitIndex };
    context.transport.send(from, {
      kind: "promised",
      ...header,
      ballot: message.ballot,
      granted: false,
      ...state,
    });
  }

  heard(from: NodeId, message: Promised): void {
    this.#endIfRecovered();
    this.#inquiry?.heard(from, message);
  }

  /**
   * Applies the other voters' replies once enough have arrived, and returns true if it did. Call about once a second.
   */
  maintain(): boolean {
    const { consensus, catchUp, forgotten } = this.#options;
    this.#endIfRecovered();
    const inquiry = this.#inquiry;
    const memory = inquiry?.recover();
    if (inquiry === undefined || memory === undefined) return false;
    const { promised, accepted } = memory;
    if (forgotten) {
      consensus.promiseAtLeast(promised);
      catchUp.receiver.acceptedAtMost(accepted);
      this.#inquiry = undefined;
    } else {
      consensus.requireAtLeast(promised, { lastBallot: accepted.ballot, lastIndex: accepted.index });
      // Keep asking, because the voter with the longest log may have lost its last entries since. Any later reply is
      // also a safe bound.
      inquiry.ask();
    }
    return true;
  }

  /**
   * A replica may campaign as soon as it has its entries back. The query must end by then, or it would ask everyone who
   * votes for this replica to take over.
   */
  #endIfRecovered(): void {
    const { consensus, forgotten } = this.#options;
    if (!forgotten && !consensus.isRecoveringTail) this.#inquiry = undefined;
  }
}
