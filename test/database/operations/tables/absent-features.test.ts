/** Uses the AWS SDK, so that the names of members and errors are checked against its model. */
import * as sdk from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { SdkNode } from "../../../support/sdk-node.js";
import { createTable } from "../../../support/tables.js";

const TableName = "Things";
let started: SdkNode;
let client: sdk.DynamoDBClient;

beforeAll(async () => {
  started = await SdkNode.start();
  client = started.client;
  await createTable(started.node, TableName, "p:S");
});
afterAll(() => started.stop());

it("Describe and List calls for unsupported features, such as Kinesis destinations, report disabled or empty", async () => {
  const responses = await Promise.all([
    client.send(new sdk.DescribeKinesisStreamingDestinationCommand({ TableName })),
    client.send(new sdk.ListGlobalTablesCommand({})),
  ]);
  expect(responses).toMatchObject([{ TableName, KinesisDataStreamDestinations: [] }, { GlobalTables: [] }]);
});

it("Describe and List calls for unsupported features return DynamoDB's errors for a missing table", async () => {
  const errors = await Promise.all(
    [
      client.send(new sdk.DescribeKinesisStreamingDestinationCommand({ TableName: "Missing" })),
      client.send(new sdk.DescribeTableReplicaAutoScalingCommand({ TableName })),
      client.send(new sdk.DescribeGlobalTableCommand({ GlobalTableName: TableName })),
      client.send(new sdk.DescribeGlobalTableSettingsCommand({ GlobalTableName: TableName })),
    ].map((response) => response.catch((error: object) => error.constructor)),
  );
  expect(errors).toEqual([
    ...Array(2).fill(sdk.ResourceNotFoundException),
    ...Array(2).fill(sdk.GlobalTableNotFoundException),
  ]);
});

it("a global table of version 2017.11.29 cannot be created, and is not found when it is updated", async () => {
  const request = { GlobalTableName: TableName, ReplicationGroup: [], ReplicaUpdates: [] };
  await expect(client.send(new sdk.CreateGlobalTableCommand(request))).rejects.toMatchObject({
    name: "ValidationException",
    message: expect.stringContaining("ReplicaUpdates"),
  });
  await expect(client.send(new sdk.UpdateGlobalTableCommand(request))).rejects.toThrow(
    sdk.GlobalTableNotFoundException,
  );
  await expect(client.send(new sdk.UpdateGlobalTableSettingsCommand(request))).rejects.toThrow(
    sdk.GlobalTableNotFoundException,
  );
});
