import { paginateQuery, type QueryCommandInput } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SdkNode } from "../../../support/sdk-node.js";
import { INVALID } from "./index-requests.js";
import { at, condition, isRed, names, red, startThings, TableName, thing } from "./things.js";

const NO_INDEX = "The table does not have the specified index: ";

let sdk: SdkNode;
const query = (IndexName: string, more: object) => sdk.run("Query", { TableName, IndexName, ...more });

beforeAll(async () => {
  sdk = await startThings();
  const items = [
    thing("a", { ...at("monday", 10), more: { S: "x" }, note: { S: "y" } }),
    thing("b", at("monday", 9)),
    thing("c", at("friday", 12)),
    thing("d", { ...at("monday", 9), gauge: { N: "2" } }),
    thing("e", { ...red, weekday: { S: "monday" } }),
  ];
  for (const Item of items) await sdk.run("PutItem", { TableName, Item });
  await sdk.node.feed();
});
afterAll(() => sdk.stop());

describe("a Query of a global index", () => {
  const monday = condition("weekday = :d", { ":d": { S: "monday" } });

  it("with a multi-attribute key matches all partition key attributes, and sorts by all sort key attributes", async () => {
    expect(names(await query("byColor", isRed))).toEqual(["c", "b", "a"]);
    expect(names(await query("byColor", { ...isRed, ScanIndexForward: false }))).toEqual(["a", "b", "c"]);
  });

  it("with a multi-attribute sort key accepts conditions on its attributes from left to right", async () => {
    const values = { ":c": red.color, ":s": red.gauge, ":d": { S: "monday" } };
    const found = async (text: string, more: object) =>
      names(
        await query("byColor", condition(`color = :c AND gauge = :s AND ${text}`, { ...values, ...more })),
      );
    expect(await found("weekday = :d", {})).toEqual(["b", "a"]);
    expect(await found("begins_with(weekday, :d)", { ":d": { S: "f" } })).toEqual(["c"]);
    expect(await found("clock > :h AND weekday = :d", { ":h": { N: "9" } })).toEqual(["a"]);
    expect(
      await found("weekday = :d AND clock BETWEEN :h AND :i", { ":h": { N: "1" }, ":i": { N: "9" } }),
    ).toEqual(["b"]);
    expect(await found("weekday < :d", {})).toEqual(["c"]);
  });

  it("supports the legacy KeyConditions parameter", async () => {
    const is = (value: object) => ({ ComparisonOperator: "EQ", AttributeValueList: [value] });
    const KeyConditions = { color: is(red.color), gauge: is(red.gauge), weekday: is({ S: "monday" }) };
    expect(names(await query("byColor", { KeyConditions }))).toEqual(["b", "a"]);
  });

  it("returns the attributes that the index projects", async () => {
    const shown = async (IndexName: string, more: object = {}) =>
      (await query(IndexName, { ...monday, ...more })).Items.find(
        ({ pk }: { pk: { S: string } }) => pk.S === "a",
      );
    const keys = thing("a", { weekday: { S: "monday" } });
    const noted = { ...keys, clock: { N: "10" }, note: { S: "y" } };
    expect(await shown("byDay")).toEqual(keys);
    expect(await shown("byDay", { Select: "ALL_PROJECTED_ATTRIBUTES" })).toEqual(keys);
    expect(await shown("byHour")).toEqual(noted);
    expect((await query("byColor", { ...isRed, Select: "ALL_ATTRIBUTES" })).Items.at(-1)).toEqual({
      ...noted,
      ...red,
      more: { S: "x" },
    });
  });

  it("can return only some attributes, or only a count", async () => {
    const part = { ProjectionExpression: "weekday, note", Select: "SPECIFIC_ATTRIBUTES" };
    expect((await query("byHour", { ...monday, ...part })).Items).toEqual([
      { weekday: { S: "monday" } },
      { weekday: { S: "monday" } },
      { weekday: { S: "monday" }, note: { S: "y" } },
    ]);
    const FilterExpression = "attribute_exists(note)";
    const counted = await query("byHour", { ...monday, Select: "COUNT", FilterExpression });
    expect(counted).toEqual({ Count: 1, ScannedCount: 3 });
  });

  it("consumes the index's capacity, not the table's", async () => {
    const cost = async (ReturnConsumedCapacity: string) =>
      (await query("byDay", { ...monday, ReturnConsumedCapacity })).ConsumedCapacity;
    expect(await cost("NONE")).toBeUndefined();
    expect(await cost("TOTAL")).toEqual({ TableName, CapacityUnits: 0.5 });
    expect(await cost("INDEXES")).toEqual({
      TableName,
      CapacityUnits: 0.5,
      Table: { CapacityUnits: 0 },
      GlobalSecondaryIndexes: { byDay: { CapacityUnits: 0.5 } },
    });
  });

  it("returns a LastEvaluatedKey with both the index's and the table's key attributes", async () => {
    const first = await query("byColor", { ...isRed, Limit: 2 });
    expect(first.LastEvaluatedKey).toEqual(thing("b", at("monday", 9)));
    const input = { TableName, IndexName: "byColor", ...isRed, ScanIndexForward: false };
    const pages = paginateQuery({ client: sdk.client, pageSize: 1 }, input as QueryCommandInput);
    const found: string[][] = [];
    for await (const { Items } of pages) found.push(names({ Items: Items as never }));
    expect(found).toEqual([["a"], ["b"], ["c"], []]);
  });
});

describe("a Query of a global index refuses an invalid request:", () => {
  const values = { ":c": red.color, ":s": red.gauge, ":d": { S: "monday" }, ":h": { N: "9" } };
  const asked = (text: string, more: object = {}) => ({
    ...condition(text, Object.fromEntries(Object.entries(values).filter(([name]) => text.includes(name)))),
    ...more,
  });
  const startKey = { ...thing("b"), ...at("monday", 9) };
  const refused: [string, string, object, string][] = [
    [
      "strong consistency",
      "byColor",
      { ...isRed, ConsistentRead: true },
      "Consistent reads are not supported on global secondary indexes",
    ],
    ["an index that does not exist", "other", isRed, `${NO_INDEX}other`],
    [
      "a condition on only part of a multi-attribute partition key",
      "byColor",
      asked("color = :c"),
      "HASH key attributes gauge must have equality conditions specified in the query",
    ],
    [
      "a range of partition keys",
      "byColor",
      asked("color > :c AND gauge > :s"),
      "HASH key attributes color, gauge must have equality conditions specified in the query",
    ],
    [
      "a condition that skips an attribute of a multi-attribute sort key",
      "byColor",
      asked("color = :c AND gauge = :s AND clock = :h"),
      "RANGE key attributes weekday must have equality conditions specified in the query because a condition is present on key attribute clock",
    ],
    [
      "a range condition on one sort key attribute followed by a condition on the next",
      "byColor",
      asked("color = :c AND gauge = :s AND weekday > :d AND clock = :h"),
      "RANGE key attributes weekday must have equality conditions specified in the query because a condition is present on key attribute clock",
    ],
    [
      "a key condition on an attribute outside the index's key",
      "byColor",
      asked("color = :c AND gauge = :s AND pk = :d"),
      "Query condition missed key schema element: weekday",
    ],
    [
      "a key of the wrong type",
      "byColor",
      asked("color = :c AND gauge = :c"),
      `${INVALID}Condition parameter type does not match schema type`,
    ],
    [
      "a multi-attribute partition key over 2,048 bytes in total",
      "byColor",
      condition("color = :c AND gauge = :s", { ":c": { S: "x".repeat(2047) }, ":s": red.gauge }),
      `${INVALID}Aggregated size of all hash keys has exceeded the size limit of 2048 bytes`,
    ],
    [
      "a sort key value over 1,024 bytes",
      "byHour",
      asked("weekday = :d", {
        IndexName: "local",
        ...condition("pk = :p AND l < :l", { ":p": { S: "a" }, ":l": { S: "x".repeat(1025) } }),
      }),
      `${INVALID}Aggregated size of all range keys has exceeded the size limit of 1024 bytes`,
    ],
    [
      "ALL_ATTRIBUTES on an index that projects only some",
      "byDay",
      asked("weekday = :d", { Select: "ALL_ATTRIBUTES" }),
      `${INVALID}Select type ALL_ATTRIBUTES is not supported for global secondary index byDay because its projection type is not ALL`,
    ],
    [
      "attributes that the index does not project",
      "byHour",
      asked("weekday = :d", { ProjectionExpression: "note, more, pk, color, more2.a" }),
      `${INVALID}Global secondary index byHour does not project [more, color, more2]`,
    ],
    [
      "a filter on attributes that the index does not project",
      "byHour",
      asked("weekday = :d", { FilterExpression: "attribute_exists(more) OR size(more) > sk" }),
      `${INVALID}Secondary index byHour does not project one or more filter attributes: [more, more]`,
    ],
    [
      "a filter on a key attribute",
      "byColor",
      { ...isRed, FilterExpression: "attribute_exists(clock)" },
      "Filter Expression can only contain non-primary key attributes: Primary key attribute: clock",
    ],
    [
      "a starting key without the index's keys",
      "byColor",
      { ...isRed, ExclusiveStartKey: thing("b") },
      "The provided starting key is invalid",
    ],
    [
      "a starting key with an extra attribute",
      "byColor",
      { ...isRed, ExclusiveStartKey: { ...startKey, more: { S: "x" } } },
      "The provided starting key is invalid",
    ],
    [
      "a starting key that is too long",
      "byColor",
      { ...isRed, ExclusiveStartKey: { ...startKey, color: { S: "x".repeat(70_000) } } },
      "The provided starting key is invalid",
    ],
    [
      "a starting key with an empty value",
      "byColor",
      { ...isRed, ExclusiveStartKey: { ...startKey, color: { S: "" } } },
      "The provided starting key is invalid",
    ],
    [
      "a starting key of another type",
      "byColor",
      { ...isRed, ExclusiveStartKey: { ...startKey, clock: { S: "9" } } },
      "The provided starting key is invalid",
    ],
    [
      "a starting key of another partition key",
      "byColor",
      { ...isRed, ExclusiveStartKey: { ...startKey, gauge: { N: "2" } } },
      "The provided starting key is outside query boundaries based on provided conditions",
    ],
    [
      "a starting key outside the range",
      "byColor",
      {
        ...asked("color = :c AND gauge = :s AND weekday < :d"),
        ExclusiveStartKey: startKey,
      },
      "The provided starting key does not match the range key predicate",
    ],
  ];
  for (const [what, IndexName, more, message] of refused) {
    it(what, async () => {
      const input = { TableName, IndexName, ...more };
      expect(await sdk.error("Query", input)).toEqual({ name: "ValidationException", message });
    });
  }
});

describe("an index that is being built or deleted", () => {
  it("cannot be read", async () => {
    const responses = async () => [
      (await sdk.error("Query", { TableName, IndexName: "byColor", ...isRed })).message,
      (await sdk.error("Scan", { TableName, IndexName: "byColor" })).message,
    ];
    await sdk.changeIndex(TableName, "byColor", { state: "building" });
    const building = "Cannot read from backfilling global secondary index: byColor";
    expect(await responses()).toEqual([building, building]);
    await sdk.changeIndex(TableName, "byColor", { state: "closing" });
    expect(await responses()).toEqual([`${NO_INDEX}byColor`, `${NO_INDEX}byColor`]);
  });

  it("can be read as soon as another node has marked it active", async () => {
    await sdk.changeIndex(TableName, "byColor", { state: "building" });
    const { group } = sdk.node;
    group.refresh = async () => {
      group.refresh = () => Promise.resolve();
      await sdk.changeIndex(TableName, "byColor", { state: "active" });
    };
    expect((await query("byColor", isRed)).Count).toBe(3);
  });
});
