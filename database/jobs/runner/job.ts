/** What a background job declares, and what it is given. See ../README.md. */
import type { Clock } from "../../../core/clock.js";
import type { PartitionId } from "../../../core/ids.js";
import type { Random } from "../../../core/random.js";
import type { LocalPartitions } from "../../../replication/local-partitions.js";
import type { Partitions } from "../../../replication/partitions.js";
import type { TableCatalog } from "../../tables/table-catalog.js";
import type { TableDefinition } from "../../tables/table-definition.js";

/** The dependencies that all jobs share. */
export interface JobContext {
  readonly partitions: Partitions;
  readonly local: LocalPartitions;
  readonly tables: TableCatalog;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Record<"warn" | "error", (fields: object, message: string) => void>;
  /** Whether this node is the first replica of the partition that is not dead. */
  readonly isFirstReplica: (partition: PartitionId) => boolean;
}

/**
 * Which node runs a task that a poll has found. Nodes can disagree about it, so it saves work but excludes nobody.
 *
 * - `leader`: the leader of the task's partition. An idle partition may have none.
 * - `firstReplica`: the first live replica of the task's partition.
 * - `anyNode`: every node that finds the task.
 */
export type Owner = "leader" | "firstReplica" | "anyNode";

/** One piece of a job's work. It must be safe to repeat, also on two nodes at the same time. */
export interface Task {
  /** Names the task in the log, such as "partition 3". A node runs one task with this id at a time. */
  readonly id: string;
  /** The partition that determines the task's owner. */
  readonly partition: PartitionId;
  /** The owner should have finished it by now, so this node runs it even if it is not the owner. */
  readonly isOverdue?: boolean;
}

export interface Job<T extends Task = Task> {
  /** Labels the job's metrics and log lines. */
  readonly name: string;
  readonly owner: Owner;
  /** The interval between calls of `find`. Jitter makes each one up to twice as long. */
  readonly pollMs: number;
  /** False: poll exactly every `pollMs`, on the timer that the whole process shares. Default true. */
  readonly jitter?: boolean;
  /** The most tasks that run at a time. Others wait in order. */
  readonly concurrency: number;
  /** When a failed task runs again: after a `backoff`, until it succeeds, or when the `nextPoll` finds it. */
  readonly retry: "backoff" | "nextPoll";
  /**
   * Lists the outstanding tasks, whichever node owns them. Must be cheap when there are none.
   * `signal` is aborted when the node is stopping.
   */
  find(signal: AbortSignal): readonly T[] | Promise<readonly T[]>;
  /** A more expensive check after `find`, only for tasks that this node owns and is not running. Default: true. */
  isDue?(task: T): Promise<boolean>;
  /** A CoveyError is logged, counted and retried. Any other error is a bug, and ends the process. */
  run(task: T, attempt: Attempt): Promise<void>;
  /** For a job that also reacts to events. Called when the runner starts; the result is called when it stops. */
  listen?(runner: JobHandle<T>): () => void;
}

/** One run of one task. */
export interface Attempt {
  /** Aborted when the node is stopping. */
  readonly signal: AbortSignal;
  /** Resolves after `delayMs`. Throws ServiceUnavailable as soon as the node is stopping. */
  readonly pause: (delayMs: number) => Promise<void>;
  /** Lets the task continue after a CoveyError; the attempt fails with the first one at its end. Throws other errors. */
  readonly deferFailure: (error: unknown) => void;
}

/** The runner, as an event handler uses it. */
export interface JobHandle<T extends Task> {
  /** Polls now. Resolves when the tasks that it started have ended. */
  poll(): Promise<void>;
  /** Starts the task unless it is running, regardless of owner and concurrency. A stopped runner does not retry it. */
  runNow(task: T): void;
  /** Starts the task when there is room, regardless of its owner. A poll that does not find it removes it from the queue. */
  enqueue(task: T): void;
  /** Counts a run that the job has scheduled itself, and logs its error. Throws an error that is not a CoveyError. */
  report(taskId: string, error?: unknown): void;
}

export interface TableTask extends Task {
  readonly tableId: number;
}

export function partitionTask(partition: PartitionId): Task {
  return { id: `partition ${partition}`, partition };
}

/** Tables are spread over the partitions by id, and so over the nodes. */
export function tableTask({ id, name }: TableDefinition, { partitionCount }: Partitions): TableTask {
  return { id: `table ${name} (id ${id})`, partition: id % partitionCount, tableId: id };
}
