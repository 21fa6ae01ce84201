import { expect, test } from "vitest";
import { NEMESES } from "./nemeses/all.js";
import { planFaults, type PlannedFault } from "./schedule.js";

const names = NEMESES.map(({ name }) => name);

function firstFaults(seed: number, count: number): PlannedFault[] {
  const faults = planFaults(seed, names);
  return Array.from({ length: count }, () => faults.next().value);
}

test("the same seed gives the same faults, and another seed gives different ones", () => {
  expect(firstFaults(7, 40)).toEqual(firstFaults(7, 40));
  expect(firstFaults(7, 40)).not.toEqual(firstFaults(8, 40));
});

test("every kind of fault is injected once before any is repeated", () => {
  const order = firstFaults(7, names.length).map(({ nemesis }) => nemesis);
  expect(order.toSorted()).toEqual(names.toSorted());
});
