import { expect, test } from "vitest";
import { DataSet } from "../../bench/soak/data-set.js";
import { failuresOf, worstOf } from "../../bench/soak/samples.js";

test("the soak test lets a strongly consistent read miss a write only if the read began before the write was acknowledged", () => {
  const data = new DataSet(1_000, [100]);
  const old = data.itemOf(0);
  expect(data.beginWrite(0)).toBe("update");
  expect(data.beginWrite(0)).toBeUndefined();
  const overlapping = data.beginRead(0, true);
  data.acknowledge(0);
  overlapping(old);
  overlapping(data.itemOf(0));
  data.beginRead(0, false)(old);
  expect(() => data.beginRead(0, true)(old)).toThrow("at revision 0");
});

test("the soak test detects a read that misses an item, or returns a corrupt, never written or deleted one", () => {
  const data = new DataSet(1_000, [100]);
  const item = data.itemOf(6);
  const check = data.beginRead(6, false);
  expect(() => check(undefined)).toThrow("missing");
  expect(() => check({ ...item, text: data.itemOf(6, 4)["text"]! })).toThrow("differs");
  expect(() => check(data.itemOf(6, 8))).toThrow("at revision 8");
  expect(data.beginWrite(6)).toBe("delete");
  data.acknowledge(6);
  data.beginRead(6, true)(undefined);
  expect(() => data.beginRead(6, true)(item)).toThrow("at revision 6");
  expect(data.beginWrite(6)).toBe("put");
  data.acknowledge(6);
  expect(() => data.beginRead(6, true)(undefined)).toThrow("missing");
});

test("the soak test fails on a single reading over the memory limit, a single long pause or a single wrong response", () => {
  const good = { ...worstOf([]), peakBytes: 100 };
  const failures = (change: object, errors = 0) =>
    failuresOf(worstOf([good, { ...good, ...change }, good]), 100, errors).join();
  expect(failures({})).toBe("");
  expect(failures({ peakBytes: 101 })).toContain("memory");
  expect(failures({ longPauses: 1 })).toContain("pauses");
  expect(failures({}, 1)).toContain("wrong responses");
});
