import { describe, expect, it, onTestFinished } from "vitest";
import { RecordKind } from "../../../core/record-kind.js";
import { bytesOfFloats } from "../../../database/records/vector-value.js";
import { runThrough, runUntil } from "../../support/run-clock.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable, globalIndex } from "../../support/tables.js";
import { listOf, vectorIndex, vectorTable } from "../../support/vectors.js";
import { inTenant, TableName, VectorNode } from "./vector-node.js";

const PLAIN = vectorIndex("near", "COSINE");
const BY_TENANT = vectorIndex("near", "COSINE", ["color", "tenant"]);
const PROVISIONED = {
  BillingMode: "PROVISIONED",
  ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 },
};
const Key = { pk: { S: "a" } };

async function described(node: SingleNode, name = TableName) {
  return (await node.run("DescribeTable", { TableName: name })).Table;
}

function startJobs(node: SingleNode): void {
  node.database.start();
  onTestFinished(() => node.database.stop());
}

describe("the definition of a vector index", () => {
  it("is described as it was given, apart from the global secondary indexes", async () => {
    const table = await described(await VectorNode.with(BY_TENANT));
    const IndexArn = `${table.TableArn}/index/near`;
    expect(table.VectorIndexes).toEqual([
      { ...BY_TENANT, IndexStatus: "ACTIVE", IndexSizeBytes: 0, ItemCount: 0, IndexArn },
    ]);
    expect(table.GlobalSecondaryIndexes).toBeUndefined();
    expect(table.AttributeDefinitions).toHaveLength(3);
  });

  it.each<[string, object]>([
    ["only supported for PAY_PER_REQUEST", PROVISIONED],
    [
      "per-table limit of 5",
      { VectorIndexes: [1, 2, 3, 4, 5, 6].map((i) => vectorIndex(`near${i}`, "COSINE")) },
    ],
    ["between 1 and 4096", { VectorIndexes: [{ ...PLAIN, Dimensions: 4_097 }] }],
    ["not defined in attribute definitions", { VectorIndexes: [BY_TENANT] }],
    ["cannot be a key", { VectorIndexes: [{ ...PLAIN, VectorAttribute: { AttributeName: "pk" } }] }],
    ["same number of dimensions", { VectorIndexes: [PLAIN, vectorIndex("other", "COSINE", [], 4)] }],
    ["Duplicate index name", { VectorIndexes: [PLAIN, PLAIN] }],
    ["at most 1 HASH", vectorTable(TableName, [vectorIndex("near", "COSINE", ["tenant", "tenant"])])],
    ["more than once", vectorTable(TableName, [vectorIndex("near", "COSINE", ["color", "color"])])],
    ["is empty", { VectorIndexes: [] }],
  ])('CreateTable refuses a wrong one with "%s"', async (message, more) => {
    await expect(
      new SingleNode().run("CreateTable", { ...vectorTable(TableName, [PLAIN]), ...more }),
    ).rejects.toThrow(message);
  });

  const other = { Create: vectorIndex("other", "COSINE") };
  const onAttribute = (name: string) => ({
    AttributeDefinitions: [{ AttributeName: name, AttributeType: "N" }],
    GlobalSecondaryIndexUpdates: [{ Create: globalIndex(`other ${name}:N - ALL`).index }],
  });
  it.each<[string, object]>([
    ["only supported for PAY_PER_REQUEST", PROVISIONED],
    ["already exists", { VectorIndexUpdates: [{ Create: PLAIN }] }],
    ["Only 1 online index", { VectorIndexUpdates: [other], ...onAttribute("n") }],
    ["exactly one of Create and Delete", { VectorIndexUpdates: [{}] }],
    ["cannot be a key", onAttribute("v")],
    ["cannot be redefined", onAttribute("color")],
    ["not found", { GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: "near" } }] }],
  ])('UpdateTable refuses a change that conflicts with it, with "%s"', async (message, more) => {
    const node = await VectorNode.with(BY_TENANT);
    await expect(node.run("UpdateTable", { TableName, ...more })).rejects.toThrow(message);
  });

  it("can be added to a table with invalid vectors, which it skips, and can be deleted again (V1)", async () => {
    const node = new SingleNode();
    await createTable(node, TableName, "pk:S");
    const good = { v: listOf([1, 2, 3]) };
    const bad = [listOf([1]), listOf([1, 2, 3, 4]), listOf([1, 2, 1e39]), { S: "x" }].map((v) => ({ v }));
    for (const [i, item] of [
      good,
      ...bad,
      { ...good, color: { N: "1" } },
      { ...good, color: { S: "x".repeat(40_000) } },
    ].entries())
      await node.run("PutItem", { TableName, Item: { pk: { S: `k${i}` }, ...item } });
    const update = (request: object) =>
      runThrough(node.clock, node.run("UpdateTable", { TableName, ...request }));
    const search = () =>
      node.run("SearchVectors", { TableName, IndexName: "near", SearchVector: good.v.L, TopK: 9 });

    const { TableDescription } = await update({
      AttributeDefinitions: [{ AttributeName: "color", AttributeType: "S" }],
      VectorIndexUpdates: [{ Create: vectorIndex("near", "COSINE", ["color"]) }],
    });
    expect(TableDescription.VectorIndexes).toMatchObject([{ IndexStatus: "CREATING", Backfilling: false }]);
    await expect(search()).rejects.toThrow("Cannot search backfilling vector index: near");
    expect((await node.error("DeleteTable", { TableName })).code).toBe("ResourceInUseException");
    startJobs(node);
    await runUntil(node.clock, async () => (await described(node)).VectorIndexes[0].IndexStatus === "ACTIVE");
    expect((await search()).SearchResults).toEqual([{ Item: { pk: { S: "k0" } }, Score: 0 }]);
    await node.run("UpdateItem", { TableName, Key: { pk: { S: "k1" } }, UpdateExpression: "SET note = pk" });

    await update({ VectorIndexUpdates: [{ Delete: { IndexName: "near" } }] });
    await runUntil(
      node.clock,
      async () => !(await described(node)).VectorIndexes && node.vectors.usedBytes === 0,
    );
    await expect(search()).rejects.toThrow("The table does not have the specified index: near");
  });

  it("is kept in a backup that release 0.1.0 refuses, and a restore builds it unless it is overridden (V15)", async () => {
    const node = await VectorNode.with(BY_TENANT);
    await node.fill(20, undefined, () => ({ tenant: { S: "t" } }));
    startJobs(node);
    const run = (operation: string, input: object) => runThrough(node.clock, node.run(operation, input));
    const { BackupArn } = (await run("CreateBackup", { TableName, BackupName: "first" })).BackupDetails;
    const backup = async () => (await run("DescribeBackup", { BackupArn })).BackupDescription;
    await runUntil(node.clock, async () => (await backup()).BackupDetails.BackupStatus === "AVAILABLE");
    expect((await backup()).SourceTableFeatureDetails).toEqual({ VectorIndexes: [BY_TENANT] });
    const manifests = [...node.objects.objectsIn("covey-backups")].filter(([name]) =>
      name.includes("/backups/"),
    );
    expect(manifests.map(([, [format]]) => format)).toEqual([2]);

    await run("RestoreTableFromBackup", { BackupArn, TargetTableName: "Copy" });
    await runUntil(node.clock, async () => (await described(node, "Copy")).TableStatus === "ACTIVE");
    await node.expectExact(node.near(), { TableName: "Copy", ...inTenant("t") });
    const bare = await run("RestoreTableFromBackup", {
      BackupArn,
      TargetTableName: "Bare",
      VectorIndexOverride: [],
    });
    expect(bare.TableDescription.VectorIndexes).toBeUndefined();
  });
});

describe("a write to a table with a vector index", () => {
  it.each([
    ["Invalid size for parameter v, Expected: 3, Actual: 2 IndexName: near", listOf([1, 2])],
    [
      "v[1], Expected: 32-bit floating point number, Actual: S. IndexName: near",
      { L: [{ N: "1" }, { S: "2" }, { N: "3" }] },
    ],
    ["v, Expected: 32-bit floating point number list IndexName: near", { NS: ["1", "2", "3"] }],
    ["v[2], Expected: 32-bit floating point number, Actual: a number outside", listOf([1, 2, -3.5e38])],
    ["numeric value: NaN", listOf([1, 2, NaN])],
  ])('fails in every operation with "%s", and writes nothing', async (message, v) => {
    const node = await VectorNode.with(PLAIN);
    const Item = { ...Key, v };
    const Update = { TableName, Key, UpdateExpression: "SET v = :v", ExpressionAttributeValues: { ":v": v } };
    for (const [operation, input] of [
      ["PutItem", { TableName, Item }],
      ["UpdateItem", Update],
      ["BatchWriteItem", { RequestItems: { [TableName]: [{ PutRequest: { Item } }] } }],
      ["TransactWriteItems", { TransactItems: [{ Put: { TableName, Item } }] }],
      ["TransactWriteItems", { TransactItems: [{ Update }] }],
      ["ExecuteStatement", { Statement: "INSERT INTO Docs VALUE {'pk': 'a', 'v': ?}", Parameters: [v] }],
    ] as const)
      expect(JSON.stringify(await node.error(operation, input)), operation).toContain(message);
    expect((await node.run("Scan", { TableName })).Count).toBe(0);
  });

  it("can change one element of the vector, but not remove it", async () => {
    const node = await VectorNode.with(PLAIN);
    await node.put("a", [1, 2, 3]);
    await expect(node.run("UpdateItem", { TableName, Key, UpdateExpression: "REMOVE v[0]" })).rejects.toThrow(
      "Invalid size",
    );
    await node.run("UpdateItem", { TableName, Key, UpdateExpression: "SET v[0] = v[2]" });
    await node.feed();
    expect(await node.search([3, 2, 3])).toEqual([{ Item: Key, Score: 0 }]);
  });

  it("has its filter attributes checked like index keys", async () => {
    const node = await VectorNode.with(BY_TENANT);
    await expect(node.put("a", [1, 2, 3], { color: { N: "1" } })).rejects.toThrow(
      "Type mismatch for Index Key color",
    );
  });

  it("reports the bytes of changed rows, which cost no capacity units", async () => {
    const node = await VectorNode.with(PLAIN);
    const puts = ["a", "b"].map((S) => ({ PutRequest: { Item: { pk: { S }, v: listOf([1, 2, 3]) } } }));
    const write = async () =>
      (
        await node.run("BatchWriteItem", {
          RequestItems: { [TableName]: puts },
          ReturnConsumedCapacity: "INDEXES",
        })
      ).ConsumedCapacity;
    const units = { TableName, CapacityUnits: 2, Table: { CapacityUnits: 2 } };
    expect(await write()).toEqual([
      { ...units, VectorIndexes: { near: { VectorWriteRequestBytes: 2_048 } } },
    ]);
    expect(await write()).toEqual([units]);
  });

  it("spreads the rows of one item collection over all partitions (V2)", async () => {
    const node = new SingleNode({ partitionCount: 4 });
    await node.run("CreateTable", vectorTable(TableName, [PLAIN], "pk:S sk:N"));
    for (let i = 0; i < 100; i++)
      await node.run("PutItem", { TableName, Item: { ...Key, sk: { N: `${i}` }, v: listOf([i, 1, 1]) } });
    await node.feed();
    for (const partition of node.partitions.map.all)
      expect((await node.partitions.rows(partition)).map(({ key }) => key[0])).toContain(
        RecordKind.globalIndex,
      );
  });

  it.each([true, false])(
    "stores a readable vector only without encryption (encrypted: %s)",
    async (encryptAtRest) => {
      const node = await VectorNode.with(PLAIN, { encryptAtRest });
      const vector = node.near();
      await node.fill(1, () => vector);
      await node.search(vector);
      const stored = Buffer.concat(
        (await node.partitions.allRows()).flatMap(({ key, value }) => [key, value]),
      );
      expect(stored.includes(bytesOfFloats(Float32Array.from(vector)).toString("base64"))).toBe(
        !encryptAtRest,
      );
    },
  );
});

it.each([
  [[], 19],
  [["tenant", "color", "price"], 17],
] as const)(
  "the vector and the filters of %j leave room for %i other projected attributes",
  async (schema, count) => {
    const create = (length: number) => {
      const NonKeyAttributes = Array.from({ length }, (_, i) => `a${i}`);
      const index = {
        ...vectorIndex("near", "COSINE", schema),
        Projection: { ProjectionType: "INCLUDE", NonKeyAttributes },
      };
      return VectorNode.with(index);
    };
    await create(count);
    await expect(create(count + 1)).rejects.toThrow("at most 20 non-key attributes");
  },
);
