import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";

it.each(["database/jobs/README.md", "docs/runbooks/CoveyJobFailing.md"])(
  "the documentation in %s lists exactly the background jobs that a node runs",
  (path) => {
    const firstCells = readFileSync(path, "utf8").match(/^\| `[^|]+/gm)!;
    const listed = firstCells.join("").match(/[\w-]+/g)!;
    const running = new SingleNode().database.jobs.stats().map(({ name }) => name);
    expect(listed.toSorted()).toEqual(running.toSorted());
  },
);
