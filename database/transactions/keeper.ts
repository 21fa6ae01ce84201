/**
 * Frees the items of coordinators that are slow or gone: a prepare is settled and finished if it is still there after a
 * second, or if its coordinator cannot be reached (T8).
 *
 * The partition's proposer does this. The other replicas do it a little later, because the coordinator may have been the
 * proposer, too, and a partition gets a new one only when it gets a request.
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId, PartitionId } from "../../core/ids.js";
import type { LocalPartitions } from "../../replication/local-partitions.js";
import { decodeLock, type Lock } from "../records/transaction-record.js";
import { unlessRefused, type Participants } from "./participants.js";

const LOOK_MS = 500;
/** A prepare is abandoned when so many looks in a row have found it. */
const LOOKS = { reachable: 3, unreachable: 1 };

export interface TransactionKeeperOptions {
  readonly participants: Participants;
  readonly local: LocalPartitions;
  readonly clock: Clock;
  readonly isReachable: (nodeId: NodeId) => boolean;
}

export class TransactionKeeper {
  readonly #options: TransactionKeeperOptions;
  /** How many looks have found each prepare, by its partition and log index. */
  #looks: ReadonlyMap<string, number> = new Map();
  readonly #concluding = new Set<string>();
  #cancelTimer: (() => void) | undefined;

  constructor(options: TransactionKeeperOptions) {
    this.#options = options;
  }

  start(): void {
    this.#cancelTimer = this.#options.clock.every(LOOK_MS, () => this.#look());
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  #look(): void {
    const looks = new Map<string, number>();
    for (const replica of this.#options.local.localPartitions())
      for (const lock of replica.locks().map(decodeLock)) {
        const name = `${replica.partition}/${lock.index}`;
        const count = (this.#looks.get(name) ?? 0) + 1;
        looks.set(name, count);
        const limit = this.#options.isReachable(lock.attempt.nodeId) ? LOOKS.reachable : LOOKS.unreachable;
        const isAbandoned = count >= (replica.isProposing ? limit : limit + 1);
        if (isAbandoned && !this.#concluding.has(name)) void this.#conclude(name, replica.partition, lock);
      }
    this.#looks = looks;
  }

  /** What fails is left to the next look. */
  async #conclude(name: string, partition: PartitionId, { decider, token, attempt }: Lock): Promise<void> {
    const { participants } = this.#options;
    this.#concluding.add(name);
    const left = { token, attempt };
    await unlessRefused(async () => {
      const settled = await participants.settle(decider, left, {});
      if (partition !== decider) await participants.finishFound(partition, left, settled, {});
    });
    this.#concluding.delete(name);
  }
}
