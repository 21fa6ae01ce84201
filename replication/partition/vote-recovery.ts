/**
 * Asks all other voters for their promise and log end while a replica's standing needs them (R16, R39). A power cut can
 * damage the last record of all replicas, so they reply to each other with the state that they still have.
 *
 * Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018, sections 3.3 and 3.4.
 */
import type { NodeId } from "../../core/ids.js";
import type { TransferReceiver } from "../catch-up/transfer-receiver.js";
import type { Replica } from "../consensus/replica.js";
import { isRecoveringTail } from "../consensus/standing.js";
import type { NodeContext } from "../context/node-context.js";
import type { Prepare, Promised } from "../messages.js";
import { VoterStateQuery } from "./voter-state-query.js";

interface VoteRecoveryOptions {
  readonly context: Pick<NodeContext, "self" | "boot" | "transport" | "isFenced">;
  readonly consensus: Replica;
  readonly catchUp: { readonly receiver: Pick<TransferReceiver, "acceptedAtMost" | "acceptedEnd"> };
}

export class VoteRecovery {
  readonly #options: VoteRecoveryOptions;
  readonly #query: VoterStateQuery;

  constructor(options: VoteRecoveryOptions) {
    this.#options = options;
    this.#query = new VoterStateQuery(options.context, options.consensus);
  }

  /** Replies to another replica's recovery query if this replica has no vote. Otherwise the acceptor replies. */
  asked(from: NodeId, message: Prepare): void {
    const { context, consensus, catchUp } = this.#options;
    if (consensus.hasForgotten) return this.#query.asked(from, message);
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
    if (this.#isAsking) this.#query.heard(from, message);
  }

  /**
   * Applies the other voters' replies once enough have arrived, and returns true if it did. Call about once a second.
   */
  maintain(): boolean {
    const { consensus, catchUp } = this.#options;
    const memory = this.#isAsking ? this.#query.recover() : undefined;
    if (memory === undefined) return false;
    const { promised, accepted } = memory;
    if (consensus.hasForgotten) catchUp.receiver.acceptedAtMost(accepted);
    consensus.requireAtLeast(promised, { lastBallot: accepted.ballot, lastIndex: accepted.index });
    // Keep asking, because the voter with the longest log may have lost its last entries since. Any later reply is also a
    // safe bound.
    if (this.#isAsking) this.#query.ask();
    return true;
  }

  /**
   * A replica may campaign as soon as it has its entries back. The query must end by then, or it would ask everyone who
   * votes for this replica to take over.
   */
  get #isAsking(): boolean {
    const { hasForgotten, standing } = this.#options.consensus;
    return hasForgotten || isRecoveringTail(standing);
  }
}
