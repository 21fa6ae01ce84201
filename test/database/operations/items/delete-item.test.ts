import { beforeEach, describe, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

describe("DeleteItem", () => {
  let node: SingleNode;
  const Key = { pk: { S: "a" } };

  beforeEach(async () => {
    node = new SingleNode();
    await createTable(node, "Things", "pk:S");
    await node.run("PutItem", { TableName: "Things", Item: { ...Key, v: { N: "1" } } });
  });

  it("deletes an item and returns it on request", async () => {
    const response = await node.run("DeleteItem", { TableName: "Things", Key, ReturnValues: "ALL_OLD" });
    expect(response).toEqual({ Attributes: { ...Key, v: { N: "1" } } });
    expect(await node.run("GetItem", { TableName: "Things", Key })).toEqual({});
  });

  it("succeeds if the item does not exist", async () => {
    const input = { TableName: "Things", Key: { pk: { S: "none" } }, ReturnValues: "ALL_OLD" };
    expect(await node.run("DeleteItem", input)).toEqual({});
  });

  it("fails if its condition is false, even if the item does not exist", async () => {
    const condition = { ConditionExpression: "v = :v", ExpressionAttributeValues: { ":v": { N: "2" } } };
    for (const key of [Key, { pk: { S: "none" } }]) {
      const error = await node.error("DeleteItem", { TableName: "Things", Key: key, ...condition });
      expect(error.code).toBe("ConditionalCheckFailedException");
    }
  });

  it("consumes capacity by the size of the deleted item", async () => {
    await node.run("PutItem", { TableName: "Things", Item: { ...Key, v: { S: "x".repeat(2000) } } });
    const input = { TableName: "Things", Key, ReturnConsumedCapacity: "TOTAL" };
    expect((await node.run("DeleteItem", input)).ConsumedCapacity.CapacityUnits).toBe(2);
    expect((await node.run("DeleteItem", input)).ConsumedCapacity.CapacityUnits).toBe(1);
  });

  it("refuses ReturnValues other than NONE and ALL_OLD", async () => {
    const error = await node.error("DeleteItem", { TableName: "Things", Key, ReturnValues: "UPDATED_NEW" });
    expect(error.message).toBe("1 validation error detected: ReturnValues can only be ALL_OLD or NONE");
  });

  it("refuses a key that does not match the table's schema", async () => {
    const error = await node.error("DeleteItem", { TableName: "Things", Key: { other: { S: "a" } } });
    expect(error.message).toBe("The provided key element does not match the schema");
  });
});
