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
  await createTable(started.node, TableName, "p:S", { globalIndexes: ["byColor color:S - ALL"] });
});
afterAll(() => started.stop());

it("Describe and List calls for unsupported features, such as global tables, report disabled or empty", async () => {
  const responses = await Promise.all([
    client.send(new sdk.DescribeContributorInsightsCommand({ TableName, IndexName: "byColor" })),
    client.send(new sdk.DescribeKinesisStreamingDestinationCommand({ TableName })),
    client.send(new sdk.ListContributorInsightsCommand({})),
    client.send(new sdk.ListGlobalTablesCommand({})),
    client.send(new sdk.ListBulkOperationsCommand({})),
  ]);
  expect(responses).toMatchObject([
    { TableName, IndexName: "byColor", ContributorInsightsStatus: "DISABLED" },
    { TableName, KinesisDataStreamDestinations: [] },
    { ContributorInsightsSummaries: [] },
    { GlobalTables: [] },
    { BulkOperationsSummaryList: [] },
  ]);
});

it("Describe and List calls for unsupported features return DynamoDB's errors for a missing table or index", async () => {
  const errors = await Promise.all(
    [
      client.send(new sdk.DescribeContributorInsightsCommand({ TableName: "Missing" })),
      client.send(new sdk.DescribeContributorInsightsCommand({ TableName, IndexName: "missing" })),
      client.send(new sdk.ListContributorInsightsCommand({ TableName: "Missing" })),
      client.send(new sdk.DescribeKinesisStreamingDestinationCommand({ TableName: "Missing" })),
      client.send(new sdk.DescribeTableReplicaAutoScalingCommand({ TableName })),
      client.send(new sdk.DescribeGlobalTableCommand({ GlobalTableName: TableName })),
      client.send(new sdk.DescribeGlobalTableSettingsCommand({ GlobalTableName: TableName })),
    ].map((response) => response.catch((error: object) => error.constructor)),
  );
  expect(errors).toEqual([
    ...Array(5).fill(sdk.ResourceNotFoundException),
    ...Array(2).fill(sdk.GlobalTableNotFoundException),
  ]);
});
