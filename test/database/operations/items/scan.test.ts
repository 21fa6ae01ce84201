import fc from "fast-check";
import { beforeEach, describe, expect, it } from "vitest";
import { unevenMap } from "../../../support/local-partitions.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";

const ITEMS = 60;
/** At ten thousand comparisons per item, this many items exceed the work budget. */
const COSTLY_ITEMS = 170;

describe("Scan", () => {
  let node: SingleNode;
  const scan = (more: object = {}) => node.run("Scan", { TableName: "Things", ...more });
  const ids = (response: { Items: { pk: { S: string } }[] }) => response.Items.map((item) => item.pk.S);

  async function walk(more: object): Promise<string[]> {
    const walked: string[] = [];
    let ExclusiveStartKey: object | undefined;
    do {
      const page = await scan({ ...more, ...(ExclusiveStartKey && { ExclusiveStartKey }) });
      walked.push(...ids(page));
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (ExclusiveStartKey);
    return walked;
  }

  beforeEach(async () => {
    node = new SingleNode({ map: unevenMap(32, 3) });
    await createTable(node, "Things", "pk:S");
    await createTable(node, "Others", "pk:S");
    for (let i = 0; i < ITEMS; i++) {
      const Item = { pk: { S: `id-${i}` }, n: { N: String(i) } };
      await node.run("PutItem", { TableName: "Things", Item });
      await node.run("PutItem", { TableName: "Others", Item });
    }
  });

  it("returns every item of its table once, and none from other tables", async () => {
    const response = await scan();
    expect(new Set(ids(response)).size).toBe(ITEMS);
    expect(response).toMatchObject({ Count: ITEMS, ScannedCount: ITEMS });
    expect(response.LastEvaluatedKey).toBeUndefined();
  });

  const names = Array.from({ length: 10_000 }, (_, i) => `id-${i}`);
  const values = names.map((S) => ({ S }));
  it.each([
    { ScanFilter: { pk: { ComparisonOperator: "IN", AttributeValueList: values } } },
    { ScanFilter: Object.fromEntries(names.map((name) => [name, { ComparisonOperator: "NULL" }])) },
    { FilterExpression: "contains(:v, pk)", ExpressionAttributeValues: { ":v": { L: values } } },
  ])(
    "ends a page early if its expressions are expensive to evaluate, and misses no item (case %#)",
    async (huge) => {
      node = new SingleNode({ partitionCount: 1 });
      await createTable(node, "Things", "pk:S");
      for (const pk of values.slice(-COSTLY_ITEMS))
        await node.run("PutItem", { TableName: "Things", Item: { pk } });
      expect((await scan(huge)).ScannedCount).toBeLessThan(COSTLY_ITEMS);
      expect(await walk(huge)).toEqual(await walk({}));
    },
  );

  it("returns no items for an empty table", async () => {
    await createTable(node, "Empty", "pk:S");
    expect(await node.run("Scan", { TableName: "Empty" })).toEqual({ Items: [], Count: 0, ScannedCount: 0 });
  });

  it("returns the same items in the same order whatever the page size", async () => {
    const whole = ids(await scan());
    await fc.assert(
      fc.asyncProperty(fc.integer({ min: 1, max: ITEMS + 1 }), async (Limit) => {
        expect(await walk({ Limit })).toEqual(whole);
      }),
      { numRuns: 15 },
    );
  });

  it("divides the table into disjoint segments that cover every item", async () => {
    const whole = ids(await scan()).sort();
    for (const TotalSegments of [1, 2, 3, 7, 200]) {
      const found: string[] = [];
      for (let Segment = 0; Segment < TotalSegments; Segment++) {
        found.push(...(await walk({ Segment, TotalSegments, Limit: 3 })));
      }
      expect(found.sort()).toEqual(whole);
    }
  });

  it("counts items toward Limit and ScannedCount before it applies the filter", async () => {
    const response = await scan({
      FilterExpression: "n < :n",
      ExpressionAttributeValues: { ":n": { N: "10" } },
    });
    expect(response).toMatchObject({ Count: 10, ScannedCount: ITEMS });
    const limited = await scan({
      FilterExpression: "n < :n",
      ExpressionAttributeValues: { ":n": { N: "0" } },
      Limit: 5,
    });
    expect(limited).toMatchObject({ Items: [], Count: 0, ScannedCount: 5 });
    expect(limited.LastEvaluatedKey).toBeDefined();
  });

  it("ends a page at 1 MB and misses no item, even though it prefetches from several partitions", async () => {
    await createTable(node, "Big", "pk:S");
    for (let i = 0; i < 40; i++) {
      await node.run("PutItem", {
        TableName: "Big",
        Item: { pk: { S: `id-${i}` }, v: { S: "x".repeat(60_000) } },
      });
    }
    const seen: string[] = [];
    const counts: number[] = [];
    let ExclusiveStartKey: object | undefined;
    do {
      const page = await node.run("Scan", {
        TableName: "Big",
        ...(ExclusiveStartKey && { ExclusiveStartKey }),
      });
      seen.push(...ids(page));
      counts.push(page.Count);
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (ExclusiveStartKey);
    expect(counts).toEqual([18, 18, 4]);
    expect(new Set(seen).size).toBe(40);
  });

  it("supports the legacy ScanFilter parameter", async () => {
    const response = await scan({
      ScanFilter: { n: { ComparisonOperator: "BETWEEN", AttributeValueList: [{ N: "5" }, { N: "7" }] } },
      AttributesToGet: ["n"],
    });
    expect(response.Items.map((item: { n: { N: string } }) => item.n.N).sort()).toEqual(["5", "6", "7"]);
  });

  it("consumes capacity by the items that it evaluated", async () => {
    const units = async (more: object) =>
      (await scan({ ReturnConsumedCapacity: "TOTAL", ...more })).ConsumedCapacity.CapacityUnits;
    expect(await units({})).toBe(0.5);
    expect(await units({ ConsistentRead: true, ProjectionExpression: "pk" })).toBe(1);
  });

  const refused: [string, object, string][] = [
    [
      "Segment without TotalSegments",
      { Segment: 0 },
      "The TotalSegments parameter is required but was not present in the request when Segment parameter is present",
    ],
    [
      "TotalSegments without Segment",
      { TotalSegments: 4 },
      "The Segment parameter is required but was not present in the request when parameter TotalSegments is present",
    ],
    [
      "a segment beyond the last",
      { Segment: 5, TotalSegments: 5 },
      "The Segment parameter is zero-based and must be less than parameter TotalSegments",
    ],
    [
      "too many segments",
      { Segment: 0, TotalSegments: 1_000_001 },
      "1 validation error detected: Value at 'TotalSegments' failed to satisfy constraint: Member must have value less than or equal to 1000000",
    ],
    [
      "a Limit of zero",
      { Limit: 0 },
      "1 validation error detected: Value at 'Limit' failed to satisfy constraint: Member must have value greater than or equal to 1",
    ],
    [
      "a starting key that does not match the schema",
      { ExclusiveStartKey: { other: { S: "x" }, pk: { S: "x" } } },
      "The provided starting key is invalid: The provided key element does not match the schema",
    ],
    [
      "an index that does not exist",
      { IndexName: "none" },
      "The table does not have the specified index: none",
    ],
    [
      "SPECIFIC_ATTRIBUTES without a projection",
      { Select: "SPECIFIC_ATTRIBUTES" },
      "1 validation error detected: Must specify the AttributesToGet or ProjectionExpression when choosing to get SPECIFIC_ATTRIBUTES",
    ],
  ];
  for (const [what, input, message] of refused) {
    it(`refuses an invalid request: ${what}`, async () => {
      const error = await node.error("Scan", { TableName: "Things", ...input });
      expect({ code: error.code, message: error.message }).toEqual({ code: "ValidationException", message });
    });
  }

  it("refuses an ExclusiveStartKey from another segment of a parallel scan", async () => {
    const page = await scan({ Segment: 0, TotalSegments: 2, Limit: 1 });
    const error = await node.error("Scan", {
      TableName: "Things",
      Segment: 1,
      TotalSegments: 2,
      ExclusiveStartKey: page.LastEvaluatedKey,
    });
    expect(error.message).toBe(
      "The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey with correct Segment. TotalSegments: 2 Segment: 1",
    );
  });

  it("truncates fractions in integer parameters and clamps those out of range, as DynamoDB does", async () => {
    const whole = await node.run("Scan", { TableName: "Things", Segment: 1, TotalSegments: 2 });
    const cut = await node.run("Scan", { TableName: "Things", Segment: 1.5, TotalSegments: 2.9 });
    expect(cut).toEqual(whole);
    const all = await node.run("Scan", { TableName: "Things" });
    for (const Limit of [2 ** 31, 1e300])
      expect(await node.run("Scan", { TableName: "Things", Limit })).toEqual(all);
    expect((await node.run("Scan", { TableName: "Things", Limit: 2 ** 31 - 1 })).Count).toBeGreaterThan(0);
  });
});
