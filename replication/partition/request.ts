/**
 * A client's request to one partition. The same object is passed from the coordinator to the replica that serves it,
 * and is converted to a `Forward` message only between nodes.
 */
import type { RequestTrace } from "../../core/request-trace.js";
import type { CoveyError } from "../../core/errors.js";
import type { LogIndex, NodeId } from "../../core/ids.js";
import type { TimeSlice } from "../../core/scheduler.js";
import type { Configuration } from "../../ring/configuration.js";
import type { PartitionRange } from "../log/range-record.js";
import type { ViewRead } from "../machine.js";
import type { PartitionRequest } from "../messages.js";
import type { Session } from "../partitions.js";

export interface Request extends PartitionRequest {
  /** The earliest time at which the client can have started the operation, on the monotonic clock (R11). */
  readonly beganMs: number;
  /** On the monotonic clock. */
  readonly deadlineMs: number;
  /** The client's session, which records a write's log index. Set only on the coordinator. */
  readonly session: Session | undefined;
  readonly trace: RequestTrace | undefined;
  readonly slice: TimeSlice;
  /** True for a strong read's first attempt, which the coordinator's replica may serve even as a follower (R43). */
  readonly atAnyVoter?: boolean | undefined;
  /** See `WriteOptions`. Set only on the coordinator. */
  readonly logsNoRefusal?: boolean | undefined;
  /** See `ReadOptions`. Set only on the coordinator. */
  readonly readHere?: ViewRead | undefined;
}

/** The reads or writes that a replica has served, and the time of their steps. */
export interface ReplicaWork {
  requests: number;
  stepMs: number;
}

/** What a replica needs to run a read on its applied state. */
export type LocalRead = Pick<Request, "command" | "slice" | "readHere">;

/**
 * The result of one attempt to serve a request at one replica. Refusals are returned as values, and thrown only at the
 * edge of the node.
 */
export type AttemptResult =
  /** `index` is the log index of a write. */
  | { readonly kind: "done"; readonly result: Uint8Array; readonly index?: LogIndex }
  /** A final error for the client. This attempt had no effect, and another replica would refuse it too. */
  | { readonly kind: "refused"; readonly error: CoveyError }
  /** Nothing was proposed, so the request can be retried on another replica, preferably `hint`. */
  | { readonly kind: "elsewhere"; readonly hint: NodeId | undefined }
  /** The partition has split since the depth that the request names. No attempt at that depth has had or will have an effect (L9). */
  | { readonly kind: "moved" }
  /** This attempt or an earlier one may or may not take effect (R10, R11). A retry must use the same operation id. */
  | { readonly kind: "unknown"; readonly why: string };

export type Settle = (result: AttemptResult) => void;

/** A request waiting at a replica. `settle` is called exactly once. */
export interface PendingRequest {
  readonly request: Request;
  readonly settle: Settle;
}

/** Whether a partition has split since `depth`. The topology counts too, because an unsafe recovery can lose a cutover (L19). */
export function isMoved(depth: number, range: PartitionRange, configuration: Configuration): boolean {
  return depth < range.depth || depth < (configuration.depth ?? 0);
}
