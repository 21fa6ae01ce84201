/** Clients can neither see nor reach the table that holds the progress of subscriptions (N8). */
import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { PROGRESS_TABLE } from "../../../database/tables/subscriptions.js";
import { SubscribedNode } from "../../sinks/subscribed-node.js";
import { tableRequest } from "../../support/tables.js";

const TableName = PROGRESS_TABLE;
const arn = `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`;
const Key = { id: { S: "x" } };
const Statement = `SELECT * FROM "${TableName}" WHERE id = 'x'`;

async function start() {
  const db = await SubscribedNode.start();
  const id = await db.trigger();
  const count = async () => (await db.node.run("Scan", { TableName }, { isInternal: true })).Count;
  return { db, id, count };
}

describe("the table of subscriptions' progress", () => {
  it.each([
    ...["GetItem", "DeleteItem", "UpdateItem"].map((name) => [name, { TableName, Key }] as const),
    ...["Scan", "DescribeTable", "DeleteTable", "DescribeTimeToLive", "DescribeContinuousBackups"].map(
      (name) => [name, { TableName }] as const,
    ),
    ["Scan", { TableName: arn }],
    ["PutItem", { TableName, Item: Key }],
    ["Query", { TableName, KeyConditionExpression: "id = :x", ExpressionAttributeValues: { ":x": Key.id } }],
    ["BatchGetItem", { RequestItems: { [TableName]: { Keys: [Key] } } }],
    ["BatchWriteItem", { RequestItems: { [TableName]: [{ DeleteRequest: { Key } }] } }],
    ["TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }],
    ["TransactWriteItems", { TransactItems: [{ Delete: { TableName, Key } }] }],
    ["ExecuteStatement", { Statement }],
    ["ExecuteTransaction", { TransactStatements: [{ Statement }] }],
    ["UpdateTable", { TableName, StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" } }],
    ["UpdateTimeToLive", { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: "x" } }],
    [
      "UpdateContinuousBackups",
      { TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } },
    ],
    ["CreateBackup", { TableName, BackupName: "copy" }],
    ["TagResource", { ResourceArn: arn, Tags: [{ Key: "a", Value: "b" }] }],
    ["GetResourcePolicy", { ResourceArn: arn }],
  ] as const)("is not found by %s", async (operation, input) => {
    const { db } = await start();
    const error = await db.run(operation, input).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(CoveyError);
    expect(JSON.stringify([(error as CoveyError).code, (error as CoveyError).details])).toMatch(
      /(Resource|Table)NotFound/,
    );
  });

  it("is not listed, and its name cannot be taken", async () => {
    const fresh = await SubscribedNode.start();
    await expect(fresh.run("CreateTable", tableRequest(TableName, "id:S"))).rejects.toThrow("reserved");
    const { db, count } = await start();
    expect([await count(), (await db.run("ListTables", {})).TableNames]).toEqual([1, ["Things"]]);
  });

  it("is not among the tables that lack a backup", async () => {
    const { db } = await start();
    expect(db.node.database.backupStatus.tables()).toMatchObject([{ name: "Things" }]);
  });

  it("keeps checkpoints that were just taken over, while their sink is not registered", async () => {
    const { db, count } = await start();
    const { StreamDescription } = await db.run("DescribeStream", { StreamArn: db.streamArn });
    const formerLeases = [{ shardId: StreamDescription.Shards[0].ShardId, checkpoint: "" }];
    const sink = { name: "old", streamArn: db.streamArn, kind: "webhook", start: "LATEST", formerLeases };
    // This leaves the state that a sweep finds between the two steps of a registration.
    await db.run("DeleteSink", { id: (await db.run("RegisterSink", sink)).id });
    await db.node.database.jobs.progressSweeper.run();
    expect(await count()).toBe(2);
  });

  it("loses the items of deleted subscriptions after an hour", async () => {
    const { db, id, count } = await start();
    await db.trigger({ FunctionName: "other" });
    await db.run("DeleteEventSourceMapping", { UUID: id });
    const sweep = () => db.node.database.jobs.progressSweeper.run();
    await sweep();
    expect(await count()).toBe(2);
    db.node.clock.advance(3_601_000);
    await sweep();
    expect(await count()).toBe(1);
  });
});
