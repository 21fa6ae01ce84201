import { Metadata, status } from "@grpc/grpc-js";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { covey } from "../../../proto/generated/covey.js";
import { databaseMethods } from "../../../proto/services.js";
import { callUnary, startFixture, type Fixture } from "./grpc-fixture.js";

const v1 = covey.v1;

describe("the gRPC service covey.v1.Database", () => {
  let fixture: Fixture;
  beforeEach(async () => {
    fixture = await startFixture();
  });
  afterEach(() => fixture.stop());

  const key = { attributes: { id: { stringValue: "x" }, at: { numberValue: "1.5" } } };

  it("converts a protobuf request to DynamoDB JSON, leaving out unset fields", async () => {
    await callUnary(fixture.client, databaseMethods.UpdateItem, {
      tableName: "t",
      key,
      updateExpression: "SET b = :b",
      expressionAttributeValues: { ":b": { binaryValue: Uint8Array.of(1, 2, 3) } },
      returnValues: v1.ReturnValue.RETURN_VALUE_ALL_NEW,
    });
    expect(fixture.database.executions).toMatchObject([
      {
        operation: "UpdateItem",
        input: {
          TableName: "t",
          Key: { id: { S: "x" }, at: { N: "1.5" } },
          UpdateExpression: "SET b = :b",
          ExpressionAttributeValues: { ":b": { B: "AQID" } },
          ReturnValues: "ALL_NEW",
        },
      },
    ]);
    expect(Object.keys(fixture.database.executions[0]!.input)).toHaveLength(5);
  });

  it("converts global secondary index definitions between protobuf and DynamoDB JSON", async () => {
    const keySchema = [
      { attributeName: "a", keyType: v1.KeyType.KEY_TYPE_HASH },
      { attributeName: "b", keyType: v1.KeyType.KEY_TYPE_HASH },
      { attributeName: "c", keyType: v1.KeyType.KEY_TYPE_RANGE },
    ];
    const projection = { projectionType: v1.ProjectionType.PROJECTION_TYPE_KEYS_ONLY };
    const onDemandThroughput = { maxReadRequestUnits: 5 };
    const warmThroughput = { readUnitsPerSecond: 13_000 };
    const index = {
      IndexName: "byA",
      KeySchema: [
        { AttributeName: "a", KeyType: "HASH" },
        { AttributeName: "b", KeyType: "HASH" },
        { AttributeName: "c", KeyType: "RANGE" },
      ],
      Projection: { ProjectionType: "KEYS_ONLY" },
      OnDemandThroughput: { MaxReadRequestUnits: 5 },
      WarmThroughput: { ReadUnitsPerSecond: 13_000 },
    };
    fixture.database.respond = () => ({
      TableDescription: {
        GlobalSecondaryIndexes: [{ ...index, IndexStatus: "CREATING", Backfilling: false, ItemCount: 3 }],
      },
    });
    const response = await callUnary(fixture.client, databaseMethods.UpdateTable, {
      tableName: "t",
      globalSecondaryIndexUpdates: [
        { create: { indexName: "byA", keySchema, projection, onDemandThroughput, warmThroughput } },
        { update: { indexName: "byB", onDemandThroughput } },
        { delete: { indexName: "byC" } },
      ],
    });
    expect(fixture.database.executions[0]!.input).toEqual({
      TableName: "t",
      GlobalSecondaryIndexUpdates: [
        { Create: index },
        { Update: { IndexName: "byB", OnDemandThroughput: { MaxReadRequestUnits: 5 } } },
        { Delete: { IndexName: "byC" } },
      ],
    });
    expect(response.tableDescription!.globalSecondaryIndexes).toMatchObject([
      {
        indexName: "byA",
        keySchema,
        indexStatus: v1.IndexStatus.INDEX_STATUS_CREATING,
        backfilling: false,
        itemCount: 3,
        onDemandThroughput,
        warmThroughput,
      },
    ]);
  });

  it("converts stream records, whose JSON field names start in lowercase, to protobuf", async () => {
    fixture.database.respond = () => ({
      Records: [
        {
          eventID: "e1",
          eventName: "REMOVE",
          eventVersion: "1.1",
          eventSource: "aws:dynamodb",
          awsRegion: "us-east-1",
          dynamodb: {
            ApproximateCreationDateTime: 5,
            Keys: { id: { S: "x" } },
            OldImage: { id: { S: "x" } },
            SequenceNumber: "100",
            SizeBytes: 6,
            StreamViewType: "OLD_IMAGE",
          },
          userIdentity: { PrincipalId: "dynamodb.amazonaws.com", Type: "Service" },
        },
      ],
    });
    const request = { shardIterator: "i", limit: 3 };
    const response = await callUnary(fixture.client, databaseMethods.GetRecords, request);
    expect(fixture.database.executions[0]!.input).toEqual({ ShardIterator: "i", Limit: 3 });
    const image = { attributes: { id: { stringValue: "x" } } };
    expect(response).toMatchObject({
      records: [
        {
          eventId: "e1",
          eventName: v1.EventName.EVENT_NAME_REMOVE,
          awsRegion: "us-east-1",
          dynamodb: {
            approximateCreationDateTime: { seconds: 5 },
            keys: image,
            oldImage: image,
            sequenceNumber: "100",
            sizeBytes: 6,
            streamViewType: v1.StreamViewType.STREAM_VIEW_TYPE_OLD_IMAGE,
          },
          userIdentity: { principalId: "dynamodb.amazonaws.com", type: "Service" },
        },
      ],
    });
  });

  it("converts a Query result from DynamoDB JSON to protobuf", async () => {
    fixture.database.respond = () => ({
      Items: [{ id: { S: "x" }, list: { L: [{ NULL: true }, { BOOL: false }] } }],
      Count: 1,
      ScannedCount: 2,
      LastEvaluatedKey: { id: { S: "x" } },
      ConsumedCapacity: { TableName: "t", CapacityUnits: 0.5 },
    });
    const response = await callUnary(fixture.client, databaseMethods.Query, { tableName: "t", limit: 1 });
    expect(response).toMatchObject({
      items: [
        {
          attributes: {
            id: { stringValue: "x" },
            list: { listValue: { values: [{ nullValue: true }, { boolValue: false }] } },
          },
        },
      ],
      count: 1,
      scannedCount: 2,
      lastEvaluatedKey: { attributes: { id: { stringValue: "x" } } },
      consumedCapacity: { tableName: "t", capacityUnits: 0.5 },
    });
  });

  it("distinguishes an item without attributes from a missing item", async () => {
    fixture.database.respond = ({ input }) => (input["ConsistentRead"] === true ? { Item: {} } : {});
    const get = (consistentRead: boolean) =>
      callUnary(fixture.client, databaseMethods.GetItem, { tableName: "t", key, consistentRead });
    expect((await get(true)).item).not.toBeNull();
    expect((await get(false)).item).toBeNull();
  });

  it("passes a call's idempotency id and deadline on to the database", async () => {
    await fixture.stop();
    fixture = await startFixture({ runner: { requestTimeoutMs: 3_600_000 } });
    await callUnary(
      fixture.client,
      databaseMethods.PutItem,
      { tableName: "t", item: key },
      { metadata: { "covey-operation-id": "op-1" }, deadline: Date.now() + 60_000 },
    );
    await callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t", item: key });
    const [first, second] = fixture.database.executions.map(({ context }) => context);
    expect(first!.operationId).toBe("op-1");
    expect(second!.operationId).toBeUndefined();
    expect(second!.deadlineMs! - first!.deadlineMs!).toBeGreaterThan(600_000);
  });

  it("maps a DynamoDB error to the matching gRPC status, and puts the full error in the metadata", async () => {
    fixture.database.respond = () => {
      throw new CoveyError("ConditionalCheckFailedException", "no: é", {
        details: { Item: { a: { S: "ü" } } },
      });
    };
    const failure = (await callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t" }).catch(
      (error: unknown) => error,
    )) as { code: number; details: string; metadata: Metadata };
    expect(failure.code).toBe(status.FAILED_PRECONDITION);
    expect(failure.details).toBe("no: é");
    const error = v1.Error.decode(failure.metadata.get("covey-error-bin")[0] as Buffer);
    expect(error).toMatchObject({
      code: "ConditionalCheckFailedException",
      message: "no: é",
      outcome: v1.Outcome.OUTCOME_NONE,
    });
    expect(JSON.parse(Buffer.from(error.details).toString())).toEqual({ Item: { a: { S: "ü" } } });
  });

  it("returns UNKNOWN, which clients do not retry automatically, if a write may have been applied", async () => {
    fixture.database.respond = () => {
      throw new CoveyError("ServiceUnavailable", "lost", { outcome: "unknown" });
    };
    const call = callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t" });
    await expect(call).rejects.toMatchObject({ code: status.UNKNOWN });
  });

  it("reports internal errors without their details", async () => {
    fixture.database.respond = () => {
      throw new TypeError("secret");
    };
    const call = callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t" });
    await expect(call).rejects.toMatchObject({
      code: status.UNKNOWN,
      details: "The request processing has failed because of an unknown error, exception or failure.",
    });
  });

  it("reports an unknown enum value as the caller's error", async () => {
    const call = callUnary(fixture.client, databaseMethods.PutItem, {
      tableName: "t",
      returnValues: 99 as covey.v1.ReturnValue,
    });
    await expect(call).rejects.toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(fixture.database.executions).toEqual([]);
  });

  it("reports an operation that the database lacks as unimplemented", async () => {
    await fixture.stop();
    fixture = await startFixture({ operations: ["PutItem"] });
    const call = callUnary(fixture.client, databaseMethods.TransactGetItems, {});
    await expect(call).rejects.toMatchObject({ code: status.UNIMPLEMENTED });
  });

  it("refuses a call beyond the node's limit on requests in flight with RESOURCE_EXHAUSTED", async () => {
    await fixture.stop();
    fixture = await startFixture({ runner: { requestsInFlightMax: 1 } });
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    fixture.database.respond = () => held.then(() => ({}));
    const first = callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t" });
    await expect.poll(() => fixture.database.executions.length).toBe(1);
    const second = callUnary(fixture.client, databaseMethods.PutItem, { tableName: "t" });
    await expect(second).rejects.toMatchObject({ code: status.RESOURCE_EXHAUSTED });
    release();
    await first;
  });
});
