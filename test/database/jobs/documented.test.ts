import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";

it("the runbook lists exactly the background jobs that a node runs", () => {
  const firstCells = readFileSync("docs/runbooks/CoveyJobFailing.md", "utf8").match(/^\| `[^|]+/gm)!;
  const listed = firstCells.join("").match(/[\w-]+/g)!;
  const running = new SingleNode().database.jobs.stats().map(({ name }) => name);
  expect(listed.toSorted()).toEqual(running.toSorted());
});
