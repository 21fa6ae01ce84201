/** `npm run sim transfers` runs more seeds. */
import { expect, test } from "vitest";
import { ReportTally } from "../seeds/tally.js";
import { runTransfersChaos } from "./transfers-chaos.js";

const SEEDS = [1, 2, 3, 4, 5, 6];

test("copies are exact despite stalls, crashes and late messages", async () => {
  const tally = new ReportTally();
  for (const seed of SEEDS) tally.add(await runTransfersChaos({ seed }));
  // Make sure that the runs did enough work to prove something.
  expect(tally.sum("transfers")).toBeGreaterThan(4 * SEEDS.length);
  expect(tally.sum("chunks")).toBeGreaterThan(4 * tally.sum("transfers"));
  expect(tally.sum("follower reads")).toBeGreaterThan(20 * SEEDS.length);
  for (const kind of ["syncStall", "snapshotStall", "sourceCrash", "receiverCrash", "held", "oldReply"])
    expect(tally.faults(kind), kind).toBeGreaterThan(0);
});

test("seed 1496: eventual reads through a learner may go back, as it passes them on", async () => {
  await expect(runTransfersChaos({ seed: 1496 })).resolves.toMatchObject({ seed: 1496 });
});

test("the same seed gives the same run", async () => {
  expect(await runTransfersChaos({ seed: 1 })).toEqual(await runTransfersChaos({ seed: 1 }));
});
