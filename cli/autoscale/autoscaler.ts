/**
 * Polls the cluster every few seconds and carries out the decision from `decision.ts`. It keeps no essential state in
 * memory. After a restart, progress is derived from the StatefulSet, the topology and the Lease, and the load is
 * measured again.
 *
 * Running two instances is safe, because only one holds the Lease at a time. If an instance keeps acting after losing
 * the Lease, its stale writes fail: `replicas` and the Lease are updated only if they are unchanged since they were
 * read, and a plan is committed only if it is still current.
 */
import type { Clock } from "../../core/clock.js";
import type { RouteInput } from "../../node/admin/api/routes.js";
import { AdminError, type AdminClient } from "../admin/admin-client.js";
import type { Log } from "../command-context.js";
import { ApiError } from "./kubernetes/api-client.js";
import type { Lease } from "./kubernetes/lease.js";
import type { StatefulSet, StatefulSetView } from "./kubernetes/stateful-set.js";
import type { Observer } from "./observation.js";
import {
  decide,
  decideWithoutCluster,
  isChanging,
  removalOf,
  type Decision,
  type Limits,
  type Pods,
} from "./rules/decision.js";
import { LoadHistory, type Windows } from "./rules/load-history.js";

export interface AutoscalerOptions {
  readonly clock: Clock;
  readonly observer: Pick<Observer, "observe">;
  readonly statefulSet: StatefulSet;
  /** Absent in a dry run, which changes nothing. */
  readonly lease: Lease | undefined;
  readonly limits: Limits;
  readonly windows: Windows;
  readonly log: Log;
}

export class Autoscaler {
  readonly #options: AutoscalerOptions;
  readonly #history: LoadHistory;
  /** The last message logged, without its metrics. Used to suppress repeats. */
  #lastLogged = "";

  constructor(options: AutoscalerOptions) {
    this.#options = options;
    this.#history = new LoadHistory(options.windows);
  }

  /**
   * Polls once and takes at most one step. Transient errors, such as an unresponsive API server, are logged instead of
   * thrown.
   */
  async poll(): Promise<void> {
    try {
      const { lease } = this.#options;
      if (lease !== undefined && !(await lease.hold())) {
        this.#logOnce(`waiting, because ${lease.holder} is active`, {});
        return;
      }
      await this.#step();
    } catch (error) {
      if (!(error instanceof AdminError || error instanceof ApiError)) throw error;
      this.#logOnce(error.message, {});
    }
  }

  async #step(): Promise<void> {
    const { clock, observer, statefulSet, lease, limits } = this.#options;
    // Read the StatefulSet first, so that our update fails if it changes while we observe the cluster.
    const set = await statefulSet.read();
    const seen = await observer.observe();
    if ("expect" in seen) {
      const decision = decideWithoutCluster(set, seen.expect);
      this.#logOnce(describe(decision, set), {});
      if (lease !== undefined && decision.kind === "setReplicas")
        await statefulSet.setReplicas(decision.replicas, set);
      return;
    }
    const { node, cluster, members, sample } = seen;
    const pods: Pods = { ...set, removing: lease?.removing };
    if (isChanging(cluster, pods)) this.#history.clear();
    else if (sample !== undefined) this.#history.add({ ...sample, atMs: clock.monotonicMs() }, members);
    const load = this.#history.load();
    const decision = decide(cluster, pods, load, limits);
    const nodes = cluster.members.length;
    this.#logOnce(
      describe(decision, set),
      { replicas: set.replicas, nodes, cpu: rounded(load.cpu) },
      decision.kind,
    );
    if (lease !== undefined && (await lease.noteRemoval(removalOf(cluster, pods))))
      await this.#carryOut(decision, { set, lease, node });
  }

  async #carryOut(
    decision: Decision,
    { set, lease, node }: { set: StatefulSetView; lease: Lease; node: AdminClient },
  ): Promise<void> {
    switch (decision.kind) {
      case "rest":
      case "wait":
        return;
      case "rebalance":
        return this.#commit(node, { change: "rebalance" });
      case "decommission":
        // Record the removal before starting it, because a node with no partitions will already have left by the next
        // poll.
        if (await lease.noteRemoval(decision.member.ordinal))
          await this.#commit(node, { change: "decommission", node: decision.member.name });
        return;
      case "setReplicas":
        // Before scaling up, clear the recorded removal so that the new pod is not mistaken for the one whose node
        // left.
        if (decision.replicas > set.replicas && !(await lease.noteRemoval(undefined))) return;
        await this.#options.statefulSet.setReplicas(decision.replicas, set);
        // Clear it after scaling down too, in case someone else adds a pod before the next poll.
        await lease.noteRemoval(undefined);
    }
  }

  async #commit(node: AdminClient, change: RouteInput<"plan">): Promise<void> {
    const { planId, partitions, bytes } = await node.call("plan", change);
    await node.call("commit", { ...change, planId });
    this.#options.log({ ...change, partitions, bytes }, "plan committed");
  }

  /** Logs a message unless it repeats the last one. The idle state is logged only when it begins. */
  #logOnce(message: string, stats: object, state = message): void {
    const isState = state === "rest";
    const lastLogged = isState ? state : message;
    if (lastLogged === this.#lastLogged) return;
    this.#lastLogged = lastLogged;
    this.#options.log(stats, message);
  }
}

function describe(decision: Decision, { replicas }: StatefulSetView): string {
  const { reason } = decision;
  switch (decision.kind) {
    case "rest":
      return `nothing to do: ${reason}`;
    case "wait":
      return `waiting: ${reason}`;
    case "rebalance":
      return `rebalance: ${reason}`;
    case "decommission":
      return `decommission ${decision.member.name}: ${reason}`;
    case "setReplicas":
      return `replicas ${replicas} to ${decision.replicas}: ${reason}`;
  }
}

function rounded(share: number | undefined): number | undefined {
  return share === undefined ? undefined : Math.round(share * 1_000) / 1_000;
}
