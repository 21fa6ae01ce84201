/** The planner converges and then keeps still, under steady, shifting and noisy load, with stale samples and slow moves. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { REST_SAMPLES } from "../../../cluster/changes/load-plan.js";
import { partitionsOf } from "../../../ring/topology.js";
import { IS_LONG } from "../../harness/mode.js";
import { misplacement } from "../../simulator/topology/final-placement.js";
import { LoadLoop, MINUTE, type LoopOptions } from "./load-loop.js";

const HOUR = 60 * MINUTE;
const SIZES = [
  { nodeCount: 3, partitionCount: 64 },
  { nodeCount: 12, partitionCount: 128 },
  { nodeCount: 100, partitionCount: 1_024 },
];
const CONDITIONS: Record<string, Partial<LoopOptions>> = {
  "exact samples": {},
  noise: { noise: 0.05 },
  "noise, stale samples and slow moves": { noise: 0.05, staleness: 4, handover: 8, copy: 3 * MINUTE },
};

/** Returns a cluster whose nodes all have about this CPU load. */
function loaded(options: LoopOptions, cpu: number): LoadLoop {
  const loop = new LoadLoop(options);
  loop.writes.fill((cpu * options.nodeCount) / options.partitionCount / 1.34);
  return loop;
}

/** Adds six hot keys to each of these nodes. */
function heat(loop: LoadLoop, nodeIds: readonly string[], cpu: number): void {
  for (const nodeId of nodeIds) for (const id of loop.ledBy(nodeId).slice(0, 6)) loop.writes[id]! += cpu;
}

describe.each(SIZES)("$nodeCount nodes", (size) => {
  const isShort = size.nodeCount === 100 && !IS_LONG;
  const some = (offset: number): string[] =>
    Array.from(
      { length: Math.ceil(size.nodeCount / 20) },
      (_, i) => `n${(20 * i + offset) % size.nodeCount}`,
    );

  test.each(isShort ? [0.05] : [0.02, 0.05, 0.2])(
    "that are busy and even make no move in an hour, with noise of %d",
    (noise) => {
      expect(loaded({ ...size, noise }, 0.65).run(HOUR)).toEqual([]);
    },
  );

  describe.each(Object.entries(CONDITIONS).slice(isShort ? -1 : 0))("with %s", (_, conditions) => {
    /** Noise can tip a node that was left just below the limit over it, at any later time. */
    function expectStill(loop: LoadLoop, samples: number): void {
      const relieved = new Set(loop.run(samples).map(({ from }) => from));
      expect(relieved.size).toBeLessThanOrEqual(conditions.noise === undefined ? 0 : 1 + size.nodeCount / 20);
    }

    test("spread steady hot keys, move no partition twice, and then keep still", () => {
      const loop = loaded({ ...size, ...conditions }, 0.45);
      heat(loop, some(0), 0.08);
      expect(loop.excess).toBeGreaterThan(0.35);
      loop.run(conditions.staleness === undefined ? MINUTE : 4 * MINUTE);
      expect(loop.excess).toBeLessThan(0.2);
      loop.run(5 * MINUTE);
      expectStill(loop, 2 * REST_SAMPLES);
      expect(new Set(loop.moves.map(({ partition }) => partition)).size).toBe(loop.moves.length);
    });

    test("follow hot keys that shift every ten minutes", () => {
      const loop = loaded({ ...size, ...conditions }, 0.45);
      const even = loop.writes[0]!;
      for (let round = 0; round < 3; round++) {
        loop.writes.fill(even);
        heat(loop, some(round), 0.08);
        loop.run(7 * MINUTE);
        expect(loop.excess).toBeLessThan(0.2);
        expectStill(loop, 3 * MINUTE);
      }
    });

    test("report one hot key, and never chase it", () => {
      const loop = loaded({ ...size, ...conditions }, 0.1);
      const [partition] = loop.ledBy("n1");
      loop.writes[partition!] = 0.8;
      loop.other.set("n2", 0.2);
      expect(loop.run(3 * REST_SAMPLES).filter((move) => move.partition === partition)).toEqual([]);
      expect(loop.hot).toMatchObject([{ partition, nodeId: "n1" }]);
    });
  });

  test("leave alone an uneven load that keeps no node busy, and bursts of ten seconds", () => {
    const loop = loaded(size, 0.05);
    heat(loop, ["n0"], 0.06);
    for (let i = 0; i < 10; i++) {
      loop.run(2);
      heat(loop, ["n1"], 0.1);
      loop.run(2);
      heat(loop, ["n1"], -0.1);
    }
    expect(loop.moves).toEqual([]);
  });
});

test("six hot keys on one of three nodes end up two on each, with four moves", () => {
  const loop = new LoadLoop({ nodeCount: 3, partitionCount: 64 });
  heat(loop, ["n0"], 0.16);
  expect(
    loop
      .run(HOUR)
      .map(({ at, to }) => `${at} ${to}`)
      .sort(),
  ).toEqual(["2 n1", "2 n1", "2 n2", "2 n2"]);
  expect(loop.excess).toBeCloseTo(0);
});

describe("replicas", () => {
  /** Twelve nodes on six machines in three zones. Hot reads, which no leader can take along, keep n0 busy. */
  function reading(more: Partial<LoopOptions> = {}): LoadLoop {
    const member = (i: number) => ({ machine: `m${i % 6}`, zone: `z${i % 3}` });
    const loop = new LoadLoop({ nodeCount: 12, partitionCount: 64, member, ...more });
    for (const id of partitionsOf(loop.topology, "n0").slice(0, 8)) loop.reads[id] = 0.11;
    return loop;
  }

  test.each(Object.entries(CONDITIONS))(
    "move when no leader can help, and keep their zones and machines, with %s",
    (_, more) => {
      const loop = reading(more);
      expect(loop.run(MINUTE - 1)).toEqual([]);
      loop.run(HOUR / 2);
      expect(loop.moves.every(({ kind }) => kind === "replica")).toBe(true);
      expect(Math.max(...loop.cpus)).toBeLessThan(0.55);
      expect(misplacement(loop.topology)).toBeUndefined();
      expect(loop.run(HOUR / 2)).toEqual([]);
    },
  );

  test("do not move to a disk that is filling up", () => {
    const loop = reading();
    loop.diskUsed = 0.78;
    expect(loop.run(HOUR)).toEqual([]);
  });

  test("stay on a node that is busy for another reason", () => {
    const loop = loaded({ nodeCount: 6, partitionCount: 16 }, 0.3);
    loop.other.set("n0", 0.6);
    expect(loop.run(HOUR).filter(({ kind }) => kind === "replica")).toEqual([]);
  });
});

test("any steady load comes to rest, with no node busier than the busiest was, and every node near its share of replicas", () => {
  const hotSpot = fc.record({
    partition: fc.nat(31),
    cpu: fc.integer({ min: 1, max: 40 }),
    isRead: fc.boolean(),
  });
  const cluster = fc.record({
    nodeCount: fc.integer({ min: 3, max: 12 }),
    zones: fc.integer({ min: 1, max: 4 }),
    staleness: fc.nat(4),
    handover: fc.integer({ min: 1, max: 8 }),
  });
  fc.assert(
    fc.property(
      cluster,
      fc.array(hotSpot, { minLength: 4, maxLength: 14, size: "max" }),
      ({ zones, ...options }, spots) => {
        const loop = new LoadLoop({
          ...options,
          partitionCount: 32,
          member: (i) => ({ zone: `z${i % zones}` }),
        });
        for (const { partition, cpu, isRead } of spots)
          (isRead ? loop.reads : loop.writes)[partition] = cpu / (isRead ? 300 : 100);
        const countsOf = () =>
          loop.topology.members.map(({ nodeId }) => partitionsOf(loop.topology, nodeId).length);
        const [busiest, counts] = [Math.max(...loop.cpus), countsOf()];
        loop.run(HOUR / 2);
        expect(loop.run(2 * REST_SAMPLES)).toEqual([]);
        expect(Math.max(...loop.cpus)).toBeLessThanOrEqual(busiest + 1e-9);
        expect(misplacement(loop.topology)).toBeUndefined();
        for (const [i, count] of countsOf().entries())
          expect(Math.abs(count - counts[i]!)).toBeLessThanOrEqual(counts[i]! / 4 + 2);
      },
    ),
    { numRuns: 60 },
  );
});
