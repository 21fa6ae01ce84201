/** Tests the limit on the work that expressions may do on stored items. */
import { expect, it, onTestFinished, vi } from "vitest";
import { SLICE_MS } from "../../../core/scheduler.js";
import { SingleNode } from "../../support/single-node.js";
import { tableRequest } from "../../support/tables.js";

const TableName = "things";
const TOO_MUCH = /need too much work/;
const mapEndingIn = (last: string): object => ({
  M: Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`k${i}`, { N: i === 4_999 ? last : "0" }])),
});
const keyOf = (sort: number): object => ({ id: { S: "x" }, n: { N: String(sort) } });
/** Builds a condition that compares the two maps `times` times and evaluates to false. */
const comparing = (times: number): string => `a IN (${Array(times).fill("b").join(",")})`;
const query = (times: number): object => ({
  TableName,
  KeyConditionExpression: "id = :x",
  ExpressionAttributeValues: { ":x": { S: "x" } },
  FilterExpression: comparing(times),
});

async function withItems(count: number): Promise<SingleNode> {
  const node = new SingleNode();
  await node.run("CreateTable", tableRequest(TableName, "id:S n:N"));
  for (let i = 0; i < count; i++)
    await node.run("PutItem", { TableName, Item: { ...keyOf(i), a: mapEndingIn("1"), b: mapEndingIn("2") } });
  return node;
}

it("a filter or condition is refused if evaluating it on one item exceeds the CPU work limit", async () => {
  const node = await withItems(1);
  const write = { TableName, Key: keyOf(0), ConditionExpression: `NOT ${comparing(100)}` };
  for (const [operation, input] of [
    ["Query", query(100)],
    ["DeleteItem", write],
    ["ExecuteStatement", { Statement: `SELECT * FROM things WHERE ${comparing(100)}` }],
  ] as const) {
    const { code, message } = await node.error(operation, input);
    expect([code, message]).toEqual(["ValidationException", expect.stringMatching(TOO_MUCH)]);
  }
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 1 });
});

it("Query and Scan end a page early when their filter has used up the request's CPU work limit", async () => {
  const node = await withItems(4);
  const page = { ScannedCount: 2, LastEvaluatedKey: keyOf(1) };
  expect(await node.run("Query", query(20))).toMatchObject(page);
  expect(await node.run("Query", query(1))).toMatchObject({ ScannedCount: 4 });
  const scanned = await node.run("Scan", { TableName, FilterExpression: comparing(20) });
  expect(scanned).toHaveProperty("LastEvaluatedKey");
});

it("the conditions of all writes in a transaction or batch share one CPU work limit", async () => {
  const node = await withItems(2);
  const deletion = (i: number): object => ({
    TableName,
    Key: keyOf(i),
    ConditionExpression: `NOT ${comparing(25)}`,
  });
  const error = await node.error("TransactWriteItems", {
    TransactItems: [0, 1].map((i) => ({ Delete: deletion(i) })),
  });
  expect(JSON.stringify(error.details)).toMatch(TOO_MUCH);
  const Statements = [0, 1].map((i) => ({
    Statement: `DELETE FROM things WHERE id = 'x' AND n = ${i} AND NOT ${comparing(25)}`,
  }));
  expect(JSON.stringify(await node.run("BatchExecuteStatement", { Statements }))).toMatch(TOO_MUCH);
  await node.run("DeleteItem", deletion(0));
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 1 });
});

const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

async function withValue(count: number, a: object): Promise<SingleNode> {
  const node = await withItems(0);
  for (const i of range(count)) await node.run("PutItem", { TableName, Item: { ...keyOf(i), a } });
  return node;
}

it("a transaction is canceled if its conditions would parse too many attribute values in one partition", async () => {
  const node = await withValue(3, { L: Array(50_000).fill({ NULL: true }) });
  const deleting = (count: number, more: object): object => ({
    TransactItems: range(count).map((i) => ({ Delete: { TableName, Key: keyOf(i), ...more } })),
  });
  const parsing = { ConditionExpression: "attribute_exists(a)" };
  const error = await node.error("TransactWriteItems", deleting(3, parsing));
  expect(JSON.stringify(error.details)).toMatch(TOO_MUCH);
  expect(await node.run("Scan", { TableName, Select: "COUNT" })).toMatchObject({ Count: 3 });
  await node.run("TransactWriteItems", deleting(2, parsing));
});

it("the CPU work limit does not mistake commas in strings for separate values, so a transaction can check 4 MB of such strings", async () => {
  const node = await withValue(10, { S: "a,".repeat(200_000) });
  const check = { TableName, ConditionExpression: "NOT contains(a, id)" };
  const TransactItems = range(10).map((i) => ({ ConditionCheck: { ...check, Key: keyOf(i) } }));
  await node.run("TransactWriteItems", { TransactItems });
});

it("an update with many list_append calls stops as soon as the new values exceed the item size limit", async () => {
  const node = await withValue(1, { L: Array(110_000).fill({ NULL: true }) });
  const copies = range(100).map((i) => `b${i} = list_append(a,a)`);
  const concat = vi.spyOn(Array.prototype, "concat");
  onTestFinished(() => concat.mockRestore());
  const update = { TableName, Key: keyOf(0), UpdateExpression: `SET ${copies}` };
  expect((await node.error("UpdateItem", update)).message).toMatch(/exceeded the maximum allowed size/);
  expect(concat.mock.results.filter(({ value }) => value.length > 100_000)).toHaveLength(1);
});

it.each(["ADD", "DELETE"])(
  "%s on a large set counts each member against the request's CPU work limit",
  async (action) => {
    const NS = range(40_000).map(String);
    const node = await withValue(1, { NS });
    const update = {
      TableName,
      Key: keyOf(0),
      UpdateExpression: `${action} a :v`,
      ExpressionAttributeValues: { ":v": { NS } },
    };
    const others = range(99).map((i) => ({ Delete: { TableName, Key: keyOf(i + 1) } }));
    const error = await node.error("TransactWriteItems", { TransactItems: [{ Update: update }, ...others] });
    expect(JSON.stringify(error.details)).toMatch(TOO_MUCH);
    await node.run("UpdateItem", update);
  },
);

it("a PartiQL SELECT is refused if its IN lists expand to too many key ranges", async () => {
  const node = await withItems(0);
  const ids = range(50).map((i) => `'${i}'`);
  const Statement = `SELECT * FROM things WHERE id IN (${ids}) AND n IN (${range(100)}) AND n = 1`;
  expect((await node.error("ExecuteStatement", { Statement })).message).toMatch(/Too many decomposed read/);
  const keys = ids.map((id, i) => `(id = ${id} AND n = ${i})`).join(" OR ");
  await node.run("ExecuteStatement", { Statement: `SELECT * FROM things WHERE ${keys}` });
});

/** Only a path into an attribute makes a projection parse it. */
const ProjectionExpression = "a.L";
const selects = (what: string): object[] =>
  range(4).map((i) => ({ Statement: `SELECT ${what} FROM things WHERE id = 'x' AND n = ${i}` }));
const gets = range(4).map((i) => ({ Get: { TableName, Key: keyOf(i), ProjectionExpression } }));
const batch = { Keys: range(4).map(keyOf), ProjectionExpression };

it.each<[string, object, number]>([
  ["BatchGetItem", { RequestItems: { things: batch } }, 1],
  ["BatchGetItem", { RequestItems: { things: { ...batch, ConsistentRead: true } } }, 1],
  ["TransactGetItems", { TransactItems: gets }, 1],
  ["Query", query(1), 1],
  ["Scan", { TableName, ProjectionExpression }, 1],
  // Each item is parsed twice, once by the replica and once by the coordinator.
  ["BatchExecuteStatement", { Statements: selects("a.L[0]") }, 2],
  ["BatchExecuteStatement", { Statements: selects("*") }, 0],
])(
  "a request yields to the event loop between items that are slow to parse: %s (case %#)",
  async (operation, input, perTurn) => {
    const node = await withValue(4, { M: { L: { L: [{ S: "slow".padEnd(20_000) }] } } });
    const expected = await node.run(operation, structuredClone(input));
    let [inTurn, most] = [0, 0];
    const { parse } = JSON;
    const spy = vi.spyOn(JSON, "parse").mockImplementation((text: string) => {
      if (text.includes("slow")) {
        node.clock.nowMs += SLICE_MS;
        if (inTurn++ === 0) setImmediate(() => (inTurn = 0));
        most = Math.max(most, inTurn);
      }
      return parse(text);
    });
    onTestFinished(() => spy.mockRestore());
    const response = await node.database.execute(operation, structuredClone(input), {});
    // Allow one extra parse in the first turn, because the initial attempt to read from the cache is counted separately.
    expect(most).toBeLessThanOrEqual(perTurn && perTurn + 1);
    expect(parse(Buffer.from(response).toString())).toEqual(expected);
  },
);
