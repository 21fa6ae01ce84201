/** Large reads leave room for other requests, and admission learns what they cost (S23). */
import { afterEach, expect, it, vi } from "vitest";
import { ValueKey } from "../../../access/sealing/value-key.js";
import { MemoryStore } from "../../support/memory-store.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const TableName = "Things";
const keyOf = (i: number) => ({ pk: { S: "a" }, sk: { N: `${i}` } });
const QUERY = {
  TableName,
  KeyConditionExpression: "pk = :a",
  ExpressionAttributeValues: { ":a": { S: "a" } },
};

async function nodeWithItems(count: number, bytes: number): Promise<SingleNode> {
  const node = new SingleNode({ partitionCount: 1 });
  await createTable(node, TableName, "pk:S sk:N");
  for (let i = 0; i < count; i++)
    await node.run("PutItem", { TableName, Item: { ...keyOf(i), text: { S: "x".repeat(bytes) } } });
  return node;
}

afterEach(() => vi.restoreAllMocks());

it("a Scan with a Limit of 2,000 fetches only 100 rows from storage when about 50 large items fill its 1 MB page", async () => {
  const node = await nodeWithItems(300, 20_000);
  const scan = vi.spyOn(MemoryStore.prototype, "scan");
  const { ScannedCount } = await node.run("Scan", { TableName, Limit: 2_000, ConsistentRead: true });
  expect(ScannedCount).toBe(53);
  expect(scan.mock.calls.map(([, { limit }]) => limit)).toEqual([100]);
});

it("a Scan of large items yields to the event loop while it reads a page, even without a filter", async () => {
  const node = await nodeWithItems(50, 20_000);
  const open = ValueKey.prototype.open;
  let [inTurn, most] = [0, 0];
  const opened = vi.spyOn(ValueKey.prototype, "open").mockImplementation(function (
    this: ValueKey,
    ...parameters
  ) {
    node.clock.nowMs++;
    if (inTurn++ === 0) setImmediate(() => (inTurn = 0));
    most = Math.max(most, inTurn);
    return open.apply(this, parameters);
  });
  vi.spyOn(node.tables.usable(TableName).keyring!, "notes", "get").mockReturnValue(undefined);
  expect((await node.run("Scan", { TableName })).Count).toBe(50);
  expect(opened).toHaveBeenCalledTimes(50);
  expect(most).toBeLessThan(10);
});

it.each([
  ["Scan", { TableName, Select: "COUNT" }],
  ["Query", { ...QUERY, Select: "COUNT" }],
  ["ExecuteStatement", { Statement: "SELECT sk FROM Things" }],
])(
  "a read (%s) reports all the bytes that it scanned to admission control, even if its response is small",
  async (operation, input) => {
    const node = await nodeWithItems(10, 20_000);
    const work = { readBytes: 0 };
    await node.run(operation, input, { work });
    expect(Math.round(work.readBytes / 1_000)).toBe(200);
  },
);
