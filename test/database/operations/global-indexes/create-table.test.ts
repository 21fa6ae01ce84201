import { waitUntilTableExists } from "@aws-sdk/client-dynamodb";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { SdkNode } from "../../../support/sdk-node.js";
import { tableRequest } from "../../../support/tables.js";
import { colorIndex, definitions, INVALID, units, violated, withIndexes } from "./index-requests.js";

const PROVISIONED = { BillingMode: "PROVISIONED", ...units(1, 1) };
const TableName = "Things";

const keyed = (elements: string) => {
  const KeySchema = elements.split(" ").map((element) => {
    const [AttributeName, KeyType] = element.split(":");
    return { AttributeName, KeyType };
  });
  const names = new Set(["pk", ...KeySchema.map((element) => element.AttributeName!)]);
  return withIndexes([colorIndex("byKey", { KeySchema })], { AttributeDefinitions: definitions(...names) });
};
const projecting = (...projections: object[]) =>
  withIndexes(projections.map((Projection, i) => colorIndex(`index-${i}`, { Projection })));
const including = (...NonKeyAttributes: string[]) => ({ ProjectionType: "INCLUDE", NonKeyAttributes });
const attributes = (count: number) => Array.from({ length: count }, (_, i) => `a${i}`);
const indexes = (count: number) => Array.from({ length: count }, (_, i) => colorIndex(`index-${i}`));

describe("CreateTable with global indexes", () => {
  let sdk: SdkNode;
  const described = async () => (await sdk.run("DescribeTable", { TableName })).Table.GlobalSecondaryIndexes;

  beforeEach(async () => {
    sdk = await SdkNode.start();
  });
  afterEach(() => sdk.stop());

  it("returns CREATING, and the table and its indexes soon become ACTIVE", async () => {
    const { TableDescription } = await sdk.run("CreateTable", withIndexes([colorIndex("byColor")]));
    expect(TableDescription.TableStatus).toBe("CREATING");
    expect(TableDescription.GlobalSecondaryIndexes[0].IndexStatus).toBe("CREATING");
    expect(TableDescription.GlobalSecondaryIndexes[0]).not.toHaveProperty("Backfilling");
    const timeout = { maxWaitTime: 10, minDelay: 1, maxDelay: 1 };
    await waitUntilTableExists({ client: sdk.client, ...timeout }, { TableName });
    expect((await described())[0].IndexStatus).toBe("ACTIVE");
  });

  it("makes DescribeTable report each index's name, key schema, projection and throughput", async () => {
    const globalIndexes = ["byColor color:S,size:N day:S,pk:S KEYS_ONLY", "bySize size:N - a,b"];
    await sdk.run("CreateTable", tableRequest(TableName, "pk:S", { globalIndexes }));
    expect(await described()).toEqual([
      {
        IndexName: "byColor",
        KeySchema: [
          { AttributeName: "color", KeyType: "HASH" },
          { AttributeName: "size", KeyType: "HASH" },
          { AttributeName: "day", KeyType: "RANGE" },
          { AttributeName: "pk", KeyType: "RANGE" },
        ],
        Projection: { ProjectionType: "KEYS_ONLY" },
        IndexStatus: "ACTIVE",
        ProvisionedThroughput: { NumberOfDecreasesToday: 0, ReadCapacityUnits: 0, WriteCapacityUnits: 0 },
        IndexSizeBytes: 0,
        ItemCount: 0,
        IndexArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Things/index/byColor",
        WarmThroughput: { ReadUnitsPerSecond: 12_000, WriteUnitsPerSecond: 4_000, Status: "ACTIVE" },
      },
      expect.objectContaining({
        IndexName: "bySize",
        KeySchema: [{ AttributeName: "size", KeyType: "HASH" }],
        Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["a", "b"] },
      }),
    ]);
  });

  it("gives each index the provisioned throughput requested for it", async () => {
    await sdk.run("CreateTable", withIndexes([colorIndex("byColor", units(3, 4))], PROVISIONED));
    expect((await described())[0]).toMatchObject({
      ProvisionedThroughput: { ReadCapacityUnits: 3, WriteCapacityUnits: 4 },
      WarmThroughput: { ReadUnitsPerSecond: 3, WriteUnitsPerSecond: 4 },
    });
  });

  it("gives an on-demand index its throughput limits", async () => {
    const limited = colorIndex("byColor", { OnDemandThroughput: { MaxReadRequestUnits: 9 } });
    await sdk.run("CreateTable", withIndexes([limited]));
    expect((await described())[0].OnDemandThroughput).toEqual({ MaxReadRequestUnits: 9 });
  });

  const accepted: [string, object][] = [
    ["20 indexes", withIndexes(indexes(20))],
    [
      "four partition and four sort attributes",
      keyed("a:HASH b:HASH c:HASH d:HASH e:RANGE f:RANGE g:RANGE h:RANGE"),
    ],
    ["an index with the same key as the table", keyed("pk:HASH")],
    ["a name of 255 characters", withIndexes([colorIndex("n".repeat(255))])],
    [
      "100 projected attributes across all indexes",
      projecting(...Array.from({ length: 5 }, () => including(...attributes(20)))),
    ],
    ["key attributes listed in NonKeyAttributes", projecting(including("color", "pk", "a"))],
  ];
  for (const [what, input] of accepted) {
    it(`accepts a valid index definition: ${what}`, async () => {
      await sdk.run("CreateTable", input);
      expect(await described()).toHaveLength(
        (input as { GlobalSecondaryIndexes: [] }).GlobalSecondaryIndexes.length,
      );
    });
  }

  it("reports the index's item count and size", async () => {
    await sdk.run("CreateTable", withIndexes([colorIndex("byColor")]));
    const items = [{ pk: "a", color: "red" }, { pk: "b", color: "blue" }, { pk: "c" }];
    for (const item of items) {
      const Item = Object.fromEntries(Object.entries(item).map(([name, S]) => [name, { S }]));
      await sdk.run("PutItem", { TableName, Item });
    }
    await sdk.node.feed();
    const { Table } = await sdk.run("DescribeTable", { TableName });
    expect(Table.ItemCount).toBe(3);
    expect(Table.GlobalSecondaryIndexes[0]).toMatchObject({ ItemCount: 2, IndexSizeBytes: 23 });
  });
});

describe("CreateTable refuses an invalid global index definition:", () => {
  let sdk: SdkNode;
  beforeAll(async () => {
    sdk = await SdkNode.start();
  });
  afterAll(() => sdk.stop());

  const manyKeys = "a:HASH b:HASH c:HASH d:HASH e:RANGE f:RANGE g:RANGE h:RANGE i:RANGE";
  const elementsOf = (keys: string) =>
    keys
      .split(" ")
      .map((key) => `KeySchemaElement(attributeName=${key.replace(":", ", keyType=")})`)
      .join(", ");
  const violatedIn = (member: string, value: string, rule: string) =>
    violated(`globalSecondaryIndexes.1.member.${member}`, value, rule);
  const refused: [string, object, string][] = [
    [
      "an empty GlobalSecondaryIndexes list",
      withIndexes([]),
      `${INVALID}List of GlobalSecondaryIndexes is empty`,
    ],
    [
      "21 indexes",
      withIndexes(indexes(21)),
      `${INVALID}GlobalSecondaryIndex count exceeds the per-table limit of 20`,
    ],
    [
      "two indexes of the same name",
      withIndexes([colorIndex("same"), colorIndex("same")]),
      `${INVALID}Duplicate index name: same`,
    ],
    [
      "the name of a local index",
      tableRequest(TableName, "pk:S sk:S", {
        localIndexes: ["same a:S ALL"],
        globalIndexes: ["same a:S - ALL"],
      }),
      `${INVALID}Duplicate index name: same`,
    ],
    [
      "a name under 3 characters",
      withIndexes([colorIndex("nn")]),
      violatedIn("indexName", "'nn'", "have length greater than or equal to 3"),
    ],
    [
      "a name over 255 characters",
      withIndexes([colorIndex("n".repeat(256))]),
      violatedIn("indexName", `'${"n".repeat(256)}'`, "have length less than or equal to 255"),
    ],
    [
      "a name with invalid characters",
      withIndexes([colorIndex("by color")]),
      violatedIn("indexName", "'by color'", "satisfy regular expression pattern: [a-zA-Z0-9_.-]+"),
    ],
    [
      "no name",
      withIndexes([colorIndex("any", { IndexName: undefined })]),
      violatedIn("indexName", "null", "not be null"),
    ],
    [
      "no key",
      withIndexes([colorIndex("byColor", { KeySchema: undefined })]),
      violatedIn("keySchema", "null", "not be null"),
    ],
    [
      "an empty key",
      withIndexes([colorIndex("byColor", { KeySchema: [] })]),
      violatedIn("keySchema", "'[]'", "have length greater than or equal to 1"),
    ],
    [
      "an invalid key type",
      keyed("a:OTHER"),
      violatedIn("keySchema.1.member.keyType", "'OTHER'", "satisfy enum value set: [HASH, RANGE]"),
    ],
    [
      "a key that is missing from AttributeDefinitions",
      withIndexes([colorIndex("byKey", { KeySchema: [{ AttributeName: "other", KeyType: "HASH" }] })]),
      `${INVALID}Some index key attributes are not defined in AttributeDefinitions. Keys: [other], AttributeDefinitions: [pk, color]`,
    ],
    [
      "an unused attribute definition, which is reported before an invalid projection",
      { ...projecting({}), AttributeDefinitions: definitions("pk", "color", "other") },
      `${INVALID}Some AttributeDefinitions are not used. AttributeDefinitions: [pk, color, other], keys used: [pk, color]`,
    ],
    [
      "an attribute that is defined twice",
      withIndexes([colorIndex("byColor")], { AttributeDefinitions: definitions("pk", "color", "color") }),
      "Attribute Name is duplicated: color",
    ],
    [
      "a key schema that starts with a sort key",
      keyed("a:RANGE b:HASH"),
      "Invalid KeySchema: The first KeySchemaElement is not a HASH key type",
    ],
    [
      "a partition key listed after a sort key",
      keyed("a:HASH b:RANGE c:HASH"),
      `${INVALID}All HASH key attributes must precede RANGE key attributes in the KeySchema`,
    ],
    [
      "five partition keys",
      keyed("a:HASH b:HASH c:HASH d:HASH e:HASH"),
      `${INVALID}The KeySchema exceeds the maximum allowed number of HASH key attributes`,
    ],
    [
      "five sort keys",
      keyed("z:HASH a:RANGE b:RANGE c:RANGE d:RANGE e:RANGE"),
      `${INVALID}The KeySchema exceeds the maximum allowed number of RANGE key attributes`,
    ],
    [
      "nine keys",
      keyed(manyKeys),
      `1 validation error detected: Value '[${elementsOf(manyKeys)}]' at 'keySchema' failed to satisfy constraint: Member must have length less than or equal to 8`,
    ],
    [
      "one attribute as both keys",
      keyed("a:HASH a:RANGE"),
      "Both the Hash Key and the Range Key element in the KeySchema have the same name",
    ],
    [
      "the same attribute twice in the key schema",
      keyed("z:HASH a:RANGE a:RANGE"),
      "The KeySchema contains multiple key attributes with the same name",
    ],
    [
      "no projection",
      withIndexes([colorIndex("byColor", { Projection: undefined })]),
      violatedIn("projection", "null", "not be null"),
    ],
    ["no projection type", projecting({}), `${INVALID}Unknown ProjectionType: null`],
    [
      "an invalid projection type",
      projecting({ ProjectionType: "SOME" }),
      violatedIn("projection.projectionType", "'SOME'", "satisfy enum value set: [ALL, INCLUDE, KEYS_ONLY]"),
    ],
    [
      "NonKeyAttributes and the projection type ALL",
      projecting({ ProjectionType: "ALL", NonKeyAttributes: ["a"] }),
      `${INVALID}ProjectionType is ALL, but NonKeyAttributes is specified`,
    ],
    [
      "NonKeyAttributes and the projection type KEYS_ONLY",
      projecting({ ProjectionType: "KEYS_ONLY", NonKeyAttributes: ["a"] }),
      `${INVALID}ProjectionType is KEYS_ONLY, but NonKeyAttributes is specified`,
    ],
    [
      "an INCLUDE projection without NonKeyAttributes",
      projecting({ ProjectionType: "INCLUDE" }),
      `${INVALID}ProjectionType is INCLUDE, but NonKeyAttributes is not specified`,
    ],
    [
      "an INCLUDE projection with empty NonKeyAttributes",
      projecting(including()),
      violatedIn("projection.nonKeyAttributes", "'[]'", "have length greater than or equal to 1"),
    ],
    [
      "21 NonKeyAttributes in one index",
      projecting(including(...attributes(21))),
      violatedIn(
        "projection.nonKeyAttributes",
        `'[${attributes(21).join(", ")}]'`,
        "have length less than or equal to 20",
      ),
    ],
    [
      "a duplicate in NonKeyAttributes",
      projecting(including("a", "a")),
      `${INVALID}Duplicate element in NonKeyAttributes: a`,
    ],
    [
      "101 NonKeyAttributes in total, even if the indexes share some",
      projecting(including("a"), ...Array.from({ length: 5 }, () => including(...attributes(20)))),
      `${INVALID}Number of attributes projected into all of the indexes exceeds the limit of 100`,
    ],
    [
      "provisioned throughput on an on-demand table",
      withIndexes([colorIndex("byColor", units(1, 1))]),
      `${INVALID}ProvisionedThroughput should not be specified for index: byColor when BillingMode is PAY_PER_REQUEST`,
    ],
    [
      "no throughput with provisioned billing",
      withIndexes([colorIndex("byColor")], PROVISIONED),
      `${INVALID}ProvisionedThroughput is not specified for index: byColor`,
    ],
    [
      "a throughput of zero",
      withIndexes([colorIndex("byColor", units(0, 1))], PROVISIONED),
      violatedIn("provisionedThroughput.readCapacityUnits", "'0'", "have value greater than or equal to 1"),
    ],
    [
      "a throughput above the maximum",
      withIndexes([colorIndex("byColor", units(1, 1_000_000_000_001))], PROVISIONED),
      "Given value 1000000000001 for WriteCapacityUnits is out of bounds",
    ],
    [
      "read capacity without write capacity",
      withIndexes([colorIndex("byColor", { ProvisionedThroughput: { ReadCapacityUnits: 1 } })], PROVISIONED),
      violatedIn("provisionedThroughput.writeCapacityUnits", "null", "not be null"),
    ],
    [
      "an on-demand limit with provisioned billing",
      withIndexes(
        [colorIndex("byColor", { ...units(1, 1), OnDemandThroughput: { MaxReadRequestUnits: 5 } })],
        PROVISIONED,
      ),
      `${INVALID}MaxReadRequestUnits for OnDemandThroughput for index : byColor cannot be specified when the table BillingMode is PROVISIONED`,
    ],
    [
      "an on-demand limit of zero",
      withIndexes([colorIndex("byColor", { OnDemandThroughput: { MaxWriteRequestUnits: 0 } })]),
      `${INVALID}Requested MaxWriteRequestUnits for OnDemandThroughput for index : byColor is outside of valid range`,
    ],
  ];
  for (const [what, input, message] of refused) {
    it(what, async () => {
      expect(await sdk.error("CreateTable", input)).toEqual({ name: "ValidationException", message });
      expect(sdk.node.tables.all()).toEqual([]);
    });
  }
});
