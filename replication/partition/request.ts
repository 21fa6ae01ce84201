/**
 * A client's request for one partition: one object from the node that took it to the replica that serves it. Only
 * between two nodes it is a message (`Forward`).
 */
import type { RequestTrace } from "../../core/request-trace.js";
import type { CoveyError } from "../../core/errors.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { ViewRead } from "../machine.js";
import type { PartitionRequest } from "../messages.js";
import type { Session } from "../partitions.js";

export interface Request extends PartitionRequest {
  /** On the monotonic clock: the client began the operation no earlier than this (R11). */
  readonly beganMs: number;
  /** On the monotonic clock. */
  readonly deadlineMs: number;
  /** Told of a write's index. Only at the node that took the request. */
  readonly session: Session | undefined;
  readonly trace: RequestTrace | undefined;
  /** See `ReadOptions`. Only at the node that took the request. */
  readonly readHere?: ViewRead | undefined;
}

/**
 * How one attempt to serve a request at one replica ended. Refusal is a value here; only the node's edge turns it into
 * an error.
 */
export type AttemptResult =
  /** `index` is that of a write's entry. */
  | { readonly kind: "done"; readonly result: Uint8Array; readonly index?: LogIndex }
  /** The client's answer: this attempt had no effect and would not have one elsewhere. */
  | { readonly kind: "refused"; readonly error: CoveyError }
  /** Nothing was sent to anyone. Another replica, `hint` if known, may serve it. */
  | { readonly kind: "elsewhere"; readonly hint: NodeId | undefined }
  /** This attempt or an earlier one may take effect or not (R10, R11). Only the same operation id may be tried again. */
  | { readonly kind: "unknown"; readonly why: string };

export type Settle = (result: AttemptResult) => void;

/** A request that waits at a replica; `settle` is called once. */
export interface PendingRequest {
  readonly request: Request;
  readonly settle: Settle;
}
