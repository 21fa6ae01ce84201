/**
 * The interface through which the layer above reaches any partition of the cluster from any node. Each request is
 * routed to a replica that can serve it, either locally or over the peer stream.
 */
import { forEachBounded } from "../core/async/for-each-bounded.js";
import { CoveyError } from "../core/errors.js";
import type { LogIndex, PartitionId } from "../core/ids.js";
import type { PartitionMap } from "../core/partition-map.js";
import type { RequestTrace } from "../core/request-trace.js";
import type { TimeSlice } from "../core/scheduler.js";
import type { ViewRead } from "./machine.js";

export type Consistency = "strong" | "eventual";

/** Tracks one client's writes across all nodes, so that its eventual reads reflect them (R37). */
export interface Session {
  /** The number of partitions that the client assumed (L18). Undefined means as many as the cluster was founded with. */
  readonly partitionCount?: number | undefined;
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
  /** Says whose time the request uses, here and at the replica (S23). Defaults to the node's own. */
  readonly slice?: TimeSlice | undefined;
}

export interface WriteOptions extends RequestOptions {
  /**
   * Identifies the client's operation across retries, in at most 64 characters. For 10 minutes after the first attempt,
   * the same id returns the first result (R11). Reusing it for a different command fails with
   * IdempotentParameterMismatchException.
   */
  readonly operationId?: string | undefined;
  /**
   * Set if the caller goes on under the same id after a negative result. That is then not logged, even if this node has to
   * send the command again. The caller must log something under the id before it tells anyone that nothing has happened.
   */
  readonly logsNoRefusal?: boolean | undefined;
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
  /** Set if only the leader knows a strong read's result. Otherwise any voter may serve it from its rows (R43). */
  readonly atLeader?: boolean | undefined;
  /**
   * Called instead of the state machine's `read` when the local replica serves the request alone. Called once per
   * attempt.
   */
  readonly readHere?: ViewRead | undefined;
}

export const EVENTUAL: ReadOptions = Object.freeze({ consistency: "eventual" });

export interface PartitionRequests {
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

/**
 * The partitions as of one moment. Each request names the depth that `map` has for its partition, and rejects with
 * MovedError if the partition has split since (L9). So get it anew for each piece of work; see `followSplits`.
 */
export interface Partitions extends PartitionRequests {
  /** The data partitions and their tokens. The system group is not among them. */
  readonly map: PartitionMap;
}

export interface PartitionRouter {
  /** The partitions as this node knows them now. */
  readonly current: Partitions;
  /** Sends requests about rows that stay in a partition when it splits, such as its stream records and its outbox. */
  readonly anyDepth: PartitionRequests;
  /** Resolves when `current` shows every split that this node's copy of the system group has. */
  catchUp(): Promise<void>;
  /**
   * Returns the Unix time in milliseconds at which a child in `current` was split off. It is the same on every node, and greater
   * for each next child (L21). Throws CoveyError while an unsafe recovery has lost the record of that cutover.
   */
  cutoverAtMs(child: PartitionId): number;
}

/** The partition has split, and the request had no effect. It is thrown when `PartitionRouter.current` shows the split. */
export class MovedError extends CoveyError {
  constructor(partition: PartitionId) {
    super("ServiceUnavailable", `partition ${partition} has split`);
  }
}

/** Runs `work` with the current partitions, and again whenever it rejects with MovedError. */
export async function followSplits<R>(
  router: Pick<PartitionRouter, "current">,
  work: (partitions: Partitions) => R | Promise<R>,
): Promise<R> {
  for (;;) {
    try {
      return await work(router.current);
    } catch (error) {
      if (!(error instanceof MovedError)) throw error;
    }
  }
}

/**
 * Runs `work` for every partition, or `only` for some, like `forEachBounded`. If a partition splits before its work is done, the work starts again
 * for each half. Resolves to the results by partition, in token order. A later child has what its parent had.
 */
export async function forEachPartition<R>(
  router: Pick<PartitionRouter, "current">,
  concurrency: number,
  work: (partition: PartitionId, partitions: Partitions) => Promise<R>,
  only = router.current.map.all,
): Promise<ReadonlyMap<PartitionId, R>> {
  const { map } = router.current;
  const results = await forEachBounded(only, concurrency, async (whole) => {
    const done: [PartitionId, R][] = [];
    const { firstToken, lastToken } = map.rangeOf(whole);
    for (let token = firstToken; token <= lastToken;)
      token = await followSplits(router, async (partitions) => {
        const partition = partitions.map.of(token);
        done.push([partition, await work(partition, partitions)]);
        return partitions.map.rangeOf(partition).lastToken + 1;
      });
    return done;
  });
  return new Map(results.flat());
}
