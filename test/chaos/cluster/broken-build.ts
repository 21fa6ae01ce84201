/** Builds Covey with one rule broken, to check that a chaos run detects the resulting bug. */
import { ALL_MUTANTS } from "../../mutants/all-mutants.js";
import type { TemporaryDirectory } from "../../support/guard.js";
import { buildPatched } from "../../support/patched-build.js";

/** Bundles the program with the named mutant into the folder `covey` of a temporary directory. */
export async function buildMutant(name: string): Promise<TemporaryDirectory> {
  const mutant = ALL_MUTANTS.find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`there is no mutant "${name}" in test/mutants`);
  return buildPatched(mutant.patches);
}
