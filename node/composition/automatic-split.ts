/** Starts a split when the cluster needs one and nothing stands against it, and otherwise says what does (L23). */
import { objectionToSplit, reasonToSplit, type NodeReport } from "../../cluster/changes/split-policy.js";
import type { TopologyAdmin } from "../../cluster/topology/topology-admin.js";
import { sharedResult, singleFlight } from "../../core/async/single-flight.js";
import type { Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import type { Epoch, NodeId } from "../../core/ids.js";
import { CLUSTER_VERSION_4 } from "../../core/version.js";
import { stayingMembers, type Topology } from "../../ring/topology.js";
import type { Logger } from "../logging.js";

export const SPLIT_TIMES = {
  pollMs: 10_000,
  /** Nodes often join in a row, and each would cancel the split. */
  settleMs: 60_000,
  /** A running reader calls at least this often, or its iterator expires. */
  watchMs: 15 * 60_000,
  /** After a split that an operator canceled, or that stalled. */
  restMs: 3_600_000,
  sizesMs: 600_000,
};

export interface AutomaticSplitOptions {
  readonly clock: Clock;
  readonly logger: Pick<Logger, "info" | "warn">;
  readonly times: typeof SPLIT_TIMES;
  readonly admin: Pick<TopologyAdmin, "planSplit" | "startSplit">;
  readonly topology: () => Topology;
  readonly isOnDuty: () => boolean;
  /** Resolves to the sizes of this node's replicas, in bytes. */
  readonly sizes: () => Promise<readonly number[]>;
  readonly hasStreams: () => boolean;
  readonly nodes: () => Promise<readonly Reported[]>;
  readonly fail: (error: unknown) => void;
}

type Reported = NodeReport & {
  readonly nodeId: NodeId;
  readonly details?: { readonly diskBytesAvailable?: number | undefined } | undefined;
};

type Verdict = { readonly reason: string } & (
  | { readonly objection: string }
  | { readonly basedOn: Epoch; readonly usableBytesOf: (nodeId: NodeId) => number }
);

export class AutomaticSplit {
  readonly #options: AutomaticSplitOptions;
  readonly #sizes: () => Promise<readonly number[]>;
  /** Since when nothing has stood against a split of a cluster with so many members. */
  #clear: { readonly sinceMs: number; readonly members: number } | undefined;

  constructor(options: AutomaticSplitOptions) {
    this.#options = options;
    this.#sizes = sharedResult(options.clock, options.sizes, () => options.times.sizesMs);
  }

  /** Returns a function that stops it. */
  start(): () => void {
    const { clock, logger, times, fail } = this.#options;
    const poll = singleFlight(() =>
      this.#poll().catch((err: unknown) => {
        if (err instanceof CoveyError) logger.warn({ err }, "cannot start a split now");
        else fail(err);
      }),
    );
    return clock.every(times.pollMs, () => void poll());
  }

  /** Resolves to sentences for an operator if the cluster needs a split that has not begun. */
  async advice(): Promise<string | undefined> {
    const verdict = await this.#judge();
    if (verdict === undefined) return undefined;
    const outlook = "objection" in verdict ? verdict.objection : "The cluster is about to split them.";
    return `${verdict.reason} ${outlook}`;
  }

  async #poll(): Promise<void> {
    const { admin, clock, logger, times, topology, isOnDuty } = this.#options;
    const verdict = isOnDuty() ? await this.#judge() : undefined;
    if (verdict === undefined || "objection" in verdict) {
      this.#clear = undefined;
      return;
    }
    const [nowMs, members] = [clock.monotonicMs(), topology().members.length];
    if (this.#clear?.members !== members) this.#clear = { sinceMs: nowMs, members };
    if (nowMs - this.#clear.sinceMs < times.settleMs) return;
    // If the topology has changed since the verdict, this is refused, and the next poll judges again.
    const outcome = await admin.startSplit(verdict.basedOn, verdict.usableBytesOf);
    if (outcome.kind === "refused") return logger.info({ reason: outcome.reason }, "split put off");
    this.#clear = undefined;
    logger.info({ reason: verdict.reason }, "split started automatically");
  }

  async #judge(): Promise<Verdict | undefined> {
    const { admin, clock, times, hasStreams } = this.#options;
    const topology = this.#options.topology();
    if (topology.split !== undefined) return undefined;
    const reason = reasonToSplit({
      nodeCount: stayingMembers(topology).length,
      partitionCount: topology.partitionCount,
      wasCanceled: topology.splitCanceledAtMs !== undefined,
      sizes: await this.#sizes(),
      sinceSplitMs: clock.wallMs() - (topology.cutoverTimes.at(-1) ?? -Infinity),
    });
    if (reason === undefined) return undefined;
    // Nodes of older releases do not report the readers of streams.
    if (topology.clusterVersion < CLUSTER_VERSION_4)
      return { reason, objection: 'Finish the upgrade, or run "covey split".' };
    if (Math.abs(clock.wallMs() - (topology.splitCanceledAtMs ?? Infinity)) < times.restMs)
      return {
        reason,
        objection: 'The last split was canceled, so the cluster waits an hour, unless you run "covey split".',
      };
    const nodes = await this.#options.nodes();
    const objection = objectionToSplit(nodes, { hasStreams: hasStreams(), watchMs: times.watchMs });
    if (objection !== undefined) return { reason, objection };
    // Half of the free space stays free, so that the copies do not use up the disk's reserve (S31).
    const usableBytesOf = (id: NodeId): number =>
      (nodes.find(({ nodeId }) => nodeId === id)?.details?.diskBytesAvailable ?? 0) / 2;
    const plan = await admin.planSplit(usableBytesOf);
    if (plan.kind !== "refused") return { reason, basedOn: topology.epoch, usableBytesOf };
    const note = plan.code === "limitReached" ? " (an automatic split counts half of the free space)" : "";
    return { reason, objection: `The cluster cannot split them yet: ${plan.reason}${note}.` };
  }
}
