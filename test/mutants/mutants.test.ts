/** Checks only that every patch still applies. `npm run test:long mutants` runs the mutants. */
import { describe, expect, test } from "vitest";
import { ALL_MUTANTS as all, KNOWN_SEEDS } from "./all-mutants.js";
import { patched } from "./mutant.js";
import { patchedSources, readSources } from "./mutant-runner.js";

const sources = await readSources(process.cwd());

describe("mutants", () => {
  test.each(all)("apply to the current source: $name", (mutant) => {
    expect(patchedSources(sources, mutant).size).toBeGreaterThan(0);
  });

  test("exist for all known seeds", () => {
    expect(all.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(KNOWN_SEEDS)));
  });

  test("must match the source exactly once", () => {
    const patch = { file: "a.ts", from: "x", to: "y" };
    expect(patched("a x b", patch)).toBe("a y b");
    expect(() => patched("x x", patch)).toThrow(/holds 2 times/);
    expect(() => patched("", patch)).toThrow(/holds 0 times/);
  });
});
