/**
 * The effects that the pure core asks its driver to perform, and which writes must be durable before which messages are
 * sent.
 */
import type { Ballot } from "../../core/ballot.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { LogEntry, ConsensusMessage } from "./messages.js";

/** Changes to persist, in this order: truncate, append, promise. */
export interface LogWrite {
  /** A sequence number that the driver passes back to `persisted`. */
  readonly mark: number;
  /** Drop this index and everything after it first. */
  readonly truncateFrom: LogIndex | undefined;
  readonly append: readonly LogEntry[];
  /** The new promise, if it changed. */
  readonly promised: Ballot | undefined;
}

export interface Outgoing {
  readonly to: NodeId;
  readonly message: ConsensusMessage;
}

/**
 * A peer's request for entries that are no longer in memory. The driver reads them from disk and replies (see
 * `Replica.fetchedFrom`).
 */
export interface DiskRequest {
  readonly to: NodeId;
  readonly ballot: Ballot;
  readonly fromIndex: LogIndex;
}

/**
 * Effects for the driver. There is one ordering constraint: `sendAfterWrite` may be sent only after `write` and all
 * earlier writes are on stable storage (R14). `send` may be sent immediately.
 */
export interface Output {
  readonly write: LogWrite | undefined;
  readonly send: readonly Outgoing[];
  readonly sendAfterWrite: readonly Outgoing[];
  /** Newly committed entries, in order, to be applied (R5). */
  readonly committed: readonly LogEntry[];
  /** Reads that may be served once `index` has been applied (R7). */
  readonly readsReady: readonly { readonly id: number; readonly index: LogIndex }[];
  /** True if this replica has lost its ballot. The outcome of its writes in flight is unknown (R6, R10). */
  readonly lost: boolean;
  readonly diskRequests: readonly DiskRequest[];
}
