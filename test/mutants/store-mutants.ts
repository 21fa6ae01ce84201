/** Mutants of the checks that detect a missing, outdated or damaged store. */
import type { Mutant } from "./mutant.js";

const EDITION = "storage/directory/store-edition.ts";

/** Disables the check by peers, which would also detect most outdated stores. */
const NOBODY_REMEMBERS = {
  file: EDITION,
  from: "return remembered.edition > start.startEdition;",
  to: "return false;",
};

export const STORE_MUTANTS: readonly Mutant[] = [
  {
    name: "a missing store keeps its vote",
    rule: "R16",
    patches: [
      {
        file: EDITION,
        from: `return remembered.edition === 0 ? "sound" : "missing";`,
        to: `return "sound";`,
      },
    ],
  },
  {
    name: "an older store keeps its vote",
    rule: "R16",
    patches: [
      {
        file: EDITION,
        from: `return found.edition < remembered.edition ? "older" : "sound";`,
        to: `return "sound";`,
      },
      NOBODY_REMEMBERS,
    ],
  },
  {
    name: "an older copy of a data directory keeps its vote",
    rule: "R16",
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
        file: "replication/partition/lost-memory.ts",
        from: "if (answer === undefined) {",
        to: "if (answer === undefined) { if (!this.#hasForgotten) continue;",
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
    patches: [{ file: "core/ids.ts", from: ".readUInt32BE() & 0x7fffffff", to: ".length" }],
  },
];
