/** Mutants of synchronous global indexes. Each breaks one of the rules X17 to X20. */
import type { Mutant } from "./mutant.js";

const COORDINATOR = "database/synchronous-indexes.ts";
const WAITS = "database/jobs/feed/delivery-waits.ts";
const APPLIED = "replication/partition/applied-state.ts";
const BATCH = "database/operations/items/batch-write-item.ts";
const TRANSACTION = "database/operations/transactions/transact-write-items.ts";

const foundBy = "synchronous";

export const SYNCHRONOUS_INDEX_MUTANTS: readonly Mutant[] = [
  {
    name: "a batch does not wait for its index rows",
    rule: "X17",
    foundBy,
    patches: [{ file: BATCH, from: "if (awaitedKeys.length > 0)", to: "if (awaitedKeys.length < 0)" }],
  },
  {
    name: "a transaction waits only for the index rows of its first item",
    rule: "X17",
    foundBy,
    patches: [
      { file: TRANSACTION, from: "wait(awaitedKeys, context)", to: "wait(awaitedKeys.slice(0, 1), context)" },
    ],
  },
  {
    name: "a write waits for only one of its index partitions",
    rule: "X17",
    foundBy,
    patches: [{ file: WAITS, from: "wait.pending.delete(target);", to: "wait.pending.clear();" }],
  },
  {
    name: "a new leader confirms a delivery before it has read its outbox",
    rule: "X17",
    foundBy,
    patches: [
      { file: WAITS, from: "if (!isCaughtUp && !this.#feeder.hasRead(wait.position)) continue;", to: "" },
    ],
  },
  {
    name: "a delivery is confirmed before the feed has seen the entry",
    rule: "X17",
    foundBy,
    patches: [
      { file: APPLIED, from: "    if (outbox.length > 0) this.#options.onOutbox(outbox);\n", to: "" },
      {
        file: APPLIED,
        from: "this.#options.onVisible(this.#visibleIndex, effects);",
        to: "this.#options.onVisible(this.#visibleIndex, effects); if (outbox.length > 0) this.#options.onOutbox(outbox);",
      },
    ],
  },
  {
    name: "a node that is no longer the leader confirms a delivery",
    rule: "X17",
    foundBy,
    patches: [{ file: WAITS, from: 'wait.end("notLeader")', to: 'wait.end("delivered")' }],
  },
  {
    name: "a write that changes no index row does not wait",
    rule: "X18",
    foundBy,
    patches: [
      { file: COORDINATOR, from: "table.derived.globalIndexes.length > 0", to: "written === undefined" },
    ],
  },
  {
    name: "a synchronous index is read from any replica",
    rule: "X19",
    foundBy,
    patches: [
      { file: COORDINATOR, from: "index !== undefined && isGlobalIndex(index)", to: "index === null" },
    ],
  },
  {
    name: "a write that skips a stalled index partition is not counted",
    rule: "X20",
    foundBy,
    patches: [{ file: WAITS, from: "wait.isLate = true;", to: "" }],
  },
  {
    name: "a write fails if its delivery cannot be confirmed",
    rule: "X20",
    foundBy,
    patches: [
      {
        file: COORDINATOR,
        from: "this.counters.timeouts++;",
        to: 'throw new CoveyError("ServiceUnavailable", "late");',
      },
    ],
  },
];
