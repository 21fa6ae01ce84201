/**
 * Goal: `covey dev` and `covey/testing` do what docs/testing.md says. Method: the built program, and the AWS SDK.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DynamoDB, type CreateTableInput } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { IAM } from "@aws-sdk/client-iam";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { findLocalAdmin } from "../../../cli/admin/local-admin.js";
import type * as testing from "../../../cli/testing/index.js";
import { CoveyClient } from "../../../client/covey-client.js";
import { IS_LONG } from "../../harness/mode.js";
import { needs } from "../../harness/requirements.js";
import { freePlacement } from "../../support/free-placement.js";
import { MAIN } from "../../support/local-nodes.js";
import { REPOSITORY } from "../../support/repository.js";
import { Program } from "../support/program.js";

const TESTING = pathToFileURL(join(REPOSITORY, "dist/cli/testing/index.js")).href;
const COVEY = "covey/covey.cjs";
const { startCovey } = (await import(TESTING)) as typeof testing;
const HOUR_MS = 3_600_000;
const [QUERIES, PAIRS] = IS_LONG ? [10_000, 500] : [100, 10];
const credentials = { accessKeyId: "any", secretAccessKey: "any" };

function table(TableName: string, more: Partial<CreateTableInput> = {}): CreateTableInput {
  return {
    TableName,
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
    ...more,
  };
}

describe("the local node that startCovey() starts for an application's tests", () => {
  let db: testing.Covey;
  let client: DynamoDB;
  beforeAll(async () => {
    db = await startCovey({ region: "eu-west-2" });
    client = new DynamoDB({ ...db.config, maxAttempts: 1 });
  });
  beforeEach(() => db.reset());
  afterAll(() => db.stop());

  const ids = async (): Promise<string[]> =>
    (await client.scan({ TableName: "items" })).Items!.map(({ id }) => id!.S!).sort();
  const createExpiring = async (): Promise<void> => {
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "KEYS_ONLY" } as const;
    await client.createTable(table("items", { StreamSpecification }));
    const TimeToLiveSpecification = { AttributeName: "expires", Enabled: true };
    await client.updateTimeToLive({ TableName: "items", TimeToLiveSpecification });
  };
  const putExpiring = (id: string, afterMs: number) => {
    const expires = { N: String(Math.floor((Date.now() + afterMs) / 1_000)) };
    return client.putItem({ TableName: "items", Item: { id: { S: id }, expires } });
  };

  it("serves its three ports on ::1 too", needs("ipv6"), async () => {
    const overIpv6 = (address: string) => address.replace("127.0.0.1", "[::1]");
    await new DynamoDB({ ...db.config, endpoint: overIpv6(db.endpoint) }).createTable(table("items"));
    expect((await fetch(`${overIpv6(db.adminEndpoint)}/readyz`)).status).toBe(200);
    const own = new CoveyClient({ endpoints: [overIpv6(db.grpcEndpoint)] });
    onTestFinished(() => own.close());
    expect((await own.listTables({})).tableNames).toEqual(["items"]);
  });

  it("uses each request's region in ARNs, and shows all regions the same tables", async () => {
    const { TableDescription } = await client.createTable(table("items"));
    const arnIn = async (region: string) =>
      (await new DynamoDB({ ...db.config, region }).describeTable({ TableName: "items" })).Table!.TableArn;

    expect(TableDescription!.TableArn).toBe("arn:aws:dynamodb:eu-west-2:000000000000:table/items");
    expect(await arnIn("local")).toBe("arn:aws:dynamodb:local:000000000000:table/items");
    expect(await arnIn("fakeRegion")).toBe("arn:aws:dynamodb:us-east-1:000000000000:table/items");
    expect((await client.listTagsOfResource({ ResourceArn: TableDescription!.TableArn })).Tags).toEqual([]);
  });

  it(`updates global indexes synchronously: each of ${QUERIES} queries sees the write before it`, async () => {
    const key = (AttributeName: string) => [{ AttributeName, KeyType: "HASH" as const }];
    await client.createTable(
      table("items", {
        AttributeDefinitions: ["id", "color"].map((AttributeName) => ({ AttributeName, AttributeType: "S" })),
        GlobalSecondaryIndexes: [
          { IndexName: "byColor", KeySchema: key("color"), Projection: { ProjectionType: "ALL" } },
        ],
      }),
    );
    let missed = 0;
    for (let i = 0; i < QUERIES; i++) {
      const color = { S: String(i) };
      await client.putItem({ TableName: "items", Item: { id: { S: String(i % 10) }, color } });
      const { Count } = await client.query({
        TableName: "items",
        IndexName: "byColor",
        KeyConditionExpression: "color = :color",
        ExpressionAttributeValues: { ":color": color },
      });
      if (Count !== 1) missed++;
    }

    expect(missed).toBe(0);
  });

  it(`deletes a table and creates it again ${PAIRS} times without waiting`, async () => {
    for (let i = 0; i <= PAIRS; i++) {
      await client.createTable(table("items"));
      await client.putItem({ TableName: "items", Item: { id: { S: String(i) } } });
      expect(await ids()).toEqual([String(i)]);
      await client.deleteTable({ TableName: "items" });
    }
  });

  it("reports an exact item count", async () => {
    await client.createTable(table("items"));
    const count = async () => (await client.describeTable({ TableName: "items" })).Table!.ItemCount;
    expect(await count()).toBe(0);

    await client.putItem({ TableName: "items", Item: { id: { S: "a" } } });

    expect(await count()).toBe(1);
  });

  it("expires only the items that are due after advanceTime() moves its clock, and records the TTL deletions in the table's stream", async () => {
    await createExpiring();
    await Promise.all([putExpiring("soon", HOUR_MS), putExpiring("later", 3 * HOUR_MS)]);
    const streams = new DynamoDBStreams(db.config);
    const StreamArn = (await client.describeTable({ TableName: "items" })).Table!.LatestStreamArn;
    const { Shards } = (await streams.describeStream({ StreamArn })).StreamDescription!;
    const start = { StreamArn, ShardId: Shards![0]!.ShardId, ShardIteratorType: "LATEST" } as const;
    const { ShardIterator } = await streams.getShardIterator(start);

    await db.advanceTime(2 * HOUR_MS);

    expect(await ids()).toEqual(["later"]);
    expect(Shards).toHaveLength(1);
    expect((await streams.getRecords({ ShardIterator })).Records).toMatchObject([
      { eventName: "REMOVE", awsRegion: "eu-west-2", userIdentity: { Type: "Service" } },
    ]);
    await db.advanceTime(2 * HOUR_MS);
    expect(await ids()).toEqual([]);
  });

  it("expires items even if advanceTime() jumps past DynamoDB's five-year limit on TTL age", async () => {
    await createExpiring();
    await Promise.all(Array.from({ length: 200 }, (_, i) => putExpiring(String(i), HOUR_MS)));

    await db.advanceTime(10 * 365 * 24 * HOUR_MS);

    expect(await ids()).toEqual([]);
  });

  it.each([-1, 0.5, NaN, 2 ** 50])(
    "refuses advanceTime() with an invalid number of milliseconds (%d)",
    async (milliseconds) => {
      await expect(db.advanceTime(milliseconds)).rejects.toThrow(/milliseconds|100 years/);
    },
  );

  it("drops all tables, even protected ones, IAM users, transaction tokens and the clock offset on reset()", async () => {
    const iam = new IAM(db.config);
    const write = () =>
      client.transactWriteItems({
        ClientRequestToken: "token",
        TransactItems: [{ Put: { TableName: "items", Item: { id: { S: "written" } } } }],
      });
    await createExpiring();
    await write();
    await client.createTable(table("protected", { DeletionProtectionEnabled: true }));
    await iam.createUser({ UserName: "user" });
    const Resource = "arn:aws:dynamodb:eu-west-2:000000000000:table/items";
    const PolicyDocument = JSON.stringify({
      Version: "2012-10-17",
      Statement: [{ Effect: "Allow", Action: "dynamodb:*", Resource }],
    });
    const { Policy } = await iam.createPolicy({ PolicyName: "policy", PolicyDocument });
    await iam.attachUserPolicy({ UserName: "user", PolicyArn: Policy!.Arn });
    await db.advanceTime(2 * HOUR_MS);

    await db.reset();

    expect((await client.listTables()).TableNames).toEqual([]);
    expect((await iam.listUsers()).Users).toEqual([]);
    expect((await iam.listPolicies({ Scope: "Local" })).Policies).toEqual([]);
    await createExpiring();
    await write();
    await putExpiring("kept", HOUR_MS);
    await db.advanceTime(0);
    expect(await ids()).toEqual(["kept", "written"]);
  });

  it("restores a deleted table with no backup store configured, and drops all backups on reset()", async () => {
    const PointInTimeRecoverySpecification = { PointInTimeRecoveryEnabled: true };
    for (const TableName of ["deleted", "kept"]) {
      await client.createTable(table(TableName));
      await client.updateContinuousBackups({ TableName, PointInTimeRecoverySpecification });
    }
    await client.putItem({ TableName: "deleted", Item: { id: { S: "a" } } });
    await client.deleteTable({ TableName: "deleted" });
    const backups = async () => (await client.listBackups({ BackupType: "ALL" })).BackupSummaries!;
    await expect
      .poll(backups)
      .toMatchObject([{ BackupName: "deleted$DeletedTableBackup", BackupStatus: "AVAILABLE" }]);
    await client.restoreTableFromBackup({
      BackupArn: (await backups())[0]!.BackupArn,
      TargetTableName: "restored",
    });
    const status = async () => (await client.describeTable({ TableName: "restored" })).Table!.TableStatus;
    await expect.poll(status).toBe("ACTIVE");
    expect((await client.scan({ TableName: "restored" })).Items).toEqual([{ id: { S: "a" } }]);
    await client.createBackup({ TableName: "kept", BackupName: "unfinished" });

    await db.reset();
    expect([await backups(), (await client.listTables({})).TableNames]).toEqual([[], []]);
  });

  it("makes startCovey() reject with the reason if it cannot start, such as a port in use", async () => {
    const port = Number(new URL(db.endpoint).port);

    await expect(startCovey({ port })).rejects.toThrow(/did not start.*port is in use/);
  });

  it.each(["exits", "is killed"])(
    "shuts down when the test process that started it ends (the process %s)",
    async (how) => {
      const script = `const db = await (await import("${TESTING}")).startCovey(); console.log(db.endpoint);
      for await (const _ of process.stdin);`;
      const runner = spawn(process.execPath, ["--input-type=module", "-e", script]);
      onTestFinished(() => void runner.kill("SIGKILL"));
      const endpoint = String(await once(runner.stdout, "data")).trim();
      const isUp = () => fetch(endpoint).then(Boolean, () => false);
      expect(await isUp()).toBe(true);

      if (how === "exits") runner.stdin.end();
      else runner.kill("SIGKILL");

      await once(runner, "exit");
      await expect.poll(isUp).toBe(false);
    },
  );
});

describe("covey dev", () => {
  async function startDev(...flags: string[]) {
    const program = new Program(COVEY, ["dev", "--port", "0", ...flags]);
    onTestFinished(() => program.signal("SIGKILL"));
    await program.shown(/^covey ready/);
    const endpoint = /^DynamoDB +(\S+)/m.exec(program.output)![1]!;
    return { program, endpoint, client: new DynamoDB({ endpoint, region: "us-east-1", credentials }) };
  }

  it("keeps its data between runs", async () => {
    const directory = mkdtempSync(join(tmpdir(), "covey-dev-test-"));
    onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 5 }));
    const first = await startDev("--data", directory);
    await first.client.createTable(table("items"));
    first.program.signal("SIGKILL");
    await first.program.ended;

    const second = await startDev("--data", directory);

    expect((await second.client.listTables()).TableNames).toEqual(["items"]);
    // A node rightly warns of a held event loop on a busy machine.
    expect(second.program.output).not.toMatch(/warn(?!.*the event loop was held)/);
    const admin = /^admin +(\S+)/m.exec(second.program.output)![1]!;
    expect(await (await fetch(`${admin}/topology`)).json()).toMatchObject({ warnings: [] });
    second.program.signal("SIGINT");
    expect(await second.program.ended).toBe(0);
  });

  it("exits if its database files are corrupt, and starts again after covey accept-loss", async () => {
    const directory = mkdtempSync(join(tmpdir(), "covey-dev-test-"));
    onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 5 }));
    const first = await startDev("--data", directory);
    first.program.signal("SIGINT");
    await first.program.ended;
    const database = join(directory, "store/rocksdb");
    const manifest = readFileSync(join(database, "CURRENT"), "utf8").trim();
    writeFileSync(join(database, manifest), "damaged damaged");

    await expect(startDev("--data", directory)).rejects.toThrow(/ended with 1[^]*has lost data.*delete it/);

    expect(await new Program(COVEY, ["accept-loss", "--data", directory]).ended).toBe(0);
    const { client } = await startDev("--data", directory);
    await client.createTable(table("items"));
  });

  it.each([
    ["start", "dev"],
    ["dev", "start"],
  ])("keeps a data directory created by covey %s from being opened by covey %s", async (owner, other) => {
    const directory = mkdtempSync(join(tmpdir(), "covey-dev-test-"));
    onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 5 }));
    const run = (command: string): Program => {
      const ports = ["http", "grpc", "admin", "gossip"].flatMap((name) => [`--${name}-port`, "0"]);
      const small = ["--partitions", "1", "--ballast-size", "0", "--log-level", "info"];
      const program = new Program(COVEY, [command, "--data", directory, ...ports, ...small]);
      onTestFinished(() => program.signal("SIGKILL"));
      return program;
    };
    const first = run(owner);
    await first.shown(/"listening"/);
    first.signal("SIGKILL");
    await first.ended;

    const second = run(other);

    await expect.poll(() => second.errors).toContain(`was created by "covey ${owner}"`);
    expect(await second.ended).toBe(1);
  });

  it.each(["SIGINT", "SIGKILL"] as const)(
    "with --memory removes its temporary directory after %s",
    async (signal) => {
      const { program } = await startDev("--memory", "--log-level", "info");
      const directory = /"file":"([^"]+)cluster-secret"/.exec(program.output)![1]!;
      expect(existsSync(directory)).toBe(true);

      program.signal(signal);

      await expect.poll(() => existsSync(directory)).toBe(false);
    },
  );

  it("with --host 0.0.0.0 serves without TLS and warns, but still refuses unknown Host headers (DNS rebinding)", async () => {
    const { program, endpoint, client } = await startDev("--memory", "--host", "0.0.0.0");
    const statusFor = async (host: string) => {
      const [response] = await once(get(`${endpoint}/localnodes`, { headers: { host } }), "response");
      return (response as IncomingMessage).resume().statusCode;
    };

    expect(program.output).toMatch(/^warning: listening on 0\.0\.0\.0; anyone/m);
    expect((await client.listTables()).TableNames).toEqual([]);
    expect((await new IAM({ endpoint, region: "us-east-1", credentials }).listUsers()).Users).toEqual([]);
    expect([await statusFor("host.docker.internal"), await statusFor("evil.example")]).toEqual([200, 400]);
  });

  it("keeps running if its standard output is closed", async () => {
    const { httpPort: port } = await freePlacement("", 1);
    const node = spawn(process.execPath, [MAIN, "dev", "--memory", "--port", String(port)]);
    onTestFinished(() => void node.kill("SIGKILL"));
    const ended = once(node, "exit");
    node.stdout.destroy();
    const client = new DynamoDB({ endpoint: `http://127.0.0.1:${port}`, region: "us-east-1", credentials });
    const isServing = () => client.listTables().then(Boolean, () => false);
    await expect.poll(async () => node.exitCode !== null || (await isServing())).toBe(true);
    await client.createTable(table("items"));

    node.kill("SIGTERM");

    expect(await ended).toEqual([0, null]);
  });

  it("says what to do if it is started twice, and so do CLI commands that lack its address or credentials", async () => {
    const directory = mkdtempSync(join(tmpdir(), "covey-dev-test-"));
    onTestFinished(() => rmSync(directory, { recursive: true, maxRetries: 5 }));
    const { endpoint, program: node } = await startDev("--data", directory);
    vi.stubEnv("AWS_ACCESS_KEY_ID", undefined);
    onTestFinished(() => void vi.unstubAllEnvs());
    const errorOf = async (...args: string[]) => {
      const program = new Program(COVEY, args);
      expect(await program.ended).toBe(1);
      return program.errors;
    };

    expect(await errorOf("dev", "--port", "0", "--data", directory)).toMatch(/open; stop it, .* --memory/);
    expect(await errorOf("admin", "/status", "--admin", "127.0.0.1:1")).toMatch(/address with --admin$/m);
    expect(await errorOf("user", "list", "--endpoint", endpoint)).toMatch(/set AWS_ACCESS_KEY_ID/);

    const [http, admin, closed] = [
      new URL(endpoint).host,
      /^admin +http:..(\S+)/m.exec(node.output)![1]!,
      "127.0.0.1:1",
    ];
    expect(await findLocalAdmin({ adminAddress: closed, httpAddress: http })).toBe(admin);
    expect(await findLocalAdmin({ adminAddress: closed, httpAddress: closed })).toBe(closed);
    const byName = admin.replace("127.0.0.1", "localhost");
    expect(await findLocalAdmin({ adminAddress: byName, httpAddress: http })).toBe(byName);
  });

  it("refuses to join a cluster", async () => {
    const program = new Program(COVEY, ["dev", "--memory", "--seeds", "127.0.0.1:1"]);

    expect(await program.ended).toBe(1);
    expect(program.errors).toMatch(/^covey: dev runs a single node/);
  });
});
