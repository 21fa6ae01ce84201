/** Mutants of the layers above the log: reads, conditions, retries, catch-up and trimming. */
import type { Mutant } from "./mutant.js";

const CATCH_UP = "replication/catch-up/catch-up.ts";
const FORWARDING = "replication/requests/forwarding.ts";
const RETENTION = "replication/log/log-retention.ts";
const PARTITION = "replication/partition/partition-replica.ts";
const PIPELINE = "replication/partition/write-pipeline.ts";
const TABLE = "replication/log/operation-table.ts";
const ACCEPTOR = "replication/consensus/acceptor.ts";

export const REQUEST_MUTANTS: readonly Mutant[] = [
  {
    name: "the refusal of a retry counts for the first attempt",
    rule: "R11",
    patches: [
      {
        file: "core/errors.ts",
        from: "if (!isTransient(error)) return error;",
        to: "if (isTransient(error) || error !== undefined) return error;",
      },
    ],
  },
  {
    name: "strong reads ask nobody",
    rule: "R7",
    patches: [
      {
        file: "replication/consensus/proposer.ts",
        from: "nodeId === this.#self ? Infinity : (this.#followers.get(nodeId)?.confirmedRound ?? 0),",
        to: "nodeId === this.#self ? Infinity : Infinity,",
      },
    ],
  },
  {
    name: "a quorum read without the pending check",
    rule: "R8",
    seed: 81,
    patches: [
      {
        file: "replication/consensus/quorum-read.ts",
        from: "(this.#parts.get(nodeId)?.lastIndex ?? Infinity) <= appliedIndex;",
        to: "this.#parts.has(nodeId) && appliedIndex >= 0;",
      },
    ],
  },
  {
    name: "one voter is enough for a quorum read",
    rule: "R8",
    patches: [
      {
        file: "replication/consensus/quorum-read.ts",
        from: "if (isQuorum(this.configuration, hasNothingAbove))",
        to: "if (votersOf(this.configuration).some(hasNothingAbove))",
      },
    ],
  },
  {
    name: "strong reads do not wait until what they must see is applied",
    rule: "R7",
    patches: [
      {
        file: "replication/partition/strong-reads.ts",
        from: "if (index <= this.#visibleIndex) this.#serve(read);",
        to: "if (index >= 0) this.#serve(read);",
      },
    ],
  },
  {
    name: "refusals do not wait for a quorum",
    rule: "R7",
    patches: [
      {
        file: PIPELINE,
        from: "if (reads.addResult(write, result, dependsOn)) return true;",
        to: `if (reads !== undefined) return this.#settle(write, { kind: "done", result });`,
      },
    ],
  },
  {
    name: "conditions do not see entries in flight",
    rule: "R6",
    patches: [
      {
        file: PIPELINE,
        from: "if (pending === undefined) return admitted.loaded[position];",
        to: "if (pending === undefined || admitted.loaded[position] !== undefined) return admitted.loaded[position];",
      },
      {
        file: PIPELINE,
        from: "if (pending !== undefined) {",
        to: "if (pending !== undefined && pending.index < 0) {",
      },
    ],
  },
  {
    name: "what was in flight is remembered when the ballot is lost",
    rule: "R6",
    seed: 265,
    patches: [{ file: PIPELINE, from: "this.#overlay.clear();", to: "" }],
  },
  {
    name: "a write whose link broke is said to have failed",
    rule: "R10",
    patches: [
      {
        file: FORWARDING,
        from: `isWrite ? { kind: "unknown", why } : { kind: "elsewhere", hint: undefined }`,
        to: `{ kind: "elsewhere", hint: isWrite && why === "" ? why : undefined }`,
      },
    ],
  },
  {
    name: "repeated operations are not recognised",
    rule: "R11",
    patches: [
      {
        file: PIPELINE,
        from: "if (before !== undefined) return",
        to: "if (before?.index === -1) return",
      },
    ],
  },
  {
    name: "only the leader of an entry recognises its operation",
    rule: "R11",
    patches: [
      {
        file: "replication/partition/log-writer.ts",
        from: "      operations.addLogged(entry);\n",
        to: "",
      },
    ],
  },
  {
    name: "operations are forgotten when their entries are trimmed",
    rule: "R11, R17",
    patches: [
      {
        file: RETENTION,
        from: "batchesOf(remembered,",
        to: "batchesOf([],",
      },
    ],
  },
  {
    name: "a transfer leaves the operations behind",
    rule: "R11, R18",
    patches: [
      {
        file: "replication/catch-up/transfer-source.ts",
        from: "this.#addRecentOperations(rows,",
        to: "this.#addRecentOperations([],",
      },
    ],
  },
  {
    name: "a request that was frozen with its process gets a new deadline",
    rule: "R11",
    patches: [
      {
        file: "replication/requests/arrivals.ts",
        from: "return this.#frozenMs ?? this.#markMs;",
        to: "return this.#markMs;",
      },
    ],
  },
  {
    name: "what may repeat a forgotten operation is executed",
    rule: "R11",
    seed: 112,
    patches: [
      { file: TABLE, from: "return beganMs <= this.#forgottenMs;", to: "return beganMs === Infinity;" },
    ],
  },
  {
    name: "operations are aged by the wall clock",
    rule: "R11",
    patches: [
      {
        file: PARTITION,
        from: "this.operations.expire(nowMs);",
        to: "this.operations.expire(this.#context.clock.wallMs());",
      },
      { file: TABLE, from: "return beganMs <= this.#forgottenMs;", to: "return beganMs === Infinity;" },
    ],
  },
  {
    name: "another command with the same operation id gets the first result",
    rule: "R11",
    patches: [
      {
        file: PIPELINE,
        from: "if (commandHash !== crc32(write.request.command)) {",
        to: "if (commandHash < 0) {",
      },
    ],
  },
  {
    name: "catching up copies entries that are not committed",
    rule: "R9",
    seed: 80,
    patches: [
      { file: CATCH_UP, from: "entries: committed,", to: "entries," },
      {
        file: ACCEPTOR,
        from: "this.#log.commitTo(Math.min(message.commitIndex, last.index));",
        to: "this.#log.commitTo(last.index);",
      },
    ],
  },
  {
    name: "stand-ins are given entries that are not committed",
    rule: "R9",
    patches: [
      {
        file: "replication/catch-up/stand-ins.ts",
        from: "entries.filter((entry) => entry.index <= visibleIndex)",
        to: "entries.filter((entry) => entry.index > 0)",
      },
    ],
  },
  {
    name: "hints are dropped: nobody hands over what a replica missed",
    rule: "R20",
    patches: [
      {
        file: CATCH_UP,
        from: "if (nowMs - this.#behindSinceMs >= PULL_DELAY_MS) this.#askEntries(source, nowMs);",
        to: "",
      },
    ],
  },
  {
    name: "log is trimmed before it is applied",
    rule: "R17",
    patches: [
      {
        file: RETENTION,
        from: "const last = Math.min(upTo, this.#firstIndex + Math.min(wanted, TRIM_COUNT_MAX) - 1);",
        to: "const last = Math.max(upTo, replica.consensus.lastIndex);",
      },
    ],
  },
  {
    name: "a transfer merges instead of replacing",
    rule: "R18",
    patches: [
      {
        file: CATCH_UP,
        from: "[...STATE_RANGES, { gte: LOG_START, lt: LOG_END }]",
        to: "[{ gte: LOG_START, lt: LOG_END }]",
      },
    ],
  },
];
