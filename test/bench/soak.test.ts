import { expect, test } from "vitest";
import { DataSet } from "../../bench/soak/data-set.js";
import { failuresOf, worstOf } from "../../bench/soak/samples.js";

test("a strong read may miss a write only if it began before the acknowledgement", () => {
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

test("lost, damaged, unwritten and deleted items are noticed", () => {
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

test("one bad sample or one error fails the soak", () => {
  const good = { ...worstOf([]), peakBytes: 100 };
  const failures = (change: object, errors = 0) =>
    failuresOf(worstOf([good, { ...good, ...change }, good]), 100, errors).join();
  expect(failures({})).toBe("");
  expect(failures({ peakBytes: 101 })).toContain("memory");
  expect(failures({ longPauses: 1 })).toContain("pauses");
  expect(failures({}, 1)).toContain("wrong responses");
});
