/**
 * Looks at the cluster every few seconds and carries out what decision.ts says. Nothing that matters is kept in memory: the
 * steps are told from the StatefulSet, the topology and the Lease, and the load is measured anew.
 *
 * Two instances do no harm. One at a time holds the Lease. Should another one still act, its writes are refused: `replicas` and
 * the Lease are replaced only as they were read before the decision, and a plan of the cluster is committed only as it was shown.
 */
import type { Clock } from "../../core/clock.js";
import type { RouteInput } from "../../node/admin/api/routes.js";
import { AdminError, type AdminClient } from "../admin/admin-client.js";
import type { Log } from "../surroundings.js";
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
  readonly observer: Pick<Observer, "look">;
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
  /** What was logged last, without its figures: the same again is not logged. */
  #said = "";

  constructor(options: AutoscalerOptions) {
    this.#options = options;
    this.#history = new LoadHistory(options.windows);
  }

  /** One look, and at most one step. Never throws for what may pass, such as an API server that does not reply. */
  async look(): Promise<void> {
    try {
      const { lease } = this.#options;
      if (lease !== undefined && !(await lease.hold())) {
        this.#say(`waiting, because ${lease.holder} is active`, {});
        return;
      }
      await this.#step();
    } catch (error) {
      if (!(error instanceof AdminError || error instanceof ApiError)) throw error;
      this.#say(error.message, {});
    }
  }

  async #step(): Promise<void> {
    const { clock, observer, statefulSet, lease, limits } = this.#options;
    // First, so that whatever changes from here on makes its replacement fail.
    const set = await statefulSet.read();
    const seen = await observer.look();
    if ("expect" in seen) {
      const decision = decideWithoutCluster(set, seen.expect);
      this.#say(describe(decision, set), {});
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
    this.#say(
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
        // Before it begins: an empty node has left by the next look.
        if (await lease.noteRemoval(decision.member.ordinal))
          await this.#commit(node, { change: "decommission", node: decision.member.name });
        return;
      case "setReplicas":
        // A pod that is to come must not be taken for one that has left.
        if (decision.replicas > set.replicas && !(await lease.noteRemoval(undefined))) return;
        await this.#options.statefulSet.setReplicas(decision.replicas, set);
        // Nor one that somebody adds before the next look.
        await lease.noteRemoval(undefined);
    }
  }

  async #commit(node: AdminClient, change: RouteInput<"plan">): Promise<void> {
    const { planId, partitions, bytes } = await node.call("plan", change);
    await node.call("commit", { ...change, planId });
    this.#options.log({ ...change, partitions, bytes }, "plan committed");
  }

  /** Logs what is new; of a state that lasts, its beginning. */
  #say(message: string, figures: object, state = message): void {
    const isState = state === "rest";
    const said = isState ? state : message;
    if (said === this.#said) return;
    this.#said = said;
    this.#options.log(figures, message);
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
