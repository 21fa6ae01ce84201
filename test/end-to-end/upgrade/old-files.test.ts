/** This build starts on the data directory of every release, and restores its backup (test/releases). */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { IAM } from "@aws-sdk/client-iam";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  PAINTS,
  plain,
  readRecording,
  recordedReleases,
  TABLE,
  unpackFiles,
  USER,
} from "../../releases/recording.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { LocalNodes, MAIN } from "../../support/local-nodes.js";
import { listOf } from "../../support/vectors.js";
import { Program } from "../support/program.js";

describe.each(recordedReleases())("the current build, given files written by release %s,", (release) => {
  const files = readRecording(release, "files");

  /** Starts a node with the recorded secret and object store, a minute after the recording, so that nothing has expired. */
  async function startNode(dataDirectory: typeof files.dataDirectory): Promise<LocalNodes> {
    const scratch = new TemporaryDirectory("covey-release-");
    const [store, clock] = [join(scratch.path, "store"), join(scratch.path, "clock.cjs")];
    unpackFiles(files.objectStore, store);
    writeFileSync(
      clock,
      `const { now } = Date; Date.now = () => now() - ${Date.now() - files.killedAtMs - 60_000};`,
    );
    const environment = {
      COVEY_PARTITIONS: "4",
      COVEY_OBJECT_STORE: store,
      NODE_OPTIONS: `--require=${clock}`,
    };
    const nodes = await LocalNodes.prepare({ count: 1, environment });
    onTestFinished(async ({ task }) => {
      if (task.result?.state === "fail") console.error(nodes.logTails());
      await nodes.remove();
      await scratch.remove();
    });
    writeFileSync(nodes.secretFile, files.secret);
    unpackFiles(dataDirectory, nodes.dataDirectory(0));
    await nodes.restart(0);
    return nodes;
  }

  it("starts on the old data directory and serves its items, indexes, stream, settings and user", async () => {
    const config = (await startNode(files.dataDirectory)).sdkConfig(0);
    const [dynamo, streams, iam] = [new DynamoDB(config), new DynamoDBStreams(config), new IAM(config)];
    onTestFinished(() => [dynamo, streams, iam].forEach((client) => client.destroy()));
    const table = { TableName: TABLE };

    expect(plain((await dynamo.scan({ ...table, ConsistentRead: true })).Items!)).toEqual(files.items);
    for (const IndexName of ["local", "global"])
      await expect
        .poll(async () => (await dynamo.scan({ ...table, IndexName })).Count)
        .toBe(files.items.length);
    const { TableArn, LatestStreamArn: StreamArn } = (await dynamo.describeTable(table)).Table!;
    expect((await dynamo.listTagsOfResource({ ResourceArn: TableArn })).Tags).toEqual([
      { Key: "team", Value: "chat" },
    ]);
    expect((await dynamo.describeTimeToLive(table)).TimeToLiveDescription?.AttributeName).toBe("expires");
    expect((await iam.listAccessKeys({ UserName: USER })).AccessKeyMetadata).toHaveLength(1);
    expect((await iam.getUserPolicy({ UserName: USER, PolicyName: "read" })).PolicyDocument).toContain(
      "Query",
    );
    let records = 0;
    for (const { ShardId } of (await streams.describeStream({ StreamArn })).StreamDescription!.Shards!) {
      const { ShardIterator } = await streams.getShardIterator({
        StreamArn,
        ShardId,
        ShardIteratorType: "TRIM_HORIZON",
      });
      records += (await streams.getRecords({ ShardIterator })).Records!.length;
    }
    expect(records).toBe(files.streamRecords);

    const { Attributes } = await dynamo.deleteItem({
      ...table,
      Key: { chat: { S: "garden" }, id: { N: "1" } },
      ReturnValues: "ALL_OLD",
    });
    expect(plain(Attributes!)).toEqual(files.items[0]);
  });

  it("splits the old partitions once the upgrade is finished, and keeps their items and index rows", async () => {
    const nodes = await startNode(files.dataDirectory);
    const hasSplit = files.paints !== undefined;
    if (!hasSplit) expect(await covey(nodes, "split", 1)).toContain("covey upgrade finish");
    await covey(nodes, "upgrade finish");
    expect(await covey(nodes, "split")).toContain(`has ${hasSplit ? 16 : 8} partitions`);

    const dynamo = new DynamoDB(nodes.sdkConfig(0));
    onTestFinished(() => dynamo.destroy());
    expect(plain((await dynamo.scan({ TableName: TABLE, ConsistentRead: true })).Items!)).toEqual(
      files.items,
    );
    for (const IndexName of ["local", "global"])
      await expect
        .poll(async () => (await dynamo.scan({ TableName: TABLE, IndexName })).Count)
        .toBe(files.items.length);
  });

  it.each(files.paints ? ["data directory", "backups"] : [])(
    "has the compact items and vectors of a global table from the %s",
    async (source) => {
      const isRestored = source === "backups";
      const nodes = await startNode(isRestored ? {} : files.dataDirectory);
      if (isRestored) await covey(nodes, "restore");
      const [dynamo, TableName] = [new DynamoDB(nodes.sdkConfig(0)), PAINTS];
      onTestFinished(() => dynamo.destroy());
      expect(new Set(plain((await dynamo.scan({ TableName, ConsistentRead: true })).Items!))).toEqual(
        new Set(files.paints),
      );
      expect((await dynamo.describeTable({ TableName })).Table!.Replicas ?? []).toHaveLength(
        isRestored ? 0 : 1,
      );
      const search = { TableName, IndexName: "near", SearchVector: listOf([0, 0, 0]).L, TopK: 1 };
      await expect
        .poll(async () => (await dynamo.searchVectors(search)).SearchResults)
        .toMatchObject([{ Item: { pk: { S: "paint 1" } } }]);
    },
  );

  it("restores the old backup into a new cluster", async () => {
    const dynamo = new DynamoDB((await startNode({})).sdkConfig(0));
    onTestFinished(() => dynamo.destroy());
    const TableName = "restored";
    await dynamo.restoreTableFromBackup({ BackupArn: files.backupArn, TargetTableName: TableName });
    await expect
      .poll(async () => (await dynamo.describeTable({ TableName })).Table!.TableStatus)
      .toBe("ACTIVE");
    expect(plain((await dynamo.scan({ TableName, ConsistentRead: true })).Items!)).toEqual(files.backedUp);
  });
});

function covey({ admin, secretFile }: LocalNodes, command: string, exitCode = 0): Promise<string> {
  return Program.run(
    MAIN,
    [...command.split(" "), "--yes", "--admin", admin[0]!, "--cluster-secret-file", secretFile],
    exitCode,
  );
}
