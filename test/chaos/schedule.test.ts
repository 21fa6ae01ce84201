import { expect, test } from "vitest";
import { NEMESES } from "./nemeses/all.js";
import { planFaults, type PlannedFault } from "./schedule.js";

const names = NEMESES.map(({ name }) => name);

function firstFaults(seed: number, count: number): PlannedFault[] {
  const faults = planFaults(seed, names);
  return Array.from({ length: count }, () => faults.next().value);
}

test("the chaos test schedules the same faults for the same random seed, and different ones for another seed", () => {
  expect(firstFaults(7, 40)).toEqual(firstFaults(7, 40));
  expect(firstFaults(7, 40)).not.toEqual(firstFaults(8, 40));
});

test("the chaos test injects every kind of fault once before it repeats any", () => {
  const order = firstFaults(7, names.length).map(({ nemesis }) => nemesis);
  expect(order.toSorted()).toEqual(names.toSorted());
});
