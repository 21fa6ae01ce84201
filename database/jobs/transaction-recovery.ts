/**
 * Releases the locks of slow or dead coordinators. If a prepare is still pending after a second, or its coordinator is
 * unreachable, this job gets the outcome from the decider and then applies or drops the prepare (T8).
 *
 * The partition's leader does this first. The other replicas follow a little later, because the dead coordinator may
 * also have been the leader, and a partition only gets a new leader when it receives a request.
 */
import type { NodeId } from "../../core/ids.js";
import { isTableLock } from "../records/table-lock.js";
import { decodeLock, type Lock } from "../records/transaction-record.js";
import { ParticipantClient } from "../transactions/participant-client.js";
import type { Job, JobContext, Task } from "./runner/job.js";

/** Consecutive polls after which a prepare counts as abandoned, depending on whether its coordinator is reachable. */
const POLLS = { reachable: 3, unreachable: 1 };

export interface TransactionRecoveryOptions extends JobContext {
  readonly isReachable: (nodeId: NodeId) => boolean;
}

interface PrepareTask extends Task {
  readonly lock: Lock;
}

export class TransactionRecovery implements Job<PrepareTask> {
  readonly name = "transaction-recovery";
  readonly owner = "leader";
  readonly pollMs = 500;
  readonly jitter = false;
  /**
   * Unlimited, so that tasks stuck on a decider that has lost its majority do not delay unlocking the items of other
   * transactions.
   */
  readonly concurrency = Infinity;
  readonly retry = "nextPoll";
  readonly #options: TransactionRecoveryOptions;
  readonly #participants: ParticipantClient;
  /** Number of polls that have found each prepare, keyed by task id. */
  #polls: ReadonlyMap<string, number> = new Map();

  constructor(options: TransactionRecoveryOptions) {
    this.#options = options;
    this.#participants = new ParticipantClient(options.partitions.anyDepth);
  }

  find(): readonly PrepareTask[] {
    const { local, isReachable } = this.#options;
    const polls = new Map<string, number>();
    const abandoned: PrepareTask[] = [];
    for (const replica of local.localPartitions())
      for (const lock of replica.view
        .locks()
        .filter((value) => !isTableLock(value))
        .map(decodeLock)) {
        const { partition } = replica;
        const id = `prepare ${lock.index} of partition ${partition}`;
        const count = (this.#polls.get(id) ?? 0) + 1;
        polls.set(id, count);
        const limit = isReachable(lock.attempt.nodeId) ? POLLS.reachable : POLLS.unreachable;
        if (count >= limit) abandoned.push({ id, partition, lock, isOverdue: count > limit });
      }
    this.#polls = polls;
    return abandoned;
  }

  async run({ partition, lock: { decider, token, attempt } }: PrepareTask): Promise<void> {
    const participants = this.#participants;
    const left = { token, attempt };
    const settled = await participants.settle(decider, left, {});
    if (partition !== decider) await participants.finishFromRecord(partition, left, settled, {});
  }
}
