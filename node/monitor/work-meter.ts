/**
 * This node's busiest replicas and principals, by the time of the scheduler's steps. Unlike the other stats, these are
 * rates, because the totals of all partitions and principals would be too many to send.
 */
import { REPLICAS_REPORTED_MAX } from "../../cluster/balancing/load-message.js";
import type { NodeLoad } from "../../cluster/changes/load-model.js";
import { SYSTEM_PARTITION, type PartitionId } from "../../core/ids.js";
import { sum } from "../../core/lists.js";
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

/** The work that one reader has not seen yet. */
interface Tally {
  sinceMs: number;
  readonly work: Map<PartitionId, ReplicaWork>;
}

export class WorkMeter {
  readonly #options: WorkMeterOptions;
  readonly #forReports: Tally;
  readonly #forBalancing: Tally;
  #report: WorkReport = { replicas: [], principals: [] };

  constructor(options: WorkMeterOptions) {
    this.#options = options;
    this.#forReports = { sinceMs: options.monotonicMs(), work: new Map() };
    this.#forBalancing = { sinceMs: options.monotonicMs(), work: new Map() };
  }

  /** Covers the time since the previous report, or repeats that report if it is recent. */
  report(): WorkReport {
    const { monotonicMs, scheduler } = this.#options;
    const elapsedMs = monotonicMs() - this.#forReports.sinceMs;
    if (elapsedMs < CURRENT_MS_MIN) return this.#report;
    const served = this.#take(this.#forReports);
    const principals = Array.from(scheduler.takeTimeByPrincipal(), ([principal, ms]) => ({
      principal,
      stepShare: rounded(ms / elapsedMs),
    }));
    return (this.#report = {
      replicas: busiest(served, weightOf),
      principals: busiest(principals, ({ stepShare }) => stepShare),
    });
  }

  /** Returns the work since the previous call, for the balancing of load. */
  takeLoad(): Pick<NodeLoad, "work" | "replicas"> {
    const served = this.#take(this.#forBalancing);
    return {
      work: sum(served.map(weightOf)),
      replicas: busiest(served, weightOf, REPLICAS_REPORTED_MAX).map((one) => [
        one.partition,
        weightOf(one),
        one.isLeader,
      ]),
    };
  }

  #take(tally: Tally): BusyReplica[] {
    const { monotonicMs, replicas } = this.#options;
    const elapsedMs = Math.max(1, monotonicMs() - tally.sinceMs);
    const held = [...replicas()].filter(({ partition }) => partition !== SYSTEM_PARTITION);
    for (const replica of held) {
      const { requests, stepMs } = replica.takeWork();
      for (const { work } of [this.#forReports, this.#forBalancing]) {
        const before = work.get(replica.partition) ?? { requests: 0, stepMs: 0 };
        work.set(replica.partition, { requests: before.requests + requests, stepMs: before.stepMs + stepMs });
      }
    }
    const served = held.map(({ partition, consensus }) => {
      const { requests, stepMs } = tally.work.get(partition)!;
      return {
        partition,
        isLeader: consensus.isLeading,
        requestsPerSecond: rounded((1_000 * requests) / elapsedMs),
        stepShare: rounded(stepMs / elapsedMs),
      };
    });
    tally.sinceMs = monotonicMs();
    tally.work.clear();
    return served;
  }
}

function busiest<Entry>(
  entries: readonly Entry[],
  shareOf: (entry: Entry) => number,
  count = REPORTED_MAX,
): Entry[] {
  return entries
    .filter((entry) => shareOf(entry) >= SHARE_MIN)
    .sort((a, b) => shareOf(b) - shareOf(a))
    .slice(0, count);
}
