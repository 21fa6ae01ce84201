/** Checks only that every patch still applies. `npm run test:long mutants` runs the mutants. */
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { NEXT_RELEASE_PATCHES } from "../end-to-end/upgrade/next-release.js";
import { ALL_MUTANTS as all, KNOWN_SEEDS, KNOWN_TESTS } from "./all-mutants.js";
import { patched } from "./mutant.js";
import { patchedSources, readSources } from "./mutant-runner.js";

const sources = await readSources(process.cwd());

describe("the patches that inject bugs for mutation testing", () => {
  test.each(all)("apply to the current source: $name", (mutant) => {
    expect(patchedSources(sources, mutant).size).toBeGreaterThan(0);
  });

  test("include every bug named in the lists of simulator seeds and test files that are known to catch a bug", () => {
    expect(all.map(({ name }) => name)).toEqual(
      expect.arrayContaining(Object.keys({ ...KNOWN_SEEDS, ...KNOWN_TESTS })),
    );
    expect(Object.values(KNOWN_TESTS).filter((file) => !existsSync(file))).toEqual([]);
  });

  test("are rejected unless the text to replace occurs exactly once in the source file", () => {
    const patch = { file: "a.ts", from: "x", to: "y" };
    expect(patched("a x b", patch)).toBe("a y b");
    expect(() => patched("x x", patch)).toThrow(/holds 2 times/);
    expect(() => patched("", patch)).toThrow(/holds 0 times/);
  });
});

test("the patches that build the next release for the upgrade test apply to the current source", () => {
  for (const patch of NEXT_RELEASE_PATCHES)
    expect(patched(readFileSync(patch.file, "utf8"), patch)).toContain(patch.to);
});
