/** Mutants of synchronous global indexes. Each breaks one of the rules X17 to X20. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const COORDINATOR = "database/synchronous-indexes.ts";
const WAITS = "database/jobs/feed/delivery-waits.ts";
const APPLIED = "replication/partition/applied-state.ts";
const BATCH = "database/operations/items/batch-write-item.ts";
const TRANSACTION = "database/operations/transactions/transact-write-items.ts";

const mutant = caughtBy("synchronous");

export const SYNCHRONOUS_INDEX_MUTANTS: readonly Mutant[] = [
  mutant(
    "X17",
    "a batch does not wait for its index rows",
    patch(BATCH, "if (awaitedKeys.length > 0)", "if (awaitedKeys.length < 0)"),
  ),
  mutant(
    "X17",
    "a transaction waits only for the index rows of its first item",
    patch(TRANSACTION, "wait(awaitedKeys, context)", "wait(awaitedKeys.slice(0, 1), context)"),
  ),
  mutant(
    "X17",
    "a write waits for only one of its index partitions",
    patch(WAITS, "wait.pending.delete(target);", "wait.pending.clear();"),
  ),
  mutant(
    "X17",
    "a new leader confirms a delivery before it has read its outbox",
    patch(WAITS, "if (!isCaughtUp && !this.#feeder.hasRead(wait.position)) continue;"),
  ),
  mutant(
    "X17",
    "a delivery is confirmed before the feed has seen the entry",
    patch(APPLIED, "    if (outbox.length > 0) this.#options.onOutbox(outbox);\n"),
    patch(
      APPLIED,
      "this.#options.onVisible(this.#visibleIndex, effects);",
      "this.#options.onVisible(this.#visibleIndex, effects); if (outbox.length > 0) this.#options.onOutbox(outbox);",
    ),
  ),
  mutant(
    "X17",
    "a node that is no longer the leader confirms a delivery",
    patch(WAITS, 'wait.end("notLeader")', 'wait.end("delivered")'),
  ),
  mutant(
    "X18",
    "a write that changes no index row does not wait",
    patch(COORDINATOR, "table.derived.globalIndexes.length > 0", "written === undefined"),
  ),
  mutant(
    "X19",
    "a synchronous index is read from any replica",
    patch(COORDINATOR, "index !== undefined && isGlobalIndex(index)", "index === null"),
  ),
  mutant(
    "X20",
    "a write that skips a stalled index partition is not counted",
    patch(WAITS, "wait.isLate = true;"),
  ),
  mutant(
    "X20",
    "a write fails if its delivery cannot be confirmed",
    patch(COORDINATOR, "this.counters.timeouts++;", 'throw new CoveyError("ServiceUnavailable", "late");'),
  ),
];
