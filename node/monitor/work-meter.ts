/**
 * This node's busiest replicas and principals, by the time of the scheduler's steps. Unlike the other stats, these are
 * rates, because the totals of all partitions and principals would be too many to send.
 */
import { SYSTEM_PARTITION, type PartitionId } from "../../core/ids.js";
import type { Scheduler } from "../../core/scheduler.js";
import type { ReplicaWork } from "../../replication/partition/request.js";
import { weightOf, type BusyReplica } from "../admin/api/busy-replicas.js";
import { CURRENT_MS_MIN } from "./load-history.js";
import { rounded } from "./load.js";

export const REPORTED_MAX = 8;
/** Anything that takes less of the time is left out, so that an idle node reports nothing. */
const SHARE_MIN = 0.001;

interface MeteredReplica {
  readonly partition: PartitionId;
  readonly consensus: { readonly isLeading: boolean };
  takeWork(): ReplicaWork;
}

export interface WorkMeterOptions {
  readonly monotonicMs: () => number;
  readonly scheduler: Pick<Scheduler, "takeTimeByPrincipal">;
  readonly replicas: () => Iterable<MeteredReplica>;
}

/** Both lists begin with the busiest. */
export interface WorkReport {
  readonly replicas: readonly BusyReplica[];
  readonly principals: readonly { readonly principal: string; readonly stepShare: number }[];
}

export class WorkMeter {
  readonly #options: WorkMeterOptions;
  #sinceMs: number;
  #report: WorkReport = { replicas: [], principals: [] };

  constructor(options: WorkMeterOptions) {
    this.#options = options;
    this.#sinceMs = options.monotonicMs();
  }

  /** Covers the time since the previous report, or repeats that report if it is recent. */
  report(): WorkReport {
    const { monotonicMs, scheduler, replicas } = this.#options;
    const elapsedMs = monotonicMs() - this.#sinceMs;
    if (elapsedMs < CURRENT_MS_MIN) return this.#report;
    this.#sinceMs += elapsedMs;
    const served = Array.from(replicas(), (replica) => {
      const { requests, stepMs } = replica.takeWork();
      return {
        partition: replica.partition,
        isLeader: replica.consensus.isLeading,
        requestsPerSecond: rounded((1_000 * requests) / elapsedMs),
        stepShare: rounded(stepMs / elapsedMs),
      };
    }).filter(({ partition }) => partition !== SYSTEM_PARTITION);
    const principals = Array.from(scheduler.takeTimeByPrincipal(), ([principal, ms]) => ({
      principal,
      stepShare: rounded(ms / elapsedMs),
    }));
    return (this.#report = {
      replicas: busiest(served, weightOf),
      principals: busiest(principals, ({ stepShare }) => stepShare),
    });
  }
}

function busiest<Entry>(entries: readonly Entry[], shareOf: (entry: Entry) => number): Entry[] {
  return entries
    .filter((entry) => shareOf(entry) >= SHARE_MIN)
    .sort((a, b) => shareOf(b) - shareOf(a))
    .slice(0, REPORTED_MAX);
}
