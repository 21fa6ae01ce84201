import { expect, test } from "vitest";
import { keyChooser, type Distribution } from "../../../bench/load/keys.js";

const KEYS = 100;
const DRAWS = 100_000;

/** Counts how often each key is chosen as the random numbers sweep evenly from 0 to 1. */
function counts(distribution: Distribution): number[] {
  let draw = 0;
  const choose = keyChooser(distribution, KEYS, { next: () => (draw + 0.5) / DRAWS });
  const found = new Array<number>(KEYS).fill(0);
  for (; draw < DRAWS; draw++) found[choose()]!++;
  return found;
}

test("with the zipfian distribution, the load generator picks every key, even the rarest, as often as Zipf's law predicts", () => {
  const byRank = counts("zipfian").sort((a, b) => b - a);
  expect(byRank).toHaveLength(KEYS);
  byRank.forEach((count, rank) => expect(Math.abs(count - byRank[0]! / (rank + 1) ** 0.99)).toBeLessThan(2));
});

test("the two most popular keys of the zipfian distribution are not close together in key order", () => {
  const found = counts("zipfian");
  const [first, second] = found.toSorted((a, b) => b - a).map((count) => found.indexOf(count));
  expect(Math.abs(first! - second!)).toBeGreaterThan(10);
});

test("with the uniform distribution, the load generator picks all keys equally often", () => {
  expect(new Set(counts("uniform"))).toEqual(new Set([DRAWS / KEYS]));
});
