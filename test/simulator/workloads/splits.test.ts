/** Scripted splits of a cluster's only partition. All times are virtual. */
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { BATCH_BYTES_MAX } from "../../../replication/message-limits.js";
import type { Session } from "../../../replication/partitions.js";
import { familyOf, mutationBytes, type Row, type Snapshot } from "../../../storage/store.js";
import { MemoryStore } from "../../support/memory-store.js";
import { tableRequest } from "../../support/tables.js";
import { startCluster, type SimulatedCluster } from "../cluster.js";
import type { SimulatedNode } from "../node.js";
import { keyIn, tableWithIndexes } from "./indexes/simulated-table.js";

const TableName = "Things";

let cluster: SimulatedCluster;
/** The largest batch that was written to the child's family. */
let childBytesMax: number;

const run = <T>(work: Promise<T>): Promise<T> => cluster.world.within(200_000, work);
const put = (pk: string, v: string, table = TableName) =>
  run(cluster.insist("PutItem", { TableName: table, Item: { pk: { S: pk }, v: { S: v } } }));
const startSplit = () =>
  run(
    cluster.nodes[0]!.call(({ services, topology }) =>
      services.admin.startSplit(topology.epoch, () => undefined),
    ),
  );

async function split(): Promise<void> {
  await startSplit();
  await run(cluster.until("the split is done", () => cluster.partitionCount === 2 && cluster.isSettled));
}

beforeEach(async () => {
  childBytesMax = 0;
  const ignore = (): void => undefined;
  cluster = await startCluster({
    nodeCount: 3,
    partitionCount: 1,
    observer: {
      ...{ started: ignore, ready: ignore, messageHandled: ignore, stopped: ignore, corrupted: ignore },
      written: (_, disk, mutations) => {
        const bytes = mutationBytes(mutations.filter(({ family }) => family === familyOf(disk, 1)));
        childBytesMax = Math.max(childBytesMax, bytes);
      },
    },
  });
  await run(cluster.createTable(tableWithIndexes(TableName, 0)));
});

it("after a partition split, DescribeStream lists the old shard as closed, with two open child shards", async () => {
  type Shard = { ShardId: string; ParentShardId?: string; SequenceNumberRange: object };
  const { Streams } = await run(cluster.insist<{ Streams: object[] }>("ListStreams", { TableName }));
  const shards = async (more = {}): Promise<Shard[]> => {
    const input = { StreamArn: (Streams[0] as { StreamArn: string }).StreamArn, ...more };
    const described = await run(
      cluster.insist<{ StreamDescription: { Shards: Shard[] } }>("DescribeStream", input),
    );
    return described.StreamDescription.Shards;
  };
  const { ShardId } = (await shards())[0]!;
  await split();
  const all = await shards();
  expect(
    all.map((shard) => [shard.ParentShardId, "EndingSequenceNumber" in shard.SequenceNumberRange]),
  ).toEqual([
    [undefined, true],
    [ShardId, false],
    [ShardId, false],
  ]);
  expect(all[0]!.ShardId).toBe(ShardId);
  expect(await shards({ ShardFilter: { Type: "CHILD_SHARDS", ShardId } })).toEqual(all.slice(1));
});

it("a partition split copies large items in batches of limited size, even right after many small items", async () => {
  const itemBytes = 20_000;
  await run(cluster.createTable(tableRequest("Large", "pk:S")));
  for (let i = 0; i < 100; i++) await put(`k${i}`, "");
  for (let i = 0; i < 100; i++) await put(`k${i}`, "x".repeat(itemBytes), "Large");
  await split();
  expect(childBytesMax).toBeGreaterThan(itemBytes);
  expect(childBytesMax).toBeLessThan(50 * itemBytes);
});

it("a partition split reads the log in pages of limited size, even right after many small entries", async () => {
  cluster.tunings.push(({ settings }) => ({ replication: { ...settings, logBytesKept: 2 ** 26 } }));
  const node = cluster.nodes[0]!;
  node.crash({ powerCut: false });
  await run(node.start());
  await run(cluster.createTable(tableRequest("Large", "pk:S")));
  for (let i = 0; i < 100; i++) await put("k", "x".repeat(i < 70 ? i : 300_000 + i), "Large");
  const snapshots = Object.getPrototypeOf(new MemoryStore({ partitionCount: 1 }).snapshot()) as Snapshot;
  const scan = vi.spyOn(snapshots, "scan");
  onTestFinished(() => scan.mockRestore());
  await split();
  const pages = await Promise.all(scan.mock.results.map(({ value }) => value as Promise<Row[]>));
  const bytesMax = Math.max(...pages.map((rows) => rows.reduce((sum, { value }) => sum + value.length, 0)));
  expect(bytesMax).toBeGreaterThan(300_000);
  expect(bytesMax).toBeLessThan(BATCH_BYTES_MAX);
});

it("copies no further rows while the disk has not taken the last ones", async () => {
  for (let i = 0; i < 40; i++) await put(`k${i}`, "x".repeat(10_000));
  const slow = cluster.nodes.find((node) => node !== cluster.leaderOf(0))!;
  const copiedBytes = (): number => slow.driver.replicaOf(0)!.twin.progress?.bytes ?? 0;
  slow.disk.writeMs = 200;
  await startSplit();
  await cluster.world.run(cluster.world.nowMs + 60_000, () => copiedBytes() > 0);
  await cluster.world.run(cluster.world.nowMs + 100);
  expect(copiedBytes()).toBeGreaterThan(0);
  expect(copiedBytes()).toBeLessThan(40 * 10_000);
});

it.each<[string, (node: SimulatedNode) => unknown]>([
  ["a cancel", (node) => node.call(({ services }) => services.admin.cancelSplit())],
  ["a restart", (node) => (node.crash({ powerCut: false }), node.start())],
  ["a repair", (node) => node.driver.replicaOf(0)!.changed([])],
])("frees the space of a twin that %s has deleted", async (_, interrupt) => {
  await put("k", "v");
  const [node, full] = cluster.nodes as [SimulatedNode, SimulatedNode];
  full.lacksRoom = true;
  await startSplit();
  const hasTwin = (): boolean => node.disk.rowsOfKind(1, RecordKind.item).length > 0;
  await cluster.world.run(cluster.world.nowMs + 60_000, hasTwin);
  interrupt(node);
  await cluster.world.run(cluster.world.nowMs + 3_000);
  expect([...node.disk.compacted]).toEqual([familyOf(node.disk, 1)]);
});

it("a node that missed a partition split does not return a stale item to a client session that may have written since (L18)", async () => {
  const pk = keyIn(1, { options: cluster.options, partitionCount: 2 });
  await put(pk, "old");
  await startSplit();
  const onDuty = cluster.nodeOf(cluster.nodes[0]!.services.topology.onDuty!);
  const behind = cluster.nodes.findLast((node) => node !== onDuty && node !== cluster.leaderOf(0))!;
  const isCopied = ({ nodeId }: SimulatedNode): boolean =>
    onDuty.services.topology.moves.reports.get(nodeId)?.split?.twins[0]?.isComplete === true;
  await cluster.world.run(cluster.world.nowMs + 60_000, () => isCopied(behind));
  for (const node of cluster.nodes) if (node !== behind) cluster.network.cut(node.name, behind.name, true);
  await run(cluster.until("the others have split", () => onDuty.topology.partitionCount === 2));
  const Item = { pk: { S: pk }, v: { S: "new" } };
  expect(await run(onDuty.send("PutItem", { TableName, Item }))).toMatchObject({ end: "ok" });

  const read = async (partitionCount: number): Promise<string | undefined> => {
    const session: Session = { partitionCount, writtenTo: () => 0, wrote: () => undefined };
    const input = { TableName, Key: { pk: { S: pk } } };
    const response = await run(
      behind.call(({ database }) => database.execute("GetItem", input, { session })),
    );
    return response && Buffer.from(response).toString();
  };
  expect(await read(1)).toContain("old");
  expect(await read(0)).toBeUndefined();
  cluster.network.healAll();
  expect(await read(0)).toContain("new");
});
