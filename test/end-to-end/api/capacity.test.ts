/** The errors of capacity limits, as the AWS SDK and `CoveyClient` see them. */
import { createRequire } from "node:module";
import {
  CreateTableCommand,
  DynamoDBClient,
  ProvisionedThroughputExceededException,
  PutItemCommand,
  ThrottlingException,
} from "@aws-sdk/client-dynamodb";
import { expect, it, onTestFinished } from "vitest";
import type * as Testing from "../../../cli/testing/index.js";
import { CoveyClient } from "../../../client/covey-client.js";

const { startCovey } = createRequire(import.meta.url)(
  "../../../dist/covey/testing/index.cjs",
) as typeof Testing;

const ARN = "arn:aws:dynamodb:us-east-1:000000000000:table";

it("requests over a table's capacity are throttled over HTTP and gRPC, and not counted as node overload", async () => {
  const covey = await startCovey({ flags: ["--enforce-provisioned", "true"] });
  const sdk = new DynamoDBClient({ ...covey.config, maxAttempts: 2 });
  const client = new CoveyClient({
    endpoints: [covey.grpcEndpoint],
    retryPolicy: { attemptsMax: 2, delayMsMin: 1, delayMsMax: 1 },
  });
  onTestFinished(async () => {
    sdk.destroy();
    client.close();
    await covey.stop();
  });
  const large = { S: "x".repeat(399 * 1_024) };
  const put = (TableName: string) =>
    sdk.send(new PutItemCommand({ TableName, Item: { id: { S: "a" }, large } }));
  const tables = {
    provisioned: { ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 } },
    onDemand: { BillingMode: "PAY_PER_REQUEST", OnDemandThroughput: { MaxWriteRequestUnits: 1 } },
  } as const;
  for (const [TableName, capacity] of Object.entries(tables)) {
    await sdk.send(
      new CreateTableCommand({
        TableName,
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
        ...capacity,
      }),
    );
  }

  // One write puts a table in debt for at least 100 seconds.
  await put("provisioned");
  const ThrottlingReasons = [
    { reason: "TableWriteProvisionedThroughputExceeded", resource: `${ARN}/provisioned` },
  ];
  const exceeded: unknown = await put("provisioned").catch((error: unknown) => error);
  expect(exceeded).toBeInstanceOf(ProvisionedThroughputExceededException);
  expect(exceeded).toMatchObject({ ThrottlingReasons, $metadata: { httpStatusCode: 400, attempts: 2 } });
  await expect(client.putItem({ tableName: "provisioned", item: { id: "b" } })).rejects.toMatchObject({
    code: "ProvisionedThroughputExceededException",
    outcome: "none",
    details: { ThrottlingReasons },
  });

  await put("onDemand");
  const throttlingReasons = [
    { reason: "TableWriteMaxOnDemandThroughputExceeded", resource: `${ARN}/onDemand` },
  ];
  const throttled: unknown = await put("onDemand").catch((error: unknown) => error);
  expect(throttled).toBeInstanceOf(ThrottlingException);
  expect(throttled).toMatchObject({ throttlingReasons });
  await expect(client.putItem({ tableName: "onDemand", item: { id: "b" } })).rejects.toMatchObject({
    code: "ThrottlingException",
    details: { throttlingReasons },
  });

  const metrics = await (await fetch(`${covey.adminEndpoint}/metrics`)).text();
  // Two attempts of each client.
  expect(metrics).toContain(
    'covey_throttled_units_total{table="provisioned",index="",direction="write"} 802',
  );
  expect(metrics).toContain('covey_capacity_limit_units{table="onDemand",index="",direction="write"} 1');
  expect(metrics).not.toMatch(/^covey_request_errors_total.*"ThrottlingException"/m);
});
