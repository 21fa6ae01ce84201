/**
 * One seeded run in which nodes bootstrap a cluster (R34). Nodes start in any order, some of them late. Faults include
 * crashes, cut links, lost and duplicated messages, and disks wiped before, during and after bootstrap. The nodes'
 * disks must never record two different clusters at the same time, and a cluster must form once all nodes are up and
 * connected.
 *
 * `test/cluster/bootstrap/bootstrap.test.ts` explores every event order for small clusters. This simulation covers
 * larger clusters and timing.
 */
import { InvariantViolation } from "../../checkers/violation.js";
import { nextBetween, nextInteger, shuffle, type Random } from "../../../core/random.js";
import { BootstrapNode, type BootstrapNetwork } from "./bootstrap-node.js";
import type { SeedReport } from "../seeds/tally.js";
import { World } from "../world/world.js";

const CHAOS_MS = 12_000;
const REST_MS = 60_000;

export function runBootstrapChaos(seed: number, log?: (line: string) => void): Promise<SeedReport> {
  return new BootstrapChaos(seed, log).run();
}

class BootstrapChaos implements BootstrapNetwork {
  readonly world: World;
  readonly nodes: BootstrapNode[];
  readonly #random: Random;
  readonly #log: (line: string) => void;
  readonly #cuts = new Set<string>();
  readonly #faults: Record<string, number> = {};
  /** The id of the cluster that each node formed, keyed by node id. */
  readonly #formed = new Map<string, string>();
  #chaos = true;
  #lossRate = 0;

  constructor(seed: number, log: (line: string) => void = () => undefined) {
    this.world = new World(seed);
    this.#random = this.world.stream("bootstrap");
    this.#log = (line) => log(`${this.world.nowMs.toFixed(0)} ms: ${line}`);
    const expect = 1 + nextInteger(this.#random, 5);
    // Every node gets the same seed list, as if from a shared config file: no nodes, all nodes or only the first.
    const seedCount = [0, expect, 1][nextInteger(this.#random, 3)]!;
    this.nodes = Array.from(
      { length: expect },
      (_, i) => new BootstrapNode(this, { name: `node-${i + 1}`, expect, seedCount }),
    );
    this.#lossRate = this.#random.next() < 0.5 ? 0 : this.#random.next() * 0.3;
    this.#log(`${expect} nodes with ${seedCount} seeds each`);
  }

  async run(): Promise<SeedReport> {
    const { world } = this;
    for (const node of shuffle(this.#random, this.nodes))
      world.after(nextBetween(this.#random, 0, this.#random.next() < 0.3 ? 8_000 : 500), () => node.start());
    const injectNext = (): void => {
      if (!this.#chaos) return;
      this.#injectFault();
      world.after(nextBetween(this.#random, 50, 1_500), injectNext);
    };
    world.after(nextBetween(this.#random, 50, 3_000), injectNext);
    await world.run(world.nowMs + CHAOS_MS);
    this.#chaos = false;
    this.#lossRate = 0;
    this.#cuts.clear();
    for (const node of this.nodes) node.start();
    await world.run(world.nowMs + REST_MS, () => this.#isSettled());
    if (!this.#isSettled())
      throw new InvariantViolation("I14", `no cluster comes about: ${this.#describe()}`);
    return {
      seed: world.seed,
      traceHash: world.traceHash(),
      counts: { nodes: this.nodes.length, "nodes that formed a cluster": this.#formed.size },
      faults: this.#faults,
    };
  }

  // Network

  isReachable(from: BootstrapNode, to: BootstrapNode): boolean {
    return !this.#cuts.has(`${from.name}>${to.name}`) && !this.#cuts.has(`${to.name}>${from.name}`);
  }

  /** Sends a message that may be lost, delayed or duplicated. Only the node with id `toId` can receive it. */
  send(from: BootstrapNode, toId: string, deliver: (to: BootstrapNode) => void): void {
    const copies = this.#random.next() < 0.05 ? 2 : 1;
    for (let i = 0; i < copies; i++) {
      if (this.#random.next() < this.#lossRate) continue;
      this.world.after(nextBetween(this.#random, 0.2, this.#random.next() < 0.1 ? 900 : 20), () => {
        const to = this.nodes.find(({ nodeId, isUp }) => nodeId === toId && isUp);
        if (to !== undefined && this.isReachable(from, to)) deliver(to);
      });
    }
  }

  /** Records that a node formed a cluster. Also called on every restart, to check that its cluster never changes. */
  formed(node: BootstrapNode, clusterId: string): void {
    const before = this.#formed.get(node.nodeId);
    if (before !== undefined && before !== clusterId)
      this.world.fail(
        new InvariantViolation("R34", `${node.nodeId} formed ${before}, and ${clusterId} later`),
      );
    if (before === undefined) this.#log(`${node.nodeId} forms ${clusterId}`);
    this.#formed.set(node.nodeId, clusterId);
    const clusters = new Set(this.nodes.flatMap((one) => this.#formed.get(one.nodeId) ?? []));
    if (clusters.size > 1)
      this.world.fail(new InvariantViolation("R34", `there are two clusters: ${this.#describe()}`));
  }

  // Faults

  #injectFault(): void {
    const node = this.nodes[nextInteger(this.#random, this.nodes.length)]!;
    const other = this.nodes[nextInteger(this.#random, this.nodes.length)]!;
    const durationMs = nextBetween(this.#random, 50, 4_000);
    const dice = this.#random.next();
    if (dice < 0.4 && node.isUp) {
      this.#count("crash");
      this.#log(`${node.nodeId} crashes`);
      node.crash();
      this.world.after(durationMs, () => node.start());
    } else if (dice < 0.55) {
      this.#count("wiped disk");
      this.#log(`${node.nodeId} is wiped`);
      node.wipe();
      this.world.after(durationMs, () => node.start());
    } else if (node !== other) {
      const cut = `${node.name}>${other.name}`;
      this.#count("cut");
      this.#cuts.add(cut);
      this.world.after(durationMs, () => this.#cuts.delete(cut));
    }
  }

  #count(kind: string): void {
    this.#faults[kind] = (this.#faults[kind] ?? 0) + 1;
  }

  /**
   * Returns true once a cluster exists and includes every bootstrap node that still has its disk. Nodes wiped since
   * then have to join it separately.
   */
  #isSettled(): boolean {
    const clusters = this.nodes.flatMap(({ cluster }) => cluster ?? []);
    const [cluster] = clusters;
    return (
      cluster !== undefined &&
      this.nodes.every(
        (node) => node.cluster !== undefined || !cluster.members.some(({ nodeId }) => nodeId === node.nodeId),
      )
    );
  }

  #describe(): string {
    return this.nodes
      .map(({ nodeId, cluster, reason }) => `${nodeId}: ${cluster?.clusterId ?? reason}`)
      .join("; ");
  }
}
