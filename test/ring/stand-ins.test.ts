import { describe, expect, it } from "vitest";
import type { Configuration } from "../../ring/configuration.js";
import { RingOrder, standInsOf } from "../../ring/stand-ins.js";
import { topologyOf } from "./topologies.js";

const RING = ["a", "b", "c", "d", "e", "f"];
const STABLE: Configuration = { epoch: 1, voters: [["b", "a", "c"]], learners: [] };

function standIns(configuration: Configuration, ...away: string[]): string {
  const found = standInsOf(configuration, RING, {
    isAway: (nodeId) => away.includes(nodeId),
    machineOf: (nodeId) => nodeId,
  });
  return [...found].map(([target, standIn]) => `${standIn} for ${target}`).join(", ");
}

describe("the node chosen to keep hints for a replica that is down", () => {
  it("is the next node on the ring that is not a replica", () => {
    expect(standIns(STABLE, "a")).toBe("d for a");
    expect(standIns(STABLE, "c")).toBe("d for c");
  });

  it("is never a node that is down itself, and covers only one replica", () => {
    expect(standIns(STABLE, "a", "d")).toBe("e for a");
    expect(standIns(STABLE, "a", "b")).toBe("d for b, e for a");
  });

  it("does not exist if no replica is down, or if no other node is available", () => {
    expect(standIns(STABLE)).toBe("");
    expect(standIns(STABLE, "a", "d", "e", "f")).toBe("");
    expect(standIns(STABLE, "a", "b", "d", "e")).toBe("f for b");
  });

  it("is not on the same machine as a replica or another node that keeps hints (S17)", () => {
    const ring = ["a", "a2", "b", "b2", "c", "c2", "d", "d2", "e"];
    const found = standInsOf(STABLE, ring, {
      isAway: (nodeId) => nodeId === "a" || nodeId === "b",
      machineOf: (nodeId) => nodeId[0],
    });
    expect(Object.fromEntries(found)).toEqual({ b: "d", a: "e" });
  });

  it("is never a learner, nor a replica in either set of a joint configuration", () => {
    expect(standIns({ ...STABLE, learners: ["d"] }, "a")).toBe("e for a");
    expect(
      standIns(
        {
          epoch: 2,
          voters: [
            ["a", "b", "c"],
            ["b", "c", "e"],
          ],
          learners: [],
        },
        "e",
      ),
    ).toBe("d for e");
  });
});

describe("a partition's preference list on the hash ring", () => {
  it("contains every node once, and starts at different nodes for different partitions", () => {
    const topology = topologyOf(RING, { partitionCount: 16 });
    const order = new RingOrder(topology);
    const orders = Array.from({ length: 16 }, (_, partition) => [...order.of(partition)]);
    for (const each of orders) expect(each.toSorted()).toEqual(RING);
    expect(new Set(orders.map((each) => each[0])).size).toBeGreaterThan(2);
  });

  it("is computed again only if the members or the number of partitions change", () => {
    const order = new RingOrder(topologyOf(RING, { partitionCount: 16 }));
    expect(order.after(topologyOf(RING, { partitionCount: 16 }))).toBe(order);
    expect(order.after(topologyOf(RING, { partitionCount: 32 }))).not.toBe(order);
    expect(order.after(topologyOf(RING.slice(1), { partitionCount: 16 }))).not.toBe(order);
  });
});
