/** Runs the seeds and the past findings of every target, without the fuzzer. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { findingsFolder, findingsOf } from "./findings.js";
import { accepts } from "./target.js";
import { TARGETS } from "./targets.js";

describe.each(Object.entries(TARGETS))("the fuzz target %s", (name, target) => {
  it("has at least one valid input in its seed corpus", async () => {
    let accepted = 0;
    for (const seed of await target.seeds()) if (await accepts(target, seed)) accepted++;
    expect(accepted).toBeGreaterThan(0);
  });

  for (const file of findingsOf(name))
    it(`does not crash on the saved fuzzer input ${file}`, async () => {
      await accepts(target, readFileSync(join(findingsFolder(name), file)));
    });
});

it("every folder of saved fuzzer inputs is named after an existing fuzz target", () => {
  expect(Object.keys(TARGETS)).toEqual(expect.arrayContaining(findingsOf("")));
});
