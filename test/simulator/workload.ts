/** A workload is one feature's clients and checks. A run has several, which share its cluster and its faults. */
import { nextBetween, type Random } from "../../core/random.js";
import { InvariantViolation } from "../checkers/violation.js";
import { SimulatedCluster } from "./cluster.js";
import { NodeNemesis } from "./faults/node-nemesis.js";
import type { ApiResponse, Outcome, SimulatedNode } from "./node.js";
import type { Hazard, Needs, Plan } from "./plan.js";
import { SystemWatch } from "./system-watch.js";
import type { World } from "./world/world.js";

/** All methods run in virtual time, and reject with InvariantViolation. */
export interface Workload {
  /** What it has done, to show that a run proves something. Read after `check`. */
  readonly counts: Readonly<Record<string, number>>;
  /** Called when the cluster has formed, before any fault. */
  setUp(): Promise<void>;
  /** Works until `signal` is aborted, which is shortly after the faults have ended. Resolves when its clients have finished. */
  run(signal: AbortSignal): Promise<void>;
  /** Called when the cluster has settled, for one workload at a time. It must leave the cluster settled. */
  check(): Promise<void>;
}

export interface WorkloadKind extends Needs {
  /** Called before the nodes start. */
  readonly create: (run: Run) => Workload;
}

/** For `excludes`. */
export const NEEDS_EVERY_WRITE = { unsafeRecovery: "its checks need every acknowledged write" } as const;

const RETRIES_MAX = 2;
const RETRY_MS = 250;
const RETRY_MS_MAX = 180_000;

/** What the workloads of one seed share. */
export class Run {
  readonly world: World;
  readonly plan: Plan;
  readonly watch: SystemWatch;
  readonly cluster: SimulatedCluster;
  readonly nemesis: NodeNemesis;
  #writes = 0;

  constructor(world: World, plan: Plan, log?: (line: string) => void) {
    this.world = world;
    this.plan = plan;
    this.watch = new SystemWatch(world, plan.shape, {
      onStopped: (node) => this.nemesis.nodeStopped(node),
      // These crashes slow moves down so much that most seeds go without them.
      onTransferBegun: (node) => world.seed % 5 === 0 && this.nemesis.transferBegun(node),
    });
    this.cluster = new SimulatedCluster(world, { ...plan.shape, observer: this.watch, log });
    this.cluster.onTopology.add((node, topology) => this.watch.topologies.saw(node, topology));
    this.nemesis = new NodeNemesis(
      this.cluster,
      this.watch,
      plan.shape.corruptible,
      log ?? (() => undefined),
    );
  }

  has(hazard: Hazard): boolean {
    return this.plan.hazards.includes(hazard);
  }

  /** True if every group keeps its majority when a check kills one node. */
  get survivesCrash(): boolean {
    const { voters, partitions } = this.cluster.newest;
    const groups = [voters, ...partitions.map(({ replicas }) => replicas)];
    return !this.has("damagedDisk") && groups.every(({ length }) => length >= 3);
  }

  /** Runs `work` without waiting for it. If it rejects, the run fails. */
  start(work: Promise<unknown>): void {
    work.catch((error: unknown) => this.world.fail(error));
  }

  /** Runs `count` clients until `signal` is aborted. Each repeats `step`, after a pause of up to `pauseMs`. */
  async clients(
    {
      name,
      count = 1,
      pauseMs,
      signal,
    }: { name: string; count?: number; pauseMs: number; signal: AbortSignal },
    step: (random: Random) => Promise<unknown>,
  ): Promise<void> {
    const client = async (random: Random): Promise<void> => {
      for (;;) {
        await this.world.sleep(nextBetween(random, 1, pauseMs));
        if (signal.aborted) return;
        await step(random);
      }
    };
    await Promise.all(Array.from({ length: count }, (_, i) => client(this.world.stream(`${name} ${i}`))));
  }

  /**
   * Sends a write. While its outcome is unknown, it may retry it through other nodes, as an SDK does. If a retry definitely
   * fails, then none of the attempts took effect (R11). `server` names the process that responded. Rejects
   * with InvariantViolation if the request is refused as invalid.
   */
  async write<Response = ApiResponse>(
    random: Random,
    first: SimulatedNode,
    operation: string,
    input: object,
  ): Promise<Outcome<Response> & { readonly server: string }> {
    const operationId = `op.${++this.#writes}`;
    const endMs = this.world.nowMs + first.settings.operationWindowMs;
    for (let node = first, retries = 0; ; retries++) {
      const { server } = node;
      const outcome = await node.execute<Response>(operation, input, { operationId, retry: retries > 0 });
      if (outcome.error?.code === "ValidationException")
        throw new InvariantViolation(
          "F3",
          `${operation} at ${node.name} is invalid: ${outcome.error.message}`,
        );
      this.world.trace(`${operationId} ${operation} ${outcome.end}`);
      const isRetried =
        outcome.end === "unknown" && retries < RETRIES_MAX && this.world.nowMs < endMs && random.next() < 0.7;
      const next = isRetried ? this.cluster.anyNode(random) : undefined;
      if (next === undefined) return { ...outcome, server };
      node = next;
    }
  }

  /** Repeats `attempt` until it resolves to neither false nor undefined. Rejects with InvariantViolation after minutes. */
  async retry<T>(what: string, attempt: () => Promise<T | false | undefined>): Promise<T> {
    for (
      const endMs = this.world.nowMs + RETRY_MS_MAX;
      this.world.nowMs < endMs;
      await this.world.sleep(RETRY_MS)
    ) {
      const result = await attempt();
      if (result !== undefined && result !== false) return result;
    }
    throw new InvariantViolation("I14", `no end to trying until ${what}\n${this.cluster.describe()}`);
  }

  /** Starts `action` at random times, on average every `meanMs`, until the faults end. Its runs may overlap. */
  repeat(name: string, meanMs: number, action: (random: Random) => unknown): void {
    const random = this.world.stream(name);
    const later = (): void =>
      void this.world.after(nextBetween(random, 0, 2 * meanMs), () => {
        if (this.nemesis.isHealed) return;
        this.start(Promise.resolve(action(random)));
        later();
      });
    later();
  }
}
