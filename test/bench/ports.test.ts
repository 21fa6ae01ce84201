import { expect, it, vi } from "vitest";
import { NODES_MAX } from "../../bench/options.js";
import { planNodes, PORTS } from "../../cli/local-cluster/plan.js";
import { freePlacement } from "../support/free-placement.js";

// Mock the free-port check, because probing this many ports could steal one from a node that another test is starting.
vi.mock("../../cli/local-cluster/free-ports.js");

it("two benchmark clusters get different ports, even if neither is listening yet", async () => {
  vi.spyOn(Math, "random").mockReturnValueOnce(0.5).mockReturnValueOnce(0.5);
  const ports: number[] = [];
  for (let i = 0; i < 2; i++)
    for (const plan of planNodes(await freePlacement("unused", NODES_MAX), NODES_MAX))
      ports.push(...PORTS.map(({ key }) => plan[key]));
  expect(new Set(ports).size).toBe(ports.length);
});
