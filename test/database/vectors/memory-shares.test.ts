/** Principals share the memory for vectors (V10). Each table here is one group. */
import { expect, it } from "vitest";
import { tableIdOfItemKey } from "../../../database/records/record-key.js";
import { PAGE_BYTES } from "../../../database/vectors/code-memory.js";
import { SingleNode } from "../../support/single-node.js";
import { fillGroup, searchesInMemory } from "../../support/vector-tenants.js";
import { Scheduler } from "../../../core/scheduler.js";
import type { GroupSource } from "../../../database/vectors/group-rows.js";

/** Nine groups of one page fit, beside their overhead and the query's page. */
const PAGES = 11;

class SharedNode extends SingleNode {
  constructor() {
    super({ partitionCount: 1, vectorMemoryBytes: PAGES * PAGE_BYTES });
  }

  /** Searches the principal's first `count` groups of one page, and resolves to the number that were in memory. */
  async searchAll(principal: string, count: number): Promise<number> {
    let inMemory = 0;
    for (let i = 0; i < count; i++) {
      await fillGroup(this, `${principal}${i}`, 1);
      if (await searchesInMemory(this, principal, `${principal}${i}`)) inMemory++;
    }
    return inMemory;
  }

  /** Returns the names of the tables in memory that count against the principal. */
  heldBy(principal: string): string[] {
    const prefixes = this.vectors
      .groups()
      .flatMap((group) => (group.principal === principal ? group.prefix : []));
    return prefixes.map((prefix) => this.tables.byId(tableIdOfItemKey(prefix))!.name).sort();
  }
}

it("one principal may use all memory, and gives up its oldest groups to one that holds less", async () => {
  const node = new SharedNode();
  expect(await node.searchAll("mallory", 12)).toBe(9);
  await node.searchAll("mallory", 7);
  expect(await node.searchAll("alice", 2)).toBe(2);
  expect(node.heldBy("mallory")).toEqual([0, 1, 2, 3, 4, 5, 6].map((i) => `mallory${i}`));
});

it("a principal that wants little gets it all, the others split the rest, and that lasts", async () => {
  const node = new SharedNode();
  const round = async (): Promise<number[]> => {
    node.clock.advance(40_000);
    return [
      await node.searchAll("mallory", 9),
      await node.searchAll("eve", 9),
      await node.searchAll("alice", 1),
    ];
  };
  await round();
  for (let i = 0; i < 4; i++) expect(await round()).toEqual([4, 4, 1]);
});

it("a group that has grown counts with its new size, and is evicted even if it is its principal's only one", async () => {
  const node = new SharedNode();
  expect(await node.searchAll("alice", 2)).toBe(2);
  expect(await node.searchAll("mallory", 1)).toBe(1);
  await fillGroup(node, "mallory0", 7);
  expect(await node.searchAll("mallory", 1)).toBe(1);
  expect(await node.searchAll("bob", 2)).toBe(2);
  expect([node.heldBy("alice").length, node.heldBy("mallory").length]).toEqual([2, 0]);
});

it("a large group is not evicted for a principal that already has a fair part of the memory", async () => {
  const node = new SharedNode();
  await fillGroup(node, "alice0", 6);
  expect(await searchesInMemory(node, "alice", "alice0")).toBe(true);
  expect(await node.searchAll("mallory", 9)).toBe(3);
  expect(node.heldBy("alice")).toEqual(["alice0"]);
});

it("groups count only against the principal that searched them last", async () => {
  const node = new SharedNode();
  await node.searchAll("alice", 9);
  for (let i = 2; i < 9; i++) await searchesInMemory(node, "mallory", `alice${i}`);
  expect(await node.searchAll("bob", 2)).toBe(2);
  expect([node.heldBy("alice").length, node.heldBy("mallory").length]).toEqual([2, 5]);
});

it("a principal whose batches of rows do not end leaves some for another", async () => {
  const node = new SingleNode({ partitionCount: 1 });
  const scheduler = new Scheduler(node.clock);
  const read = (principal: string, getMany: () => Promise<[]>): Promise<unknown> => {
    const source = { view: { getMany }, slice: scheduler.sliceOf(principal) } as unknown as GroupSource;
    return node.vectors.rows.get(source, [], () => undefined);
  };
  for (let i = 0; i < 100; i++) void read("mallory", () => new Promise(() => undefined));
  expect(await read("alice", () => Promise.resolve([]))).toEqual([]);
});
