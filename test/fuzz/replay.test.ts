/** Runs the seeds and the past findings of every target, without the fuzzer. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { findingsFolder, findingsOf } from "./findings.js";
import { accepts } from "./target.js";
import { TARGETS } from "./targets.js";

describe.each(Object.entries(TARGETS))("the fuzz target %s", (name, target) => {
  it("has seeds that its parser accepts", async () => {
    let accepted = 0;
    for (const seed of await target.seeds()) if (await accepts(target, seed)) accepted++;
    expect(accepted).toBeGreaterThan(0);
  });

  for (const file of findingsOf(name))
    it(`accepts or properly refuses ${file}`, async () => {
      await accepts(target, readFileSync(join(findingsFolder(name), file)));
    });
});

it("every saved fuzz finding belongs to a target", () => {
  expect(Object.keys(TARGETS)).toEqual(expect.arrayContaining(findingsOf("")));
});
