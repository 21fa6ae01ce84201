/** `npm run sim transfers` runs more seeds. */
import { expect, test } from "vitest";
import { runTestSeeds } from "../seeds/test-seeds.js";
import { runTransfersChaos } from "./transfers-chaos.js";

test("snapshot transfers produce exact copies despite disk stalls, crashes and late messages", async () => {
  const faults = ["syncStall", "snapshotStall", "sourceCrash", "receiverCrash", "held", "oldReply"];
  const work = { transfers: 4, "follower reads": 20, ...Object.fromEntries(faults.map((kind) => [kind, 0])) };
  const tally = await runTestSeeds("transfers", 13, work);
  expect(tally.sum("chunks")).toBeGreaterThan(4 * tally.sum("transfers"));
});

test("seed 1496: eventually consistent reads that go back in time are no violation if a learner forwarded them", async () => {
  await expect(runTransfersChaos({ seed: 1496 })).resolves.toMatchObject({ seed: 1496 });
});

test("the snapshot transfer simulation gives the same run for the same seed", async () => {
  expect(await runTransfersChaos({ seed: 1 })).toEqual(await runTransfersChaos({ seed: 1 }));
});
