import { expect, test } from "vitest";
import { Revisions } from "../../../bench/load/revisions.js";

test("the benchmark's spot check of written items expects each item's last acknowledged version", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.acknowledge(4);
  const last = revisions.begin(4);
  revisions.acknowledge(4);
  expect(revisions.sample(10)).toEqual([{ item: 4, revision: last }]);
});

test("the benchmark's spot check of written items skips an item whose last write got no response", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.acknowledge(4);
  revisions.begin(4);
  expect(revisions.sample(10)).toEqual([]);
});

test("the benchmark's spot check of written items skips an item whose last two writes overlapped", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.begin(4);
  revisions.acknowledge(4);
  revisions.acknowledge(4);
  expect(revisions.sample(10)).toEqual([]);
});

test("the benchmark's spot check picks items evenly from all that were written", () => {
  const revisions = new Revisions();
  for (let item = 0; item < 100; item++) {
    revisions.begin(item);
    revisions.acknowledge(item);
  }
  expect(revisions.sample(4).map(({ item }) => item)).toEqual([0, 25, 50, 75]);
});
