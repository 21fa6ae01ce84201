/** `covey apply` against a real node. It runs in this process, so that a test can end it after any request. */
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { applyProject, loadProject } from "../../../cli/apply/apply-template.js";
import { withSession, type Session } from "../../../cli/data/session.js";
import { MappingsApi } from "../../../cli/data/mappings-api.js";
import { SystemClock } from "../../../core/system.js";
import type { DynamoApi } from "../../../toolkit/api.js";
import { IamApi, textOf } from "../../../toolkit/iam.js";
import { createTable, findTable, listTables, setTtl, tagsOf } from "../../../toolkit/tables.js";
import {
  allow,
  arnOf,
  policy,
  role,
  STREAM,
  table,
  trigger,
  trusting,
  useFiles,
} from "../../cli/apply/templates.js";
import { examplesOf } from "../../support/help-examples.js";
import { REPOSITORY } from "../../support/repository.js";
import { Program } from "../support/program.js";
import { useDev } from "../triggers/use-dev.js";

const READS = /^(Get|List|Describe)/;
const ITEM = { id: { S: "1" } };
const RETAINED = { DeletionPolicy: "Retain", UpdateReplacePolicy: "Retain" };
const KEYS = { COVEY_ACCESS_KEY_ID: "any", COVEY_SECRET_ACCESS_KEY: "any" };

const dev = useDev();
const write = useFiles();
let session: Session;
let close: () => void;

beforeAll(async () => {
  const context = {
    clock: new SystemClock(),
    httpAddress: "",
    confirm: () => Promise.resolve(false),
    stdin: () => process.stdin,
    stdout: () => process.stdout,
    note: () => undefined,
  };
  session = await new Promise((resolve, reject) => {
    const hold = (opened: Session) => new Promise<void>((end) => ((close = end), resolve(opened)));
    withSession({ endpoint: dev().endpoint, environment: KEYS }, context, hold).catch(reject);
  });
});
afterAll(() => close());
beforeEach(() => dev().reset());

class Killed extends Error {}

/** Counts the requests that change something, and fails all requests once `limit` of them have been carried out. */
function limited(limit: number) {
  const writes: string[] = [];
  const pending: Promise<unknown>[] = [];
  const guard = async <T>(name: string, call: () => Promise<T>): Promise<T> => {
    if (writes.length >= limit) throw new Killed();
    if (!READS.test(name)) writes.push(name);
    const result = call();
    pending.push(result);
    return await result;
  };
  const api: DynamoApi = {
    call: (name, input, signal) => guard(name, () => session.api.call(name, input, signal)),
  };
  const iam = new IamApi(() => Promise.reject(new Error("not used")));
  iam.call = (...request) => guard(request[0], () => session.iam.call(...request));
  const callOther: Session["callOther"] = (call) => guard(call.name, () => session.callOther(call));
  return { writes, session: { ...session, api, iam, callOther }, settled: () => Promise.allSettled(pending) };
}

async function apply(Resources: object | string, options: object = {}, through = session) {
  const path = typeof Resources === "string" ? Resources : write("shop.json", { Resources });
  return await applyProject(
    through,
    await loadProject(path, { stack: typeof Resources === "string" ? [] : ["shop"], ...options }),
    { yes: true, ...options },
  );
}

async function expectNoChange(Resources: object | string, options: object = {}) {
  const { writes, session: counted } = limited(Infinity);
  const applied = await apply(Resources, options, counted);
  expect([applied.changes, writes]).toEqual([[], []]);
  return applied;
}

async function expectRefusal(Resources: object, options: object, message: string) {
  const { writes, session: counted } = limited(Infinity);
  await expect(apply({ Extra: table(), ...Resources }, options, counted)).rejects.toThrow(message);
  expect(writes).toEqual([]);
}

const put = (TableName: string) => session.api.call("PutItem", { TableName, Item: ITEM });
const itemsOf = async (TableName: string) => (await session.api.call("Scan", { TableName })).Items;
const mappings = () => new MappingsApi(session.callOther).list();

/** All that the cluster has, read without the code under test, and without ids and times. */
async function state() {
  const { api, iam } = session;
  const tables = (await listTables(api)).map(async (TableName) => {
    const { Table } = await api.call("DescribeTable", { TableName });
    const ResourceArn = Table!.TableArn!;
    return {
      ...Table,
      BillingModeSummary: Table!.BillingModeSummary?.BillingMode ?? "PROVISIONED",
      ttl: await api.call("DescribeTimeToLive", { TableName }),
      backups: await api.call("DescribeContinuousBackups", { TableName }),
      insights: await api.call("ListContributorInsights", { TableName }),
      tags: await tagsOf(api, ResourceArn),
      policy: await api.call("GetResourcePolicy", { ResourceArn }).then(
        ({ Policy }) => Policy,
        ({ code }) => code,
      ),
    };
  });
  const roles = (await iam.list("ListRoles")).map(async (xml) => {
    const RoleName = textOf(xml, "RoleName");
    const names = await iam.list("ListRolePolicies", { RoleName });
    return [
      ["RoleName", "AssumeRolePolicyDocument", "Description"].map((name) => textOf(xml, name)),
      await Promise.all(
        names.map(async (PolicyName) =>
          textOf(await iam.call("GetRolePolicy", { RoleName, PolicyName }), "PolicyDocument"),
        ),
      ),
      await iam.list("ListAttachedRolePolicies", { RoleName }),
      await iam.list("ListRoleTags", { RoleName }),
    ];
  });
  const policies = (await iam.list("ListPolicies", { Scope: "Local" })).map(async (xml) => {
    const version = { PolicyArn: textOf(xml, "Arn"), VersionId: textOf(xml, "DefaultVersionId") };
    return textOf(await iam.call("GetPolicyVersion", version), "Document");
  });
  const all = {
    tables: await Promise.all(tables),
    roles: await Promise.all(roles),
    policies: await Promise.all(policies),
    triggers: await mappings(),
  };
  const passing = /Id$|UUID|Time$|Latest|Last|Warm|Event.*Arn|StartingPosition/;
  return JSON.parse(
    JSON.stringify(all, (key, value: unknown) =>
      passing.test(key)
        ? undefined
        : Array.isArray(value)
          ? value.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1))
          : value,
    ),
  ) as typeof all;
}

const managed = (action: string) => ({
  Type: "AWS::IAM::ManagedPolicy",
  Properties: { PolicyDocument: policy(allow(action, arnOf("Orders"))), Roles: [{ Ref: "Role" }] },
});
const FIRST = {
  Orders: table(
    {
      ...STREAM,
      TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" },
      PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true },
      Tags: [{ Key: "team", Value: "shop" }],
    },
    { dropped: "a:S", rebuilt: "b:S" },
  ),
  Role: role([allow("dynamodb:GetItem", arnOf("Orders"))], { Description: "first" }),
  Old: role([], { AssumeRolePolicyDocument: trusting({ AWS: arnOf("Role") }) }),
  Managed: managed("dynamodb:Query"),
  Book: trigger("Orders", { BatchSize: 5 }),
};
const SECOND = {
  Orders: table(
    {
      StreamSpecification: { StreamViewType: "KEYS_ONLY" },
      TimeToLiveSpecification: { Enabled: true, AttributeName: "until" },
      ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 7 },
      ContributorInsightsSpecification: { Enabled: true },
      ResourcePolicy: {
        PolicyDocument: policy({ ...allow("dynamodb:Scan"), Principal: { AWS: arnOf("Role") } }),
      },
    },
    { rebuilt: "b:N", added: "c:S" },
  ),
  Role: role([], { ManagedPolicyArns: ["arn:aws:iam::aws:policy/AmazonDynamoDBReadOnlyAccess"] }),
  Managed: managed("dynamodb:Scan"),
  Book: trigger("Orders", { MaximumRetryAttempts: 2 }),
};

it.each(["shop", "cdk-stacks", "sam", "serverless"])(
  "applies what the real tool wrote for %s, once",
  async (name) => {
    const path = join(REPOSITORY, "test/templates/fixtures", name);
    const first = await apply(path);
    const functions = first.functions.map((one) => one.name).sort();
    expect(functions).not.toEqual([]);
    expect((await mappings()).map(({ FunctionArn }) => FunctionArn.split(":").at(-1)!).sort()).toEqual(
      functions,
    );
    const roles = (await session.iam.list("ListRoles")).map((xml) => textOf(xml, "Arn"));
    expect(roles).toEqual(expect.arrayContaining(first.functions.map(({ role }) => role)));
    expect((await expectNoChange(path)).stacks).toEqual(first.stacks);
  },
);

it("changes three indexes and all else in one run, and keeps the items", async () => {
  await apply(SECOND);
  const fresh = await state();
  await dev().reset();
  await apply(FIRST);
  await put("shop-Orders");
  await apply(SECOND);
  await expectNoChange(SECOND);
  expect(await itemsOf("shop-Orders")).toEqual([ITEM]);
  await session.api.call("DeleteItem", { TableName: "shop-Orders", Key: ITEM });
  await expect.poll(async () => (await state()).tables).toEqual(fresh.tables);
  expect(await state()).toMatchObject({ roles: fresh.roles, policies: fresh.policies });
  expect(fresh.tables[0]!.GlobalSecondaryIndexes!.map(({ IndexName }) => IndexName)).toEqual([
    "added",
    "rebuilt",
  ]);
});

describe("a run that is killed after any request is finished by the next", () => {
  /** Resolves to whether it was killed. */
  const killed = async (Resources: object, limit: number) => {
    const run = limited(limit);
    const isKilled = await apply(Resources, {}, run.session).then(
      () => false,
      (error: Error) => error instanceof Killed || Promise.reject(error),
    );
    await run.settled();
    return isKilled;
  };

  it("when it creates", async () => {
    await apply(FIRST);
    const expected = await state();
    let limit = 1;
    for (
      ;
      await dev()
        .reset()
        .then(() => killed(FIRST, limit));
      limit++
    ) {
      await apply(FIRST);
      expect(await state(), `killed after ${limit}`).toEqual(expected);
    }
    expect(limit).toBeGreaterThan(10);
  });

  it("when it changes and removes", async () => {
    const versions = [];
    for (const template of [FIRST, SECOND, FIRST])
      versions.unshift({ template, expected: await apply(template).then(state) });
    let limit = 1;
    // The runs go back and forth, so each starts from the other version.
    for (; await killed(versions[limit % 2]!.template, limit); limit++) {
      const { template, expected } = versions[limit % 2]!;
      await apply(template);
      expect(await state(), `killed after ${limit}`).toEqual(expected);
    }
    expect(limit).toBeGreaterThan(20);
  });
});

describe("no table is deleted or replaced unless a flag names it", () => {
  it("when it leaves the template", async () => {
    await apply({ A: table(), B: table(), C: { ...table(), ...RETAINED } });
    expect((await expectNoChange({ A: table() })).drift).toEqual([
      "table shop-B is no longer in the template, and stays until you pass --delete-table shop-B",
      "table shop-C is no longer in the template, and its DeletionPolicy keeps it",
    ]);
    await expectRefusal({ A: table() }, { deleteTable: ["shop-A"] }, "still in the template");
    await expectRefusal({ A: table() }, { deleteTable: ["shop-C"] }, "its DeletionPolicy keeps it");
    await apply({ A: table() }, { deleteTable: ["shop-B"] });
    await expectNoChange({ A: table() }, { deleteTable: ["shop-B"] });
    expect(await listTables(session.api)).toEqual(["shop-A", "shop-C"]);
  });

  it("when its key changes", async () => {
    const version = (key: string, more = {}) => ({
      A: { ...table({ TableName: "orders", ...STREAM }, {}, key), ...more },
      Book: trigger("A"),
    });
    await apply(version("id:S"));
    await put("orders");
    await expectRefusal(
      version("id:N"),
      { replaceTable: ["other"] },
      "pass --replace-table orders, which deletes its items",
    );
    await expectRefusal(
      version("id:N", RETAINED),
      { replaceTable: ["orders"] },
      "its UpdateReplacePolicy keeps it",
    );
    await apply(version("id:N"), { replaceTable: ["orders"] });
    expect([await itemsOf("orders"), (await mappings()).length]).toEqual([[], 1]);
    await expectNoChange(version("id:N"), { replaceTable: ["orders"] });
  });

  it.each([
    [{}, 1],
    [RETAINED, 2],
  ])("when it gets a successor, with %j", async (policies, count) => {
    const second = { A: { ...table({}, {}, "id:N"), ...policies } };
    await apply({ A: table() });
    await expectRefusal(second, {}, "pass --replace-table shop-A");
    const { stacks } = await apply(second, { replaceTable: ["shop-A"] });
    expect(stacks[0]!.names["A"]).toMatch(/^shop-A-\w{8}$/);
    expect(await listTables(session.api)).toHaveLength(count);
    expect((await expectNoChange(second)).stacks).toEqual(stacks);
  });

  it("nor if it is protected, or was made again while the plan waited", async () => {
    await apply({ A: table({ DeletionProtectionEnabled: true }), B: table() });
    await expectRefusal({}, { deleteTable: ["shop-A"] }, "has deletion protection");
    const confirm = async () => {
      await session.api.call("DeleteTable", { TableName: "shop-B" });
      await createTable(
        session.api,
        { name: "shop-B", key: [{ name: "id", type: "S" }] },
        { timeoutMs: 60_000 },
      );
      return true;
    };
    await expect(
      apply({}, { deleteTable: ["shop-B"], yes: undefined }, { ...session, confirm }),
    ).rejects.toThrow("not the table that the plan has shown");
    expect(await listTables(session.api)).toEqual(["shop-A", "shop-B"]);
  });
});

it("takes over what it does not own only on request", async () => {
  for (const name of ["orders", "restored"])
    await createTable(
      session.api,
      { name, key: [{ name: "id", type: "S" }], ttl: "expires" },
      { timeoutMs: 60_000 },
    );
  const Resources = { A: table({ TableName: "orders" }), B: table() };
  await expectRefusal(Resources, {}, "belongs to no stack; to take it over, pass --adopt orders");
  await expectRefusal(Resources, { adopt: ["orders", "B=restord"] }, "there is no table restord");
  await apply(Resources, { adopt: ["orders", "B=restored"] });
  const { stacks, drift } = await expectNoChange(Resources);
  expect([stacks[0]!.names, drift.length]).toEqual([{ A: "orders", B: "restored" }, 2]);
  await expectRefusal(Resources, { stack: ["other"] }, "belongs to the stack shop");
});

it("undoes drift in what the template sets, and lists the rest", async () => {
  const Resources = {
    Orders: table({ ...STREAM, Tags: [{ Key: "team", Value: "shop" }] }),
    Book: trigger("Orders"),
  };
  const { stacks } = await apply(Resources);
  const ResourceArn = (await findTable(session.api, "shop-Orders"))!.TableArn;
  await session.api.call("TagResource", {
    ResourceArn,
    Tags: [
      { Key: "team", Value: "other" },
      { Key: "covey:moved", Value: "x" },
    ],
  });
  await setTtl(session.api, "shop-Orders", "expires");
  await new MappingsApi(session.callOther).update(stacks[0]!.names["Book"]!, { Enabled: false });
  const { changes, drift } = await apply(Resources);
  expect(changes.flatMap(({ details }) => details)).toEqual([
    "~ tag team: other -> shop (drift: it was changed outside the template)",
  ]);
  expect(drift).toEqual([
    "table shop-Orders has what the template lacks: TTL: expires",
    "trigger of book on shop-Orders has what the template lacks: Enabled: false",
  ]);
  await session.api.call("TagResource", { ResourceArn, Tags: [{ Key: "covey:migrating", Value: "x" }] });
  await expectRefusal(Resources, {}, '"covey migrate" is filling the table shop-Orders');
});

it("keeps a trigger's position, and a replaced or removed one while changes wait for it", async () => {
  await apply({ Orders: table(STREAM), Book: trigger("Orders") });
  const { UUID } = (await mappings())[0]!;
  await apply({ Orders: table(STREAM), Renamed: trigger("Orders", { BatchSize: 7 }) });
  await apply({ Orders: table(STREAM), Renamed: trigger("Orders", { FunctionName: "other" }) });
  expect(await mappings()).toMatchObject([
    { UUID, BatchSize: 100, FunctionArn: expect.stringMatching(/other$/) },
  ]);
  await put("shop-Orders");
  const next = {
    Orders: table({ StreamSpecification: { StreamViewType: "KEYS_ONLY" } }),
    Renamed: trigger("Orders", { FunctionName: "other" }),
  };
  await apply(next);
  expect(
    (await mappings())
      .map((one) => [one.UUID === UUID, one["StartingPosition"]])
      .sort(([a], [b]) => Number(a) - Number(b)),
  ).toEqual([
    [false, "TRIM_HORIZON"],
    [true, "LATEST"],
  ]);
  expect((await expectNoChange(next)).drift).toEqual([expect.stringContaining("is replaced, and stays")]);
  await apply({ Orders: next.Orders });
  expect(await mappings()).toMatchObject([{ UUID }]);
});

it("makes a provider, and a role that trusts it", async () => {
  const version = (...ClientIdList: string[]) => ({
    Ci: { Type: "AWS::IAM::OIDCProvider", Properties: { Url: "https://127.0.0.1:1", ClientIdList } },
    Deploy: role([], {
      AssumeRolePolicyDocument: policy({
        Effect: "Allow",
        Principal: { Federated: { Ref: "Ci" } },
        Action: "sts:AssumeRoleWithWebIdentity",
        Condition: { StringEquals: { "127.0.0.1:1:sub": "main" } },
      }),
    }),
  });
  await apply(version("a", "b"));
  await apply(version("b", "c"));
  await expectNoChange(version("b", "c"));
  const xml = await session.iam.call("GetOpenIDConnectProvider", {
    OpenIDConnectProviderArn: "arn:aws:iam::000000000000:oidc-provider/127.0.0.1:1",
  });
  expect(xml).toContain("<ClientIDList><member>b</member><member>c</member></ClientIDList>");
  await apply({});
  expect(await session.iam.list("ListOpenIDConnectProviders")).toEqual([]);
  await apply(version("a"));
  await dev().reset();
  expect(await session.iam.list("ListOpenIDConnectProviders")).toEqual([]);
});

it("does not take another project in a folder of the same name for this one", async () => {
  const [own, other] = ["a", "b"].map((name) =>
    write(`${name}/app/template.yaml`, { Resources: { Table: table() } }),
  );
  await apply(own!);
  await expectNoChange(own!);
  await expect(apply(other!)).rejects.toThrow("may be another project's; pass --stack");
  await expectNoChange(other!, { stack: ["app"] });
});

it("stops if a parameter or the workers of an earlier run are forgotten", async () => {
  const path = write("given.json", {
    Parameters: { Protected: { Type: "String", Default: "false" } },
    Resources: { Orders: table({ DeletionProtectionEnabled: { Ref: "Protected" } }), Role: role() },
  });
  const [parameter, worker] = [{ Protected: "true" }, ["shop:worker"]];
  await apply(path, { parameter, worker });
  await expect(apply(path, { worker })).rejects.toThrow("was applied with --parameter Protected");
  await expect(apply(path, { parameter })).rejects.toThrow("was applied with --worker");
  await apply(path, { parameter, worker: ["none"] });
  await expectNoChange(path, { parameter });
});

it("the command asks first, and prints names and outputs as JSON", async () => {
  const path = write("shop.json", {
    Resources: { Orders: table(STREAM) },
    Outputs: { Stream: { Value: arnOf("Orders", "StreamArn") } },
  });
  const run = async (...flags: string[]) => {
    const program = new Program(
      "covey/covey.cjs",
      ["apply", path, "--endpoint", dev().endpoint, ...flags],
      KEYS,
    );
    return { code: await program.ended, output: program.output, errors: program.errors };
  };
  expect(await run()).toMatchObject({
    code: 1,
    errors: expect.stringMatching(/\+ table shop-Orders.*use --yes/s),
  });
  expect(await run("--dry-run")).toMatchObject({
    code: 0,
    output: expect.stringContaining("shop.Orders = shop-Orders"),
  });
  expect(await listTables(session.api)).toEqual([]);
  const { stacks } = JSON.parse((await run("--yes", "--output", "json")).output) as { stacks: object };
  const Stream = (await findTable(session.api, "shop-Orders"))!.LatestStreamArn;
  expect(stacks).toEqual([{ name: "shop", names: { Orders: "shop-Orders" }, outputs: { Stream } }]);
});

it("runs every example in the help of apply", async () => {
  const paths: Record<string, string> = {
    "cdk.out": join(REPOSITORY, "test/templates/fixtures/shop/cdk.out"),
    "template.yaml": write("template.yaml", {
      Parameters: { Stage: { Type: "String" } },
      Resources: { Notes: table({ TableName: { "Fn::Sub": "notes-${Stage}" } }) },
    }),
  };
  for (const example of examplesOf("apply")) {
    const words = example.split(" ").map((word) => paths[word] ?? word);
    const program = new Program("covey/covey.cjs", [...words, "--yes", "--endpoint", dev().endpoint], KEYS);
    expect(await program.ended, program.errors).toBe(0);
  }
  expect(await listTables(session.api)).toEqual(
    expect.arrayContaining(["notes-prod", "Shop-OrdersA9B65338"]),
  );
});
