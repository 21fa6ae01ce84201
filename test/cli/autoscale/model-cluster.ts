/**
 * Models a Kubernetes cluster in virtual time, in just enough detail to test the autoscaler's rules. Starting a pod,
 * joining and leaving each take a random amount of time. The members share the load, and each poll sees the same state
 * that the real controller would.
 */
import type { Random } from "../../../core/random.js";
import {
  decide,
  isChanging,
  removalOf,
  type Cluster,
  type Decision,
  type Limits,
  type Member,
  type Pods,
} from "../../../cli/autoscale/rules/decision.js";
import { LoadHistory, type Windows } from "../../../cli/autoscale/rules/load-history.js";

export const REPLICATION_FACTOR = 3;
export const POLL_MS = 30_000;
export const WINDOWS: Windows = { upAfterMs: 120_000, downAfterMs: 900_000 };

export class ModelCluster {
  replicas: number;
  nowMs = 0;
  /** Decisions carried out so far, in order. */
  readonly steps: Exclude<Decision, { kind: "rest" | "wait" }>[] = [];
  readonly #random: Random;
  readonly #limits: Limits;
  readonly #members = new Map<number, { state: Member["state"]; untilMs: number }>();
  /** Time at which each started pod's node joins, keyed by ordinal. */
  readonly #joinsAtMs = new Map<number, number>();
  /** Ordinals of the pods that are still running after their node has left the cluster. */
  readonly #left = new Set<number>();
  #removing: number | undefined;
  #history = new LoadHistory(WINDOWS);

  constructor(nodes: number, limits: Limits, random: Random) {
    this.#random = random;
    this.#limits = limits;
    this.replicas = nodes;
    for (let ordinal = 0; ordinal < nodes; ordinal++)
      this.#members.set(ordinal, { state: "active", untilMs: 0 });
  }

  get nodes(): number {
    return this.#members.size;
  }

  restartController(): void {
    this.#history = new LoadHistory(WINDOWS);
  }

  /** Polls once and carries out the decision. `work` is the load, measured in fully busy nodes. */
  poll(work: number): Decision {
    this.nowMs += POLL_MS;
    this.#goOn();
    const pods: Pods = {
      replicas: this.replicas,
      firstOrdinal: 0,
      isRollingOut: false,
      removing: this.#removing,
    };
    const cluster = this.#view();
    const cpu = Math.min(1, work / this.nodes);
    if (isChanging(cluster, pods)) this.#history.clear();
    else this.#history.add({ atMs: this.nowMs, cpu, disk: 0.1 }, [...this.#members.keys()].join());
    const decision = decide(cluster, pods, this.#history.load(), this.#limits);
    this.#removing = removalOf(cluster, pods);
    this.#carryOut(decision);
    return decision;
  }

  #view(): Cluster {
    const members = Array.from(this.#members, ([ordinal, { state }]) => ({
      name: `covey-${ordinal}`,
      ordinal,
      state,
      problem: "",
      partitions: 10,
      isFenced: false,
    }));
    const isMoving = [...this.#members.values()].some(({ untilMs }) => untilMs > this.nowMs);
    return { members, unmanaged: [], replicationFactor: REPLICATION_FACTOR, isMoving, withoutMajority: 0 };
  }

  #carryOut(decision: Decision): void {
    if (decision.kind === "rest" || decision.kind === "wait") return;
    this.steps.push(decision);
    if (decision.kind === "decommission") {
      this.#removing = decision.member.ordinal;
      this.#members.set(decision.member.ordinal, { state: "leaving", untilMs: this.nowMs + this.#delayMs() });
    } else if (decision.kind === "setReplicas") {
      if (decision.replicas > this.replicas) this.#removing = undefined;
      this.replicas = decision.replicas;
    }
  }

  #goOn(): void {
    for (const [ordinal, { state, untilMs }] of this.#members) {
      if (untilMs > this.nowMs) continue;
      if (state === "joining") this.#members.set(ordinal, { state: "active", untilMs });
      if (state === "leaving") {
        this.#members.delete(ordinal);
        this.#left.add(ordinal);
      }
    }
    for (const ordinals of [this.#left, this.#joinsAtMs.keys()])
      for (const ordinal of ordinals)
        if (ordinal >= this.replicas) {
          this.#left.delete(ordinal);
          this.#joinsAtMs.delete(ordinal);
        }
    for (let ordinal = 0; ordinal < this.replicas; ordinal++) {
      if (this.#members.has(ordinal) || this.#left.has(ordinal)) continue;
      const joinsAtMs = this.#joinsAtMs.get(ordinal) ?? this.nowMs + this.#delayMs();
      this.#joinsAtMs.set(ordinal, joinsAtMs);
      if (joinsAtMs > this.nowMs) continue;
      this.#joinsAtMs.delete(ordinal);
      this.#members.set(ordinal, { state: "joining", untilMs: this.nowMs + this.#delayMs() });
    }
  }

  #delayMs(): number {
    return this.#random.next() * 180_000;
  }
}
