import {
  DescribeTimeToLiveCommand,
  ResourceNotFoundException,
  UpdateTimeToLiveCommand,
} from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { derivedDataOf, withDerivedData } from "../../../../database/tables/derived-data.js";
import { SdkNode } from "../../../support/sdk-node.js";
import { createTable } from "../../../support/tables.js";

const TableName = "Sessions";

describe("time to live through the AWS SDK", () => {
  let sdk: SdkNode;
  const update = (Enabled?: boolean, AttributeName?: string, table = TableName) =>
    sdk.client.send(
      new UpdateTimeToLiveCommand({ TableName: table, TimeToLiveSpecification: { Enabled, AttributeName } }),
    );
  const description = async () =>
    (await sdk.client.send(new DescribeTimeToLiveCommand({ TableName }))).TimeToLiveDescription;

  beforeAll(async () => {
    sdk = await SdkNode.start();
    await createTable(sdk.node, TableName, "pk:S");
  });
  afterAll(() => sdk.stop());

  it("can be enabled and disabled, and DescribeTimeToLive reports each status", async () => {
    expect(await description()).toEqual({ TimeToLiveStatus: "DISABLED" });
    expect((await update(true, "until")).TimeToLiveSpecification).toEqual({
      Enabled: true,
      AttributeName: "until",
    });
    expect(await description()).toEqual({ TimeToLiveStatus: "ENABLED", AttributeName: "until" });
    await sdk.node.tables.change(TableName, ({ table }) =>
      withDerivedData(table, {
        ...derivedDataOf(table),
        expiry: { ...derivedDataOf(table).expiry!, state: "active" },
      }),
    );
    await expect(update(true, "until")).rejects.toMatchObject({
      name: "ValidationException",
      message: "TimeToLive is already enabled",
    });
    expect((await update(false, "until")).TimeToLiveSpecification?.Enabled).toBe(false);
    expect(await description()).toEqual({ TimeToLiveStatus: "DISABLING", AttributeName: "until" });
  });

  it("cannot be updated for a table that does not exist, or without the required parameters", async () => {
    await expect(update(true, "until", "Missing")).rejects.toBeInstanceOf(ResourceNotFoundException);
    await expect(update(true)).rejects.toMatchObject({ name: "ValidationException" });
    await expect(update(undefined, "until")).rejects.toMatchObject({ name: "ValidationException" });
  });
});
