/**
 * Models Kubernetes and a cluster in virtual time, and runs the real controller against them. Starting, stopping, joining
 * and leaving each take a random amount of time. Every step of the controller is checked against the model's own state,
 * and an unsafe one throws.
 */
import assert from "node:assert/strict";
import { AdminError } from "../../../cli/admin/admin-client.js";
import { Controller, type ControllerOptions } from "../../../cli/controller/controller.js";
import type { WorkloadView } from "../../../cli/controller/kubernetes/workload.js";
import type { Observation } from "../../../cli/controller/observation.js";
import type { Formation, Member, NoCluster, Notes, Pod } from "../../../cli/controller/rules/state.js";
import { SeededRandom } from "../../../core/random.js";

export const POLL_MS = 30_000;
export const MINUTE_MS = 60_000;
/** Pods with these templates never start, never become ready, and fit on no machine. */
export const BAD_REVISIONS = ["bad image", "bad settings", "bad placement"];

interface ModelPod {
  readonly uid: string;
  readonly revision: string;
  /** The number of pods with which its node would form a cluster. */
  readonly expect: number;
  /** Its setting `joinOnly`. Undefined until the ConfigMap has it, and the container cannot start without it. */
  joinsOnly?: boolean | undefined;
  /** When it has started or, if it is terminating, stopped. */
  untilMs: number;
  isTerminating: boolean;
  /** The pod still looks ready until this time, even though its node has left. */
  looksReadyUntilMs?: number;
}

/** A local volume, which is bound to its machine. */
interface ModelClaim {
  readonly uid: string;
  isDeleting: boolean;
  machineDiedAtMs: number | undefined;
  /** The node was down when it left, so it cannot join again with this volume. */
  isRefused: boolean;
  /** Its node was decommissioned, and waits, also after a restart. */
  hasLeft: boolean;
}

interface ModelMember {
  state: Member["state"];
  /** When its partitions have moved. */
  untilMs: number;
  readonly claim: string;
}

export class ModelCluster {
  readonly annotations: Record<string, string>;
  readonly random: SeededRandom;
  replicas = 1;
  revision = "1";
  /** What the controller has recorded in its ConfigMap. */
  formation: Formation | undefined;
  holdsLease = true;
  nowMs = 0;
  /** The load, measured in fully busy nodes. */
  work = 0;
  disk = 0.1;
  replicationFactor = 3;
  /** How long the readiness probe takes to notice that a node has left. */
  probeDelayMs = 0;
  /** Ordinals of the nodes that are ready but lack recent writes. */
  readonly behind = new Set<number>();
  readonly pods = new Map<number, ModelPod>();
  readonly claims = new Map<number, ModelClaim>();
  readonly members = new Map<number, ModelMember>();
  /** What the controller has done so far, in order. */
  steps: string[] = [];
  readonly events: string[] = [];
  #notes: Notes = { retiring: [], replacing: undefined };
  #controller = this.#newController();
  #uids = 0;

  constructor(annotations: Record<string, string>, seed = 1) {
    this.annotations = annotations;
    this.random = new SeededRandom(seed);
  }

  /** Returns a cluster that the controller has started from nothing. */
  static async of(pods: number, annotations: Record<string, string> = {}, seed = 1): Promise<ModelCluster> {
    const cluster = new ModelCluster({ "covey/pods": String(pods), ...annotations }, seed);
    await cluster.settle();
    cluster.steps = [];
    return cluster;
  }

  get status(): string {
    return this.#controller.status.message;
  }

  restartController(): void {
    this.#controller = this.#newController();
  }

  /** Changes the value `pods` as the chart does: below three, it is part of the pod template. */
  setPods(pods: number): void {
    const expect = String(Math.min(pods, 3));
    Object.assign(this.annotations, { "covey/pods": String(pods), "covey/expect": expect });
    this.revision = `expect ${expect}`;
  }

  /** Uninstalls the chart, which keeps the claims, and installs it with this number of pods. */
  reinstall(pods: number): void {
    this.pods.clear();
    Object.assign(this, { formation: undefined, replicas: 1 });
    this.setPods(pods);
    this.restartController();
  }

  /** Deletes a pod and its claim, so that it returns with an empty volume. */
  loseVolume(ordinal: number): void {
    this.pods.delete(ordinal);
    this.claims.delete(ordinal);
  }

  killMachine(ordinal: number): void {
    const claim = this.claims.get(ordinal);
    if (claim !== undefined) claim.machineDiedAtMs ??= this.nowMs;
  }

  bootMachines(): void {
    for (const claim of this.claims.values()) claim.machineDiedAtMs = undefined;
  }

  /** The node's process ends, and its container is started again. */
  crash(ordinal: number, forMs = this.#delayMs()): void {
    const pod = this.pods.get(ordinal);
    if (pod !== undefined && pod.untilMs < Infinity) pod.untilMs = this.nowMs + forMs;
  }

  decommission(ordinal: number): void {
    Object.assign(this.members.get(ordinal)!, { state: "leaving", untilMs: this.nowMs + this.#delayMs() });
  }

  async run(durationMs: number): Promise<void> {
    for (const untilMs = this.nowMs + durationMs; this.nowMs < untilMs;) {
      this.nowMs += POLL_MS;
      this.#runKubernetes();
      this.#runNodes();
      await this.#controller.poll();
    }
  }

  async runUntil(isDone: () => boolean): Promise<void> {
    for (let polls = 0; polls === 0 || !isDone(); polls++) {
      assert(polls < 1_000, `stuck at "${this.status}" after ${this.steps.slice(-5).join(", ")}`);
      await this.run(POLL_MS);
    }
  }

  settle(): Promise<void> {
    return this.runUntil(() => this.#controller.status.isSettled);
  }

  #runKubernetes(): void {
    for (const [ordinal, pod] of this.pods) {
      if (ordinal >= this.replicas) this.#terminate(ordinal);
      if (pod.isTerminating && pod.untilMs <= this.nowMs && !this.#isOnDeadMachine(ordinal))
        this.pods.delete(ordinal);
    }
    for (const [ordinal, { isDeleting }] of this.claims)
      if (isDeleting && (this.pods.get(ordinal)?.untilMs ?? Infinity) === Infinity)
        this.claims.delete(ordinal);
    for (let ordinal = 0; ordinal < this.replicas; ordinal++) {
      if (!this.pods.has(ordinal)) {
        if (!this.claims.has(ordinal))
          this.claims.set(ordinal, {
            uid: this.#uid(),
            isDeleting: false,
            machineDiedAtMs: undefined,
            isRefused: false,
            hasLeft: false,
          });
        const { revision } = this;
        this.pods.set(ordinal, {
          uid: this.#uid(),
          revision,
          expect: Number(this.annotations["covey/expect"] ?? 3),
          untilMs: Infinity,
          isTerminating: false,
        });
      }
      const pod = this.pods.get(ordinal)!;
      pod.joinsOnly ??= this.formation?.hasFormed;
      const canRun =
        this.claims.has(ordinal) && !this.#isMachineDead(ordinal) && pod.revision !== "bad placement";
      if (pod.untilMs === Infinity && canRun) pod.untilMs = this.nowMs + this.#delayMs();
    }
  }

  #runNodes(): void {
    const up = [...this.pods.keys()].filter((ordinal) => this.#isRunning(ordinal));
    const join = (ordinal: number): void => {
      const member = { untilMs: this.nowMs + this.#delayMs(), claim: this.claims.get(ordinal)!.uid };
      this.members.set(ordinal, { state: "joining", ...member });
    };
    // As with real nodes, a cluster forms only from exactly the expected number.
    const empty = up.filter((ordinal) => !this.#isUp(ordinal));
    const founders = empty.map((ordinal) => this.pods.get(ordinal)!);
    if (
      empty.includes(0) &&
      founders.every(({ expect, joinsOnly }) => !joinsOnly && expect === empty.length)
    ) {
      assert(this.members.size === 0, "formed a second cluster");
      empty.forEach(join);
    }
    if (this.members.size === 0 || this.#lacksMajority()) return;
    for (const [ordinal, member] of this.members) {
      if (member.untilMs > this.nowMs) continue;
      if (member.state === "joining" && this.#isUp(ordinal)) member.state = "active";
      if (member.state !== "leaving") continue;
      const claim = this.claims.get(ordinal);
      const looksReadyUntilMs = this.nowMs + this.probeDelayMs;
      if (this.#isUp(ordinal)) {
        this.pods.get(ordinal)!.looksReadyUntilMs = looksReadyUntilMs;
        claim!.hasLeft = true;
      } else if (claim?.uid === member.claim) claim.isRefused = true;
      this.members.delete(ordinal);
    }
    for (const ordinal of up) if (this.#isRunning(ordinal) && !this.#isUp(ordinal)) join(ordinal);
  }

  #isMachineDead(ordinal: number): boolean {
    return this.claims.get(ordinal)?.machineDiedAtMs !== undefined;
  }

  #isOnDeadMachine(ordinal: number): boolean {
    return this.#isMachineDead(ordinal) && this.pods.get(ordinal)!.untilMs !== Infinity;
  }

  #phaseOf(ordinal: number): Pod["phase"] | undefined {
    const pod = this.pods.get(ordinal);
    if (pod === undefined) return undefined;
    if (pod.isTerminating) return "terminating";
    if (pod.untilMs === Infinity) return "unschedulable";
    if (this.#isMachineDead(ordinal)) return "silent";
    if (pod.joinsOnly === undefined) return "stopped";
    if (pod.untilMs > this.nowMs || pod.revision === "bad image" || this.claims.get(ordinal)!.isRefused)
      return "stopped";
    return this.claims.get(ordinal)!.hasLeft || pod.revision === "bad settings" ? "running" : "ready";
  }

  #isRunning(ordinal: number): boolean {
    return this.#phaseOf(ordinal) === "ready";
  }

  /** Whether the member runs, with its data. */
  #isUp(ordinal: number): boolean {
    return this.#isRunning(ordinal) && this.members.get(ordinal)?.claim === this.claims.get(ordinal)!.uid;
  }

  #down(): number[] {
    return [...this.members.keys()].filter((ordinal) => !this.#isUp(ordinal));
  }

  /** Assumes that any nodes may share a partition. */
  #lacksMajority(): boolean {
    return this.#down().length * 2 >= this.replicationFactor;
  }

  #terminate(ordinal: number): void {
    const pod = this.pods.get(ordinal)!;
    if (pod.untilMs === Infinity) this.pods.delete(ordinal);
    else if (!pod.isTerminating)
      Object.assign(pod, { isTerminating: true, untilMs: this.nowMs + this.#delayMs() / 4 });
  }

  #requireOthersUp(what: string, ordinal: number): void {
    const missing = [...this.#down(), ...this.behind].filter(
      (other) => other !== ordinal && this.members.has(other),
    );
    assert.deepEqual(missing, [], `${what} covey-${ordinal} while others are down or behind`);
  }

  #view(): WorkloadView {
    const pods = Array.from(this.pods, ([ordinal, { uid, revision, looksReadyUntilMs = 0 }]) => {
      const awaitsCluster = this.members.size === 0 && this.#isRunning(ordinal);
      const actual = awaitsCluster ? "running" : this.#phaseOf(ordinal)!;
      const phase = actual === "running" && this.nowMs < looksReadyUntilMs ? "ready" : actual;
      const detail = phase === "unschedulable" ? "volume node affinity conflict" : "";
      return { name: `covey-${ordinal}`, uid, ordinal, revision, phase, detail };
    });
    const claims = Array.from(this.claims, ([ordinal, { uid, isDeleting }]) => {
      return { name: `data-covey-${ordinal}`, uid, ordinal, isBound: true, isDeleting };
    });
    const available = pods.filter(({ phase }) => phase === "ready").length;
    const { replicas, revision, annotations, formation } = this;
    const identity = { name: "covey", uid: "", resourceVersion: "", readyHosts: [], firstOrdinal: 0 };
    return { ...identity, replicas, revision, annotations, formation, available, pods, claims };
  }

  #observe(): Observation | NoCluster {
    // Without a majority, the nodes may or may not be able to check the controller's key.
    const isMute =
      this.#down().length === this.members.size || (this.#lacksMajority() && this.random.next() < 0.5);
    if (isMute) return { why: "no node responds" };
    const members = Array.from(this.members, ([ordinal, { state }]): Member => {
      const isDead = !this.#isUp(ordinal);
      const health = { problem: isDead ? "dead" : "", isDead, isBehind: this.behind.has(ordinal) };
      return { name: `covey-${ordinal}`, ordinal, state, partitions: 10, isFenced: false, ...health };
    });
    const call = (route: string, { node }: { node: string }): Promise<object> => {
      if (this.#lacksMajority()) throw new AdminError("no majority");
      if (route === "commit") {
        assert(members.filter(({ state }) => state !== "leaving").length > this.replicationFactor);
        this.steps.push(`decommission ${node}`);
        this.decommission(Number(node.slice("covey-".length)));
      }
      return Promise.resolve({});
    };
    const { replicationFactor, disk } = this;
    const isMoving = [...this.members.values()].some(({ state }) => state !== "active");
    const replicasMin = Math.min(replicationFactor, members.length);
    const withoutMajority = this.#lacksMajority() ? 5 : 0;
    return {
      node: { call } as Observation["node"],
      cluster: {
        members,
        unmanaged: [],
        replicationFactor,
        replicasMin,
        isMoving,
        isSplitting: false,
        withoutMajority,
        disk,
      },
      members: [...this.members.keys()].join(),
      cpu: Math.min(1, this.work / members.length),
    };
  }

  #newController(): Controller {
    const did = (step: string): Promise<void> => Promise.resolve(void this.steps.push(step));
    const restart = ({ name, ordinal }: Pod): Promise<void> => {
      if (this.#isUp(ordinal)) this.#requireOthersUp("restarted", ordinal);
      this.#terminate(ordinal);
      return did(`restart ${name}`);
    };
    const workload: ControllerOptions["workload"] = {
      read: () => Promise.resolve(this.#view()),
      setReplicas: (replicas) => {
        if (replicas < this.replicas)
          assert(Math.max(...this.members.keys()) < replicas, "removed a pod with data");
        this.replicas = replicas;
        return did(`scale to ${replicas}`);
      },
      recordFormation: (formation) => Promise.resolve(void (this.formation = formation)),
      evict: restart,
      deletePod: (pod, { force }) => {
        if (!force) return restart(pod);
        assert(!this.#isUp(pod.ordinal), "forced the deletion of a pod that serves");
        this.pods.delete(pod.ordinal);
        return did(`force ${pod.name}`);
      },
      deleteClaim: ({ name, ordinal, uid }) => {
        if (this.members.get(ordinal)?.claim === uid) {
          this.#requireOthersUp("deleted the data of", ordinal);
          assert(!this.#isUp(ordinal) && !this.#lacksMajority() && "covey/replace-after" in this.annotations);
        }
        this.claims.get(ordinal)!.isDeleting = true;
        return did(`delete ${name}`);
      },
      addEvent: (_set, _reason, message) => Promise.resolve(void this.events.push(message)),
    };
    const notes = (): Notes => this.#notes;
    return new Controller({
      clock: { monotonicMs: () => this.nowMs, wallMs: () => this.nowMs },
      observer: { observe: () => Promise.resolve(this.#observe()) },
      workload,
      lease: {
        holder: "",
        get notes() {
          return notes();
        },
        hold: () => Promise.resolve(this.holdsLease),
        update: (next) => {
          this.#notes = next;
          return Promise.resolve(true);
        },
      },
      log: () => undefined,
    });
  }

  #uid(): string {
    return String(++this.#uids);
  }

  #delayMs(): number {
    return this.random.next() * 3 * MINUTE_MS;
  }
}
