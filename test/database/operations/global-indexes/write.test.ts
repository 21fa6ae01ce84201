/** Tests the capacity cost and validation of writes to a table with global indexes, through the AWS SDK. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { globalIndex } from "../../../support/tables.js";
import type { SdkNode } from "../../../support/sdk-node.js";
import { INVALID } from "./index-requests.js";
import { at, names, red, startThings, TableName, thing } from "./things.js";

let sdk: SdkNode;
const put = (Item: object) => sdk.run("PutItem", { TableName, Item });

beforeEach(async () => {
  sdk = await startThings();
});
afterEach(() => sdk.stop());

describe("a write to a table with global indexes", () => {
  const ReturnConsumedCapacity = "INDEXES";
  const whole = thing("a", at("monday", 9));
  /** Returns the capacity units, keyed by index name. */
  const unitsOf = (ConsumedCapacity: {
    readonly GlobalSecondaryIndexes?: Readonly<Record<string, { readonly CapacityUnits: number }>>;
  }) =>
    Object.fromEntries(
      Object.entries(ConsumedCapacity.GlobalSecondaryIndexes ?? {}).map(([name, { CapacityUnits }]) => [
        name,
        CapacityUnits,
      ]),
    );
  const consumed = async (Item: object) =>
    (await sdk.run("PutItem", { TableName, Item, ReturnConsumedCapacity })).ConsumedCapacity;

  it("costs one unit for each index that gains a row, and nothing for the others", async () => {
    expect(await consumed(whole)).toEqual({
      TableName,
      CapacityUnits: 4,
      Table: { CapacityUnits: 1 },
      GlobalSecondaryIndexes: {
        byColor: { CapacityUnits: 1 },
        byDay: { CapacityUnits: 1 },
        byHour: { CapacityUnits: 1 },
      },
    });
    expect(unitsOf(await consumed(thing("b", { weekday: { S: "monday" } })))).toEqual({ byDay: 1 });
    expect(await consumed(thing("c", red))).toEqual({
      TableName,
      CapacityUnits: 1,
      Table: { CapacityUnits: 1 },
    });
  });

  it("costs one unit if an index row changes, and two if its key changes", async () => {
    await put(whole);
    expect(unitsOf(await consumed(whole))).toEqual({});
    expect(unitsOf(await consumed({ ...whole, more: { S: "x" } }))).toEqual({ byColor: 1 });
    expect(unitsOf(await consumed({ ...whole, weekday: { S: "friday" } }))).toEqual({
      byColor: 2,
      byDay: 2,
      byHour: 2,
    });
  });

  it("is charged by the size of the projected attributes", async () => {
    const { CapacityUnits, ...rest } = await consumed({ ...whole, more: { S: "x".repeat(2_500) } });
    expect(CapacityUnits).toBe(3 + 3 + 1 + 1);
    expect(unitsOf(rest)).toEqual({ byColor: 3, byDay: 1, byHour: 1 });
  });

  it("is charged for each affected index in UpdateItem, DeleteItem and BatchWriteItem too", async () => {
    await put(whole);
    const Key = thing("a");
    const updated = await sdk.run("UpdateItem", {
      TableName,
      Key,
      UpdateExpression: "SET note = :n REMOVE color",
      ExpressionAttributeValues: { ":n": { S: "x" } },
      ReturnConsumedCapacity,
    });
    expect(unitsOf(updated.ConsumedCapacity)).toEqual({ byColor: 1, byHour: 1 });
    const RequestItems = { [TableName]: [{ PutRequest: { Item: thing("b", at("friday", 1)) } }] };
    const batch = await sdk.run("BatchWriteItem", { RequestItems, ReturnConsumedCapacity });
    expect(unitsOf(batch.ConsumedCapacity[0])).toEqual({ byColor: 1, byDay: 1, byHour: 1 });
    const deleted = await sdk.run("DeleteItem", { TableName, Key, ReturnConsumedCapacity });
    expect(unitsOf(deleted.ConsumedCapacity)).toEqual({ byDay: 1, byHour: 1 });
  });

  it("reports only the total capacity when TOTAL is requested", async () => {
    const input = { TableName, Item: whole, ReturnConsumedCapacity: "TOTAL" };
    expect((await sdk.run("PutItem", input)).ConsumedCapacity).toEqual({ TableName, CapacityUnits: 4 });
  });

  it("puts the item in an index only while it has all of that index's keys", async () => {
    const found = async () => {
      await sdk.node.feed();
      return names(await sdk.run("Scan", { TableName, IndexName: "byColor" }));
    };
    await put(whole);
    await put(thing("b", red));
    expect(await found()).toEqual(["a"]);
    const update = (UpdateExpression: string, values?: object) =>
      sdk.run("UpdateItem", {
        TableName,
        Key: thing("a"),
        UpdateExpression,
        ExpressionAttributeValues: values,
      });
    await update("REMOVE clock");
    expect(await found()).toEqual([]);
    await update("SET clock = :c", { ":c": { N: "3" } });
    expect(await found()).toEqual(["a"]);
    await sdk.run("DeleteItem", { TableName, Key: thing("a") });
    expect(await found()).toEqual([]);
  });
});

describe("a table with global indexes refuses", () => {
  const mismatch = (actual: string) =>
    `${INVALID}Type mismatch for Index Key gauge Expected: N Actual: ${actual} IndexName: byColor`;
  const refused: [string, object, string][] = [
    ["a value of the wrong type", { gauge: { S: "1" } }, mismatch("S")],
    ["NULL", { gauge: { NULL: true } }, mismatch("NULL")],
    ["a map", { gauge: { M: {} } }, mismatch("M")],
    [
      "an empty value",
      { color: { S: "" } },
      "One or more parameter values are not valid. A value specified for a secondary index key is not supported. The AttributeValue for a key attribute cannot contain an empty string value. IndexName: byColor, IndexKey: color",
    ],
    [
      "a value too long for a partition key",
      { color: { S: "x".repeat(2049) } },
      `${INVALID}Size of hashkey has exceeded the maximum size limit of2048 bytes`,
    ],
    [
      "a value that makes a multi-attribute partition key too long",
      { color: { S: "x".repeat(2047) }, gauge: { N: "1" } },
      `${INVALID}Aggregated size of all hash keys has exceeded the size limit of 2048 bytes`,
    ],
    [
      "a value that makes a multi-attribute sort key too long",
      { weekday: { S: "x".repeat(1023) }, clock: { N: "9" } },
      `${INVALID}Aggregated size of all range keys has exceeded the size limit of 1024 bytes`,
    ],
  ];
  for (const [what, attributes, message] of refused) {
    it(`an invalid value for an index key attribute (${what}) in PutItem, BatchWriteItem and UpdateItem`, async () => {
      const refusal = { name: "ValidationException", message };
      const Item = thing("a", attributes);
      expect(await sdk.error("PutItem", { TableName, Item })).toEqual(refusal);
      const RequestItems = {
        [TableName]: [{ PutRequest: { Item: thing("b") } }, { PutRequest: { Item } }],
      };
      expect(await sdk.error("BatchWriteItem", { RequestItems })).toEqual(refusal);
      const AttributeUpdates = Object.fromEntries(
        Object.entries(attributes).map(([name, Value]) => [name, { Action: "PUT", Value }]),
      );
      expect(await sdk.error("UpdateItem", { TableName, Key: thing("a"), AttributeUpdates })).toEqual({
        ...refusal,
        message: message.replace(
          /A value specified for a secondary index key (.*) IndexName.*/,
          "The update expression attempted to update a secondary index key to a value that $1",
        ),
      });
      expect((await sdk.run("Scan", { TableName })).Count).toBe(0);
    });
  }

  it("an UpdateItem that sets a nested field inside an index key attribute", async () => {
    await put(thing("a", red));
    const input = {
      TableName,
      Key: thing("a"),
      UpdateExpression: "SET color.shade = :s",
      ExpressionAttributeValues: { ":s": { S: "x" } },
    };
    expect(await sdk.error("UpdateItem", input)).toEqual({
      name: "ValidationException",
      message:
        "Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: IndexKey: color",
    });
  });

  it("a write of a wrongly typed index key once the index's backfill starts, but allows other updates to such an item", async () => {
    const { index, attributes } = globalIndex("later when:N - ALL");
    const AttributeDefinitions = attributes.map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    }));
    const GlobalSecondaryIndexUpdates = [{ Create: index }];
    await sdk.run("UpdateTable", { TableName, AttributeDefinitions, GlobalSecondaryIndexUpdates });
    const Item = thing("a", { when: { S: "now" } });
    await put(Item);
    await sdk.changeIndex(TableName, "later", { backfilling: true });
    expect((await sdk.error("PutItem", { TableName, Item })).message).toBe(
      `${INVALID}Type mismatch for Index Key when Expected: N Actual: S IndexName: later`,
    );
    const update = (UpdateExpression: string) => ({ TableName, Key: thing("a"), UpdateExpression });
    await sdk.run("UpdateItem", update("SET another = sk"));
    const set = { ...update("SET #w = pk"), ExpressionAttributeNames: { "#w": "when" } };
    expect((await sdk.error("UpdateItem", set)).message).toBe(
      "The update expression attempted to update the secondary index key to unsupported type",
    );
  });
});
