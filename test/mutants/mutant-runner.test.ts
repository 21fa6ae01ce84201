/** Tests that the harness behind `npm run sim:mutants` can catch a mutant. */
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { ALL_MUTANTS as all } from "./all-mutants.js";
import { patched } from "./mutant.js";
import { compile, MutantRunner } from "./mutant-runner.js";

describe("mutants", () => {
  let workshop: MutantRunner;

  beforeAll(async () => {
    workshop = await MutantRunner.open(process.cwd());
  });
  afterAll(() => workshop.close());

  test.each([
    { name: "one replica is a quorum for commits", from: 1, within: 20, by: /I12|I3|I1|I5/ },
    // Catching this mutant requires a power cut between a promise and the next sync, while the leader is unaware of the
    // promise. That is rare, and adding faults changes which seeds trigger it. To find a new seed, run `npm run
    // sim:mutants -- --only "promises are not synced"`.
    { name: "promises are not synced", from: 411, within: 20, by: /I12|I1|assertion/ },
  ])("are caught within $within seeds: $name", async ({ name, from, within, by }) => {
    const mutant = all.find((one) => one.name === name)!;
    const verdict = await workshop.judge(mutant, { from, seeds: within });
    expect(verdict.kind === "caught" && verdict.failure.invariant).toMatch(by);
  });

  test("are not caught by a seed that the product fails too", async () => {
    const harmless = { name: "nothing is changed", rule: "none", patches: [] };
    const file = "test/simulator/seeds/seed-run.ts";
    const from = "switch (simulation) {";
    const to = `if (simulation === "bootstrap" && seed === 32) throw new Error("a rare bug"); ${from}`;
    const source = await readFile(file, "utf8");
    await compile(workshop.original, file, patched(source, { file, from, to }));
    onTestFinished(() => compile(workshop.original, file, source));

    const judge = (seeds: number) =>
      workshop.judge({ ...harmless, foundBy: "bootstrap" }, { from: 31, seeds });
    expect(await judge(1)).toEqual({ kind: "survived" });
    expect(await judge(2)).toMatchObject({ kind: "productFails", seed: 32 });
  });
});
