/** Builds Covey with one rule broken, to check that a chaos run detects the resulting bug. */
import { cp, readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { ALL_MUTANTS } from "../../mutants/all-mutants.js";
import { patched } from "../../mutants/mutant.js";
import { compile } from "../../mutants/mutant-runner.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { REPOSITORY } from "../../support/local-nodes.js";

/** Copies the build to a temporary directory, applies the named mutant, and resolves to that directory. */
export async function buildMutant(name: string): Promise<TemporaryDirectory> {
  const mutant = ALL_MUTANTS.find((one) => one.name === name);
  if (mutant === undefined) throw new Error(`there is no mutant "${name}" in test/mutants`);
  const sources = new Map<string, string>();
  for (const patch of mutant.patches) {
    const source = sources.get(patch.file) ?? (await readFile(join(REPOSITORY, patch.file), "utf8"));
    sources.set(patch.file, patched(source, patch));
  }
  const directory = new TemporaryDirectory("covey-broken-");
  const dist = join(directory.path, "dist");
  await cp(join(REPOSITORY, "dist"), dist, { recursive: true });
  await cp(join(REPOSITORY, "package.json"), join(directory.path, "package.json"));
  await symlink(join(REPOSITORY, "node_modules"), join(directory.path, "node_modules"));
  for (const [file, source] of sources) await compile(dist, file, source);
  return directory;
}
