import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { PartitionMap, parentOf } from "../../core/partition-map.js";
import { forEachPartition, type Partitions, MovedError } from "../../replication/partitions.js";

const LAST_TOKEN = 2 ** 32 - 1;
const token = fc.integer({ min: 0, max: LAST_TOKEN });

describe("a partition map with equal hash ranges", () => {
  it("picks the partition by the highest bits of the key's hash, as stored data and older clients expect", () => {
    fc.assert(
      fc.property(token, fc.nat(10), (token, bits) => {
        const map = PartitionMap.of(2 ** bits);
        const partition = Number(BigInt(token) >> BigInt(32 - bits));
        const size = 2 ** (32 - bits);
        expect(map.of(token)).toBe(partition);
        expect(map.rangeOf(partition)).toEqual({
          firstToken: partition * size,
          lastToken: (partition + 1) * size - 1,
        });
      }),
    );
  });

  it("assigns a numeric id, such as a table id, to the same partition as release 0.1.0 does", () => {
    expect([0, 7, 8, 1_700_000_000_003].map((id) => PartitionMap.of(8).ownerOf(id))).toEqual([0, 7, 0, 3]);
  });
});

describe("a partition map after splits", () => {
  const counts = fc
    .nat(4)
    .chain((bits) => fc.tuple(fc.constant(2 ** bits), fc.integer({ min: 2 ** bits, max: 100 })));

  it("gives each new partition the upper half of its parent's hash range, and changes no other partition", () => {
    fc.assert(
      fc.property(counts, ([foundingCount, child]) => {
        const [before, after] = [
          PartitionMap.of(foundingCount, child),
          PartitionMap.of(foundingCount, child + 1),
        ];
        const parent = parentOf(foundingCount, child);
        const { firstToken, lastToken } = before.rangeOf(parent);
        const middle = (firstToken + lastToken + 1) / 2;
        expect(after.rangeOf(parent)).toEqual({ firstToken, lastToken: middle - 1 });
        expect(after.rangeOf(child)).toEqual({ firstToken: middle, lastToken });
        expect([after.depthOf(parent), after.depthOf(child)]).toEqual(
          Array(2).fill(before.depthOf(parent) + 1),
        );
        const others = before.all.filter((partition) => partition !== parent);
        expect(others.map((one) => after.rangeOf(one))).toEqual(others.map((one) => before.rangeOf(one)));
      }),
    );
  });

  it("reruns a per-partition task on both halves if the partition splits before the task is done", async () => {
    const router = { current: { map: PartitionMap.of(2) } as Partitions };
    const ranges = await forEachPartition(router, 1, async (partition, { map }) => {
      if (map.all.length > 2) return map.rangeOf(partition).firstToken / 2 ** 30;
      router.current = { map: PartitionMap.of(2, 3) } as Partitions;
      throw new MovedError(partition);
    });
    expect([...ranges].flat()).toEqual([0, 0, 2, 1, 1, 2]);
  });
});

describe("a partition map with unequal hash ranges and non-consecutive partition ids", () => {
  const map = new PartitionMap([
    { partition: 9, firstToken: 0 },
    { partition: 2, firstToken: 10 },
    { partition: 40, firstToken: 11 },
    { partition: 0, firstToken: LAST_TOKEN },
  ]);

  it("finds the right partition for the hashes on each side of every range boundary", () => {
    expect([0, 9, 10, 11, LAST_TOKEN - 1, LAST_TOKEN].map((token) => map.of(token))).toEqual([
      9, 9, 2, 40, 40, 0,
    ]);
    expect(map.rangeOf(2)).toEqual({ firstToken: 10, lastToken: 10 });
    expect(map.rangeOf(0)).toEqual({ firstToken: LAST_TOKEN, lastToken: LAST_TOKEN });
  });

  it("lists partitions in the order of their hash ranges", async () => {
    expect(map.covering({ firstToken: 9, lastToken: 11 })).toEqual([9, 2, 40]);
    expect(map.covering({ firstToken: 12, lastToken: 13 })).toEqual([40]);
    expect(map.all.map((partition) => map.after(partition))).toEqual([2, 40, 0, undefined]);
    const doubled = await forEachPartition(
      { current: { map } as Partitions },
      2,
      async (partition) => 2 * partition,
    );
    expect([...doubled].flat()).toEqual([9, 18, 2, 4, 40, 80, 0, 0]);
  });

  it("picks an existing partition to run the background jobs of each table", () => {
    expect([0, 1, 2, 3, 4].map((id) => map.ownerOf(id))).toEqual([9, 2, 40, 0, 9]);
    expect(map.has(1)).toBe(false);
    expect(() => map.rangeOf(1)).toThrow("there is no partition 1");
  });
});

it.each([
  ["no range", []],
  ["a gap before the first range", [[0, 1]]],
  [
    "an empty range",
    [
      [0, 0],
      [1, 0],
    ],
  ],
  [
    "a partition with two ranges",
    [
      [0, 0],
      [0, 5],
    ],
  ],
] as const)("an invalid map of hash ranges to partitions is rejected: %s", (_, ranges) => {
  expect(
    () => new PartitionMap(ranges.map(([partition, firstToken]) => ({ partition, firstToken }))),
  ).toThrow(RangeError);
});
