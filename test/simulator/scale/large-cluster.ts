/** A cluster of up to hundreds of whole nodes in three zones. It counts what each node sends (S19). */
import { partitionsFor } from "../../../ring/partition-count.js";
import { FrameWriter } from "../../../node/peer/frame-writer.js";
import { initialTopology } from "../../../ring/topology.js";
import { InvariantViolation } from "../../checkers/violation.js";
import { tableRequest } from "../../support/tables.js";
import { SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";
import { World } from "../world/world.js";
import { hasConverged } from "../recovery.js";

const TableName = "Items";
const ZONES = 3;
const STEP_MS = 600_000;

export interface LargeClusterOptions {
  readonly nodeCount: number;
  /** By default, as many as a real cluster would get. */
  readonly partitionCount?: number | undefined;
}

/** What was sent during a measurement. `bytes` are by kind of message, and leave out heartbeats and the headers of HTTP/2 and IP. */
export interface Traffic {
  messages: number;
  readonly bytes: Map<string, number>;
}

export class LargeCluster extends SimulatedCluster {
  /** The keys of all acknowledged writes. */
  readonly #written: string[] = [];
  #keyCount = 0;
  #count: ((from: string, kind: string, bytes: number) => void) | undefined;

  /** Resolves when all nodes are ready and have a table. They start as members, because joining one by one would take too long. */
  static async form({ nodeCount, ...options }: LargeClusterOptions): Promise<LargeCluster> {
    const partitionCount = options.partitionCount ?? partitionsFor(nodeCount);
    const world = new World(1, Infinity);
    const cluster = new LargeCluster(world, {
      nodeCount,
      partitionCount,
      seedCount: ZONES,
      cacheBytes: 0,
      settings: { standInAfterMs: 15_000 },
    });
    const members = cluster.nodes.map((node, i) => {
      const { name, machine } = cluster.configOf(node);
      node.zone = `zone-${i % ZONES}`;
      return { nodeId: name, storeId: `store-${name}`, name, zone: node.zone, machine, weight: 1 };
    });
    const topology = initialTopology({
      clusterId: "large",
      members,
      partitionCount,
      replicationFactor: 3,
    });
    await cluster.step(Promise.all(cluster.nodes.map((node) => node.format(topology))));
    for (const node of cluster.nodes) void node.start();
    await cluster.step(cluster.#untilWhole());
    await cluster.step(cluster.createTable(tableRequest(TableName, "pk:S")));
    cluster.#tap();
    return cluster;
  }

  get voters(): SimulatedNode[] {
    return this.nodes.filter(({ nodeId }) => this.newest.voters.includes(nodeId));
  }

  /** The nodes that do not vote in the system group. */
  get ordinary(): SimulatedNode[] {
    return this.nodes.filter(({ nodeId }) => !this.newest.voters.includes(nodeId));
  }

  /** Runs the world until `work` is done. */
  step<T>(work: Promise<T>): Promise<T> {
    return this.world.within(STEP_MS, work);
  }

  /** Runs `work`, and resolves to what all voters and all other nodes have sent meanwhile. */
  async measure(
    work: () => Promise<unknown>,
  ): Promise<{ voters: Traffic; ordinary: Traffic; seconds: number }> {
    const voters: Traffic = { messages: 0, bytes: new Map() };
    const ordinary: Traffic = { messages: 0, bytes: new Map() };
    this.#count = (from, kind, bytes) => {
      const traffic = this.newest.voters.includes(from) ? voters : ordinary;
      traffic.messages++;
      traffic.bytes.set(kind, (traffic.bytes.get(kind) ?? 0) + bytes);
    };
    const startMs = this.world.nowMs;
    await this.step(work());
    this.#count = undefined;
    return { voters, ordinary, seconds: (this.world.nowMs - startMs) / 1_000 };
  }

  /** Sends `count` new items to random nodes, evenly over `ms`, without retries. Resolves to the number that were not acknowledged. */
  async write(count: number, ms: number): Promise<number> {
    const before = this.#written.length;
    const put = async (_: unknown, i: number): Promise<void> => {
      await this.world.sleep((i * ms) / count);
      const key = `k${this.#keyCount++}`;
      const { end } = await this.send(this.world.random, "PutItem", { TableName, Item: { pk: { S: key } } });
      if (end === "ok") this.#written.push(key);
    };
    await Promise.all(Array.from({ length: count }, put));
    return count - (this.#written.length - before);
  }

  /** Adds a node, and resolves when it has its share of the partitions. */
  async join(): Promise<void> {
    const node = this.add();
    node.zone = `zone-${(this.nodes.length - 1) % ZONES}`;
    void node.start();
    await this.#untilWhole();
  }

  /** Cuts the power of a zone for `ms`, and resolves when the cluster is whole again. */
  async loseZone(ms: number): Promise<void> {
    const zone = this.nodes.filter((node) => node.zone === "zone-0");
    for (const node of zone) node.crash({ powerCut: true });
    await this.world.sleep(ms);
    for (const node of zone) void node.start();
    await this.#untilWhole();
  }

  /** Resolves to the number of acknowledged writes. Throws InvariantViolation if one is lost, or the replicas do not converge. */
  async check(): Promise<number> {
    const found = new Set<string>();
    let ExclusiveStartKey: object | undefined;
    do {
      const page = await this.insist<{ Items: { pk: { S: string } }[]; LastEvaluatedKey?: object }>("Scan", {
        ...{ TableName, ConsistentRead: true, ExclusiveStartKey },
      });
      for (const { pk } of page.Items) found.add(pk.S);
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (ExclusiveStartKey !== undefined);
    const lost = this.#written.filter((key) => !found.has(key));
    if (lost.length > 0)
      throw new InvariantViolation("I1", `${lost.length} writes are lost, such as ${lost[0]}`);
    await this.until("the replicas converge", () => hasConverged(this));
    return this.#written.length;
  }

  #untilWhole(): Promise<void> {
    const isReady = (node: SimulatedNode): boolean => node.waitingFor === "";
    const reachesAll = ({ services }: SimulatedNode): boolean => {
      const { isReachable } = services.topology.context();
      return this.nodes.every(({ nodeId }) => isReachable(nodeId));
    };
    return this.until(
      "the cluster is whole",
      () => this.nodes.every(isReady) && this.isSettled && this.nodes.every(reachesAll),
      STEP_MS / 2,
    );
  }

  #tap(): void {
    const frame = new FrameWriter();
    this.network.tap = (from, _, message) => {
      if (this.#count === undefined) return;
      const bytes = frame.message(message);
      frame.undo(bytes);
      this.#count(from, message.kind === "control" ? message.topic : message.kind, bytes);
    };
    this.network.tapOther = (...sent) => this.#count?.(...sent);
  }
}

export function bytesOf({ bytes }: Traffic): number {
  return [...bytes.values()].reduce((sum, more) => sum + more, 0);
}
