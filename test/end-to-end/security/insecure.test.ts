import { expect, it } from "vitest";
import { useNodes } from "../support/use-nodes.js";

const nodes = useNodes({ count: 1, environment: { COVEY_INSECURE: "true" } });

it("a node started with the insecure setting warns about it in its log and its metrics (D1)", async () => {
  expect(nodes().log(0)).toContain("insecure is set");
  expect(await (await fetch(`${nodes().admin[0]!}/metrics`)).text()).toMatch(/^covey_insecure 1$/m);
});
