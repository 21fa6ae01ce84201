/** What each operation does at a table's limit. The clock stands still unless a test advances it. */
import { describe, expect, it } from "vitest";
import { derivedDataOf, FIRST_DERIVED_ID, withDerivedData } from "../../../database/tables/derived-data.js";
import { createTable, globalIndex } from "../../support/tables.js";
import { SingleNode } from "../../support/single-node.js";

const TableName = "Things";
const ARN = "arn:aws:dynamodb:us-east-1:000000000000:table/Things";
const RETRY = { operationId: "call", retry: true };

const key = (id: string | number) => ({ pk: { S: String(id) } });
/** Returns an item that costs `units` to write. */
const item = (id: string | number, units = 1) => ({
  ...key(id),
  text: { S: "x".repeat(units * 1_024 - 100) },
});
const put = (Item: object, table = TableName) => ({ TableName: table, Item });
const range = (count: number) => Array.from({ length: count }, (_, i) => i);
const maxima = (read: number, write: number) => ({
  OnDemandThroughput: { MaxReadRequestUnits: read, MaxWriteRequestUnits: write },
});
const provisioned = (units: number) => ({
  ProvisionedThroughput: { ReadCapacityUnits: units, WriteCapacityUnits: units },
});
const refusal = (what: string, resource = ARN) => ({
  code: "ThrottlingException",
  message: "Throughput exceeds the maximum OnDemandThroughput configured on table or index",
  details: { throttlingReasons: [{ reason: `${what}MaxOnDemandThroughputExceeded`, resource }] },
});

async function nodeWith(
  request: object,
  { enforceProvisioned = false, index = undefined as object | undefined } = {},
) {
  const node = new SingleNode({ partitionCount: 2, config: { enforceProvisioned } });
  const indexes = index && {
    GlobalSecondaryIndexes: [{ ...globalIndex("byColor color:S - ALL").index, ...index }],
  };
  const globalIndexes = index ? ["byColor color:S - ALL"] : [];
  await createTable(node, TableName, "pk:S", { globalIndexes, request: { ...request, ...indexes } });
  await createTable(node, "Free", "pk:S");
  return node;
}

/** Repeats a request until it is throttled. Returns how often it was admitted, and the error. */
async function untilThrottled(node: SingleNode, operation: string, input: object) {
  for (let admitted = 0; admitted < 1_000; admitted++) {
    try {
      await node.run(operation, input);
    } catch (error) {
      const { code, message, details } = error as Awaited<ReturnType<SingleNode["error"]>>;
      if (/Throttling|Throughput/.test(code)) return { admitted, code, message, details };
      if (!/^(ConditionalCheckFailed|TransactionCanceled|DuplicateItem)/.test(code)) throw error;
    }
  }
  throw new Error(`${operation} was never throttled`);
}

describe("an on-demand table limited to 24 capacity units per second", () => {
  const Key = key("a");
  const select = { Statement: "SELECT * FROM Things WHERE pk = 'a'" };
  const update = { Statement: "UPDATE Things SET n = 1 WHERE pk = 'a'" };
  const failing = { ...put(item("a")), ConditionExpression: "attribute_not_exists(pk)" };
  const query = { KeyConditionExpression: "pk = :a", ExpressionAttributeValues: { ":a": Key.pk } };

  // The stored item costs 6 units to write, and 2 to read consistently.
  it.each<[string, object, string, number]>([
    ["GetItem", { TableName, Key }, "Read", 24],
    ["GetItem", { TableName, Key, ConsistentRead: true }, "Read", 12],
    ["Query", { TableName, ...query }, "Read", 24],
    ["Scan", { TableName, ConsistentRead: true }, "Read", 12],
    ["BatchGetItem", { RequestItems: { Things: { Keys: [Key] } } }, "Read", 24],
    ["TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }, "Read", 6],
    ["ExecuteStatement", select, "Read", 24],
    [
      "ExecuteStatement",
      { Statement: "SELECT * FROM Things WHERE pk IN ['a'] AND n IS MISSING" },
      "Read",
      24,
    ],
    ["BatchExecuteStatement", { Statements: [select] }, "Read", 24],
    ["ExecuteTransaction", { TransactStatements: [select] }, "Read", 6],
    ["PutItem", put(item("b", 3)), "Write", 8],
    ["PutItem", failing, "Write", 4],
    ["PutItem", { ...put(item("b", 9)), ConditionExpression: "attribute_exists(pk)" }, "Write", 24],
    ["UpdateItem", { TableName, Key, UpdateExpression: "REMOVE n" }, "Write", 4],
    ["DeleteItem", { TableName, Key }, "Write", 19],
    ["BatchWriteItem", { RequestItems: { Things: [{ PutRequest: { Item: item("b", 2) } }] } }, "Write", 12],
    ["TransactWriteItems", { TransactItems: [{ Put: put(item("b", 2)) }] }, "Write", 6],
    ["TransactWriteItems", { TransactItems: [{ Put: failing }] }, "Write", 2],
    ["ExecuteStatement", update, "Write", 4],
    ["BatchExecuteStatement", { Statements: [update] }, "Write", 4],
    ["ExecuteTransaction", { TransactStatements: [update] }, "Write", 2],
  ])(
    "throttles %s (case %#) once the units for that second are used up",
    async (operation, input, direction, admitted) => {
      const node = await nodeWith(maxima(24, 24));
      await node.run("PutItem", put(item("a", 6)));
      // However long the pause, only one second's worth is saved up.
      node.clock.advance(60_000);
      expect(await untilThrottled(node, operation, input)).toEqual({
        admitted,
        ...refusal(`Table${direction}`),
      });
    },
  );

  it("stores only 24 of 60 concurrent writes, and accepts them all once UpdateTable removes the limit", async () => {
    const node = await nodeWith(maxima(24, 24));
    await Promise.allSettled(range(60).map((i) => node.run("PutItem", put(item(i)))));
    expect((await node.run("Scan", { TableName })).Count).toBe(24);
    await node.run("UpdateTable", { TableName, OnDemandThroughput: { MaxWriteRequestUnits: -1 } });
    await Promise.all(range(60).map((i) => node.run("PutItem", put(item(i)))));
  });
});

describe("throttled batches", () => {
  const writes = range(10).map((i) => ({ PutRequest: { Item: key(i) } }));

  it("return the throttled items as unprocessed", async () => {
    const node = await nodeWith(maxima(2, 6));
    const written = await node.run("BatchWriteItem", { RequestItems: { Things: writes, Free: writes } });
    expect(written.UnprocessedItems).toEqual({ Things: writes.slice(6) });
    const Keys = range(6).map(key);
    const read = await node.run("BatchGetItem", { RequestItems: { Things: { Keys }, Free: { Keys } } });
    expect(read.Responses.Free).toHaveLength(6);
    expect(read.Responses.Things).toHaveLength(4);
    expect([...read.Responses.Things, ...read.UnprocessedKeys.Things.Keys]).toEqual(
      expect.arrayContaining(Keys),
    );
  });

  it("never return unprocessed items if the request is a retry: it either runs in full or fails with an unknown outcome", async () => {
    const node = await nodeWith(maxima(2, 6));
    const batch = { RequestItems: { Free: writes, Things: writes } };
    expect((await node.run("BatchWriteItem", batch, RETRY)).UnprocessedItems).toEqual({});
    await expect(node.run("BatchWriteItem", batch, RETRY)).rejects.toMatchObject({ outcome: "unknown" });
  });
});

describe("provisioned capacity", () => {
  const TABLE = { BillingMode: "PROVISIONED", ...provisioned(1) };

  it("is not enforced by default", async () => {
    const node = await nodeWith(TABLE);
    for (const i of range(5)) await node.run("PutItem", put(item(i, 300)));
  });

  it("saves up to 300 seconds of burst capacity, and after overuse throttles until the excess is made up", async () => {
    const node = await nodeWith(TABLE, { enforceProvisioned: true });
    expect(await untilThrottled(node, "PutItem", put(item("a", 80)))).toEqual({
      admitted: 4,
      code: "ProvisionedThroughputExceededException",
      message: expect.stringMatching(
        /^The level of configured provisioned throughput for the table was exceeded/,
      ),
      details: { ThrottlingReasons: [{ reason: "TableWriteProvisionedThroughputExceeded", resource: ARN }] },
    });
    node.clock.advance(19_000);
    expect(await untilThrottled(node, "PutItem", put(item("b")))).toMatchObject({ admitted: 0 });
    node.clock.advance(3_500);
    expect(await untilThrottled(node, "PutItem", put(item("b")))).toMatchObject({ admitted: 3 });
  });

  it("when exceeded, cancels a whole transaction, but fails only that table's statement in a batch", async () => {
    const node = await nodeWith(TABLE, { enforceProvisioned: true });
    const transaction = (id: string) => ({
      ClientRequestToken: id,
      TransactItems: [{ Put: put(key(id), "Free") }, { Put: put(item(id, 200)) }],
    });
    await node.run("TransactWriteItems", transaction("a"));
    const { details } = await node.error("TransactWriteItems", transaction("b"));
    expect(details.CancellationReasons).toMatchObject([
      { Code: "None" },
      { Code: "ProvisionedThroughputExceeded" },
    ]);
    expect((await node.run("Scan", { TableName: "Free" })).Items).toEqual([key("a")]);
    // Neither a retry nor the repeat of a committed transaction is canceled.
    await expect(node.run("TransactWriteItems", transaction("b"), RETRY)).rejects.toMatchObject({
      outcome: "unknown",
    });
    await node.run("TransactWriteItems", transaction("a"));

    const Statements = ["Free", TableName].map((table) => ({
      Statement: `INSERT INTO ${table} VALUE {'pk': 'c'}`,
    }));
    const { Responses } = await node.run("BatchExecuteStatement", { Statements });
    expect(Responses).toMatchObject([
      { TableName: "Free" },
      { Error: { Code: "ProvisionedThroughputExceeded" } },
    ]);
  });
});

describe("a global index", () => {
  const INDEX_ARN = `${ARN}/index/byColor`;
  const red = put({ ...key("a"), color: { S: "red" } });

  it("that has exceeded its capacity throttles writes to its table, but not reads", async () => {
    const node = await nodeWith({}, { index: maxima(4, 4) });
    // Writes that do not change the index cost it nothing.
    for (const i of range(10)) await node.run("PutItem", put(key(i)));
    await node.run("PutItem", put({ ...item("a", 5), color: { S: "red" } }));
    expect(await untilThrottled(node, "PutItem", red)).toEqual({
      admitted: 0,
      ...refusal("IndexWrite", INDEX_ARN),
    });
    await node.run("GetItem", { TableName, Key: key("a") });
    node.clock.advance(300);
    await node.run("PutItem", red);
  });

  it("has read capacity of its own", async () => {
    const node = await nodeWith(maxima(1, 10), { index: maxima(4, 10) });
    expect(await untilThrottled(node, "Scan", { TableName })).toMatchObject({ admitted: 2 });
    expect(await untilThrottled(node, "Scan", { TableName, IndexName: "byColor" })).toEqual({
      admitted: 8,
      ...refusal("IndexRead", INDEX_ARN),
    });
  });

  it("that exceeds its provisioned write capacity makes PutItem fail with a throttling error that names the index", async () => {
    const table = { BillingMode: "PROVISIONED", ...provisioned(100) };
    const node = await nodeWith(table, { enforceProvisioned: true, index: provisioned(1) });
    await node.run("PutItem", put({ ...item("a", 350), color: { S: "red" } }));
    expect(await node.error("PutItem", red)).toMatchObject({
      message: expect.stringContaining("for one or more global secondary indexes"),
      details: {
        ThrottlingReasons: [{ reason: "IndexWriteProvisionedThroughputExceeded", resource: INDEX_ARN }],
      },
    });
  });
});

it("writes to a local index count against its table's throughput limit", async () => {
  const node = new SingleNode();
  await createTable(node, TableName, "pk:S sk:S", {
    localIndexes: ["byColor color:S ALL"],
    request: maxima(9, 4),
  });
  const write = (sk: string) => put({ ...key("a"), sk: { S: sk }, color: { S: "red" } });
  for (const sk of ["1", "2"]) await node.run("PutItem", write(sk));
  expect(await node.error("PutItem", write("3"))).toEqual(refusal("TableWrite"));
});

it("TTL deletes expired items without consuming capacity, even while the table is throttled", async () => {
  const node = await nodeWith(maxima(5, 1));
  const expiry = { id: FIRST_DERIVED_ID, attribute: "due", state: "active" } as const;
  await node.tables.change(TableName, ({ table }) =>
    withDerivedData(table, { ...derivedDataOf(table), lastId: expiry.id, expiry }),
  );
  await node.adoptDerivedData(TableName);
  const due = { N: String(Math.floor(node.clock.wallMs() / 1_000) - 10) };
  await node.run("PutItem", put({ ...item("a", 100), due }));
  const repaidMs = node.clock.nowMs + 100_000;

  const { jobs } = node.database;
  const runner = jobs.runnerOf(jobs.expirer);
  runner.start();
  let isDone = false;
  const expired = runner.runToEnd().finally(() => (isDone = true));
  // The expirer rests between its steps.
  for (; !isDone; await new Promise(setImmediate)) node.clock.advance(1);
  await Promise.all([expired, runner.stop()]);
  expect((await node.run("Scan", { TableName })).Count).toBe(0);
  node.clock.advance(repaidMs - node.clock.nowMs);
  await node.run("PutItem", put(key("b")));
});
