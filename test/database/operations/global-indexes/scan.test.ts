import { paginateScan } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SdkNode } from "../../../support/sdk-node.js";
import { INVALID } from "./index-requests.js";
import { at, names, startThings, TableName, thing } from "./things.js";

const ITEMS = 20;

describe("a Scan of a global index", () => {
  let sdk: SdkNode;
  const scan = (more: object = {}) => sdk.run("Scan", { TableName, IndexName: "byHour", ...more });
  const found = async (more: object) => {
    const pages = paginateScan(
      { client: sdk.client, pageSize: 3 },
      { TableName, IndexName: "byHour", ...more },
    );
    const all: string[] = [];
    for await (const { Items } of pages) all.push(...names({ Items: Items as never }));
    return all;
  };

  beforeAll(async () => {
    sdk = await startThings();
    for (let i = 0; i < ITEMS; i++) {
      const more = i === 0 ? { note: { S: "x" }, more: { S: "y" } } : {};
      await sdk.run("PutItem", { TableName, Item: thing(`id-${i}`, { ...at(`day-${i}`, i), ...more }) });
      await sdk.run("PutItem", { TableName, Item: thing(`other-${i}`, { weekday: { S: `day-${i}` } }) });
    }
    await sdk.node.feed();
  });
  afterAll(() => sdk.stop());

  it("returns just the items that have all the index's key attributes, across pages and parallel segments", async () => {
    const all = Array.from({ length: ITEMS }, (_, i) => `id-${i}`).sort();
    expect(names(await scan()).sort()).toEqual(all);
    expect((await found({})).sort()).toEqual(all);
    const segments = [0, 1, 2].map((Segment) => found({ Segment, TotalSegments: 3 }));
    const divided = await Promise.all(segments);
    expect(divided.every((part) => part.length > 0)).toBe(true);
    expect(divided.flat().sort()).toEqual(all);
  });

  it("returns a LastEvaluatedKey with both the index's and the table's key attributes", async () => {
    const { Items, LastEvaluatedKey } = await scan({ Limit: 1 });
    const { pk, sk, weekday, clock } = Items[0];
    expect(LastEvaluatedKey).toEqual({ pk, sk, weekday, clock });
  });

  it("filters and counts the index's rows", async () => {
    const filtered = async (FilterExpression: string) => await scan({ FilterExpression, Select: "COUNT" });
    expect(await filtered("attribute_exists(note)")).toEqual({ Count: 1, ScannedCount: ITEMS });
    expect(await filtered("attribute_exists(more)")).toEqual({ Count: 0, ScannedCount: ITEMS });
  });

  it("consumes the index's capacity, not the table's", async () => {
    const { ConsumedCapacity } = await scan({ ReturnConsumedCapacity: "INDEXES" });
    expect(ConsumedCapacity).toEqual({
      TableName,
      CapacityUnits: 0.5,
      Table: { CapacityUnits: 0 },
      GlobalSecondaryIndexes: { byHour: { CapacityUnits: 0.5 } },
    });
  });

  const refused: [string, object, string][] = [
    [
      "strong consistency",
      { ConsistentRead: true },
      "Consistent reads are not supported on global secondary indexes",
    ],
    [
      "attributes that the index does not project",
      { ProjectionExpression: "more, note" },
      `${INVALID}Global secondary index byHour does not project [more]`,
    ],
    [
      "ALL_ATTRIBUTES on an index that projects only some",
      { Select: "ALL_ATTRIBUTES" },
      `${INVALID}Select type ALL_ATTRIBUTES is not supported for global secondary index byHour because its projection type is not ALL`,
    ],
    [
      "a starting key without the index's keys",
      { ExclusiveStartKey: thing("id-1") },
      "The provided starting key is invalid",
    ],
    [
      "a starting key of another type",
      { ExclusiveStartKey: thing("id-1", { weekday: { S: "day-1" }, clock: { S: "1" } }) },
      "The provided starting key is invalid",
    ],
  ];
  for (const [what, more, message] of refused) {
    it(`refuses an invalid request: ${what}`, async () => {
      const input = { TableName, IndexName: "byHour", ...more };
      expect(await sdk.error("Scan", input)).toEqual({ name: "ValidationException", message });
    });
  }

  it("refuses an ExclusiveStartKey from another segment of a parallel scan", async () => {
    const { LastEvaluatedKey: ExclusiveStartKey } = await scan({ Segment: 0, TotalSegments: 2, Limit: 1 });
    const input = { TableName, IndexName: "byHour", Segment: 1, TotalSegments: 2, ExclusiveStartKey };
    expect((await sdk.error("Scan", input)).message).toBe(
      "The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey with correct Segment. TotalSegments: 2 Segment: 1",
    );
  });
});
