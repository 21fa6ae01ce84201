import { describe, expect, test } from "vitest";
import type { CaughtUp, TransferChunk } from "../../../replication/messages.js";
import {
  decodeOperations,
  OPERATIONS_END,
  OPERATIONS_START,
  withoutVersion,
} from "../../../replication/log/records.js";
import { DEFAULT_REPLICA_SETTINGS } from "../../../replication/consensus/replica-settings.js";
import type { ReplicationSettings } from "../../../replication/settings.js";
import { compareBytes } from "../../../core/bytes.js";
import { bootIdOf, firstIdOf } from "../../../core/ids.js";
import { CALM } from "../../simulator/world/network.js";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, encodeRead } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";

interface Scene {
  readonly world: World;
  readonly cluster: ReplicaCluster;
  readonly nodes: readonly [ReplicaNode, ReplicaNode, ReplicaNode];
}

async function threeNodes(settings: Partial<ReplicationSettings>): Promise<Scene> {
  const world = new World(1);
  const options = { nodeCount: 3, partitionCount: 1, replicationFactor: 3, settings };
  const cluster = new ReplicaCluster(world, options);
  await cluster.start();
  await world.run(world.nowMs + 200);
  return { world, cluster, nodes: cluster.nodes as unknown as Scene["nodes"] };
}

async function put(world: World, node: ReplicaNode, value: number, operationId: string): Promise<void> {
  const command = encodeCommand({ kind: "put", key: "x", value });
  await world.within(8_000, node.driver.write(0, command, { operationId }));
}

describe("a snapshot transfer between replicas", () => {
  test("includes the request deduplication data of log entries that are trimmed while it runs", async () => {
    const { world, cluster, nodes } = await threeNodes({ logBytesKept: 1_000, chunkBytesMax: 5 });
    const [source] = nodes;
    for (let i = 1; i <= 10; i++) await put(world, source, i, `before.${i}`);
    const chunks: TransferChunk[] = [];
    cluster.network.tap = (_from, _to, message): void => {
      if (message.kind === "transferChunk") chunks.push(message);
    };
    const { catchUp, log } = source.driver.replicaOf(0)!;
    const ask = async (afterKey: Uint8Array | undefined): Promise<TransferChunk> => {
      catchUp.receive("n2", { kind: "transferRequest", partition: 0, epoch: 1, transferId: 99, afterKey });
      await world.run(world.nowMs + 100);
      return chunks.at(-1)!;
    };
    let chunk = await ask(undefined);
    for (let i = 1; i <= 40; i++) await put(world, source, i, `after.${i}`);
    await world.run(world.nowMs + 3_000);
    expect(log.firstIndex).toBeGreaterThan(11);
    while (!chunk.last) chunk = await ask(chunk.rows.at(-1)!.key);
    const operations = chunks
      .flatMap(({ rows }) => rows)
      .filter(({ key }) => compareBytes(key, OPERATIONS_START) >= 0 && compareBytes(key, OPERATIONS_END) < 0)
      .flatMap(({ value }) => decodeOperations(withoutVersion(value)))
      .map(({ operationId }) => operationId);
    expect(operations).toEqual(Array.from({ length: 10 }, (_, i) => `before.${i + 1}`));
  });

  test("does not use the sender chosen by rebalancing if that sender is as far behind as the receiver", async () => {
    const world = new World(1);
    const consensus = { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 100 };
    const settings = { logBytesKept: 100, hintBytesMax: 200, consensus };
    const options = { nodeCount: 5, partitionCount: 1, replicationFactor: 5, settings };
    const cluster = new ReplicaCluster(world, options);
    cluster.configurations = cluster.configurations.map((one) => ({ ...one, sources: ["n4", "n5"] }));
    await cluster.start();
    const [first, behind] = [cluster.nodes[0]!, cluster.nodes.slice(3)];
    await put(world, first, 1, "first");
    await world.run(world.nowMs + 5_000);
    expect(behind.map((node) => node.driver.replicaOf(0)!.visibleIndex)).toEqual([2, 2]);
    for (const node of behind) node.crash({ powerCut: false });
    for (let i = 2; i <= 40; i++) await put(world, first, i, `op.${i}`);
    await world.run(world.nowMs + 3_000);
    const copied: number[] = [];
    cluster.network.tap = (_from, _to, message): void => {
      if (message.kind === "transferChunk" && message.last) copied.push(message.appliedIndex);
    };
    for (const node of behind) void node.start();
    await world.run(world.nowMs + 20_000);
    expect(copied).toEqual(behind.map(() => first.driver.replicaOf(0)!.consensus.commitIndex));
  });

  test("that was interrupted cannot be completed by a snapshot that lacks entries the receiver once had", async () => {
    const { world, cluster, nodes } = await threeNodes({});
    const [a, , node] = nodes;
    for (let i = 1; i <= 9; i++) await put(world, a, i, `op.${i}`);
    await world.run(world.nowMs + 1_000);
    const { catchUp, consensus } = node.driver.replicaOf(0)!;
    const { lastIndex, lastBallot } = consensus;
    cluster.network.faults = { ...CALM, lossRate: 1 };
    catchUp.receiver.needTransfer();
    const arrive = async (transfer: number, appliedIndex: number, last: boolean): Promise<void> => {
      const transferId = firstIdOf(bootIdOf(node.identity.startId)) + transfer;
      const about = { partition: 0, epoch: 1, transferId, appliedIndex, appliedBallot: lastBallot };
      const chunk = { kind: "transferChunk", ...about, rows: [], checksum: 0, last, refused: false } as const;
      // The replica may have asked either peer, so reply from both.
      for (const peer of ["n1", "n2"]) catchUp.receive(peer, { ...chunk, overdue: false });
      await world.run(world.nowMs + 5_500);
    };
    await world.run(world.nowMs + 2_000);
    await arrive(1, lastIndex, false);
    expect(consensus.canVote).toBe(false);
    await arrive(2, lastIndex - 1, true);
    expect(consensus.canVote).toBe(false);
  });

  test("that clears the receiver's data during an eventually consistent read does not make the read miss its row", async () => {
    const { world, cluster, nodes } = await threeNodes({
      logBytesKept: 100,
      hintBytesMax: 200,
      chunkBytesMax: 5,
      consensus: { ...DEFAULT_REPLICA_SETTINGS, tailBytesMax: 100 },
    });
    const [a, , away] = nodes;
    // These rows are transferred before the one that the test reads.
    const keys = Array.from({ length: 20 }, (_, i) => `a${i}`);
    const others = encodeCommand({ kind: "putAll", keys, value: 0 });
    await world.within(8_000, a.driver.write(0, others, {}));
    await put(world, a, 1, "first");
    await world.run(world.nowMs + 1_000);
    away.crash({ powerCut: false });
    for (let i = 2; i <= 40; i++) await put(world, a, i, `op.${i}`);
    await world.run(world.nowMs + 3_000);
    const shown: Promise<Uint8Array>[] = [];
    cluster.network.tap = (_from, to, message): void => {
      if (message.kind !== "transferChunk" || to !== away.nodeId || shown.length > 0) return;
      away.disk.readMs = 4;
      shown.push(away.driver.read(0, encodeRead(["x"]), { consistency: "eventual" }));
    };
    await cluster.startNode(away);
    await world.run(world.nowMs + 6_000);
    expect(shown.length).toBeGreaterThan(0);
    for (const read of shown) expect(decodeRead(await world.within(100, read))).not.toEqual([null]);
  });
});

test("an uncommitted log entry that is overwritten while being read for a lagging peer is not sent as committed", async () => {
  const { world, cluster, nodes } = await threeNodes({});
  const [old, next, third] = nodes;
  await put(world, old, 1, "first");
  await world.run(world.nowMs + 1_000);
  const index = old.driver.replicaOf(0)!.consensus.lastIndex + 1;
  const cut = (yes: boolean): void => {
    for (const peer of [next, third]) {
      cluster.network.cut(old.nodeId, peer.nodeId, yes);
      cluster.network.cut(peer.nodeId, old.nodeId, yes);
    }
  };
  cut(true);
  // The old leader logs an entry that no other node receives, while the others commit a different entry at that index.
  const lost = old.driver.write(0, encodeCommand({ kind: "put", key: "x", value: 2 }), {});
  lost.catch(() => undefined);
  await world.run(world.nowMs + 4_000);
  await put(world, next, 3, "third");
  expect(old.driver.replicaOf(0)!.consensus.lastIndex).toBe(index);
  expect(old.driver.replicaOf(0)!.consensus.commitIndex).toBe(index - 1);

  let handed: CaughtUp | undefined;
  cluster.network.tap = (from, _to, message): void => {
    if (message.kind === "caughtUp" && from === old.nodeId) handed ??= message;
  };
  old.disk.lateMs = 1_500;
  old.driver
    .replicaOf(0)!
    .catchUp.receive("n3", { kind: "catchUp", partition: 0, epoch: 1, fromIndex: index });
  cut(false);
  await world.run(world.nowMs + 4_000);
  expect(old.driver.replicaOf(0)!.consensus.commitIndex).toBeGreaterThanOrEqual(index);
  expect(handed?.entries).toEqual([]);
});
