/** Tests that the database tells `Background` about clients, and that its long jobs work in steps (S25). */
import { afterEach, beforeEach, expect, test } from "vitest";
import { ACTIVE_MS } from "../../../core/background.js";
import { derivedDataOf } from "../../../database/tables/derived-data.js";
import { runFor, runThrough, runUntil } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const ITEMS = 300;

let node: SingleNode;
const stepsOf = (job: string): number => node.jobContext.background.stats.get(job)?.steps ?? 0;

beforeEach(async () => {
  node = new SingleNode({ partitionCount: 1 });
  await createTable(node, "Things", "pk:S");
  for (let i = 0; i < ITEMS; i++)
    await node.run("PutItem", { TableName: "Things", Item: { pk: { S: `id${i}` }, color: { S: "red" } } });
  node.database.start();
});
afterEach(() => node.database.stop());

test("GetItem counts as client load that throttles background work, but DescribeTable does not", async () => {
  const { background } = node.jobContext;
  await runFor(node.clock, ACTIVE_MS);
  await node.run("DescribeTable", { TableName: "Things" });
  expect(background.isYielding).toBe(false);
  await node.run("GetItem", { TableName: "Things", Key: { pk: { S: "id1" } } });
  expect(background.isYielding).toBe(true);
});

test("backfilling an index and removing a deleted table's rows both go through the background work throttle", async () => {
  const index = {
    IndexName: "byColor",
    KeySchema: [{ AttributeName: "color", KeyType: "HASH" }],
    Projection: { ProjectionType: "KEYS_ONLY" },
  };
  const update = node.run("UpdateTable", {
    TableName: "Things",
    AttributeDefinitions: [{ AttributeName: "color", AttributeType: "S" }],
    GlobalSecondaryIndexUpdates: [{ Create: index }],
  });
  await runThrough(node.clock, update);
  const indexState = () => derivedDataOf(node.tables.usable("Things")).globalIndexes[0]?.state;
  await runUntil(node.clock, () => indexState() === "active");
  expect(stepsOf("schema-change")).toBeGreaterThanOrEqual(ITEMS / 100);
  await runThrough(node.clock, node.run("DeleteTable", { TableName: "Things" }));
  await runUntil(node.clock, () => node.tables.all().length === 0);
  expect(stepsOf("table-sweep")).toBeGreaterThan(0);
});
