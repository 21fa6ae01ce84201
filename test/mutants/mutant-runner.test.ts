/** Tests that the harness behind `npm run test:long mutants` can catch a mutant. */
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { ALL_MUTANTS as all } from "./all-mutants.js";
import { patched } from "./mutant.js";
import { compile, MutantRunner, patchedSources, readSources, transpile } from "./mutant-runner.js";

/** Returns the modules that V8 cannot parse. It parses a module without running it only if Node.js has a flag. */
function syntaxErrorsIn(modules: readonly (readonly [name: string, code: string])[]): string {
  const script = `
    for (const [name, code] of JSON.parse(fs.readFileSync(0, "utf8"))) {
      try {
        new vm.SourceTextModule(code);
      } catch (error) {
        console.log(name, error.message);
      }
    }`;
  return execFileSync(process.execPath, ["--experimental-vm-modules", "--no-warnings", "--eval", script], {
    input: JSON.stringify(modules),
    encoding: "utf8",
  });
}

describe("bugs injected by mutation testing", () => {
  let runner: MutantRunner;

  beforeAll(async () => {
    runner = await MutantRunner.open(process.cwd());
  });
  afterAll(() => runner.close());

  test.each([
    { name: "one replica is a quorum for commits", by: /I12|I3|I1|I5/ },
    { name: "promises are not synced", by: /^R1$/ },
  ])("are caught by the simulator: $name", async ({ name, by }) => {
    const mutant = all.find((one) => one.name === name)!;
    const verdict = await runner.judge(mutant, { from: 1, seeds: 20 });
    expect(verdict.kind === "caught" && verdict.failure.invariant).toMatch(by);
  });

  test("are caught by a named test file only if one of its tests fails", async () => {
    const mutant = all.find(({ name }) => name === "a node that stops uses its old catalog")!;
    const range = { from: 1, seeds: 1 };
    const title: unknown = expect.stringContaining("stop");
    expect(await runner.judge(mutant, range)).toEqual({ kind: "caughtByTest", title });
    // A mutant that passes its test goes on to its simulation, so this one gets the shortest.
    const harmless = { ...mutant, patches: [], foundBy: "bootstrap" } as const;
    expect(await runner.judge(harmless, range)).toEqual({ kind: "survived" });
  });

  test("leave the code free of syntax errors, such as a name that is declared twice", async () => {
    const sources = await readSources(process.cwd());
    const modules = all.flatMap((mutant) =>
      Array.from(
        patchedSources(sources, mutant),
        ([path, source]) => [mutant.name, transpile(path, source)] as const,
      ),
    );
    expect(syntaxErrorsIn(modules)).toBe("");
    expect(syntaxErrorsIn([["twice", "export const a = 1; const a = 2;"]])).toMatch(/^twice .*declared/);
  });

  test("do not count as caught by a simulation run that also fails without the mutation", async () => {
    const harmless = { name: "nothing is changed", rule: "none", patches: [] };
    const file = "test/simulator/seeds/seed-run.ts";
    const from = "return { seed, report:";
    const to = `if (simulation === "bootstrap" && seed === 32) throw new Error("a rare bug"); ${from}`;
    const source = await readFile(file, "utf8");
    await compile(runner.original, file, patched(source, { file, from, to }));
    onTestFinished(() => compile(runner.original, file, source));

    const judge = (seeds: number) => runner.judge({ ...harmless, foundBy: "bootstrap" }, { from: 31, seeds });
    expect(await judge(1)).toEqual({ kind: "survived" });
    expect(await judge(2)).toMatchObject({ kind: "productFails", seed: 32 });
  });
});
