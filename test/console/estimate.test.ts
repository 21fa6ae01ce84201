import { expect, it } from "vitest";
import { estimate, LIST_PRICES } from "../../console/pages/cost/estimate.js";

const IDLE = {
  name: "idle",
  requests: 0,
  throttles: 0,
  readUnits: 0,
  writeUnits: 0,
  items: 2 ** 20,
  bytes: 924 * 2 ** 20,
};
const BUSY = { ...IDLE, name: "busy", readUnits: 1_000_000, writeUnits: 100_000 };

it("the monthly cost estimate extrapolates usage to 730 hours, and adds 100 bytes of storage per item", () => {
  const { tables, sum } = estimate({ windowMs: 1_800_000, tables: [IDLE, BUSY] }, LIST_PRICES);
  expect(tables.map(({ name }) => name)).toEqual(["busy", "idle"]);
  expect(sum).toEqual({ read: 1_460 * 0.125, write: 146 * 0.625, storage: 0.5, total: 274.25 });
});

it("the cost estimate covers only storage while there is no usage history", () => {
  expect(estimate({ windowMs: 0, tables: [BUSY] }, LIST_PRICES).sum.total).toBe(0.25);
});
