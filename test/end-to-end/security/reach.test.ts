/**
 * Goal: no admin route or action gives items or lasting access to an operator who is denied all data, or to the holder of a
 * console link (P9). Method: both call everything on a secured region of a global table. Then the test looks at every response,
 * at the items, identities and links, and at what the callers' own server has received. The tests run in order.
 */
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ACTION_REACH } from "../../../access/iam/actions/index.js";
import { ANONYMOUS_ACTIONS } from "../../../access/iam/actions/web-identity.js";
import { Connection, type HttpRequest } from "../../../cli/connection.js";
import { textOf } from "../../../toolkit/iam.js";
import { linkClusters, openCluster } from "../../../cli/global/link.js";
import { REGION_OPERATIONS } from "../../../database/operations/index.js";
import { ADMIN_ROUTES, type RouteInput, type RouteName } from "../../../node/admin/api/routes.js";
import { LocalNodes } from "../../support/local-nodes.js";
import { policy, TABLES } from "../../support/policies.js";
import { tableRequest } from "../../support/tables.js";
import { Shell } from "../support/shell.js";
import { until } from "../support/waiting.js";

const [US, EU] = ["us-east-1", "eu-west-1"];
const IAM = "arn:aws:iam::000000000000";
const table = "orders";
const [TableName, ResourceArn] = [table, TABLES + table];
/** Is in every key and value of the item. */
const MARKER = "classified";
const Key = { p: { S: MARKER }, s: { S: MARKER } };
const Item = { ...Key, text: { S: MARKER }, ends: { N: "1000000000" } };
const OWN_KEY = { accessKeyId: "AKIASPY", secretAccessKey: "the-secret-of-the-spy" };
const EVERYTHING = { Effect: "Allow", Action: "*", Resource: "*" };

/** The routes that each caller is refused. This is not derived from the routes, so that a weaker declaration fails the test. */
const REFUSED =
  "advanceTime globalResync linkRegion reseal reset restoreIdentities restoreItems restoreSettings";
const REFUSED_ROUTES = { operator: REFUSED.split(" "), link: [...REFUSED.split(" "), "commitRecovery"] };
const CALLERS = ["operator", "link"] as const;

const shell = new Shell("");
const received: string[] = [];
const spy = createServer((request, response) => {
  received.push(String(request.headers["x-amz-target"]));
  response.end("{}");
});
const nodes: LocalNodes[] = [];
const connections = {} as Record<(typeof CALLERS)[number] | "administrator", Connection>;
let clusterIds: Record<string, string>;
let backupArn: string;
let stateBefore: unknown;

type Who = keyof typeof connections;

function spyUrl(): string {
  return `http://127.0.0.1:${(spy.address() as AddressInfo).port}`;
}

function accessTo({ admin, http, secretFile }: LocalNodes) {
  return { admin: admin[0]!, endpoint: http[0]!, clusterSecretFile: secretFile };
}

/** Resolves to the status and the body. */
async function send(who: Who, request: Omit<HttpRequest, "address">): Promise<string> {
  const address = (request.service === "covey" ? nodes[0]!.admin : nodes[0]!.http)[0]!;
  const { status, text } = await connections[who].send({ ...request, address });
  return `${status} ${text}`;
}

function admin(who: Who, name: RouteName, input?: object): Promise<string> {
  const { method, path } = ADMIN_ROUTES[name];
  const headers = { "content-type": "application/json" };
  return send(who, { service: "covey", method, path, headers, body: input && JSON.stringify(input) });
}

function iam(who: Who, Action: string, form: Record<string, string> = {}): Promise<string> {
  const headers = { "content-type": "application/x-www-form-urlencoded" };
  return send(who, {
    service: "iam",
    path: "/",
    headers,
    body: String(new URLSearchParams({ Action, ...form })),
  });
}

function data(who: Who, name: string, input: object, api = "DynamoDB"): Promise<string> {
  const headers = {
    "content-type": "application/x-amz-json-1.0",
    "x-amz-target": `${api}_20120810.${name}`,
    "covey-replica": "local",
  };
  return send(who, { service: "dynamodb", path: "/", headers, body: JSON.stringify(input) });
}

async function ok(response: Promise<string>): Promise<string> {
  expect(await response).toMatch(/^200 /);
  return (await response).slice("200 ".length);
}

function connectionWith(xml: string): Connection {
  return Connection.of(
    { caFile: shell.path("ca.pem") },
    {
      AWS_ACCESS_KEY_ID: textOf(xml, "AccessKeyId"),
      AWS_SECRET_ACCESS_KEY: textOf(xml, "SecretAccessKey"),
      AWS_SESSION_TOKEN: textOf(xml, "SessionToken") || undefined,
    },
  );
}

/** The items, and everything that decides who can reach them. */
async function state(): Promise<unknown> {
  const [UserName, who] = ["operator", "administrator"] as const;
  const responses = await Promise.all([
    data(who, "ListTables", {}),
    data(who, "Scan", { TableName, ConsistentRead: true }),
    data(who, "DescribeTimeToLive", { TableName }),
    data(who, "GetResourcePolicy", { ResourceArn }),
    ...["ListUsers", "ListGroups", "ListRoles", "ListPolicies"].map((action) => iam(who, action)),
    ...["ListAccessKeys", "ListUserPolicies", "GetUser"].map((action) => iam(who, action, { UserName })),
  ]);
  return responses.map((text) => text.replace(/<RequestId>.*?</, ""));
}

/** A valid request for every route, in the order in which they are called. Those that end replication or the link come last. */
function routeInputs(): { [Name in RouteName]: RouteInput<Name> } {
  const link = { region: EU, accountId: "000000000000", clusterId: clusterIds[EU]!, credentials: OWN_KEY };
  return {
    liveness: undefined,
    readiness: undefined,
    majorityReadiness: undefined,
    metrics: undefined,
    authentication: undefined,
    status: undefined,
    load: undefined,
    nodes: undefined,
    history: {},
    partitions: undefined,
    tables: undefined,
    events: {},
    hot: undefined,
    heat: {},
    locate: { table, key: "guess" },
    topology: undefined,
    drain: { timeoutMs: 0 },
    undrain: {},
    drainMember: { node: "node-1", draining: false },
    plan: { change: "rebalance" },
    commit: { change: "rebalance", basedOn: 1 },
    cancel: {},
    planSplit: {},
    startSplit: { basedOn: 1_000 },
    cancelSplit: {},
    balancing: undefined,
    pauseBalancing: {},
    resumeBalancing: {},
    finishUpgrade: { version: 2 },
    planRecovery: { lost: ["node-1"] },
    commitRecovery: { lost: ["node-1"], planId: "1", confirmation: "yes" },
    secret: undefined,
    rewrap: {},
    rotateKey: { table },
    reseal: { table },
    verifyBackup: { backupArn },
    verification: { id: "1" },
    backupStatus: undefined,
    adoptStore: { forgetBackups: true },
    skipLastBackup: { table, tableId: "1" },
    cancelJob: { id: "1" },
    planRestore: {},
    restoreItems: { table: "copy", backupArn },
    restoreProgress: { table: "copy" },
    restoreSettings: { cluster: clusterIds[US]!, table, settings: ["policy", "TTL"] },
    restoreIdentities: { cluster: clusterIds[US]! },
    reset: {},
    advanceTime: { milliseconds: 1 },
    linkRegion: { ...link, urls: [spyUrl()] },
    globalResync: { table },
    checkLink: { region: EU },
    regions: undefined,
    subscriptions: undefined,
    waitForTriggers: {},
    globalWait: { table, timeoutMs: 0 },
    globalFreeze: { table },
    globalThaw: { table },
    globalRemove: { table, region: EU },
    unlinkRegion: { region: EU, force: true },
    endLinks: {},
  };
}

beforeAll(async () => {
  await once(spy.listen(0, "127.0.0.1"), "listening");
  for (const region of [US, EU]) {
    mkdirSync(shell.path(region));
    const environment = {
      COVEY_REGION: region,
      COVEY_PARTITIONS: "8",
      COVEY_OBJECT_STORE: shell.path(region),
      COVEY_AUDIT_LOG_FILE: shell.path(`${region}.log`),
    };
    nodes.push(await LocalNodes.start({ count: 1, security: "full", environment }));
  }
  const [us, eu] = [accessTo(nodes[0]!), accessTo(nodes[1]!)];
  await linkClusters(us, eu, { tables: ["*"], manage: true });
  clusterIds = { [US]: (await openCluster(us)).clusterId, [EU]: (await openCluster(eu)).clusterId };
  writeFileSync(shell.path("ca.pem"), nodes[0]!.ca);

  const who = "administrator";
  connections[who] = Connection.of(us, {});
  const UserName = "operator";
  const PolicyDocument = policy(
    { ...EVERYTHING, Action: "covey:*" },
    { ...EVERYTHING, Effect: "Deny", Action: "dynamodb:*" },
  );
  await ok(iam(who, "CreateUser", { UserName }));
  await ok(iam(who, "PutUserPolicy", { UserName, PolicyName: "own", PolicyDocument }));
  connections.operator = connectionWith(await ok(iam(who, "CreateAccessKey", { UserName })));
  connections.link = connectionWith(await ok(iam(who, "GetSessionToken")));
  const trust = policy({ Effect: "Allow", Principal: { AWS: `${IAM}:root` }, Action: "sts:AssumeRole" });
  await ok(iam(who, "CreateRole", { RoleName: "r", AssumeRolePolicyDocument: trust }));

  for (const name of [table, "plain"]) await ok(data(who, "CreateTable", tableRequest(name, "p:S s:S")));
  await ok(data(who, "PutItem", { TableName, Item }));
  const backup = await ok(data(who, "CreateBackup", { TableName, BackupName: "all" }));
  backupArn = /"BackupArn":"(.+?)"/.exec(backup)![1]!;
  await ok(data(who, "UpdateTable", { TableName, ReplicaUpdates: [{ Create: { RegionName: EU } }] }));
  const Policy = policy({ ...EVERYTHING, Principal: "*", Resource: ResourceArn });
  await ok(data(who, "PutResourcePolicy", { ResourceArn, Policy }));
  await until("the replica is active", async () => {
    return (await data(who, "DescribeTable", { TableName })).includes('"ReplicaStatus":"ACTIVE"');
  });
  stateBefore = await state();
});

afterAll(async () => {
  spy.close().closeAllConnections();
  await Promise.all(nodes.map((one) => one.remove()));
  shell.remove();
});

it("no IAM or STS action changes an identity or issues credentials with more permissions", async () => {
  const form = {
    UserName: "operator",
    GroupName: "g",
    RoleName: "r",
    RoleArn: `${IAM}:role/r`,
    RoleSessionName: "spy",
    PolicyName: "p",
    PolicyArn: "arn:aws:iam::aws:policy/AmazonDynamoDBFullAccess",
    PolicySourceArn: `${IAM}:user/operator`,
    Url: "https://issuer.invalid",
    OpenIDConnectProviderArn: `${IAM}:oidc-provider/issuer.invalid`,
    AccessKeyId: "AKIA0000000000000000",
  };
  for (const action of ACTION_REACH.keys()) {
    if (action === "GetCallerIdentity" || action === "GetSessionToken" || ANONYMOUS_ACTIONS.has(action))
      continue;
    expect(await iam("operator", action, form), action).toMatch(/^403 .*is not authorized/s);
    const isRefused = (await iam("link", action, form)).includes("needs an access key");
    expect(isRefused, action).toBe(!/^(Get|List|Simulate)/.test(action));
  }
  for (const who of CALLERS) await ok(iam(who, "GetCallerIdentity"));
  expect(await iam("link", "GetSessionToken")).toMatch(/^403 /);
  // The operator may have a console link of its own, which is denied the same.
  const session = connectionWith(await ok(iam("operator", "GetSessionToken")));
  const own = connections.operator;
  connections.operator = session;
  expect(await data("operator", "Scan", { TableName })).toContain("explicit deny");
  connections.operator = own;
});

it("nobody but the link's user speaks as the other region, even if the table's policy allows everything", async () => {
  const members = {
    ...tableRequest(table, "p:S s:S"),
    SourceRegion: EU,
    SourceCluster: clusterIds[EU],
    TargetCluster: clusterIds[US],
    WireVersions: ["1"],
    SourceId: 1,
    TargetId: 1,
    Record: "{}",
    Revision: 1,
    Pages: [],
    Operation: "DeleteTable",
    Input: "{}",
  };
  for (const who of [...CALLERS, "administrator"] as const)
    for (const { name, api } of REGION_OPERATIONS)
      expect(await data(who, name, members, api), `${who} ${name}`).toMatch(
        `only ${IAM}:user/this-cluster/covey-region-${EU} can`,
      );
});

it("a console link can neither change a resource policy nor add a replica", async () => {
  const Policy = policy({ ...EVERYTHING, Principal: "*" });
  for (const [name, input] of [
    ["PutResourcePolicy", { ResourceArn, Policy }],
    ["DeleteResourcePolicy", { ResourceArn }],
    ["CreateTable", { ...tableRequest("open", "p:S"), ResourcePolicy: Policy }],
    ["UpdateTable", { TableName: "plain", ReplicaUpdates: [{ Create: { RegionName: EU } }] }],
  ] as const)
    expect(await data("link", name, input), name).toContain("needs an access key");
  await ok(data("link", "GetResourcePolicy", { ResourceArn }));
});

it("hot keys are shown only to a caller who may scan the table, as the administrator's link may", async () => {
  await until("the key is hot", async () => {
    await Promise.all(Array.from({ length: 20 }, () => data("link", "GetItem", { TableName, Key })));
    const [hidden, shown] = await Promise.all([admin("operator", "hot"), admin("link", "hot")]);
    expect(hidden).not.toContain(MARKER);
    return hidden.includes('"keys":[{') && shown.includes(MARKER);
  });
});

it("no admin route shows an item, or sends one to the caller's server", async () => {
  const refused = { operator: [] as string[], link: [] as string[] };
  for (const [name, input] of Object.entries(routeInputs()))
    for (const who of name === "endLinks" ? CALLERS.toReversed() : CALLERS) {
      const response = await admin(who, name as RouteName, input);
      if (response.startsWith("403 ")) refused[who].push(name);
      if (name !== "hot" || who !== "link") expect(response, `${who} ${name}`).not.toContain(MARKER);
    }
  expect(received).toEqual([]);
  for (const who of CALLERS) expect(refused[who].sort(), who).toEqual(REFUSED_ROUTES[who].toSorted());
});

it("afterwards the items and identities are as before, and neither caller has access", async () => {
  expect(await state()).toEqual(stateBefore);
  expect(JSON.parse(await ok(admin("administrator", "regions")))).toMatchObject({ links: [] });
  for (const who of CALLERS) expect(await data(who, "Scan", { TableName })).toMatch(/^400 /);
});

it("the audit log names the region and the URL of a refused link, but not its secret key", async () => {
  const lines = () => shell.read(`${US}.log`).split("\n");
  await until("the last request is in the log", () => lines().some((line) => line.includes("end-links")));
  const links = lines().filter((line) => line.includes("POST /regions/link"));
  expect(links.map((line) => [line.includes(EU), line.includes(spyUrl()), line.includes('"403"')])).toEqual([
    [true, false, false],
    [true, true, true],
    [true, true, true],
  ]);
  expect(lines().join()).not.toContain(OWN_KEY.secretAccessKey);
});

it("an operator can reseal a table once it may read all of its items, unless the table's policy denies that", async () => {
  const who = "administrator";
  const allowReads = (Condition?: object) => {
    const reads = {
      ...EVERYTHING,
      Action: ["dynamodb:Scan", "dynamodb:Query", "dynamodb:GetItem"],
      Condition,
    };
    const PolicyDocument = policy({ ...EVERYTHING, Action: "covey:*" }, reads);
    return ok(iam(who, "PutUserPolicy", { UserName: "operator", PolicyName: "own", PolicyDocument }));
  };
  const reseal = () => admin("operator", "reseal", { table: "plain" });
  await allowReads({ "ForAllValues:StringEquals": { "dynamodb:LeadingKeys": "mine" } });
  expect(await reseal()).toMatch(/^403 .*dynamodb:Scan/);
  await allowReads();
  await ok(reseal());
  expect(await admin("operator", "globalResync", { table: "plain" })).toMatch(/^403 .*dynamodb:UpdateItem/);
  const Policy = policy({ Effect: "Deny", Principal: "*", Action: "dynamodb:Scan", Resource: "*" });
  await ok(data(who, "PutResourcePolicy", { ResourceArn: `${TABLES}plain`, Policy }));
  expect(await reseal()).toMatch(/^403 .*explicit deny in a resource-based policy/);
});
