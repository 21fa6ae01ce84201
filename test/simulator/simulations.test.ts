/** Runs the first seeds of every simulation: a few in `npm test`, and more in the gate. `npm run sim` tries fresh ones. */
import { expect, test } from "vitest";
import { TIER } from "../harness/mode.js";
import { runSeed } from "./seeds/seed-run.js";
import { runTestSeeds } from "./seeds/test-seeds.js";
import type { Simulation } from "./simulations.js";
import { MOVE_FAULTS } from "./topology/move-faults.js";

/**
 * Each simulation, its seeds in the gate, and what these must do on average to prove anything. A count of 0 means that it must
 * happen at least once.
 */
const CASES: readonly (readonly [Simulation, seeds: number, work: Readonly<Record<string, number>>])[] = [
  [
    "derived",
    16,
    { "indexes: ok": 50, "indexes: index changes": 0, "indexes: expired items": 0, "keys: rotations": 0 },
  ],
  [
    "synchronous",
    6,
    { "synchronous: index reads checked": 50, "synchronous: late": 0, "synchronous: index changes": 0 },
  ],
  ["transactions", 10, { "transactions: ok": 20, "transactions: reads": 20 }],
  [
    "catalog",
    6,
    {
      "catalog: tables created": 1,
      "catalog: created after waiting for the name": 0,
      "catalog: requests to stale nodes": 0,
    },
  ],
  [
    "capacity",
    3,
    {
      "capacity: operations": 5,
      "capacity: throttled": 5,
      "capacity: partly throttled": 5,
      "capacity: refused retries": 5,
    },
  ],
  [
    "backups",
    3,
    {
      "backups: operations": 100,
      "backups: points": 20,
      "backups: sums of both tables": 0,
      "backups: backups": 1,
      "backups: restores": 1,
      "backups: early restores": 0,
    },
  ],
  [
    "topology",
    24,
    {
      "membership: configurations": 10,
      "membership: nodes lost": 1 / 12,
      "registers: histories checked": 8,
      transfers: 3,
      "membership: ended with another factor or zones": 1 / 4,
      "membership: ended with shared machines": 1 / 8,
      leftBehind: 1 / 4,
    },
  ],
  ["formats", 4, { "keys: rotations with a dictionary": 0 }],
  [
    "upgrade",
    30,
    { "upgrade: finished amid faults": 1 / 3, "upgrade: rollbacks": 1 / 3, "upgrade: refused starts": 1 / 3 },
  ],
  ["splits", 28, { "splits: cutovers amid faults": 5 / 6, "splits: cancels": 0, crashInSplit: 0 }],
  [
    "vectors",
    8,
    { "vectors: strong searches": 10, "vectors: final searches": 18, "splits: cutovers amid faults": 0 },
  ],
  ["balancing", 4, { "balancing: leader moves": 1, "balancing: spread": 0.5 }],
  ["batches", 4, { "batches: repeated": 5 }],
  [
    "triggers",
    4,
    {
      "triggers: calls": 100,
      "triggers: copies": 20,
      "triggers: given up": 1,
      "triggers: late heartbeats": 0,
      "triggers: restores": 0,
      "triggers: writes after a recovery": 0,
      "splits: cutovers amid faults": 1,
      workerKill: 0.5,
      workerPause: 0.5,
      workerCut: 0.5,
      workerStop: 0.5,
    },
  ],
  ["lostTriggers", 2, { "lost triggers: restores": 1, "lost triggers: failures from restores": 10 }],
  ["bulk", 20, { "bulk: loads": 1, "bulk: increments": 5 }],
  [
    "global",
    10,
    {
      "global: writes": 30,
      "global: merges": 20,
      "global: conflicts": 1,
      "global: watermarks": 3,
      "global: collected": 1,
      "global: departures": 0,
      "global: outages": 1,
    },
  ],
  ["move", MOVE_FAULTS.length, { crashInMove: 0.9, "registers: ok": 20 }],
  ["bootstrap", 100, { "nodes that formed a cluster": 1 }],
];

test.each(CASES)("the simulation %s finds no violation", async (simulation, seeds, work) => {
  await runTestSeeds(simulation, seeds, work);
});

const REPEATED: readonly Simulation[] = TIER === "quick" ? ["topology"] : ["topology", "all"];
test.each(REPEATED)("the simulation %s gives the same run for the same seed", async (simulation) => {
  const run = () => runSeed({ simulation, seed: 8, without: [] });
  expect(await run()).toEqual(await run());
});
