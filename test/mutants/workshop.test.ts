/** That the machinery of `npm run sim:mutants` can catch a mutant. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ALL_MUTANTS as all } from "./all-mutants.js";
import { Workshop } from "./workshop.js";

describe("mutants", () => {
  let workshop: Workshop;

  beforeAll(async () => {
    workshop = await Workshop.open(process.cwd());
  });
  afterAll(() => workshop.close());

  test.each([
    { name: "one replica is a quorum for commits", within: 20, by: /I12|I3|I1|I5/ },
    // It takes a power cut between a promise and the next sync, while a proposer leads that knows nothing of it.
    { name: "promises are not synced", within: 200, by: /I12|I1|assertion/ },
  ])("are caught within $within seeds: $name", async ({ name, within, by }) => {
    const mutant = all.find((one) => one.name === name)!;
    const outcome = await workshop.firstFailure(await workshop.make(mutant), { from: 1, seeds: within });
    expect(outcome?.failure?.invariant).toMatch(by);
  });
});
