/**
 * Continuously polls every running node's topology and checks I11. It reports a violation if nodes disagree about the
 * topology document or a partition's configuration at the same epoch, if a node's epoch decreases, or if two epochs of
 * a partition each have a majority at the same time.
 *
 * One round of polls, called a sweep, is not an atomic snapshot. But epochs only increase, so a node that reports the
 * same epoch in two sweeps had it the whole time in between. Only such nodes count toward a majority.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { PartitionConfiguration } from "../../../ring/topology.js";
import { checkOneMajority, type ConfigurationsByNode } from "../../checkers/one-majority.js";
import { InvariantViolation } from "../../checkers/violation.js";

const SWEEP_MS = 20;
const RESPONSE_MS = 1_000;

export interface NodeView {
  readonly nodeId: string;
  readonly epoch: number;
  readonly onDuty: string;
  readonly leftovers: readonly number[];
  readonly members: readonly {
    readonly nodeId: string;
    readonly name: string;
    readonly state: string;
    readonly votes: boolean;
    readonly partitions: number;
  }[];
  readonly waiting: readonly { readonly partition: number; readonly reason: string }[];
  readonly partitions: readonly PartitionConfiguration[];
}

/** The result of polling every node once. Holds each node's view, or undefined if the node did not respond. */
export type Sweep = readonly (NodeView | undefined)[];

export interface WatchedNodes {
  /** Each node's admin address. */
  readonly admin: readonly string[];
}

export class TopologyWatch {
  readonly #nodes: () => WatchedNodes;
  readonly #sweepMs: number;
  /** The value seen for each epoch, under keys such as "document 7" and "partition 3 at 5". */
  readonly #seen = new Map<string, string>();
  readonly #configurations = new Map<string, PartitionConfiguration>();
  /** Highest epoch reported, keyed by node id. */
  readonly #epochs = new Map<string, number>();
  #last: Sweep = [];
  #ignored: number | undefined;
  #stopped = false;
  #violation: Error | undefined;
  #waiting: (() => void)[] = [];
  readonly #running: Promise<void>;

  /** `sweepMs` is the pause between sweeps. */
  constructor(nodes: () => WatchedNodes, sweepMs: number = SWEEP_MS) {
    this.#nodes = nodes;
    this.#sweepMs = sweepMs;
    this.#running = this.#run();
  }

  /** Number of distinct documents and partition configurations seen. */
  get counts(): { readonly documents: number; readonly configurations: number } {
    const configurations = this.#configurations.size;
    return { documents: this.#seen.size - configurations, configurations };
  }

  /** Returns a partition's configuration at an epoch, if any node reported it. */
  configurationAt(partition: number, epoch: number): PartitionConfiguration | undefined {
    return this.#configurations.get(`${partition} at ${epoch}`);
  }

  /** Resolves to a sweep that started after this call. Rejects with the first violation. */
  async next(): Promise<Sweep> {
    // Skip the sweep in progress, which started before this call.
    for (let i = 0; i < 2; i++) {
      // Throw instead of waiting, because no more sweeps run after a violation.
      if (this.#violation !== undefined) throw this.#violation;
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    if (this.#violation !== undefined) throw this.#violation;
    return this.#last;
  }

  /** Excludes node `i` from sweeps. Use this for a frozen node, which would otherwise stall every sweep. */
  ignore(i: number | undefined): void {
    this.#ignored = i;
  }

  /** Stops polling. Rejects with the first violation, if there was one. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#running;
    if (this.#violation !== undefined) throw this.#violation;
  }

  async #run(): Promise<void> {
    while (!this.#stopped && this.#violation === undefined) {
      const { admin } = this.#nodes();
      const sweep = await Promise.all(
        admin.map(async (url, i) => (i === this.#ignored ? undefined : viewOf(url))),
      );
      try {
        for (const view of sweep) if (view !== undefined) this.#observe(view);
        checkOneMajority(configurationsOf(this.#last), configurationsOf(sweep));
      } catch (error) {
        this.#violation = error as Error;
      }
      this.#last = sweep;
      for (const resolve of this.#waiting.splice(0)) resolve();
      await delay(this.#sweepMs);
    }
    for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #observe({ nodeId, epoch, members, partitions }: NodeView): void {
    const known = this.#epochs.get(nodeId) ?? 0;
    if (epoch < known)
      throw new InvariantViolation("I11", `${nodeId} went back from epoch ${known} to ${epoch}`);
    this.#epochs.set(nodeId, epoch);
    this.#require(`document ${epoch}`, JSON.stringify([members, partitions]));
    for (const [partition, configuration] of partitions.entries()) {
      // Ignore the target, because committing or canceling a plan changes it without changing the partition's epoch.
      const lasting = { ...configuration, target: undefined };
      const key = `${partition} at ${configuration.epoch}`;
      this.#require(`partition ${key}`, JSON.stringify(lasting));
      if (!this.#configurations.has(key)) this.#configurations.set(key, configuration);
    }
  }

  #require(key: string, value: string): void {
    const known = this.#seen.get(key);
    if (known === undefined) this.#seen.set(key, value);
    else if (known !== value) throw new InvariantViolation("I11", `${key} is ${known} and ${value}`);
  }
}

function configurationsOf(sweep: Sweep): ConfigurationsByNode {
  return new Map(sweep.flatMap((view) => (view === undefined ? [] : [[view.nodeId, view.partitions]])));
}

async function viewOf(admin: string): Promise<NodeView | undefined> {
  try {
    const response = await fetch(`${admin}/topology`, { signal: AbortSignal.timeout(RESPONSE_MS) });
    return response.ok ? ((await response.json()) as NodeView) : undefined;
  } catch {
    return undefined; // The node is down or still starting.
  }
}
