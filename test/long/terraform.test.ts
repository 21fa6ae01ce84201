/** Runs examples/terraform with OpenTofu and the AWS provider, set up as docs/terraform.md says. */
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import { STS, type AssumeRoleRequest } from "@aws-sdk/client-sts";
import { execFile } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { describe, expect, it, onTestFinished } from "vitest";
import type * as testing from "../../cli/testing/index.js";
import { needs } from "../harness/requirements.js";
import { awsProviderFolder } from "../harness/aws-provider.js";
import { blocksOf } from "../support/code-blocks.js";
import { LocalNodes, REPOSITORY } from "../support/local-nodes.js";

const TESTING = pathToFileURL(join(REPOSITORY, "dist/cli/testing/index.js")).href;
const { startCovey } = (await import(TESTING)) as typeof testing;

const [PROVIDER, COMMANDS] = blocksOf("docs/terraform.md").map(({ text }) => text);
const REGION = "eu-west-1";
const TableName = "orders";
const OTHER_KEY = "arn:aws:kms:eu-west-1:111122223333:key/other";
const CHANGES = [
  "-var=warm_read_units=20000",
  `-var=kms_key_arn=${OTHER_KEY}`,
  '-var=global_indexes={by_status="status",by_customer="customer"}',
  "-var=point_in_time_recovery=false",
  '-var=tags={owner="sales"}',
];

type SdkConfig = ReturnType<LocalNodes["sdkConfig"]>;
/** Runs an OpenTofu command and returns its output. Rejects, with the output, unless it exits with 0. */
type Tofu = (...args: string[]) => Promise<string>;

/** Copies the example and `files` into a temporary folder. */
function workspace(files: Record<string, string>, environment: Record<string, string>): Tofu {
  const cwd = mkdtempSync(join(tmpdir(), "covey-tofu-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync(join(REPOSITORY, "examples/terraform"), cwd, { recursive: true });
  // This override replaces `tofu init`, which would download the provider.
  const override = `provider_installation {\n dev_overrides { "hashicorp/aws" = "${awsProviderFolder()}" }\n}\n`;
  for (const [name, text] of Object.entries({ ...files, ".tofurc": override }))
    writeFileSync(join(cwd, name), text);
  const env = { PATH: process.env["PATH"], HOME: cwd, TMPDIR: cwd, ...environment };
  return async (...args) => {
    const { stdout } = await promisify(execFile)("tofu", [...args, "-no-color", "-input=false"], {
      cwd,
      env,
    }).catch((cause: Error & { stdout: string }) => {
      throw new Error(`${cause.message}\n${cause.stdout}`, { cause });
    });
    return stdout;
  };
}

function closing<T extends { destroy(): void }>(client: T): T {
  onTestFinished(() => client.destroy());
  return client;
}

/** Creates, updates and destroys the example. `whileCreated` runs before it is destroyed. */
async function lifecycle(tofu: Tofu, config: Partial<SdkConfig>, whileCreated?: () => Promise<void>) {
  const [dynamodb, iam] = [closing(new DynamoDB(config)), closing(new IAM(config))];
  const table = async () => (await dynamodb.describeTable({ TableName })).Table!;
  const recovery = async () =>
    (await dynamodb.describeContinuousBackups({ TableName })).ContinuousBackupsDescription!
      .PointInTimeRecoveryDescription;
  const warm = (ReadUnitsPerSecond: number) => ({ WarmThroughput: { ReadUnitsPerSecond } });

  expect(await tofu("apply", "-auto-approve")).toContain("7 added, 0 changed, 0 destroyed");
  const created = await table();
  expect(created).toMatchObject({
    TableArn: `arn:aws:dynamodb:${REGION}:000000000000:table/orders`,
    ...warm(15_000),
    LocalSecondaryIndexes: [{ IndexName: "by_time" }],
    GlobalSecondaryIndexes: [{ IndexName: "by_status", ...warm(15_000) }],
    StreamSpecification: { StreamEnabled: true },
    SSEDescription: { SSEType: "KMS" },
  });
  expect((await dynamodb.describeTimeToLive({ TableName })).TimeToLiveDescription).toEqual({
    TimeToLiveStatus: "ENABLED",
    AttributeName: "expires_at",
  });
  expect(await recovery()).toMatchObject({ PointInTimeRecoveryStatus: "ENABLED", RecoveryPeriodInDays: 14 });
  expect(await tofu("plan", "-detailed-exitcode")).toContain("No changes.");

  expect(await tofu("apply", "-auto-approve", ...CHANGES)).toContain("0 added, 2 changed, 0 destroyed");
  expect(await table()).toMatchObject({
    TableId: created.TableId,
    ...warm(20_000),
    GlobalSecondaryIndexes: [warm(20_000), { IndexName: "by_customer", ...warm(20_000) }],
    SSEDescription: { KMSMasterKeyArn: OTHER_KEY },
  });
  expect((await dynamodb.listTagsOfResource({ ResourceArn: created.TableArn })).Tags).toEqual([
    { Key: "owner", Value: "sales" },
  ]);
  expect(await recovery()).toEqual({ PointInTimeRecoveryStatus: "DISABLED" });
  expect(await tofu("plan", "-detailed-exitcode", ...CHANGES)).toContain("No changes.");

  await whileCreated?.();

  expect(await tofu("destroy", "-auto-approve", ...CHANGES)).toContain("7 destroyed");
  expect([
    (await dynamodb.listTables({})).TableNames,
    (await iam.listUsers({})).Users,
    (await iam.listRoles({})).Roles,
    (await iam.listPolicies({ Scope: "Local" })).Policies,
  ]).toEqual([[], [], [], []]);
}

/** Checks what the example's roles may do. */
async function useRoles(config: SdkConfig): Promise<void> {
  const { AccessKey: key } = await closing(new IAM(config)).createAccessKey({ UserName: "backend" });
  const backend = { accessKeyId: key!.AccessKeyId!, secretAccessKey: key!.SecretAccessKey! };
  const sts = closing(new STS({ ...config, credentials: backend }));
  const assume = async (role: string, Tags?: AssumeRoleRequest["Tags"]) => {
    const RoleArn = `arn:aws:iam::000000000000:role/${role}`;
    const { Credentials: session } = await sts.assumeRole({ RoleArn, RoleSessionName: "test", Tags });
    const credentials = {
      accessKeyId: session!.AccessKeyId!,
      secretAccessKey: session!.SecretAccessKey!,
      sessionToken: session!.SessionToken!,
    };
    return closing(new DynamoDB({ ...config, credentials }));
  };
  const order = (tenant: string) => ({ TableName, Item: { tenant: { S: tenant }, order_id: { S: "1" } } });
  const denied = { name: "AccessDeniedException" };

  // The padding makes the token almost as large as it can be.
  const padding = Array.from({ length: 18 }, (_, i) => ({ Key: `padding${i}`, Value: "x".repeat(256) }));
  const acme = await assume("tenant", [{ Key: "tenant", Value: "acme" }, ...padding]);
  await acme.putItem(order("acme"));
  await expect(acme.putItem(order("globex"))).rejects.toMatchObject(denied);
  const reports = await assume("reports");
  expect((await reports.scan({ TableName })).Items).toEqual([order("acme").Item]);
  await expect(reports.putItem(order("acme"))).rejects.toMatchObject(denied);
}

describe("OpenTofu with the AWS provider", needs("opentofu"), () => {
  it("creates, updates and destroys the example's table and IAM resources on a secured cluster", async () => {
    const store = mkdtempSync(join(tmpdir(), "covey-store-"));
    onTestFinished(() => rmSync(store, { recursive: true }));
    const environment = { COVEY_REGION: REGION, COVEY_ACCEPT_KMS_KEYS: "true", COVEY_OBJECT_STORE: store };
    const nodes = await LocalNodes.start({ security: "full", environment });
    onTestFinished(() => nodes.remove());
    const config = nodes.sdkConfig(0);
    const provider = PROVIDER!.replaceAll("https://localhost:8000", config.endpoint);
    const tofu = workspace(
      { "provider.tf": provider, "ca.pem": nodes.ca },
      {
        AWS_ACCESS_KEY_ID: config.credentials.accessKeyId,
        AWS_SECRET_ACCESS_KEY: config.credentials.secretAccessKey,
      },
    );
    await lifecycle(tofu, config, () => useRoles(config));
  });

  it("creates, updates and destroys the example's resources on a dev server, set up by environment alone", async () => {
    const db = await startCovey({ region: REGION });
    onTestFinished(() => db.stop());
    const variables = /^export (.+)$/m.exec(COMMANDS!)![1]!.replace("http://localhost:8000", db.endpoint);
    const environment = Object.fromEntries(variables.split(" ").map((variable) => variable.split("=")));
    await lifecycle(workspace({}, environment), db.config);
  });
});
