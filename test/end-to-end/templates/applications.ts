/** What each project of the tests must do once it runs. The gate gives them the fixtures, and a long test what the real tools write. */
import { execFile } from "node:child_process";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { expect, onTestFinished, vi } from "vitest";
import type * as testing from "../../../cli/testing/index.js";
import { LAMBDA_FOLDER } from "../../harness/requirements.js";
import { REPOSITORY } from "../../support/repository.js";
import { WAIT_MS } from "../support/waiting.js";

const TESTING = pathToFileURL(join(REPOSITORY, "dist/covey/testing/index.cjs")).href;
export const { startCovey } = (await import(TESTING)) as typeof testing;

async function start(options: testing.CoveyOptions) {
  const db = await startCovey(options);
  const client = new DynamoDB(db.config);
  onTestFinished(() => db.stop());
  /** Resolves to a table's items, once the handlers are done. */
  const itemsOf = async (TableName: string | undefined) => {
    await db.waitForTriggers({ timeoutMs: WAIT_MS });
    return (await client.scan({ TableName })).Items;
  };
  return { db, client, itemsOf };
}

export async function checkShop(template: string): Promise<void> {
  const { db, client, itemsOf } = await start({ template, region: "eu-west-1" });
  const { OrdersTable, ProductsTable } = db.outputs;
  const env = {
    AWS_ENDPOINT_URL: db.endpoint,
    AWS_REGION: "eu-west-1",
    AWS_ACCESS_KEY_ID: "any",
    AWS_SECRET_ACCESS_KEY: "any",
    AWS_EC2_METADATA_DISABLED: "true",
  };
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [join(REPOSITORY, "examples/shop/order.js")],
    { env },
  );
  expect(stdout).toContain('Ship set its status to "shipped".\nRestock raised the stock of teapots to 10.');

  await db.reset();

  expect(await itemsOf(ProductsTable)).toEqual([]);
  for (const status of ["open", "paid"]) {
    const Item = { id: { S: status }, customer: { S: "c" }, status: { S: status } };
    await client.putItem({ TableName: OrdersTable, Item });
  }
  expect((await itemsOf(OrdersTable))!.map(({ status }) => status!.S!).sort()).toEqual(["open", "shipped"]);
  const { ContinuousBackupsDescription } = await client.describeContinuousBackups({ TableName: OrdersTable });
  expect(ContinuousBackupsDescription!.PointInTimeRecoveryDescription!.PointInTimeRecoveryStatus).toBe(
    "ENABLED",
  );
}

export async function checkStacks(template: string): Promise<void> {
  const { db, client, itemsOf } = await start({ template, stacks: ["Data", "Workers"] });
  const Item = { id: { S: "1" }, kind: { S: "profile" } };
  await client.putItem({ TableName: db.stacks["Data"]!.outputs["UsersTable"], Item });
  expect(await itemsOf(db.outputs["HistoryTable"])).toEqual([Item]);
  expect(db.skipped.join("\n")).toContain("QUEUE_URL");
}

/** It has a handler for Node.js, and one for Python with a layer. */
export async function checkSam(template: string): Promise<void> {
  vi.stubEnv("PATH", join(LAMBDA_FOLDER, "python/bin") + delimiter + process.env["PATH"]);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { db, client, itemsOf } = await start({ template, parameters: { Stage: "prod" } });
  await client.putItem({ TableName: "notes-prod", Item: { id: { S: "1" } } });
  expect(await itemsOf(db.names["Audit"])).toEqual([{ id: { S: "1" }, change: { S: "prod: INSERT" } }]);
  expect(await itemsOf(db.names["Counts"])).toEqual([{ name: { S: "prod: notes" }, amount: { N: "1" } }]);
}

/** Its code is a zip file without the SDK. */
export async function checkServerless(template: string): Promise<void> {
  const { db, client, itemsOf } = await start({ template });
  for (const at of ["1", "2", "2"])
    await client.putItem({ TableName: "visits-dev", Item: { page: { S: "home" }, at: { N: at } } });
  expect(await itemsOf(db.outputs["TotalsTable"])).toEqual([{ page: { S: "home" }, visits: { N: "2" } }]);
}
