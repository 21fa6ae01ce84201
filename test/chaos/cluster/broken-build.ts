/** Builds Covey with one rule broken, to check that a chaos run detects the resulting bug. */
import { readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { bundle } from "../../../deploy/package/bundle.js";
import { ALL_MUTANTS } from "../../mutants/all-mutants.js";
import { patched } from "../../mutants/mutant.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { REPOSITORY } from "../../support/local-nodes.js";

/** Bundles the program with the named mutant into the folder `covey` of a temporary directory. */
export async function buildMutant(name: string): Promise<TemporaryDirectory> {
  const mutant = ALL_MUTANTS.find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`there is no mutant "${name}" in test/mutants`);
  const sources = new Map<string, string>();
  for (const patch of mutant.patches) {
    const path = join(REPOSITORY, patch.file);
    sources.set(path, patched(sources.get(path) ?? (await readFile(path, "utf8")), patch));
  }
  const directory = new TemporaryDirectory("covey-broken-");
  await symlink(join(REPOSITORY, "node_modules"), join(directory.path, "node_modules"));
  await bundle({
    root: REPOSITORY,
    directory: join(directory.path, "covey"),
    plugins: [{ name: "mutant", load: (path) => sources.get(path) }],
  });
  return directory;
}
