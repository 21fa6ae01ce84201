/**
 * The partitions of the whole cluster, as the layer above uses them from any node. Requests go to the replica that can
 * answer them: this one, or another over the peer stream.
 */
import type { LogIndex, PartitionId } from "../core/ids.js";
import type { RequestTrace } from "../core/request-trace.js";
import type { ViewRead } from "./machine.js";

export type Consistency = "strong" | "eventual";

/** What one client has written, through whichever nodes: its eventual reads show all of it (R37). */
export interface Session {
  /** The log index of its newest write to a partition; 0 when there is none. */
  writtenTo(partition: PartitionId): LogIndex;
  /** A write was committed at `index`. */
  wrote(partition: PartitionId, index: LogIndex): void;
}

interface RequestOptions {
  /** On the monotonic clock. Default: the configured request timeout after the request arrived. */
  readonly deadlineMs?: number | undefined;
  /** The client's, when it has one that reaches over several nodes (R37). */
  readonly session?: Session | undefined;
  readonly trace?: RequestTrace | undefined;
}

export interface WriteOptions extends RequestOptions {
  /**
   * Identifies the client's operation over its retries; at most 64 characters. For 10 minutes after the first attempt the
   * same id is answered from the first result (R11); with another command it is refused with
   * IdempotentParameterMismatchException.
   */
  readonly operationId?: string | undefined;
  /**
   * The client may have sent the same operation before, and that attempt may still be under way: then a negative answer
   * is remembered as well (R11). Default false.
   */
  readonly retry?: boolean | undefined;
}

/** For a command that may be executed more than once: nobody remembers it. */
export const REPEATABLE: WriteOptions = Object.freeze({ operationId: "" });

export interface ReadOptions extends RequestOptions {
  readonly consistency: Consistency;
  /** Called instead of the machine if this node's own replica answers alone, once for each attempt. */
  readonly readHere?: ViewRead | undefined;
}

export interface Partitions {
  /** Q. Partitions are numbered from 0; tokens map to them by `partitionOfToken`. */
  readonly partitionCount: number;

  /**
   * Evaluates a write at the partition's proposer and answers its result once it is committed.
   * Throws CoveyError: ServiceUnavailable or ThrottlingException with outcome `none`, InternalServerError with outcome
   * `unknown` (R10; for a refused retry R11), IdempotentParameterMismatchException, OversizedError.
   */
  write(partition: PartitionId, command: Uint8Array, options: WriteOptions): Promise<Uint8Array>;

  /**
   * Answers a read: `strong` reflects every write acknowledged before the call; `eventual` every write
   * that this node, or the session, has had acknowledged, and otherwise the applied state of any replica. Throws CoveyError with outcome `none`.
   */
  read(partition: PartitionId, command: Uint8Array, options: ReadOptions): Promise<Uint8Array>;
}
