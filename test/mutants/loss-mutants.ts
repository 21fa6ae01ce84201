/** Mutants of the tables of a store's state and a replica's standing: one for each row, and for each rule around them. */
import { caughtBy, patch, type Mutant, type Patch } from "./mutant.js";

const STORE = "storage/directory/store-state.ts";
const STANDING = "replication/consensus/standing.ts";

const mutant = caughtBy("explorer");

/** Changes one cell of a table. */
function cell(file: string, event: string, from: string, to: string): Patch {
  return patch(file, "} as const;", `};\nNEXT.${event}[NEXT.from.indexOf("${from}")] = "${to}";`);
}

export const LOSS_MUTANTS: readonly Mutant[] = [
  mutant("R16", "a store that lacks writes stays trusted", cell(STORE, "lacksWrites", "trusted", "trusted")),
  mutant(
    "R16",
    "an accepted loss covers a corrupt or foreign store",
    cell(STORE, "unusable", "accepted", "accepted"),
  ),
  mutant("R39", "a damaged last record is not noted", cell(STORE, "damagedTail", "trusted", "trusted")),
  mutant("R42", "an accepted loss covers every later start", cell(STORE, "opened", "accepted", "accepted")),
  mutant(
    "R16",
    "an older copy that is noticed while it serves keeps its vote",
    cell(STORE, "olderCopy", "trusted", "trusted"),
  ),
  mutant(
    "R16",
    "a store that fails during its rebuilding can be trusted again",
    cell(STORE, "failure", "distrusted", "distrusted"),
  ),
  mutant(
    "R39",
    "comparing logs makes a failed store trusted",
    cell(STORE, "logsCompared", "failed", "trusted"),
  ),
  mutant("R16", "a rebuilt store stays distrusted", cell(STORE, "allRebuilt", "distrusted", "distrusted")),
  mutant(
    "R42",
    "the loss of a distrusted store cannot be accepted",
    cell(STORE, "acceptLoss", "distrusted", "distrusted"),
  ),
  mutant(
    "R42",
    "recording a loss makes a damaged store trusted",
    cell(STORE, "lossRecorded", "damaged", "trusted"),
  ),
  mutant(
    "R16",
    "a forgotten replica votes without a transfer",
    cell(STANDING, "replied", "forgotten", "voting"),
  ),
  mutant(
    "R39",
    "a replica votes during its transfer once its log is long enough",
    cell(STANDING, "reachedEnd", "noDataShort", "voting"),
  ),
  mutant(
    "R16",
    "a quarantine lets a forgotten replica skip asking the voters",
    cell(STANDING, "discarded", "forgotten", "noData"),
  ),
  mutant(
    "R39",
    "a transfer lets a damaged replica skip asking the voters",
    cell(STANDING, "installed", "noDataDamaged", "voting"),
  ),
  mutant(
    "R16",
    "a distrusted store is trusted after a restart",
    patch(STORE, "isDistrusted(state) ? state.reason : undefined", "undefined"),
  ),
  mutant(
    "R39",
    "a damaged last record is forgotten at a restart",
    patch(STORE, `state.kind === "damaged" || undefined`, "undefined"),
  ),
  mutant(
    "R42",
    "an accepted loss does not survive a crash before the store is open",
    patch(STORE, `state.kind === "accepted" || undefined`, "undefined"),
  ),
  mutant(
    "R42",
    "a loss need not be recorded after a crash",
    patch(STORE, "state.isLossUnrecorded || undefined", "undefined"),
  ),
  mutant(
    "R42",
    "an accepted loss counts as recorded once the store is open",
    patch(STORE, `&& event !== "lossRecorded";`, `&& event !== "lossRecorded" && event !== "opened";`),
  ),
  mutant(
    "R16",
    "a forgotten replica opens without asking the voters",
    patch(STANDING, `return { kind: "forgotten"`, `return { kind: "noData"`),
  ),
  mutant(
    "R39",
    "a replica with a damaged record opens with its vote",
    patch(STANDING, `found.complete ? "damaged"`, `found.complete ? "voting"`),
  ),
  mutant(
    "R39",
    "a short replica helps to elect a log without its lost entries",
    patch(STANDING, "compareLogs(log, requiredEnd) < 0", "log.lastIndex < 0"),
  ),
  mutant("R42", "a replica that has lost its whole log campaigns", patch(STANDING, " && !mustFollow;", ";")),
  caughtBy("log")(
    "R40",
    "only the first start after an accepted loss skips ballot rounds",
    patch(
      "replication/open-replicas.ts",
      "if (this.#isAfterLoss) this.#skip",
      `if (state?.kind === "usedAsIs") this.#skip`,
    ),
  ),
];
