/**
 * The interface through which the layer above reaches any partition of the cluster from any node. Each request is
 * routed to a replica that can serve it, either locally or over the peer stream.
 */
import { forEachBounded } from "../core/async/for-each-bounded.js";
import type { LogIndex, PartitionId } from "../core/ids.js";
import type { PartitionMap } from "../core/partition-map.js";
import type { RequestTrace } from "../core/request-trace.js";
import type { ViewRead } from "./machine.js";

export type Consistency = "strong" | "eventual";

/** Tracks one client's writes across all nodes, so that its eventual reads reflect them (R37). */
export interface Session {
  /** Returns the log index of the client's latest write to the partition, or 0 if there is none. */
  writtenTo(partition: PartitionId): LogIndex;
  /** Records that a write was committed at `index`. */
  wrote(partition: PartitionId, index: LogIndex): void;
}

interface RequestOptions {
  /** Deadline on the monotonic clock. Defaults to the arrival time plus the request timeout. */
  readonly deadlineMs?: number | undefined;
  /** The client's session, if it has one that spans several nodes (R37). */
  readonly session?: Session | undefined;
  readonly trace?: RequestTrace | undefined;
}

export interface WriteOptions extends RequestOptions {
  /**
   * Identifies the client's operation across retries, in at most 64 characters. For 10 minutes after the first attempt,
   * the same id returns the first result (R11). Reusing it for a different command fails with
   * IdempotentParameterMismatchException.
   */
  readonly operationId?: string | undefined;
  /**
   * Set if an earlier attempt at this operation may still be in flight. A negative result is then logged too (R11).
   * Defaults to false.
   */
  readonly retry?: boolean | undefined;
}

/** Options for a command that is safe to execute more than once, so replicas do not remember it. */
export const REPEATABLE: WriteOptions = Object.freeze({ operationId: "" });

export interface ReadOptions extends RequestOptions {
  readonly consistency: Consistency;
  /**
   * Called instead of the state machine's `read` when the local replica serves the request alone. Called once per
   * attempt.
   */
  readonly readHere?: ViewRead | undefined;
}

export interface Partitions {
  /** The data partitions and their tokens. The system group is not among them. */
  readonly map: PartitionMap;

  /**
   * Evaluates a write at the partition's leader and returns its result once it is committed. Throws a CoveyError:
   * - ServiceUnavailable or ThrottlingException, with outcome `none`
   * - InternalServerError, with outcome `unknown` (R10, or R11 for a refused retry)
   * - IdempotentParameterMismatchException
   * - OversizedError
   */
  write(partition: PartitionId, command: Uint8Array, options: WriteOptions): Promise<Uint8Array>;

  /**
   * Serves a read. A `strong` read reflects every write acknowledged before the call. An `eventual` read uses any
   * replica's applied state, but reflects every write acknowledged by this node or to the session. Throws CoveyError
   * with outcome `none`.
   */
  read(partition: PartitionId, command: Uint8Array, options: ReadOptions): Promise<Uint8Array>;
}

/** Runs `work` for every partition, like `forEachBounded`. Resolves to each partition's result, in token order. */
export async function forEachPartition<R>(
  { map }: Pick<Partitions, "map">,
  concurrency: number,
  work: (partition: PartitionId) => Promise<R>,
): Promise<ReadonlyMap<PartitionId, R>> {
  const results = await forEachBounded(map.all, concurrency, (partition) => work(partition));
  return new Map(map.all.map((partition, i) => [partition, results[i]!]));
}
