import { expect, it } from "vitest";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

it("an operation ignores expression parameters that belong to other operations", async () => {
  const node = new SingleNode();
  const [TableName, Item] = ["Things", { id: { S: "a" } }];
  await createTable(node, TableName, "id:S");
  await node.run("PutItem", { TableName, Item, FilterExpression: "attribute_exists(never)" });
  expect(await node.run("Scan", { TableName, KeyConditionExpression: 5 })).toMatchObject({ Items: [Item] });
});
