import { setImmediate } from "node:timers/promises";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { nextInteger } from "../../../core/random.js";
import { RecordKind } from "../../../core/record-kind.js";
import { TimeSlice } from "../../../core/scheduler.js";
import { isForeign } from "../../../database/replica/own-rows.js";
import { PAGE_BYTES } from "../../../database/vectors/code-memory.js";
import { runFor, runThrough } from "../../support/run-clock.js";
import { vectorIndex, vectorTable } from "../../support/vectors.js";
import { inTenant, TableName, VectorNode } from "./vector-node.js";

const INDEX = vectorIndex("near", "EUCLIDEAN", ["color"], 8);
const BY_TENANT = vectorIndex("near", "EUCLIDEAN", ["tenant"]);
const ONE = { partitionCount: 1 };
/** About 30 such entries fill a page. */
const wide = (length = 1_000) => ({ color: { S: "x".repeat(length) } });

async function runJobs(node: VectorNode): Promise<void> {
  node.database.start();
  onTestFinished(() => node.database.stop());
  await runFor(node.clock, 10_000);
}

async function rowsRead(node: VectorNode, query: readonly number[], more?: object): Promise<number> {
  const { ConsumedCapacity } = await node.run(
    "SearchVectors",
    node.request(query, { ...more, ReturnConsumedCapacity: "TOTAL" }),
  );
  return ConsumedCapacity.VectorSearchRequestBytes / (4 * query.length + "pkk100v".length);
}

/** Runs `change` when the next read of this kind has its rows, but has not returned them. */
function duringNext(node: VectorNode, method: "scan" | "getMany", change: () => Promise<unknown>): void {
  const read = node.store[method].bind(node.store) as (...args: unknown[]) => Promise<never>;
  vi.spyOn(node.store, method).mockImplementationOnce(async (...args: unknown[]) => {
    const rows = await read(...args);
    await change();
    return rows;
  });
}

describe("the codes in memory", () => {
  it("follow inserts, updates and deletes without a reload, and give back their pages (V4)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    for (let round = 0; round < 30; round++) {
      for (let i = 0; i < 50; i++) {
        const pk = `k${nextInteger(node.random, 200)}`;
        await (i % 4 === 0 ? node.remove(pk) : node.put(pk, node.near(), wide(i % 2 ? 1_000 : 300)));
      }
      await node.feed();
      await node.expectExact(node.near());
      expect(node.vectors.groups()[0]!.codes!.count).toBe(node.items.size);
    }
    expect(node.vectors.counters.loads).toBe(1);
    expect(node.vectors.usedBytes).toBeLessThan(10 * PAGE_BYTES);
  });

  it.each(["scan", "getMany"] as const)(
    "get a write that arrives while %s is reading the older row (V4)",
    async (method) => {
      const node = await VectorNode.with(INDEX, ONE);
      if (method === "getMany") await node.search(node.near());
      await node.fill(30);
      await node.fill(1, () => node.near(-100));
      duringNext(node, method, () => node.fill(1, () => node.near(100)));
      await node.search(node.near());
      await node.expectExact(node.near(100));
    },
  );

  it("are dropped when a transfer deletes the partition's rows (V4)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(30);
    await node.search(node.near());
    await node.store.write(
      [{ family: node.partitions.map.all[0]!, key: Uint8Array.of(0), end: Uint8Array.of(0xff) }],
      { sync: "none" },
    );
    expect(node.vectors.usedBytes).toBe(0);
  });

  it("lose the other half's vectors at a split, although its rows are still there (V4)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(60);
    await node.search(node.near());
    const { view } = node.partitions.localPartitions()[0]!;
    // After a split, a view is copied, so its methods must be its own properties.
    const methods = {
      get: view.get.bind(view),
      getMany: view.getMany.bind(view),
      lockOf: view.lockOf.bind(view),
    };
    Object.assign(view, methods, { range: { ...view.range, depth: 1, lastToken: 2 ** 31 - 1 } });
    const own = (await node.partitions.allRows()).filter(
      ({ key }) => key[0] === RecordKind.globalIndex && !isForeign(key, view.range),
    );
    expect(await node.search(node.near(), { TopK: 60 })).toHaveLength(own.length);
  });

  it("make searches fail while a row is damaged, and serve them once it is repaired (E8)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(50);
    const { key, value } = (await node.partitions.allRows()).findLast(
      (row) => row.key[0] === RecordKind.globalIndex,
    )!;
    await node.partitions.rewrite(key, () => value.subarray(0, -1));
    await runJobs(node);
    await expect(node.search(node.near())).rejects.toThrow("cannot be decrypted");
    await node.partitions.rewrite(key, () => value);
    await node.expectExact(node.near());
  });

  it("rule out most rows, also far from the origin and beside a few huge vectors (V3)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(500, (i) => node.near(i % 10 === 0 ? 1e30 : 1_000));
    expect(await rowsRead(node, node.near(1_000))).toBeLessThan(30);
  });

  it("get a new center if the first rows are unlike the others (V3)", async () => {
    // Without encryption, rows are in the order of their items' keys.
    const node = await VectorNode.with(BY_TENANT, { encryptAtRest: false });
    await node.fill(
      400,
      (i) => node.near(i < 30 ? 0 : 1_000),
      () => ({ tenant: { S: "t" } }),
    );
    expect(await rowsRead(node, node.near(1_000), inTenant("t"))).toBeGreaterThan(300);
    await runJobs(node);
    expect(await rowsRead(node, node.near(1_000), inTenant("t"))).toBeLessThan(40);
    expect(node.vectors.counters.loads).toBe(2);
  });

  it("get a new center after the vectors have moved far away, but not after ordinary updates (V3)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    for (const center of [0, 0, 1_000]) {
      await node.fill(300, () => node.near(center));
      await runJobs(node);
    }
    expect(await rowsRead(node, node.near(1_000))).toBeLessThan(30);
    expect(node.vectors.counters.loads).toBe(2);
  });
});

describe("a long scan", () => {
  async function slowNode(): Promise<VectorNode> {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(600, undefined, () => wide());
    await node.search(node.near());
    node.slowDown();
    return node;
  }

  it("takes turns with other searches, and stops at its deadline (V9)", async () => {
    const node = await slowNode();
    // With only two searches, mixing up their query vectors can still give the right results by chance.
    await Promise.all(Array.from({ length: 10 }, () => node.expectExact(node.near())));
    await expect(node.search(node.near(), {}, { deadlineMs: node.clock.nowMs + 30 })).rejects.toThrow(
      "ran out of time",
    );
  });

  it("starts again if its group is dropped during a pause", async () => {
    const node = await slowNode();
    const search = node.expectExact(node.near());
    await setImmediate();
    node.vectors.drop(node.vectors.groups()[0]!);
    await search;
    expect(node.vectors.counters.loads).toBe(2);
  });

  it("misses no entry that is moved to another page during a pause (V4)", async () => {
    const node = await slowNode();
    const nextTurn = vi.spyOn(TimeSlice.prototype, "nextTurn");
    onTestFinished(() => nextTurn.mockRestore());
    nextTurn.mockImplementationOnce(async () => {
      node.clock.monotonicMs = () => node.clock.nowMs;
      for (let i = 0; i < 600; i += 2) await node.remove(`k${i}`);
      await node.feed();
      await node.search(node.near());
    });
    await node.expectExact(node.near());
    expect(node.items.size).toBe(300);
  });
});

describe("the memory for vectors", () => {
  it("is never exceeded, and a group that does not fit is searched from its rows (V10)", async () => {
    const vectorMemoryBytes = 10 * PAGE_BYTES;
    const node = await VectorNode.with(INDEX, { partitionCount: 4, vectorMemoryBytes });
    await node.fill(500, undefined, () => wide());
    for (let i = 0; i < 3; i++) await node.expectExact(node.near());
    expect(node.vectors.usedBytes).toBeGreaterThan(0);
    expect(node.vectors.usedBytes).toBeLessThan(vectorMemoryBytes);
    expect(node.vectors.counters.loads).toBe(4);
    expect(node.vectors.isTooSmall).toBe(true);
  });

  it("goes to another HASH value only when one has been idle for a minute (V10)", async () => {
    const node = await VectorNode.with(BY_TENANT, { vectorMemoryBytes: 3.5 * PAGE_BYTES });
    await node.fill(40, undefined, (i) => ({ tenant: { S: `t${i % 2}` } }));
    const scansAfter = async (tenant: string): Promise<number> => {
      await node.expectExact(node.near(), inTenant(tenant), (item) => item["tenant"]!.S === tenant);
      return node.vectors.counters.rowScans;
    };
    expect([await scansAfter("t0"), await scansAfter("t1"), await scansAfter("t0")]).toEqual([0, 1, 1]);
    node.clock.advance(60_000);
    expect([await scansAfter("t1"), await scansAfter("t0")]).toEqual([1, 2]);
  });

  it("is not kept for small HASH values, and they cannot push out one that is in use", async () => {
    const node = await VectorNode.with(BY_TENANT, { vectorMemoryBytes: 100 * PAGE_BYTES });
    await node.fill(150, undefined, (i) => ({ tenant: { S: `t${i}` } }));
    for (let i = 0; i < 150; i++) await node.search(node.near(), inTenant(`t${i}`));
    const { rowScans } = node.vectors.counters;
    await node.fill(1, undefined, () => ({ tenant: { S: "t0" } }));
    await node.search(node.near(), inTenant("t0"));
    expect(node.vectors.counters.rowScans).toBe(rowScans);
    expect(await node.search(node.near(), inTenant("nobody"))).toEqual([]);
    await runJobs(node);
    expect(node.vectors.usedBytes).toBe(0);
  });

  it("is filled with an index without HASH before the first search (V11)", async () => {
    const node = await VectorNode.with(INDEX);
    await node.fill(100);
    await runJobs(node);
    const scan = vi.spyOn(node.store, "scan");
    await node.expectExact(node.near());
    expect(scan).not.toHaveBeenCalled();
  });

  it("is filled again after a transfer has dropped a group (V11)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await runJobs(node);
    node.vectors.drop(node.vectors.groups()[0]!);
    await runFor(node.clock, 1_000);
    expect(node.vectors.groups().map(({ isLoading }) => isLoading)).toEqual([false]);
  });

  it("is filled with a waiting index once there is room again (V11)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    const hasSpareMemory = vi.spyOn(node.vectors, "hasSpareMemory", "get").mockReturnValue(false);
    await runJobs(node);
    expect(node.vectors.groups()).toHaveLength(0);
    hasSpareMemory.mockRestore();
    await runFor(node.clock, 1_000);
    expect(node.vectors.groups()).toHaveLength(1);
  });

  it("is given back when an idle index is deleted", async () => {
    const node = await VectorNode.with(INDEX);
    await runJobs(node);
    await node.run("DeleteTable", { TableName });
    await runFor(node.clock, 1_000);
    expect(node.vectors.usedBytes).toBe(0);
  });

  it("is not waited for by a search that another replica could serve (V11)", async () => {
    const node = await VectorNode.with(INDEX, ONE);
    await node.fill(100);
    duringNext(node, "scan", () => new Promise<void>((resolve) => node.clock.after(1_000, resolve)));
    await expect(runThrough(node.clock, node.search(node.near()))).rejects.toThrow(
      "this replica is still loading",
    );
    await runFor(node.clock, 2_000);
    expect(node.vectors.groups()[0]!.isLoading).toBe(false);
  });
});

it("updates a loaded group while another group is still loading", async () => {
  const node = await VectorNode.with(INDEX, ONE);
  await runJobs(node);
  const [loaded] = node.vectors.groups();
  let finishLoad = (): void => undefined;
  duringNext(node, "scan", () => new Promise<void>((resolve) => (finishLoad = resolve)));
  await node.run("CreateTable", vectorTable("Other", [INDEX]));
  await runFor(node.clock, 1_000);
  await node.fill(3);
  await runFor(node.clock, 1_000);
  const [loading, count] = [node.vectors.groups().map(({ isLoading }) => isLoading), loaded!.codes?.count];
  finishLoad();
  expect([loading, count]).toEqual([[false, true], 3]);
});
