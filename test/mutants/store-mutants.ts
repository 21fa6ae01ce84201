/** Mutants of the checks that detect a missing, outdated or damaged store. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const GENERATION = "storage/directory/store-generation.ts";

/** Stops peers from detecting an outdated store. That check would otherwise catch most outdated stores by itself. */
const NOBODY_REMEMBERS = {
  file: GENERATION,
  from: "return remembered.generation > start.startGeneration;",
  to: "return false;",
};

const mutant = caughtBy("log");

export const STORE_MUTANTS: readonly Mutant[] = [
  mutant(
    "R16",
    "a missing store keeps its vote",
    patch(GENERATION, `return remembered.generation === 0 ? "sound" : "missing";`, `return "sound";`),
  ),
  mutant(
    "R16",
    "an older store keeps its vote",
    patch(
      GENERATION,
      `return found.generation < remembered.generation ? "older" : "sound";`,
      `return "sound";`,
    ),
    NOBODY_REMEMBERS,
  ),
  mutant("R16", "an older copy of a data directory keeps its vote", NOBODY_REMEMBERS),
  mutant(
    "J7",
    "a damaged last journal record is taken for a torn one",
    patch(
      "storage/journal/journal-record.ts",
      "return hasDamagedSector(file.subarray(at, end));",
      "return false;",
    ),
  ),
  mutant(
    "R39",
    "a replica with a damaged last record does not wait for all voters",
    patch(
      "replication/partition/voter-state-query.ts",
      "if (reply === undefined) {",
      "if (reply === undefined) { if (!this.#consensus.hasForgotten) continue;",
    ),
  ),
  mutant(
    "R39",
    "replicas with damaged last records do not reply to each other",
    patch(
      "replication/partition/vote-recovery.ts",
      "|| consensus.canVote) return;",
      "|| consensus.isComplete) return;",
    ),
  ),
  mutant(
    "R39",
    "a replica that has recovered asks its own voters to take over",
    patch(
      "replication/partition/vote-recovery.ts",
      "if (this.#isAsking) this.#query.heard",
      "if (this.#isAsking || this.#hasAsked) this.#query.heard",
    ),
    patch(
      "replication/partition/vote-recovery.ts",
      "  maintain(): boolean {",
      "  #hasAsked = false;\n  maintain(): boolean {\n    this.#hasAsked = this.#isAsking;",
    ),
  ),
  mutant(
    "R38",
    "all starts of a node have the same boot id",
    patch("core/ids.ts", ".readUInt32BE() & 0x7fffffff", ".length"),
  ),
];
