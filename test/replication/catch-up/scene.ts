import type { TransferChunk } from "../../../replication/messages.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../../replication/consensus/replica-settings.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import {
  decodeRead,
  encodeCommand,
  encodeRead,
  type RegisterCommand,
} from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

/** Settings that keep so little log that even a short outage requires a snapshot, sent in many chunks. */
export const SHORT_LOG: Partial<ReplicationSettings> = {
  logBytesKept: 500,
  hintBytesMax: 1_000,
  chunkBytesMax: 100,
  consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 500 },
};

/** Three nodes, by default with one partition. The third node goes down and comes back. */
export class Scene {
  readonly world = new World(1);
  readonly cluster: ReplicaCluster;

  constructor(settings: Partial<ReplicationSettings>, backgroundPercent?: number, partitionCount = 1) {
    const options = { nodeCount: 3, partitionCount, replicationFactor: 3, settings, backgroundPercent };
    this.cluster = new ReplicaCluster(this.world, options);
  }

  get leader(): ReplicaNode {
    return this.cluster.nodes[0]!;
  }

  get away(): ReplicaNode {
    return this.cluster.nodes[2]!;
  }

  /** Whether the third node's disk has this local key. */
  local(key: Uint8Array): boolean {
    return this.away.disk.rowsNow(0, { gte: key, lt: Uint8Array.of(...key, 0), limit: 1 }).length > 0;
  }

  async start(): Promise<this> {
    await this.cluster.start();
    await this.pass(200);
    return this;
  }

  async pass(ms: number): Promise<void> {
    await this.world.run(this.world.nowMs + ms);
  }

  async write(command: RegisterCommand): Promise<void> {
    await this.world.within(8_000, this.leader.driver.write(0, encodeCommand(command), {}));
  }

  async put(count: number, value = 0): Promise<void> {
    for (let i = 0; i < count; i++) await this.write({ kind: "put", key: `k${i}`, value: value + i });
  }

  /** Reads from the third node's own replica. */
  async read(...keys: string[]): Promise<(number | null)[]> {
    const read = this.away.driver.read(0, encodeRead(keys), { consistency: "eventual" });
    return decodeRead(await this.world.within(2_000, read));
  }

  /**
   * Runs until the third node receives the first chunk of a transfer. `change` can modify the chunk before delivery.
   */
  async firstChunk(change: (chunk: TransferChunk) => void = () => undefined): Promise<void> {
    let given = false;
    this.cluster.network.tap = (_from, to, message): void => {
      if (message.kind !== "transferChunk" || to !== this.away.nodeId || given) return;
      given = true;
      change(message);
    };
    await this.world.run(this.world.nowMs + 8_000, () => given);
    this.cluster.network.tap = undefined;
    if (!given) throw new Error("no transfer began");
  }

  /** Makes the third node fall so far behind that it needs a snapshot. */
  async missMuch(): Promise<void> {
    await this.put(20);
    await this.pass(1_000);
    this.away.crash({ powerCut: false });
    await this.put(20, 100);
    await this.pass(4_000);
  }

  get isCaughtUp(): boolean {
    const index = (node: ReplicaNode): number => node.driver.replicaOf(0)!.visibleIndex;
    return index(this.away) === index(this.leader);
  }

  get canVote(): boolean {
    return this.away.driver.replicaOf(0)!.consensus.canVote;
  }

  get delivered(): Record<string, number> {
    return this.cluster.network.delivered;
  }
}
