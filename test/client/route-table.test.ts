import { describe, expect, it } from "vitest";
import { RouteTable, type Topology } from "../../client/route-table.js";

const NONE: ReadonlySet<string> = new Set();
const idle = () => 0;

function topology(change: Partial<Topology> = {}, dead: readonly string[] = []): Topology {
  return {
    clusterId: "c1",
    epoch: 1,
    nodes: ["a", "b", "c", "d"].map((nodeId) => ({
      nodeId,
      address: `${nodeId}:7000`,
      alive: !dead.includes(nodeId),
    })),
    partitions: [
      { number: 0, replicas: ["a", "b", "c"], leader: "b" },
      { number: 1, replicas: ["b", "c", "d"], leader: undefined },
    ],
    ...change,
  };
}

function tableOf(first: Topology): RouteTable {
  const table = new RouteTable();
  table.update(first);
  return table;
}

const leader = (partition: number) => ({ partition, purpose: "leader" }) as const;
const replica = (partition: number) => ({ partition, purpose: "replica" }) as const;
const anyNode = { purpose: "replica" } as const;

describe("the client's route table, which picks the node for each request", () => {
  it("chooses no node until it has a topology", () => {
    const table = new RouteTable();
    expect(table.epoch).toBe(0);
    expect(table.partitionOf(5)).toBeUndefined();
    expect(table.choose(anyNode, idle, NONE)).toBeUndefined();
  });

  it("splits the key hash space into equal ranges, one per partition", () => {
    const table = tableOf(topology());
    expect([0, 2 ** 31 - 1, 2 ** 31, 2 ** 32 - 1].map((token) => table.partitionOf(token))).toEqual([
      0, 0, 1, 1,
    ]);
  });

  it("finds the right partition and leader for a key hash while only some partitions have been split", () => {
    const partitions = [0, 2, 1, 1].map((number) => ({ number, replicas: ["d"], leader: "abc"[number] }));
    const table = tableOf(topology({ partitions }));
    expect(table.partitionCount).toBe(3);
    expect([0, 1, 2, 3].map((quarter) => table.partitionOf(quarter * 2 ** 30))).toEqual([0, 2, 1, 1]);
    table.learnLeader(1, "d");
    expect([0, 1, 2].map((number) => table.choose(leader(number), idle, NONE)!.nodeId)).toEqual([
      "a",
      "d",
      "c",
    ]);
  });

  it("chooses the leader, or the first replica if no leader is known", () => {
    const table = tableOf(topology());
    expect(table.choose(leader(0), idle, NONE)!.nodeId).toBe("b");
    expect(table.choose(leader(1), idle, NONE)!.nodeId).toBe("b");
  });

  it("never chooses a node whose address nobody knows yet, even when no other is left", () => {
    const nodes = topology().nodes.map((node) =>
      node.nodeId === "a" ? node : { ...node, address: "", alive: false },
    );
    const table = tableOf(topology({ nodes }));
    for (let i = 0; i < nodes.length; i++)
      expect(table.choose(leader(0), idle, new Set(["a"]))!.nodeId).toBe("a");
  });

  it("skips a leader that failed, is dead, or cannot be reached", () => {
    expect(tableOf(topology()).choose(leader(0), idle, new Set(["b"]))!.nodeId).toBe("a");
    expect(tableOf(topology({}, ["b"])).choose(leader(0), idle, NONE)!.nodeId).toBe("a");
    const load = (nodeId: string) => (nodeId === "b" ? undefined : 0);
    expect(tableOf(topology()).choose(leader(0), load, NONE)!.nodeId).toBe("a");
  });

  it("falls back to another node when none of the partition's replicas is usable", () => {
    const table = tableOf(topology({}, ["a", "b", "c"]));
    expect(table.choose(leader(0), idle, NONE)!.nodeId).toBe("d");
  });

  it("rotates through the nodes when all are reported dead", () => {
    const table = tableOf(topology({}, ["a", "b", "c", "d"]));
    const chosen = Array.from({ length: 4 }, () => table.choose(anyNode, idle, NONE)!.nodeId);
    expect(new Set(chosen).size).toBe(4);
    expect(table.choose(anyNode, idle, new Set(["a", "b", "c"]))!.nodeId).toBe("d");
    expect(table.choose(anyNode, idle, new Set(["a", "b", "c", "d"]))).toBeDefined();
  });

  it("rotates among replicas that are equally busy, and prefers the least busy", () => {
    const table = tableOf(topology());
    const chosen = Array.from({ length: 6 }, () => table.choose(replica(0), idle, NONE)!.nodeId);
    expect(chosen.sort()).toEqual(["a", "a", "b", "b", "c", "c"]);
    const load = (nodeId: string) => (nodeId === "c" ? 1 : 2);
    expect(table.choose(replica(0), load, NONE)!.nodeId).toBe("c");
  });

  it("learns new leaders, but ignores unknown nodes and partitions", () => {
    const table = tableOf(topology());
    table.learnLeader(0, "c");
    expect(table.choose(leader(0), idle, NONE)!.nodeId).toBe("c");
    table.learnLeader(0, "nobody");
    table.learnLeader(99, "a");
    expect(table.choose(leader(0), idle, NONE)!.nodeId).toBe("c");
  });

  it("accepts a topology of the same or a newer epoch, but not an older one or another cluster's", () => {
    const table = tableOf(topology({ epoch: 5 }));
    table.update(topology({ epoch: 4, nodes: [] }));
    expect(table.nodes.length).toBe(4);
    table.update(topology({ epoch: 5 }, ["a"]));
    expect(table.nodes[0]!.alive).toBe(false);
    expect(() => table.update(topology({ epoch: 9, clusterId: "c2" }))).toThrow("c2");
    expect(table.epoch).toBe(5);
  });
});
