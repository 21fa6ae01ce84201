import { expect, test } from "vitest";
import { ReplicaCluster } from "../../simulator/log/replica-cluster.js";
import type { ReplicaNode } from "../../simulator/log/replica-node.js";
import { decodeRead, encodeCommand, readCached } from "../../simulator/log/register-machine.js";
import { World } from "../../simulator/world/world.js";
import { ROOMY_CACHE_BYTES } from "../../support/cache-budgets.js";

/** Starts three replicas with x = 1 on disk and in memory. */
async function threeNodes() {
  const world = new World(1);
  const cluster = new ReplicaCluster(world, {
    nodeCount: 3,
    partitionCount: 1,
    replicationFactor: 3,
    cacheBytes: ROOMY_CACHE_BYTES,
    settings: { scrubIntervalMs: 0 },
  });
  await cluster.start();
  const follower = cluster.nodes[2]!;
  const put = (value: number) =>
    world.within(2_000, follower.driver.write(0, encodeCommand({ kind: "put", key: "x", value }), {}));
  await world.run(world.nowMs + 200);
  await put(1);
  await world.run(world.nowMs + 3_000);
  expect(cluster.nodes.map(cachedX)).toEqual([1, 1, 1]);
  return { world, follower, put };
}

function cachedX({ driver }: ReplicaNode): number | null | undefined {
  const result = readCached(["x"], driver.cachedView(0, { consistency: "eventual" }));
  return result && decodeRead(result)[0];
}

test("the cache alone serves no strong read, and no read that would miss an acknowledged write (M7)", async () => {
  const { follower, put } = await threeNodes();
  const session = { writtenTo: () => 99, wrote: () => undefined };
  expect(follower.driver.cachedView(0, { consistency: "strong" })).toBeUndefined();
  expect(follower.driver.cachedView(0, { consistency: "eventual", session })).toBeUndefined();
  await put(2);
  expect(cachedX(follower)).not.toBe(1);
});

test("a replica quarantined for corruption does not serve reads from the cache (M7)", async () => {
  const { follower } = await threeNodes();
  follower.driver.replicaOf(0)!.recovery.quarantine(new Error("block checksum mismatch"));
  expect(cachedX(follower)).toBeUndefined();
});

test("a replica quarantined for corruption reports no data version, so stream readers fall back to polling", async () => {
  const { driver } = (await threeNodes()).follower;
  expect(driver.versionOf(0)).toBeGreaterThan(0);
  driver.replicaOf(0)!.recovery.quarantine(new Error("block checksum mismatch"));
  expect(driver.versionOf(0)).toBeUndefined();
});

test("a scrub (comparison of replicas) repairs a row that is corrupt on disk but intact in the cache (M8)", async () => {
  const { world, follower } = await threeNodes();
  const items = { gte: Uint8Array.of(1), lt: Uint8Array.of(2), limit: 1 };
  follower.disk.flip(0, follower.disk.rowsNow(0, items)[0]!, { kind: "silent", position: 0.99 });
  await world.within(60_000, follower.driver.scrub(0));
  await world.run(world.nowMs + 1_000);
  expect(follower.disk.flippedRows(0, items)).toEqual([]);
});
