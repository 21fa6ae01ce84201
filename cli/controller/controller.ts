/**
 * Polls Kubernetes and the cluster, and carries out the decision from `rules/decision.ts`. It keeps no essential state
 * in memory. After a restart, it measures the load again, and waits for a dead machine once more.
 *
 * Running two instances is safe, because only one holds the Lease at a time, and it renews the Lease right before each
 * step. If it is paused just then, its late step fails if the StatefulSet or the topology has changed, or if the pod or
 * claim has been replaced. A late deletion of the same pod or claim still succeeds.
 */
import { isDeepStrictEqual } from "node:util";
import type { Clock } from "../../core/clock.js";
import type { RouteInput } from "../../node/admin/api/routes.js";
import type { AdminClient } from "../admin/admin-client.js";
import { CommandError, type Log } from "../command-context.js";
import { ApiError } from "./kubernetes/api-client.js";
import type { Lease } from "./kubernetes/lease.js";
import type { Workload, WorkloadView } from "./kubernetes/workload.js";
import type { Observation, Observer } from "./observation.js";
import { policyOf } from "./policy.js";
import { isChanging } from "./rules/autoscaling.js";
import { formationNow } from "./rules/bootstrap.js";
import { decide, notesAfter } from "./rules/decision.js";
import { LoadHistory } from "./rules/load-history.js";
import { isStranded } from "./rules/replacement.js";
import type { Cluster, Decision, NoCluster, Policy, Situation } from "./rules/state.js";

/** A wait is reported again this often, because Kubernetes deletes Events after an hour. */
const REMINDER_MS = 600_000;

export interface ControllerOptions {
  readonly clock: Pick<Clock, "monotonicMs" | "wallMs">;
  readonly observer: Pick<Observer, "observe">;
  readonly workload: Pick<Workload, keyof Workload>;
  readonly lease: Pick<Lease, "hold" | "update" | "holder" | "notes">;
  readonly log: Log;
}

interface Report {
  readonly kind: Decision["kind"];
  readonly message: string;
}

export class Controller {
  readonly #options: ControllerOptions;
  #history: { readonly windows: string; readonly load: LoadHistory } | undefined;
  /** When each pod was first seen stranded, keyed by its uid. */
  #strandedAtMs: ReadonlyMap<string, number> = new Map();
  #report: Report = { kind: "wait", message: "starting" };
  #announced = { topic: "", atMs: 0 };

  constructor(options: ControllerOptions) {
    this.#options = options;
  }

  /** The result of the last poll. `isSettled` means that the cluster is as specified, and healthy. */
  get status(): { readonly isSettled: boolean; readonly message: string } {
    return { isSettled: this.#report.kind === "rest", message: this.#report.message };
  }

  /** Polls once and takes at most one step. Expected errors, such as an unresponsive API server, become the status. */
  async poll(): Promise<void> {
    const { lease, workload } = this.#options;
    let set: WorkloadView | undefined;
    let isActive = false;
    try {
      isActive = await lease.hold();
      // Read the StatefulSet first, so that our update fails if it changes while we observe the cluster.
      set = await workload.read();
      this.#report = await this.#step(set, isActive);
    } catch (error) {
      this.#report = { kind: "wait", message: `waiting: ${expected(error).message}` };
    }
    await this.#announce(isActive, set).catch((error: unknown) =>
      this.#options.log({}, `cannot publish the status: ${expected(error).message}`),
    );
  }

  /** A standby instance also decides, without acting, because its readiness depends on the decision. */
  async #step(set: WorkloadView, isActive: boolean): Promise<Report> {
    const { observer, lease, workload } = this.#options;
    const policy = policyOf(set.annotations);
    const seen = await observer.observe(set);
    const situation = this.#situationOf(set, policy, seen);
    const decision = decide(situation);
    const message = describe(decision, set);
    if (!isActive) return { kind: decision.kind, message };
    if (!(await lease.update(notesAfter(situation, decision), message)))
      throw new CommandError("another instance has taken over");
    const formation = formationNow(situation);
    if (!isDeepStrictEqual(formation, set.formation)) await workload.recordFormation(formation, set);
    try {
      await this.#carryOut(decision, set, seen);
    } catch (error) {
      throw new CommandError(`cannot ${message}: ${expected(error).message}`);
    }
    return { kind: decision.kind, message };
  }

  #situationOf(
    set: WorkloadView,
    policy: Policy,
    seen: Observation | NoCluster,
  ): Situation<Cluster | NoCluster> {
    const nowMs = this.#options.clock.monotonicMs();
    const windows = `${policy.upAfterMs} ${policy.downAfterMs}`;
    if (this.#history?.windows !== windows) this.#history = { windows, load: new LoadHistory(policy) };
    const history = this.#history.load;
    if ("why" in seen || isChanging(seen.cluster, set)) history.clear();
    else if (seen.cpu !== undefined)
      history.add({ atMs: nowMs, cpu: seen.cpu, disk: seen.cluster.disk }, seen.members);
    // If the cluster did not respond, we cannot tell which pods are stranded, so the timers keep running.
    if (!("why" in seen)) {
      const stranded = set.pods.filter((pod) => isStranded(pod, seen.cluster));
      this.#strandedAtMs = new Map(stranded.map(({ uid }) => [uid, this.#strandedAtMs.get(uid) ?? nowMs]));
    }
    return {
      set,
      cluster: "why" in seen ? seen : seen.cluster,
      policy,
      notes: this.#options.lease.notes,
      load: history.load(),
      strandedMs: new Map(Array.from(this.#strandedAtMs, ([uid, atMs]) => [uid, nowMs - atMs])),
    };
  }

  async #carryOut(decision: Decision, set: WorkloadView, seen: Observation | NoCluster): Promise<void> {
    const { workload } = this.#options;
    // The rules change the topology only if they have seen it.
    const { node } = seen as Observation;
    switch (decision.kind) {
      case "rest":
      case "wait":
        return;
      case "rebalance":
        return commit(node, { change: "rebalance" });
      case "decommission":
        return commit(node, { change: "decommission", node: decision.member.name });
      case "setReplicas":
        return workload.setReplicas(decision.replicas, set);
      case "evict":
        return workload.evict(decision.pod);
      case "deletePod":
      case "forceDeletePod":
        return workload.deletePod(decision.pod, { force: decision.kind === "forceDeletePod" });
      case "deleteClaim":
        return workload.deleteClaim(decision.claim);
    }
  }

  /** Logs the status and publishes it, unless only its stats have changed. */
  async #announce(isActive: boolean, set: WorkloadView | undefined): Promise<void> {
    const { clock, lease, workload, log } = this.#options;
    const { kind, message } = this.#report;
    const topic = `${isActive} ${message.replace(/ \d+ (?!to )/g, " ")}`;
    const nowMs = clock.monotonicMs();
    const isDue = kind !== "rest" && nowMs - this.#announced.atMs >= REMINDER_MS;
    if (topic === this.#announced.topic && !isDue) return;
    this.#announced = { topic, atMs: nowMs };
    log(isActive ? {} : { activeInstance: lease.holder }, isActive ? message : `standing by; ${message}`);
    if (!isActive) return;
    await lease.update(lease.notes, message);
    const reason = kind === "rest" ? "Settled" : kind === "wait" ? "Waiting" : "Changing";
    if (set !== undefined) await workload.addEvent(set, reason, message, clock.wallMs());
  }
}

async function commit(node: Pick<AdminClient, "call">, change: RouteInput<"plan">): Promise<void> {
  const { planId } = await node.call("plan", change);
  await node.call("commit", { ...change, planId });
}

/** Rethrows any error that is a bug. */
function expected(error: unknown): Error {
  if (error instanceof CommandError || error instanceof ApiError) return error;
  throw error;
}

function describe(decision: Decision, { replicas }: WorkloadView): string {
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
      return `scale from ${replicas} to ${decision.replicas}: ${reason}`;
    case "evict":
    case "deletePod":
      return `restart ${decision.pod.name}: ${reason}`;
    case "forceDeletePod":
      return `force the deletion of ${decision.pod.name}: ${reason}`;
    case "deleteClaim":
      return `delete the claim ${decision.claim.name}: ${reason}`;
  }
}
