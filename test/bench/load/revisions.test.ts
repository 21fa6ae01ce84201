import { expect, test } from "vitest";
import { Revisions } from "../../../bench/load/revisions.js";

test("a sample expects an item's last acknowledged revision", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.acknowledge(4);
  const last = revisions.begin(4);
  revisions.acknowledge(4);
  expect(revisions.sample(10)).toEqual([{ item: 4, revision: last }]);
});

test("a sample leaves out an item whose last write got no response", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.acknowledge(4);
  revisions.begin(4);
  expect(revisions.sample(10)).toEqual([]);
});

test("a sample leaves out an item whose last two writes overlapped", () => {
  const revisions = new Revisions();
  revisions.begin(4);
  revisions.begin(4);
  revisions.acknowledge(4);
  revisions.acknowledge(4);
  expect(revisions.sample(10)).toEqual([]);
});

test("a sample is spread over all items that were written", () => {
  const revisions = new Revisions();
  for (let item = 0; item < 100; item++) {
    revisions.begin(item);
    revisions.acknowledge(item);
  }
  expect(revisions.sample(4).map(({ item }) => item)).toEqual([0, 25, 50, 75]);
});
