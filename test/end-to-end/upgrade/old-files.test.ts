/** This build starts on the data directory of every release, and restores its backups (test/releases). */
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { IAM } from "@aws-sdk/client-iam";
import { describe, expect, it, onTestFinished } from "vitest";
import { dataCommand, FUNCTION, ordersDeliveredDuring, PROVIDER, ROLE } from "../../releases/application.js";
import { covey, recordedClock, recordedNode } from "../../releases/recorded-node.js";
import {
  PAINTS,
  plain,
  readRecording,
  recordedReleases,
  TABLE,
  USER,
  type Recordings,
} from "../../releases/recording.js";
import { TemporaryDirectory } from "../../support/guard.js";
import { MAIN, type LocalNodes } from "../../support/local-nodes.js";
import { listOf } from "../../support/vectors.js";
import { Program } from "../support/program.js";
import { killAtEachStep } from "./killed-starts.js";

async function prepareNode(files: Recordings["files"], nodeFlags: string[] = []): Promise<LocalNodes> {
  const scratch = new TemporaryDirectory("covey-release-");
  const nodes = await recordedNode(files, scratch.path, nodeFlags);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.error(nodes.logTails());
    await nodes.remove();
    await scratch.remove();
  });
  return nodes;
}

async function startNode(files: Recordings["files"]): Promise<LocalNodes> {
  const nodes = await prepareNode(files);
  await nodes.restart(0);
  return nodes;
}

/** Checks the items, indexes, stream, settings and user, and that an item can be changed. */
async function expectWhole(nodes: LocalNodes, files: Recordings["files"]): Promise<void> {
  const config = nodes.sdkConfig(0);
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
  expect((await iam.getUserPolicy({ UserName: USER, PolicyName: "read" })).PolicyDocument).toContain("Query");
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
}

/** Checks the provider of web identities, and the role that trusts it. */
async function expectTrust(nodes: LocalNodes): Promise<void> {
  const iam = new IAM(nodes.sdkConfig(0));
  onTestFinished(() => iam.destroy());
  const { Role } = await iam.getRole({ RoleName: ROLE });
  const [{ Principal, Condition }] = JSON.parse(
    decodeURIComponent(Role!.AssumeRolePolicyDocument!),
  ).Statement;
  expect(Condition).toEqual({ StringEquals: { [`${PROVIDER}:sub`]: "shop" } });
  expect(await iam.getOpenIDConnectProvider({ OpenIDConnectProviderArn: Principal.Federated })).toMatchObject(
    {
      Url: `https://${PROVIDER}`,
      ClientIDList: ["covey"],
    },
  );
}

describe("the current build opens a data directory of release 0.1.0 whole", () => {
  const files = readRecording("0.1.0", "files");

  it("after it was killed at each step of raising its cluster version (S30)", async () => {
    const nodeFlags: string[] = [];
    const nodes = await prepareNode(files, nodeFlags);
    expect(await killAtEachStep(nodes, 0, nodeFlags)).toBeGreaterThan(4);
    await nodes.restart(0);
    await expectWhole(nodes, files);
  });

  it("after release 0.2.0 has finished its upgrade", async () =>
    expectWhole(await startNode({ ...files, ...readRecording("0.1.0", "upgraded") }), files));
});

describe.each(recordedReleases())("the current build, given files written by release %s,", (release) => {
  const files = readRecording(release, "files");
  const onlyBackups = { ...files, dataDirectory: {} };

  it("starts on the old data directory and serves its items, indexes, stream, settings and user", async () =>
    expectWhole(await startNode(files), files));

  it("splits the old partitions once the upgrade is finished, and keeps their items and index rows", async () => {
    const nodes = await startNode(files);
    const hasSplit = files.paints !== undefined;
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
      const nodes = await startNode(isRestored ? onlyBackups : files);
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

  if (files.hasApplication) {
    it("goes on with a trigger where it was, and keeps its failure, the role's trust and the pause of balancing", async () => {
      const nodes = await startNode(files);
      const deliver = async (worker) => {
        await worker.shown(/got order waiting/);
        await dataCommand(nodes, `trigger replay ${FUNCTION}`);
      };
      const environment = recordedClock(files, nodes.directory);
      expect(await ordersDeliveredDuring(nodes, deliver, { environment })).toEqual(["waiting", "failed"]);
      await expectTrust(nodes);
      const admin = ["--admin", nodes.admin[0]!, "--cluster-secret-file", nodes.secretFile];
      expect(await Program.run(MAIN, ["balancing", "status", ...admin])).toContain("Balancing is paused");
    });

    it("restores the trigger, the provider and the role from the catalog", async () => {
      const nodes = await startNode(onlyBackups);
      await covey(nodes, "restore");
      expect(JSON.parse(await dataCommand(nodes, "trigger list --output json"))).toMatchObject([
        { name: FUNCTION },
      ]);
      await expectTrust(nodes);
    });
  }

  it("restores the old backup into a new cluster", async () => {
    const dynamo = new DynamoDB((await startNode(onlyBackups)).sdkConfig(0));
    onTestFinished(() => dynamo.destroy());
    const TableName = "restored";
    await dynamo.restoreTableFromBackup({ BackupArn: files.backupArn, TargetTableName: TableName });
    await expect
      .poll(async () => (await dynamo.describeTable({ TableName })).Table!.TableStatus)
      .toBe("ACTIVE");
    expect(plain((await dynamo.scan({ TableName, ConsistentRead: true })).Items!)).toEqual(files.backedUp);
  });

  it("restores the old cluster's tables and user from its catalog", async () => {
    const nodes = await startNode(onlyBackups);
    await covey(nodes, "restore");
    const [dynamo, iam] = [new DynamoDB(nodes.sdkConfig(0)), new IAM(nodes.sdkConfig(0))];
    onTestFinished(() => [dynamo, iam].forEach((client) => client.destroy()));
    // The last writes before the kill may not have been archived.
    expect(plain((await dynamo.scan({ TableName: TABLE, ConsistentRead: true })).Items!)).toEqual(
      expect.arrayContaining(files.backedUp),
    );
    expect((await iam.listAccessKeys({ UserName: USER })).AccessKeyMetadata).toHaveLength(1);
  });
});
