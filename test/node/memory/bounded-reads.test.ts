import { beforeEach, expect, it } from "vitest";
import { BoundedReads } from "../../../node/memory/bounded-reads.js";
import { MemoryShare } from "../../../node/memory/memory-share.js";
import { ManualClock } from "../../support/manual-clock.js";

const MEBIBYTE = 1024 * 1024;

let clock: ManualClock;
let memory: MemoryShare;
let results: MemoryShare;
let reads: BoundedReads;
/** Reads in progress, in start order. */
let begun: { readonly operation: string; readonly finish: () => void }[];

beforeEach(() => {
  clock = new ManualClock();
  memory = new MemoryShare("reads", 4 * MEBIBYTE);
  results = new MemoryShare("responses", 4 * MEBIBYTE);
  begun = [];
  const execute = (operation: string): Promise<Uint8Array> =>
    new Promise((resolve) => begun.push({ operation, finish: () => resolve(Buffer.from(operation)) }));
  reads = new BoundedReads(
    { operations: new Set(["Query"]), execute },
    { reads: memory, responses: results },
    clock,
  );
});

async function settle(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

it("runs as many Query and Scan requests at once as fit in memory, and queues the others in order", async () => {
  const operations = ["Query", "Scan", "Query", "Scan"];
  const responses = operations.map((operation) => reads.execute(operation, {}, {}));
  expect(begun.map(({ operation }) => operation)).toEqual(["Query", "Scan"]);
  begun[1]!.finish();
  await settle();
  expect(begun).toHaveLength(3);
  begun[0]!.finish();
  begun[2]!.finish();
  await settle();
  begun[3]!.finish();
  expect((await Promise.all(responses)).map(String)).toEqual(operations);
  expect(memory.bytes).toBe(0);
});

it("reads that wait for memory take turns by principal, so nobody waits behind another's whole backlog", async () => {
  for (let i = 0; i < 10; i++) void reads.execute("Scan", {}, { clientScope: "noisy" });
  void reads.execute("Query", {}, { clientScope: "quiet" });
  for (const { finish } of begun) finish();
  await settle();
  expect(begun.map(({ operation }) => operation)).toEqual(["Scan", "Scan", "Scan", "Query"]);
});

it("GetItem never has to queue for memory", () => {
  for (let i = 0; i < 10; i++) void reads.execute("GetItem", {}, {});
  void reads.execute("Query", {}, {});
  expect(begun).toHaveLength(11);
});

it("BatchGetItem reserves 400 KB of memory per key, and malformed parts of the request are ignored", () => {
  const Keys = [{}, {}];
  void reads.execute("BatchGetItem", { RequestItems: { a: { Keys }, b: null, c: { Keys: 7 } } }, {});
  expect(memory.bytes).toBe(2 * 400 * 1024);
  for (const input of [null, {}, { RequestItems: 5 }, { RequestItems: [] }])
    void reads.execute("BatchGetItem", input, {});
  expect(begun).toHaveLength(5);
});

it("throttles a read that is still waiting for memory at its deadline", async () => {
  void reads.execute("Query", {}, {});
  void reads.execute("Query", {}, {});
  const late = reads.execute("Query", {}, { deadlineMs: clock.monotonicMs() + 100 });
  clock.advance(100);
  await expect(late).rejects.toThrow(/too many requests in flight \(limit: memory for large reads\)/);
  begun[0]!.finish();
  await settle();
  expect(begun).toHaveLength(2);
  expect(memory).toMatchObject({ bytes: 2 * MEBIBYTE, refused: 1 });
});

const SELECT = { Statement: "/* a comment */ select * FROM t WHERE id = 1" };
const UPDATE = { Statement: "UPDATE t SET a = 1 WHERE id = 1" };
const ON_FAILURE = { ReturnValuesOnConditionCheckFailure: "ALL_OLD" };
const RETURNING_WRITES: [string, object][] = [
  [
    "BatchExecuteStatement",
    { Statements: [{ Statement: `${UPDATE.Statement} RETURNING ALL OLD *` }, UPDATE] },
  ],
  ["ExecuteTransaction", { TransactStatements: [{ ...UPDATE, ...ON_FAILURE }, UPDATE] }],
  ["TransactWriteItems", { TransactItems: [{ Delete: ON_FAILURE }, { Put: {} }, null] }],
];

it.each<[string, object, number]>([
  ["ExecuteStatement", SELECT, 2048],
  ["ExecuteStatement", UPDATE, 0],
  ["BatchExecuteStatement", { Statements: [SELECT, SELECT, { Statement: "?" }, null] }, 800],
  ["BatchExecuteStatement", { Statements: [UPDATE, UPDATE] }, 0],
  ["ExecuteTransaction", { TransactStatements: [SELECT, SELECT, SELECT] }, 1200],
  ["GetRecords", {}, 2048],
  ...RETURNING_WRITES.map(([operation, input]): [string, object, number] => [operation, input, 400]),
])(
  "reserves memory for the largest possible result of %s with the input %j",
  (operation, input, kibibytes) => {
    void reads.execute(operation, input, {});
    expect(memory.bytes).toBe(kibibytes * 1024);
  },
);

it.each(RETURNING_WRITES)(
  "a write that may return items (%s) is refused before it runs if the memory for responses is full",
  async (operation, input) => {
    results.add(results.bytesMax);
    await expect(reads.execute(operation, input, {})).rejects.toThrow(/limit: memory for responses/);
    expect(begun).toEqual([]);
    expect(memory.bytes).toBe(0);
  },
);
