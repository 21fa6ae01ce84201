import { beforeEach, describe, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { tableRequest } from "../../../support/tables.js";

describe("CreateTable", () => {
  let node: SingleNode;

  beforeEach(() => {
    node = new SingleNode();
  });

  it("returns the new table's description", async () => {
    const { TableDescription } = await node.run("CreateTable", {
      TableName: "Things",
      AttributeDefinitions: [
        { AttributeName: "pk", AttributeType: "S" },
        { AttributeName: "sk", AttributeType: "N" },
      ],
      KeySchema: [
        { AttributeName: "pk", KeyType: "HASH" },
        { AttributeName: "sk", KeyType: "RANGE" },
      ],
      ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 6 },
    });
    expect(TableDescription).toEqual({
      AttributeDefinitions: [
        { AttributeName: "pk", AttributeType: "S" },
        { AttributeName: "sk", AttributeType: "N" },
      ],
      TableName: "Things",
      KeySchema: [
        { AttributeName: "pk", KeyType: "HASH" },
        { AttributeName: "sk", KeyType: "RANGE" },
      ],
      TableStatus: "CREATING",
      CreationDateTime: node.clock.wallMs() / 1000,
      ProvisionedThroughput: { NumberOfDecreasesToday: 0, ReadCapacityUnits: 5, WriteCapacityUnits: 6 },
      TableSizeBytes: 0,
      ItemCount: 0,
      TableArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Things",
      TableId: expect.stringMatching(/^[0-9a-f-]{36}$/),
      DeletionProtectionEnabled: false,
    });
  });

  it("returns the new table's local indexes, billing mode, table class and deletion protection", async () => {
    const { TableDescription } = await node.run(
      "CreateTable",
      tableRequest("Things", "pk:S sk:S", {
        localIndexes: ["by-date date:N ALL", "by-size size:N a,b"],
        request: {
          DeletionProtectionEnabled: true,
          TableClass: "STANDARD_INFREQUENT_ACCESS",
          OnDemandThroughput: { MaxReadRequestUnits: 10, MaxWriteRequestUnits: 5 },
          SSESpecification: { Enabled: true },
        },
      }),
    );
    expect(TableDescription).toMatchObject({
      BillingModeSummary: { BillingMode: "PAY_PER_REQUEST" },
      ProvisionedThroughput: { ReadCapacityUnits: 0, WriteCapacityUnits: 0 },
      DeletionProtectionEnabled: true,
      TableClassSummary: { TableClass: "STANDARD_INFREQUENT_ACCESS" },
      OnDemandThroughput: { MaxReadRequestUnits: 10, MaxWriteRequestUnits: 5 },
      SSEDescription: { Status: "ENABLED", SSEType: "KMS" },
    });
    expect(TableDescription.LocalSecondaryIndexes).toEqual([
      {
        IndexName: "by-date",
        KeySchema: [
          { AttributeName: "pk", KeyType: "HASH" },
          { AttributeName: "date", KeyType: "RANGE" },
        ],
        Projection: { ProjectionType: "ALL" },
        IndexSizeBytes: 0,
        ItemCount: 0,
        IndexArn: "arn:aws:dynamodb:us-east-1:000000000000:table/Things/index/by-date",
      },
      expect.objectContaining({
        IndexName: "by-size",
        Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["a", "b"] },
      }),
    ]);
  });

  it("makes the table usable on other nodes at once, because they refresh their catalog for an unknown name", async () => {
    node.group.refresh = async () => {
      node.group.refresh = () => Promise.resolve();
      await node.run("CreateTable", tableRequest("Things", "pk:S"));
    };
    await node.run("PutItem", { TableName: "Things", Item: { pk: { S: "a" } } });
  });

  it("refuses a name that is taken", async () => {
    await node.run("CreateTable", tableRequest("Things", "pk:S"));
    expect(await node.error("CreateTable", tableRequest("Things", "pk:N"))).toMatchObject({
      code: "ResourceInUseException",
      message: "Table already exists: Things",
    });
  });

  it("never reuses a table id, even that of a deleted table", async () => {
    const ids = new Set<number>();
    for (let i = 0; i < 3; i++) {
      await node.run("CreateTable", tableRequest("Things", "pk:S"));
      ids.add(node.tables.usable("Things").id);
      await node.run("DeleteTable", { TableName: "Things" });
      await node.database.stop();
    }
    expect(ids.size).toBe(3);
  });

  const plain = tableRequest("Things", "pk:S");
  const withIndex = (index: object) => ({
    ...tableRequest("Things", "pk:S sk:S", { localIndexes: ["one other:S ALL"] }),
    LocalSecondaryIndexes: [
      {
        IndexName: "one",
        KeySchema: [
          { AttributeName: "pk", KeyType: "HASH" },
          { AttributeName: "other", KeyType: "RANGE" },
        ],
        Projection: { ProjectionType: "ALL" },
        ...index,
      },
    ],
  });
  const invalid = "One or more parameter values were invalid: ";
  const refused: [string, object, string][] = [
    [
      "a missing name",
      { ...plain, TableName: undefined },
      "The parameter 'TableName' is required but was not present in the request",
    ],
    [
      "an empty name",
      { ...plain, TableName: "" },
      "1 validation error detected: Value '' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 1",
    ],
    [
      "an attribute that is defined twice",
      {
        ...plain,
        AttributeDefinitions: [
          { AttributeName: "pk", AttributeType: "S" },
          { AttributeName: "pk", AttributeType: "N" },
        ],
      },
      "Attribute Name is duplicated: pk",
    ],
    [
      "a table name under 3 characters",
      { ...plain, TableName: "ab" },
      "1 validation error detected: Value 'ab' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 3",
    ],
    [
      "one attribute as both keys",
      {
        ...plain,
        KeySchema: [
          { AttributeName: "pk", KeyType: "HASH" },
          { AttributeName: "pk", KeyType: "RANGE" },
        ],
      },
      "Invalid KeySchema: Some index key attribute have no definition",
    ],
    [
      "three keys",
      {
        ...tableRequest("Things", "pk:S sk:S extra:S"),
        KeySchema: [
          { AttributeName: "pk", KeyType: "HASH" },
          { AttributeName: "sk", KeyType: "RANGE" },
          { AttributeName: "extra", KeyType: "RANGE" },
        ],
      },
      "1 validation error detected: Value '[KeySchemaElement(attributeName=pk, keyType=HASH), KeySchemaElement(attributeName=sk, keyType=RANGE), KeySchemaElement(attributeName=extra, keyType=RANGE)]' at 'keySchema' failed to satisfy constraint: Member must have length less than or equal to 2",
    ],
    [
      "an invalid key type",
      { ...plain, KeySchema: [{ AttributeName: "pk", KeyType: "INVALID" }] },
      "1 validation error detected: Value 'INVALID' at 'keySchema.1.member.keyType' failed to satisfy constraint: Member must satisfy enum value set: [HASH, RANGE]",
    ],
    [
      "an invalid attribute type",
      { ...plain, AttributeDefinitions: [{ AttributeName: "pk", AttributeType: "INVALID" }] },
      "1 validation error detected: Value 'INVALID' at 'attributeDefinitions.1.member.attributeType' failed to satisfy constraint: Member must satisfy enum value set: [B, N, S]",
    ],
    [
      "a key that is not defined",
      { ...plain, KeySchema: [{ AttributeName: "other", KeyType: "HASH" }] },
      `${invalid}Some index key attributes are not defined in AttributeDefinitions. Keys: [other], AttributeDefinitions: [pk]`,
    ],
    [
      "a defined attribute that no key uses",
      { ...tableRequest("Things", "pk:S sk:S"), KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }] },
      `${invalid}Number of attributes in KeySchema does not exactly match number of attributes defined in AttributeDefinitions`,
    ],
    [
      "a sort key without a partition key",
      { ...plain, KeySchema: [{ AttributeName: "pk", KeyType: "RANGE" }] },
      "Invalid KeySchema: The first KeySchemaElement is not a HASH key type",
    ],
    [
      "provisioned billing without throughput",
      { ...plain, BillingMode: "PROVISIONED" },
      `${invalid}ReadCapacityUnits and WriteCapacityUnits must both be specified when BillingMode is PROVISIONED`,
    ],
    [
      "provisioned throughput with on-demand billing",
      { ...plain, ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 } },
      `${invalid}Neither ReadCapacityUnits nor WriteCapacityUnits can be specified when BillingMode is PAY_PER_REQUEST`,
    ],
    [
      "a local index on a table without a sort key",
      { ...withIndex({}), KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }] },
      `${invalid}Table KeySchema does not have a range key, which is required when specifying a LocalSecondaryIndex`,
    ],
    [
      "a local index with another partition key",
      withIndex({
        KeySchema: [
          { AttributeName: "sk", KeyType: "HASH" },
          { AttributeName: "other", KeyType: "RANGE" },
        ],
      }),
      `${invalid}Index KeySchema does not have the same leading hash key as table KeySchema for index: one. index hash key: sk, table hash key: pk`,
    ],
    [
      "INCLUDE without NonKeyAttributes",
      withIndex({ Projection: { ProjectionType: "INCLUDE" } }),
      `${invalid}ProjectionType is INCLUDE, but NonKeyAttributes is not specified`,
    ],
    [
      "NonKeyAttributes with a KEYS_ONLY projection",
      withIndex({ Projection: { ProjectionType: "KEYS_ONLY", NonKeyAttributes: ["x"] } }),
      `${invalid}ProjectionType is KEYS_ONLY, but NonKeyAttributes is specified`,
    ],
    [
      "six local indexes",
      tableRequest("Things", "pk:S sk:S", {
        localIndexes: [1, 2, 3, 4, 5, 6].map((i) => `index-${i} a${i}:S ALL`),
      }),
      `${invalid}Number of LocalSecondaryIndexes exceeds per-table limit of 5`,
    ],
    [
      "two local indexes of one name",
      tableRequest("Things", "pk:S sk:S", { localIndexes: ["same a:S ALL", "same b:S ALL"] }),
      `${invalid}Duplicate index name: same`,
    ],
    [
      "a null element in KeySchema",
      { ...plain, KeySchema: [null] },
      "1 validation error detected: Value null at 'keySchema.1.member' failed to satisfy constraint: Member must not be null",
    ],
  ];
  for (const [what, input, message] of refused) {
    it(`refuses an invalid request: ${what}`, async () => {
      const error = await node.error("CreateTable", input);
      expect({ code: error.code, message: error.message }).toEqual({ code: "ValidationException", message });
      expect(node.tables.all()).toEqual([]);
    });
  }

  it("reports a parameter of the wrong JSON type before any validation error", async () => {
    expect(await node.error("CreateTable", { ...plain, KeySchema: "pk", BillingMode: "NONE" })).toMatchObject(
      {
        code: "SerializationException",
        message: "Unexpected field type",
      },
    );
  });
});
