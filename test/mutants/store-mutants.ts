/** Mutants of the checks that detect a missing, outdated or damaged store. */
import type { Mutant } from "./mutant.js";

const GENERATION = "storage/directory/store-generation.ts";

/** Stops peers from detecting an outdated store. That check would otherwise catch most outdated stores by itself. */
const NOBODY_REMEMBERS = {
  file: GENERATION,
  from: "return remembered.generation > start.startGeneration;",
  to: "return false;",
};

export const STORE_MUTANTS: readonly Mutant[] = [
  {
    name: "a missing store keeps its vote",
    rule: "R16",
    seed: 211,
    patches: [
      {
        file: GENERATION,
        from: `return remembered.generation === 0 ? "sound" : "missing";`,
        to: `return "sound";`,
      },
    ],
  },
  {
    name: "an older store keeps its vote",
    rule: "R16",
    seed: 357,
    patches: [
      {
        file: GENERATION,
        from: `return found.generation < remembered.generation ? "older" : "sound";`,
        to: `return "sound";`,
      },
      NOBODY_REMEMBERS,
    ],
  },
  {
    name: "an older copy of a data directory keeps its vote",
    rule: "R16",
    seed: 511,
    patches: [NOBODY_REMEMBERS],
  },
  {
    name: "a damaged last journal record is taken for a torn one",
    rule: "J7",
    patches: [
      {
        file: "storage/journal/journal-record.ts",
        from: "return hasDamagedSector(file.subarray(at, end));",
        to: "return false;",
      },
    ],
  },
  {
    name: "a replica with a damaged last record does not wait for all voters",
    rule: "R39",
    patches: [
      {
        file: "replication/partition/voter-state-query.ts",
        from: "if (reply === undefined) {",
        to: "if (reply === undefined) { if (!this.#hasForgotten) continue;",
      },
    ],
  },
  {
    name: "replicas with damaged last records do not reply to each other",
    rule: "R39",
    patches: [
      {
        file: "replication/partition/vote-recovery.ts",
        from: "|| consensus.canVote) return;",
        to: "|| consensus.isComplete) return;",
      },
    ],
  },
  {
    name: "all starts of a node have the same boot id",
    rule: "R38",
    seed: 112,
    patches: [{ file: "core/ids.ts", from: ".readUInt32BE() & 0x7fffffff", to: ".length" }],
  },
];
