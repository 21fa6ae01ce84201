/**
 * Hot keys that gather on one node again and again, while an operator pauses and resumes balancing. The nodes' real balancers
 * move leaders and replicas under the other workloads. Only CPU time is made up: it follows from the requests that each replica
 * has really served. A partition must rest after a move, nothing may move during a pause, and in the end the load must spread.
 */
import { REST_SAMPLES } from "../../../cluster/changes/load-plan.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import { WorkMeter } from "../../../node/monitor/work-meter.js";
import type { ClusterServices } from "../../../node/runtime/cluster-services.js";
import { preferredLeaderOf, type Topology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import type { SimulatedNode } from "../node.js";
import type { Run, Workload, WorkloadKind } from "../workload.js";
import { keyIn } from "./indexes/simulated-table.js";

const TableName = "Hot";
const SAMPLE_MS = 200;
const REST_MS = REST_SAMPLES * SAMPLE_MS;
const HOT_KEYS = 2;
const PERIOD_MS = 25;
/** So a hot key takes a third of a node, half of it in measured steps. */
const STEP_MS = 4;

export const balancing: WorkloadKind = {
  name: "balancing",
  role: "operator",
  partitionCount: 8,
  racesMs: 7_000,
  adjust: ({ shape, ...plan }, random) => {
    // A replica needs a node to move to. The membership workload shapes the cluster itself.
    const hasSpares = !plan.workloads.includes("membership") && random.next() < 0.6;
    const settings = { ...shape.settings, handOverAfterMs: 500 };
    return {
      ...plan,
      shape: { ...shape, ...(hasSpares && { nodeCount: 5, replicationFactor: 3 }), settings },
    };
  },
  create: (run) => new Balancing(run),
};

class Balancing implements Workload {
  readonly counts = { "leader moves": 0, "replica moves": 0, pauses: 0, spread: 0 };
  readonly #run: Run;
  /** The hot keys. Reads go to one node, so that only a replica's move can relieve it. */
  #hot: { keys: readonly string[]; readsAt?: SimulatedNode } = { keys: [] };
  readonly #movedMs = new Map<number, number>();
  /** Whether the hot keys follow each leader that moves, and so make its new node the busiest. */
  readonly #follows: boolean;
  #newest: Topology | undefined;

  constructor(run: Run) {
    this.#run = run;
    this.#follows = run.world.stream("hot keys follow").next() < 0.5;
    run.cluster.tunings.push(() => ({ balancing: { sampleMs: SAMPLE_MS } }));
    run.cluster.onServices.push(measure);
    run.cluster.onTopology.add((_, topology) => this.#saw(topology));
  }

  setUp(): Promise<void> {
    return this.#run.cluster.createTable(tableRequest(TableName, "pk:S"));
  }

  async run(signal: AbortSignal): Promise<void> {
    const run = this.#run;
    this.#gather(run.world.stream("first hot keys"));
    run.repeat("hot keys", 8_000, (random) => this.#gather(random));
    run.repeat("pauses", 10_000, async (random) => {
      if (await this.#pause(random, true)) this.counts.pauses++;
      this.#gather(random);
      await run.world.sleep(1_500);
      await this.#pause(random, false);
    });
    await this.#load(signal);
  }

  async check(): Promise<void> {
    const run = this.#run;
    const { cluster, world } = run;
    await run.retry("balancing is resumed", () => this.#pause(world.random, false));
    await world.sleep(Math.max(0, ...[...this.#movedMs.values()].map((ms) => ms + REST_MS - world.nowMs)));
    const led = cluster.newest.members.map(({ nodeId }) => this.#ledBy(cluster.newest, nodeId));
    const partitions = led.find(({ length }) => length === HOT_KEYS) ?? [];
    const canSpread = partitions.every((id) => cluster.replicaCountOf(id) > 1);
    if (
      partitions.length < HOT_KEYS ||
      !canSpread ||
      cluster.newest.members.some(({ state }) => state !== "active")
    )
      return;
    this.#hot = { keys: partitions.map((id) => keyIn(id, cluster)) };
    const stop = new AbortController();
    const loaded = this.#load(stop.signal);
    const isSpread = (): boolean => {
      const leaders = partitions.map((id) => cluster.leaderOf(id)?.nodeId);
      const preferred = partitions.map((id) => preferredLeaderOf(cluster.newest.partitions[id]!));
      return new Set(leaders).size > 1 && leaders.every((nodeId, i) => nodeId === preferred[i]);
    };
    await cluster.until("the hot keys have different leaders", isSpread, 3 * REST_MS);
    this.counts.spread++;
    stop.abort();
    await loaded;
    await world.sleep(5 * SAMPLE_MS);
    await cluster.until("the moves have ended", () => cluster.isSettled);
  }

  /** Sends at a steady rate, whether or not the cluster keeps up. */
  async #load(signal: AbortSignal): Promise<void> {
    const { cluster, world } = this.#run;
    const random = world.stream(`hot clients at ${world.nowMs}`);
    for (; !signal.aborted; await world.sleep(PERIOD_MS))
      for (const key of this.#hot.keys) {
        const Key = { pk: { S: key } };
        this.#run.start(
          this.#hot.readsAt?.send("GetItem", { TableName, Key, ConsistentRead: true }) ??
            cluster.send(random, "PutItem", { TableName, Item: Key }),
        );
      }
  }

  #gather(random: Random): void {
    const { cluster } = this.#run;
    const { members, partitions } = cluster.newest;
    const { nodeId } = members[nextInteger(random, members.length)]!;
    const readsAt = cluster.nodesUp.find((node) => node.nodeId === nodeId);
    const followed = [...partitions.keys()].filter((id) => partitions[id]!.replicas.indexOf(nodeId) > 0);
    const keysOf = (ids: number[]) => ids.slice(0, HOT_KEYS).map((id) => keyIn(id, cluster));
    this.#hot =
      readsAt !== undefined && members.length > 3 && random.next() < 0.8
        ? { keys: keysOf(followed), readsAt }
        : { keys: keysOf(this.#ledBy(cluster.newest, nodeId)) };
  }

  /** Those that have moved last come first, to tempt the balancer. */
  #ledBy({ partitions }: Topology, nodeId: string): number[] {
    return [...partitions.keys()]
      .filter((id) => preferredLeaderOf(partitions[id]!) === nodeId)
      .sort((a, b) => (this.#movedMs.get(b) ?? 0) - (this.#movedMs.get(a) ?? 0))
      .slice(0, HOT_KEYS);
  }

  async #pause(random: Random, isPaused: boolean): Promise<boolean> {
    const node = this.#run.cluster.anyNode(random);
    return (await node?.call(({ services }) => services.admin.pauseBalancing(isPaused)))?.kind === "changed";
  }

  #saw(topology: Topology): void {
    const { world, plan } = this.#run;
    const before = this.#newest;
    if (topology.epoch <= (before?.epoch ?? 0)) return;
    this.#newest = topology;
    const fail = (rule: string, what: string) =>
      world.fail(new InvariantViolation(rule, `${what} at epoch ${topology.epoch}`));
    for (const { epoch, kind, partition, from, to } of topology.balancing?.moves ?? []) {
      if (epoch <= (before?.epoch ?? 0)) continue;
      this.counts[`${kind} moves`]++;
      if (epoch === topology.epoch && topology.balancing!.isPaused)
        fail("S35", "a move begins during a pause");
      // Clocks drift, and the last move may have been recorded well before it took effect on any node.
      const restedMs = world.nowMs - (this.#movedMs.get(partition) ?? -Infinity);
      if (restedMs < REST_MS / 2 && plan.hazards.length === 0)
        fail("S33", `partition ${partition} moves again after ${restedMs} ms`);
      this.#movedMs.set(partition, world.nowMs);
      if (kind === "leader" && this.#follows) {
        const { cluster, nemesis } = this.#run;
        if (!nemesis.isHealed)
          this.#hot = { keys: this.#ledBy(topology, to).map((id) => keyIn(id, cluster)) };
      }
      this.#ambush(kind === "replica" ? 0.6 : 0.2, [from, to]);
    }
  }

  /** Faults hold up balancing, so those at random times rarely meet a move. */
  #ambush(share: number, nodeIds: readonly string[]): void {
    const { cluster, nemesis, world } = this.#run;
    const random = world.stream(
      `ambush of move ${this.counts["leader moves"] + this.counts["replica moves"]}`,
    );
    if (random.next() > share) return;
    const victimId = nodeIds[nextInteger(random, nodeIds.length)];
    world.after(nextBetween(random, 0, 1_000), () => {
      const victim = cluster.nodesUp.find(({ nodeId }) => nodeId === victimId);
      if (victim === undefined || nemesis.isHealed) return;
      nemesis.count("crashInLoadMove");
      nemesis.crash(victim, { powerCut: random.next() < 0.5, awayMs: nextBetween(random, 50, 4_000) });
    });
  }
}

/** Starts the node's balancer. */
export function measure(node: SimulatedNode, { replication, balancer }: ClusterServices): void {
  const meter = new WorkMeter({
    monotonicMs: () => node.clock.monotonicMs(),
    scheduler: { takeTimeByPrincipal: () => new Map() },
    replicas: () =>
      Array.from(replication.replicas(), (replica) => ({
        partition: replica.partition,
        consensus: replica.consensus,
        takeWork: () => ({ requests: 0, stepMs: replica.takeWork().requests * STEP_MS }),
      })),
  });
  balancer.start(() => {
    const load = meter.takeLoad();
    return {
      isReady: node.waitingFor === "",
      load: { ...load, cpu: Math.min(1, 2 * load.work), cores: 1, diskUsed: 0 },
    };
  });
}
