/** Tests UpdateTable's GlobalSecondaryIndexUpdates, and how DescribeTable reports them, through the AWS SDK. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { derivedDataOf, withDerivedData } from "../../../../database/tables/derived-data.js";
import { SdkNode } from "../../../support/sdk-node.js";
import { createTable, globalIndex } from "../../../support/tables.js";
import { colorIndex, definitions, INVALID, units, violated, withIndexes } from "./index-requests.js";

const ONE_AT_A_TIME = {
  name: "LimitExceededException",
  message:
    "Subscriber limit exceeded: Only 1 online index can be created or deleted simultaneously per table",
};
const IN_USE = "Attempt to change a resource which is still in use: ";

const updates = (...GlobalSecondaryIndexUpdates: object[]) => ({ GlobalSecondaryIndexUpdates });
const create = (text: string, more: object = {}) => {
  const { index, attributes } = globalIndex(text);
  return {
    AttributeDefinitions: attributes.map(([AttributeName, AttributeType]) => ({
      AttributeName,
      AttributeType,
    })),
    ...updates({ Create: { ...index, ...more } }),
  };
};
const remove = (...names: string[]) => updates(...names.map((IndexName) => ({ Delete: { IndexName } })));
const change = (IndexName: string, more: object) => updates({ Update: { IndexName, ...more } });

let sdk: SdkNode;
const update = (more: object, TableName = "Things") => sdk.run("UpdateTable", { TableName, ...more });
const refusal = (more: object, TableName = "Things") => sdk.error("UpdateTable", { TableName, ...more });
const described = async (TableName = "Things") => (await sdk.run("DescribeTable", { TableName })).Table;
const indexes = async (TableName?: string) => (await described(TableName)).GlobalSecondaryIndexes;

async function start(): Promise<void> {
  sdk = await SdkNode.start();
  await createTable(sdk.node, "Things", "pk:S sk:S", {
    localIndexes: ["local l:S ALL"],
    globalIndexes: ["first a:S - ALL", "second b:S - ALL"],
  });
  await sdk.run("CreateTable", {
    ...withIndexes([colorIndex("byColor", units(1, 1)), colorIndex("other", units(1, 1))], {
      BillingMode: "PROVISIONED",
      ...units(1, 1),
    }),
    TableName: "Provisioned",
  });
}

describe("UpdateTable of global indexes", () => {
  beforeEach(start);
  afterEach(() => sdk.stop());

  it("creates an index, and describes its state as it is built", async () => {
    const { TableDescription } = await update(create("third c:N a:S KEYS_ONLY"));
    expect(TableDescription.TableStatus).toBe("UPDATING");
    expect(TableDescription.GlobalSecondaryIndexes[2]).toMatchObject({
      IndexName: "third",
      IndexStatus: "CREATING",
      Backfilling: false,
    });
    expect(TableDescription.AttributeDefinitions).toContainEqual({ AttributeName: "c", AttributeType: "N" });
    await sdk.changeIndex("Things", "third", { backfilling: true });
    expect((await described()).TableStatus).toBe("ACTIVE");
    expect((await indexes())[2]).toMatchObject({ IndexStatus: "CREATING", Backfilling: true });
    await sdk.changeIndex("Things", "third", { state: "active" });
    expect((await indexes())[2].IndexStatus).toBe("ACTIVE");
    expect((await indexes())[2]).not.toHaveProperty("Backfilling");
  });

  it("gives a new index a unique internal id, and records the table version at which the indexes changed", async () => {
    await update(create("third c:S - ALL"));
    const { table } = sdk.node.tables.described("Things");
    expect(table.derived).toMatchObject({ revision: table.revision, lastId: 18 });
    expect(table.derived!.globalIndexes.map(({ id, state }) => [id, state])).toEqual([
      [16, "active"],
      [17, "active"],
      [18, "building"],
    ]);
    await update({ DeletionProtectionEnabled: true });
    expect(sdk.node.tables.described("Things").table.derived!.revision).toBe(table.revision);
  });

  it("creates the first index of a table, and ignores unused AttributeDefinitions", async () => {
    await createTable(sdk.node, "Bare", "pk:S");
    await update({ ...create("first a:S - ALL"), AttributeDefinitions: definitions("a", "b") }, "Bare");
    expect(await indexes("Bare")).toHaveLength(1);
    expect((await described("Bare")).AttributeDefinitions).toEqual(definitions("pk", "a"));
  });

  it("deletes an index, and the attribute definitions that only it used", async () => {
    const { TableDescription } = await update(remove("first"));
    expect(TableDescription.TableStatus).toBe("UPDATING");
    expect(TableDescription.GlobalSecondaryIndexes[0].IndexStatus).toBe("DELETING");
    await sdk.node.tables.change("Things", ({ table }) => {
      const derived = derivedDataOf(table);
      return withDerivedData(table, { ...derived, globalIndexes: derived.globalIndexes.slice(1) });
    });
    expect((await described()).AttributeDefinitions).toEqual(definitions("pk", "sk", "l", "b"));
    await update(create("first a:N - ALL"));
    expect((await indexes()).map((one: { IndexName: string }) => one.IndexName)).toEqual(["second", "first"]);
  });

  it("deletes an index that is being backfilled", async () => {
    await update(create("third c:S - ALL"));
    await sdk.changeIndex("Things", "third", { backfilling: true });
    await update(remove("third"));
    expect((await indexes())[2].IndexStatus).toBe("DELETING");
  });

  it("changes an index's throughput, and responds with status UPDATING and the old values", async () => {
    const { TableDescription } = await update(change("byColor", units(2, 1)), "Provisioned");
    const updating = { IndexStatus: "UPDATING", ProvisionedThroughput: { ReadCapacityUnits: 1 } };
    expect(TableDescription.GlobalSecondaryIndexes[0]).toMatchObject(updating);
    expect(TableDescription.GlobalSecondaryIndexes[1].IndexStatus).toBe("ACTIVE");
    expect((await indexes("Provisioned"))[0]).toMatchObject({
      IndexStatus: "ACTIVE",
      ProvisionedThroughput: {
        ReadCapacityUnits: 2,
        LastIncreaseDateTime: new Date(sdk.node.clock.wallMs()),
      },
    });
  });

  it("changes an index's on-demand read and write limits independently, and removes one with -1", async () => {
    const limits = async (OnDemandThroughput: object) => {
      await update(change("first", { OnDemandThroughput }));
      return (await indexes())[0].OnDemandThroughput;
    };
    await limits({ MaxReadRequestUnits: 7 });
    expect(await limits({ MaxWriteRequestUnits: 8 })).toEqual({
      MaxReadRequestUnits: 7,
      MaxWriteRequestUnits: 8,
    });
    expect(await limits({ MaxReadRequestUnits: -1 })).toEqual({ MaxWriteRequestUnits: 8 });
  });

  it("updates several indexes in one request, which may also create or delete one", async () => {
    const both = ["byColor", "other"].map((IndexName) => ({ Update: { IndexName, ...units(3, 3) } }));
    const created = create("third c:S - ALL", units(4, 4));
    await update({ ...created, ...updates(...both, ...created.GlobalSecondaryIndexUpdates) }, "Provisioned");
    const read = async () =>
      (await indexes("Provisioned")).map(
        (index: { ProvisionedThroughput: { ReadCapacityUnits: number } }) =>
          index.ProvisionedThroughput.ReadCapacityUnits,
      );
    expect(await read()).toEqual([3, 3, 4]);
    await sdk.changeIndex("Provisioned", "third", { state: "active" });
    const removed = { Delete: { IndexName: "byColor" } };
    await update(updates({ Update: { IndexName: "other", ...units(5, 5) } }, removed), "Provisioned");
    expect(await read()).toEqual([3, 5, 4]);
    expect((await indexes("Provisioned"))[0].IndexStatus).toBe("DELETING");
  });

  it("applies a change of BillingMode to the indexes too", async () => {
    await update({ BillingMode: "PAY_PER_REQUEST" }, "Provisioned");
    expect((await indexes("Provisioned"))[0].ProvisionedThroughput.ReadCapacityUnits).toBe(0);
    const provisioned = { BillingMode: "PROVISIONED", ...units(5, 5) };
    expect(await refusal(provisioned, "Provisioned")).toEqual({
      name: "ValidationException",
      message: `${INVALID}ProvisionedThroughput must be specified for index: byColor,other`,
    });
    const both = ["byColor", "other"].map((IndexName) => ({ Update: { IndexName, ...units(6, 7) } }));
    await update({ ...provisioned, ...updates(...both) }, "Provisioned");
    expect((await indexes("Provisioned"))[0].ProvisionedThroughput).toMatchObject({
      ReadCapacityUnits: 6,
      WriteCapacityUnits: 7,
    });
  });

  it("creates or deletes one index at a time", async () => {
    const { Create } = create("fourth c:S - ALL").GlobalSecondaryIndexUpdates[0] as { Create: object };
    const AttributeDefinitions = definitions("c");
    expect(await refusal(remove("first", "second"))).toEqual(ONE_AT_A_TIME);
    const another = { ...Create, IndexName: "fifth" };
    expect(await refusal({ AttributeDefinitions, ...updates({ Create }, { Create: another }) })).toEqual(
      ONE_AT_A_TIME,
    );
    const swap = updates({ Create }, { Delete: { IndexName: "first" } });
    expect(await refusal({ AttributeDefinitions, ...swap })).toEqual(ONE_AT_A_TIME);
    await update(create("third c:S - ALL"));
    expect(await refusal(create("fourth c:S - ALL"))).toEqual(ONE_AT_A_TIME);
    expect(await refusal(remove("first"))).toEqual(ONE_AT_A_TIME);
    await sdk.changeIndex("Things", "third", { state: "closing" });
    expect(await refusal(create("fourth c:S - ALL"))).toEqual(ONE_AT_A_TIME);
  });

  it("refuses to delete a new index before its backfill starts, or to change an index that is being deleted", async () => {
    const name = "ResourceInUseException";
    await update(create("third c:S - ALL"));
    expect(await refusal(remove("third"))).toEqual({
      name,
      message:
        `${IN_USE}Index creation is in resource allocation phase. ` +
        "Retry deletion during backfilling phase or when the index is active. Table: Things Index: third",
    });
    await sdk.changeIndex("Things", "third", { state: "closing" });
    const message = `${IN_USE}Index is being deleted. Table: Things Index: third`;
    expect(await refusal(remove("third"))).toEqual({ name, message });
    expect(await refusal(change("third", { OnDemandThroughput: {} }))).toEqual({ name, message });
  });

  it("refuses the 21st index", async () => {
    const most = Array.from({ length: 20 }, (_, i) => `index-${i} a:S - ALL`);
    await createTable(sdk.node, "Full", "pk:S", { globalIndexes: most });
    expect(await refusal(create("one-more a:S - ALL"), "Full")).toEqual({
      name: "LimitExceededException",
      message: "Subscriber limit exceeded: Number of global secondary indexes exceeds per-table limit of 20",
    });
  });

  it("refuses more than 100 projected non-key attributes across all indexes", async () => {
    const names = Array.from({ length: 20 }, (_, i) => `a${i}`).join();
    const globalIndexes = Array.from({ length: 5 }, (_, i) => `index-${i} a:S - ${names}`);
    await createTable(sdk.node, "Wide", "pk:S", { globalIndexes });
    expect(await refusal(create("one-more a:S - a0"), "Wide")).toEqual({
      name: "ValidationException",
      message: `${INVALID}Number of attributes projected into all of the indexes exceeds the limit of 100`,
    });
    await update(create("one-more a:S - KEYS_ONLY"), "Wide");
  });
});

describe("UpdateTable of global indexes refuses", () => {
  beforeAll(start);
  afterAll(() => sdk.stop());

  const refused: [string, string, object, string][] = [
    [
      "an empty list of index updates, even together with another change",
      "Things",
      { ...updates(), DeletionProtectionEnabled: true },
      `${INVALID}List of GlobalSecondaryIndexUpdates is empty`,
    ],
    [
      "an index update without Create, Update or Delete",
      "Things",
      updates({}),
      `${INVALID}One of GlobalSecondaryIndexUpdate.Update, GlobalSecondaryIndexUpdate.Create, GlobalSecondaryIndexUpdate.Delete must not be null`,
    ],
    [
      "an index update with both Update and Delete",
      "Things",
      updates({ Delete: { IndexName: "first" }, Update: { IndexName: "first" } }),
      `${INVALID}Only one global secondary index action is allowed per GlobalSecondaryIndexUpdate object`,
    ],
    [
      "two actions on one index",
      "Things",
      remove("first", "first"),
      `${INVALID}Only one global secondary index update per index is allowed simultaneously. Index: first`,
    ],
    [
      "a new index without a name",
      "Things",
      create("any c:S - ALL", { IndexName: undefined }),
      violated("globalSecondaryIndexUpdates.1.member.create.indexName", "null", "not be null"),
    ],
    [
      "a Delete without an index name",
      "Things",
      updates({ Delete: {} }),
      violated("globalSecondaryIndexUpdates.1.member.delete.indexName", "null", "not be null"),
    ],
    [
      "an Update without an index name",
      "Things",
      updates({ Update: {} }),
      violated("globalSecondaryIndexUpdates.1.member.update.indexName", "null", "not be null"),
    ],
    [
      "a name that is taken",
      "Things",
      create("first a:S - ALL"),
      "Attempting to create an index which already exists",
    ],
    [
      "a new index with the name of a local index",
      "Things",
      create("local a:S - ALL"),
      "Attempting to create an index which already exists",
    ],
    [
      "a new index without AttributeDefinitions, even for known attributes",
      "Things",
      { ...create("third a:S - ALL"), AttributeDefinitions: undefined },
      `${INVALID}AttributeDefinitions is not specified for index: third`,
    ],
    [
      "a new index whose keys are not defined",
      "Things",
      { ...create("third c:S - ALL"), AttributeDefinitions: definitions("d") },
      `${INVALID}Some index key attributes are not defined in AttributeDefinitions. Keys: [c], AttributeDefinitions: [d]`,
    ],
    [
      "a new index with five partition keys",
      "Things",
      create("third a:S,b:S,c:S,d:S,e:S - ALL"),
      `${INVALID}The KeySchema exceeds the maximum allowed number of HASH key attributes`,
    ],
    [
      "a new index without a projection type",
      "Things",
      create("third c:S - ALL", { Projection: {} }),
      `${INVALID}Unknown ProjectionType: null`,
    ],
    [
      "another type for a key attribute of an index",
      "Things",
      create("third a:N - ALL"),
      `${INVALID}Attributes cannot be redefined. Please check that your attribute has the same type as previously defined. Existing schema: Schema:[SchemaElement: key{a:S:HASH}] New schema: Schema:[SchemaElement: key{a:N:HASH}]`,
    ],
    [
      "another type for a key attribute of the table",
      "Things",
      create("third c:S sk:B ALL"),
      `${INVALID}Attributes cannot be redefined. Please check that your attribute has the same type as previously defined. Existing schema: Schema:[SchemaElement: key{pk:S:HASH}, SchemaElement: key{sk:S:RANGE}] New schema: Schema:[SchemaElement: key{c:S:HASH}, SchemaElement: key{sk:B:RANGE}]`,
    ],
    [
      "provisioned throughput for a new index of an on-demand table",
      "Things",
      create("third c:S - ALL", units(1, 1)),
      `${INVALID}Neither ReadCapacityUnits nor WriteCapacityUnits can be specified for index: third when BillingMode is PAY_PER_REQUEST`,
    ],
    [
      "a new index without throughput in a provisioned table",
      "Provisioned",
      create("third c:S - ALL"),
      `${INVALID}Both ReadCapacityUnits and WriteCapacityUnits must be specified for index: third`,
    ],
    [
      "provisioned throughput for an index of an on-demand table",
      "Things",
      change("first", units(1, 1)),
      `${INVALID}The only Updates for index: first when TableThroughputMode is PAY_PER_REQUEST can be to OnDemandThroughput, WarmThroughput`,
    ],
    [
      "on-demand limits for an index of a provisioned table",
      "Provisioned",
      change("byColor", { OnDemandThroughput: { MaxReadRequestUnits: 1 } }),
      `${INVALID}MaxReadRequestUnits for OnDemandThroughput for index : byColor cannot be specified when the table BillingMode is PROVISIONED`,
    ],
    [
      "an unchanged throughput",
      "Provisioned",
      change("byColor", units(1, 1)),
      "The provisioned throughput for the index byColor will not change. The requested value equals the current value. Current ReadCapacityUnits provisioned for index byColor: 1. Requested ReadCapacityUnits: 1. Current WriteCapacityUnits provisioned for index byColor: 1. Requested WriteCapacityUnits: 1. Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.",
    ],
    [
      "an index update that changes nothing",
      "Things",
      change("first", {}),
      `${INVALID}ProvisionedThroughput or OnDemandThroughput must be specified for index: first`,
    ],
    [
      "a lower warm throughput",
      "Things",
      change("first", { WarmThroughput: { ReadUnitsPerSecond: 11_000 } }),
      `${INVALID}Requested ReadUnitsPerSecond for WarmThroughput for index first is lower than current WarmThroughput, decreasing WarmThroughput is not supported`,
    ],
    [
      "the deletion of a local index",
      "Things",
      remove("local"),
      "Cannot delete an index that is not a GlobalSecondaryIndex: local",
    ],
    [
      "the change of a local index",
      "Things",
      change("local", units(1, 1)),
      "Cannot update an index that is not a GlobalSecondaryIndex: local",
    ],
  ];
  for (const [what, TableName, input, message] of refused) {
    it(what, async () => {
      const { revision } = sdk.node.tables.described(TableName).table;
      expect(await refusal(input, TableName)).toEqual({ name: "ValidationException", message });
      expect(sdk.node.tables.described(TableName).table.revision).toBe(revision);
    });
  }

  it("to update or delete an index that does not exist", async () => {
    const missing = {
      name: "ResourceNotFoundException",
      message: "Requested resource not found: Index none for table Things",
    };
    expect(await refusal(remove("none"))).toEqual(missing);
    expect(await refusal(change("none", { OnDemandThroughput: {} }))).toEqual(missing);
  });
});
