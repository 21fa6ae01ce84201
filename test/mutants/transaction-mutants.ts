/** Mutants of transactions. Each breaks one of the rules T1 to T17. */
import type { Mutant } from "./mutant.js";

const MACHINE = "database/machine.ts";
const REPLICA = "database/replica/transaction-participant.ts";
const ITEM_READ = "database/replica/item-read.ts";
const WRITER = "database/transactions/transaction-coordinator.ts";
const READER = "database/transactions/held-items.ts";
const RECOVERY = "database/jobs/transaction-recovery.ts";
const SWEEPER = "database/jobs/transaction-sweeper.ts";
const TOKENS = "database/transactions/transactions.ts";

const foundBy = "transactions";

export const TRANSACTION_MUTANTS: readonly Mutant[] = [
  {
    name: "a transaction in one partition leaves no record",
    rule: "T1",
    foundBy,
    patches: [
      {
        file: REPLICA,
        from: 'value: encodeCommitted({ kind: "committed", hash, timeMs, attempt: undefined, places: [], second }),',
        to: "",
      },
    ],
  },
  {
    name: "a retry has another decider",
    rule: "T2",
    foundBy,
    patches: [
      {
        file: WRITER,
        from: "request.actions[0]!.partition",
        to: "request.actions.at(context.retry ? -1 : 0)!.partition",
      },
      { file: REPLICA, from: 'if (isOther) return resultOnly({ kind: "mismatch" });', to: "" },
    ],
  },
  {
    name: "a prepare locks nothing",
    rule: "T3",
    foundBy,
    patches: [
      { file: REPLICA, from: "...items.map(({ key }) => ({ key: lockKey(key), value: lock })),", to: "" },
    ],
  },
  {
    name: "a condition check locks nothing",
    rule: "T3",
    foundBy,
    patches: [
      {
        file: REPLICA,
        from: "...items.map(({ key }) => ({ key: lockKey(key), value: lock })),",
        to: "...items.filter((_, i) => !actions[i].isCheck).map(({ key }) => ({ key: lockKey(key), value: lock })),",
      },
    ],
  },
  {
    name: "single-item writes ignore locks",
    rule: "T4",
    foundBy,
    patches: [{ file: MACHINE, from: "context.lockOf(command.key) === undefined", to: "true" }],
  },
  {
    name: "a decision takes any prepare of its attempt",
    rule: "T5",
    seed: 56,
    foundBy,
    patches: [{ file: REPLICA, from: "partition === record.decider && index === record.index", to: "true" }],
  },
  {
    name: "a finish applies any prepare of its attempt",
    rule: "T6",
    foundBy,
    patches: [
      { file: REPLICA, from: "index === record.index ? this.#apply", to: "index !== 0 ? this.#apply" },
    ],
  },
  {
    name: "success is returned before all parts have finished",
    rule: "T7",
    foundBy,
    patches: [
      {
        file: WRITER,
        from: "await this.#finish(attempt, decided);",
        to: "this.#finish(attempt, decided).catch(() => undefined);",
      },
    ],
  },
  {
    name: "whoever finds an abandoned prepare drops it",
    rule: "T8",
    foundBy,
    patches: [
      {
        file: RECOVERY,
        from: "const settled = await participants.settle(decider, left, {});",
        to: 'const settled = { kind: "canceled" } as const;',
      },
    ],
  },
  {
    name: "nobody looks for abandoned prepares",
    rule: "T8",
    foundBy,
    patches: [{ file: RECOVERY, from: "if (count >= limit)", to: "if (false)" }],
  },
  {
    name: "only leaders look for abandoned prepares",
    rule: "T8",
    foundBy,
    patches: [{ file: RECOVERY, from: "isOverdue: count > limit", to: "isOverdue: false" }],
  },
  {
    name: "a canceled attempt is prepared again",
    rule: "T9",
    foundBy,
    patches: [{ file: REPLICA, from: 'return resultOnly({ kind: "fenced", fence });', to: ";" }],
  },
  {
    name: "a decision is forgotten before all parts have finished",
    rule: "T10",
    foundBy,
    patches: [{ file: SWEEPER, from: "if (attempt !== undefined)", to: "if (false)" }],
  },
  {
    name: "a retry is executed again",
    rule: "T11",
    foundBy,
    patches: [
      {
        file: REPLICA,
        from: 'if (record?.kind === "committed") return resultOnly(committedResult(record, hash));\n      const refusal',
        to: "const refusal",
      },
      { file: REPLICA, from: "if (isOther)", to: "if (false)" },
    ],
  },
  {
    name: "the refusal of a retry is not noted",
    rule: "T12",
    foundBy,
    patches: [{ file: WRITER, from: "this.#context.retry !== true && isHeard", to: "isHeard" }],
  },
  {
    name: "a token is taken for any request",
    rule: "T13",
    foundBy,
    patches: [{ file: TOKENS, from: "Buffer.compare(known, hash) === 0", to: "true" }],
  },
  {
    name: "strong reads ignore locks",
    rule: "T14",
    foundBy,
    patches: [
      { file: ITEM_READ, from: "request.asksForLocks === true &&", to: "request.asksForLocks === false &&" },
    ],
  },
  {
    name: "a transactional read reads once",
    rule: "T15",
    foundBy,
    patches: [
      { file: READER, from: "this.#inspect(read, options, false)", to: "this.#inspect(read, options, true)" },
      { file: READER, from: "reads.map((read) => this.#inspect(read, options, fits))", to: "first" },
    ],
  },
  {
    name: "an absent item has no version",
    rule: "T16",
    seed: 113,
    foundBy,
    patches: [{ file: ITEM_READ, from: "readLastDeletion(records[i])", to: "0" }],
  },
  {
    name: "a finish drops what does not fit in its entry",
    rule: "T17",
    foundBy,
    patches: [{ file: REPLICA, from: 'if (left !== "done") {', to: "if (false) {" }],
  },
];
