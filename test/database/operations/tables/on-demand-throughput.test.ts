import { beforeEach, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { tableRequest } from "../../../support/tables.js";

const TableName = "Things";
const PROVISIONED = {
  BillingMode: "PROVISIONED",
  ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 },
};
let node: SingleNode;

const reads = (MaxReadRequestUnits: number) => ({ OnDemandThroughput: { MaxReadRequestUnits } });
const create = (request: object) => node.run("CreateTable", tableRequest(TableName, "p:S", { request }));
const update = (change: object) => node.run("UpdateTable", { TableName, ...change });
const described = async () => (await node.run("DescribeTable", { TableName })).Table.OnDemandThroughput;

beforeEach(() => {
  node = new SingleNode();
});

it("a provisioned table cannot get on-demand limits", async () => {
  const request = { ...PROVISIONED, ...reads(5) };
  const refusal = "MaxReadRequestUnits for OnDemandThroughput cannot be specified when";
  await expect(create(request)).rejects.toThrow(`${refusal} table BillingMode is PROVISIONED.`);
  const source = { S3BucketSource: { S3Bucket: "data" }, InputFormat: "CSV" };
  const TableCreationParameters = tableRequest(TableName, "p:S", { request });
  await expect(node.run("ImportTable", { ...source, TableCreationParameters })).rejects.toThrow(refusal);
  await create(PROVISIONED);
  await expect(update(reads(5))).rejects.toThrow(`${refusal} the table BillingMode is PROVISIONED`);
});

it("a table loses its on-demand limits when it becomes provisioned", async () => {
  await create(PROVISIONED);
  await update({ BillingMode: "PAY_PER_REQUEST", ...reads(5) });
  expect(await described()).toEqual({ MaxReadRequestUnits: 5 });
  await update(PROVISIONED);
  await update({ BillingMode: "PAY_PER_REQUEST" });
  expect(await described()).toBeUndefined();
});

it("an on-demand limit must be positive, except that UpdateTable removes it with -1", async () => {
  const refusal = "Requested MaxReadRequestUnits for OnDemandThroughput for table is outside of valid range";
  for (const units of [0, -1]) await expect(create(reads(units))).rejects.toThrow(refusal);
  await create(reads(5));
  for (const units of [0, -2]) await expect(update(reads(units))).rejects.toThrow(refusal);
  expect((await update(reads(-1))).TableDescription).toMatchObject(reads(-1));
  expect(await described()).toBeUndefined();
});
