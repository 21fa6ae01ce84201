/**
 * Goal: on a secured cluster, a provider's token is the only way in without a signature, and it works with real clients.
 * The tests run in order.
 */
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { Agent } from "node:https";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { IAM } from "@aws-sdk/client-iam";
import { defaultProvider } from "@aws-sdk/credential-provider-node";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { ACTION_REACH } from "../../../access/iam/actions/index.js";
import { DEMAND_MS } from "../../../access/web-identities/issuer-keys.js";
import { exchange } from "../../../core/connections/http-request.js";
import { OPERATIONS, REGION_OPERATIONS } from "../../../database/operations/index.js";
import type { AdminRoute } from "../../../node/admin/api/route.js";
import { ADMIN_ROUTES } from "../../../node/admin/api/routes.js";
import { LAMBDA_CALLS, lambdaCallOf } from "../../../node/http/services/lambda-calls.js";
import { targetsOf } from "../../../node/http/targets.js";
import { createMetrics } from "../../../node/metrics/metrics.js";
import { textOf } from "../../../toolkit/iam.js";
import { policyOf, webTrustPolicyFor } from "../../../toolkit/identities.js";
import { LocalNodes } from "../../support/local-nodes.js";
import { tableRequest } from "../../support/tables.js";
import { AUDIENCE, signingKey, TokenIssuer } from "../../support/token-issuer.js";
import { sumOf } from "../support/metrics.js";
import { Shell } from "../support/shell.js";
import { until } from "../support/waiting.js";

const ARN = "arn:aws:iam::000000000000";
const FORM = { "content-type": "application/x-www-form-urlencoded" };
const GET_ITEM = { TableName: "orders", Key: { id: { S: "1" } } };
/** These lists are not derived from the declarations, so that opening another route or action fails the test. */
const OPEN_ACTIONS = ["AssumeRoleWithWebIdentity", "ListRolesForWebIdentity", "ListSignInProviders"];
const OPEN_PATHS = ["/authentication", "/livez", "/metrics", "/readyz", "/readyz/majority"];

const shell = new Shell("");
const auditFile = shell.path("audit.log");
let nodes: LocalNodes;
let issuer: TokenIssuer;
let agent: Agent;

beforeAll(async () => {
  const environment = { COVEY_PARTITIONS: "4", COVEY_AUDIT_LOG_FILE: auditFile };
  [nodes, issuer] = await Promise.all([
    LocalNodes.start({ count: 2, security: "full", environment }),
    TokenIssuer.start(),
  ]);
  agent = new Agent({ ca: nodes.ca, keepAlive: true });
  writeFileSync(shell.path("issuer.pem"), issuer.ca);
  await covey(`provider create ${issuer.url} --client-id ${AUDIENCE} --issuer-ca-file issuer.pem`);
  await createRole("app", issuer.name, "alice");
  await new DynamoDB(nodes.sdkConfig(0)).createTable(tableRequest("orders", "id:S"));
});
afterAll(async () => {
  agent?.destroy();
  await Promise.all([nodes?.remove(), issuer?.stop()]);
  shell.remove();
});

function covey(line: string, node = 0): Promise<string> {
  return shell.ok(`covey ${line} --endpoint ${nodes.http[node]} --cluster-secret-file ${nodes.secretFile}`);
}

async function createRole(RoleName: string, provider: string, subject: string): Promise<void> {
  const iam = new IAM(nodes.sdkConfig(0));
  const AssumeRolePolicyDocument = webTrustPolicyFor(`${ARN}:oidc-provider/${provider}`, {
    subjects: [subject],
  });
  await iam.createRole({ RoleName, AssumeRolePolicyDocument });
  const PolicyDocument = policyOf({ Effect: "Allow", Action: "dynamodb:GetItem", Resource: "*" });
  await iam.putRolePolicy({ RoleName, PolicyName: "read", PolicyDocument });
}

/** Resolves to the status and the body of a request without a signature. */
async function unsigned(
  url: string,
  headers: Record<string, string>,
  body?: string,
  method = "POST",
): Promise<string> {
  const length = body !== undefined && { "content-length": Buffer.byteLength(body) };
  const reply = await exchange(new URL(url), { method, headers: { ...headers, ...length }, body, agent });
  return `${reply.status} ${reply.body.toString()}`;
}

/** Repeats the form while it is throttled. */
async function sendForm(url: string, form: Record<string, string> | [string, string][]): Promise<string> {
  let reply = "";
  const body = String(new URLSearchParams(form));
  await until(
    "a form is served",
    async () => !(reply = await unsigned(url, FORM, body)).includes("Throttling"),
  );
  return reply;
}

function assumption(WebIdentityToken: string): Record<string, string> {
  return {
    Action: "AssumeRoleWithWebIdentity",
    RoleArn: `${ARN}:role/app`,
    RoleSessionName: "pod",
    WebIdentityToken,
  };
}

function auditEvents(): {
  eventName: string;
  errorCode?: string;
  errorMessage?: string;
  userIdentity: object;
}[] {
  return readFileSync(auditFile, "utf8")
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

async function metric(name: string): Promise<number> {
  return sumOf(await (await nodes.adminPage(0, "/metrics")).text(), name);
}

/** Starts `oidc-provider`, and gets a token from it as a service does, with its client's secret. */
async function realProvider(): Promise<{ name: string; token: string }> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const name = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const library = createRequire(import.meta.url)("oidc-provider") as {
    default: new (issuer: string, settings: object) => { callback(): RequestListener };
  };
  const client = { client_id: "reports", client_secret: "secret" };
  const provider = new library.default(`http://${name}`, {
    clients: [
      {
        ...client,
        grant_types: ["client_credentials"],
        response_types: [],
        token_endpoint_auth_method: "client_secret_post",
      },
    ],
    jwks: {
      keys: [generateKeyPairSync("rsa", { modulusLength: 2_048 }).privateKey.export({ format: "jwk" })],
    },
    cookies: { keys: ["test"] },
    ttl: { ClientCredentials: 600 },
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        defaultResource: () => "urn:covey",
        getResourceServerInfo: () => ({ scope: "", audience: AUDIENCE, accessTokenFormat: "jwt" }),
      },
    },
  });
  server.on("request", provider.callback());
  const body = new URLSearchParams({ ...client, grant_type: "client_credentials" });
  const reply = (await (await fetch(`http://${name}/token`, { method: "POST", body })).json()) as {
    access_token: string;
  };
  return { name, token: reply.access_token };
}

it("an unchanged SDK reads with a token of oidc-provider, and the audit log names its subject", async () => {
  const { name, token } = await realProvider();
  await new IAM(nodes.sdkConfig(0)).createOpenIDConnectProvider({
    Url: `http://${name}`,
    ClientIDList: [AUDIENCE],
  });
  await createRole("reports", name, "reports");
  writeFileSync(shell.path("token"), token);
  const environment = {
    AWS_WEB_IDENTITY_TOKEN_FILE: shell.path("token"),
    AWS_ROLE_ARN: `${ARN}:role/reports`,
    AWS_ENDPOINT_URL_STS: nodes.http[1],
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_CONFIG_FILE: shell.path("none"),
    AWS_SHARED_CREDENTIALS_FILE: shell.path("none"),
    AWS_ACCESS_KEY_ID: undefined,
    AWS_PROFILE: undefined,
  };
  for (const [variable, value] of Object.entries(environment)) vi.stubEnv(variable, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { endpoint, region, requestHandler } = nodes.sdkConfig(1);
  const credentials = defaultProvider({ clientConfig: { endpoint, region, requestHandler } });
  const dynamoDb = new DynamoDB({ ...nodes.sdkConfig(0), credentials });
  expect((await dynamoDb.getItem(GET_ITEM)).$metadata.httpStatusCode).toBe(200);
  await expect(dynamoDb.deleteItem(GET_ITEM)).rejects.toThrow("assumed-role/reports/");

  await until("the refusal is in the audit log", () =>
    auditEvents().some(({ eventName }) => eventName === "DeleteItem"),
  );
  const webIdFederationData = {
    federatedProvider: `${ARN}:oidc-provider/${name}`,
    attributes: { sub: "reports", aud: AUDIENCE },
  };
  expect(auditEvents().filter(({ eventName }) => /WebIdentity|DeleteItem/.test(eventName))).toMatchObject([
    {
      userIdentity: { type: "WebIdentityUser", userName: "reports", sessionContext: { webIdFederationData } },
    },
    { userIdentity: { type: "AssumedRole", sessionContext: { webIdFederationData } } },
  ]);
  expect(readFileSync(auditFile, "utf8")).not.toContain(token.split(".")[2]);
});

it("a flood of bad tokens causes few fetches and few audit lines, and leaves signed requests served", async () => {
  const key = signingKey("unknown");
  const tokens = await Promise.all(
    Array.from({ length: 50 }, (_, i) => issuer.token({}, { ...key, kid: `unknown-${i}` })),
  );
  const dynamoDb = new DynamoDB({ ...nodes.sdkConfig(0), maxAttempts: 1 });
  const [fetches, lines, startMs] = [issuer.keyFetches, auditEvents().length, performance.now()];
  const codes = new Set<string>();
  let sent = 0;
  const flood = async (): Promise<void> => {
    while (sent < 600) {
      const body = String(new URLSearchParams(assumption(tokens[sent++ % tokens.length]!)));
      codes.add(textOf(await unsigned(nodes.http[0]!, FORM, body), "Code"));
    }
  };
  const read = async (): Promise<void> => {
    do await dynamoDb.getItem(GET_ITEM);
    while (sent < 600);
  };
  await Promise.all([read(), ...Array.from({ length: 16 }, flood)]);
  expect([...codes].filter((code) => code !== "Throttling")).toEqual(["InvalidIdentityToken"]);
  // Each node may also have had its regular fetch.
  expect(issuer.keyFetches - fetches).toBeLessThanOrEqual(
    1 + (performance.now() - startMs) / DEMAND_MS + nodes.count,
  );
  await until("the refusal is in the audit log", () =>
    auditEvents().some(({ errorMessage }) => errorMessage?.startsWith("No key of")),
  );
  expect(auditEvents().length - lines).toBeLessThan(10);
  expect(await sendForm(nodes.http[0]!, assumption(await issuer.token()))).toMatch(/^200 /);
});

it("no action, operation or route takes a caller without a signature for the administrator", async () => {
  const assume = assumption(await issuer.token());
  const MISSING = /^40[013] .*MissingAuthenticationToken/s;
  const operations = new Set([...OPERATIONS, ...REGION_OPERATIONS].map(({ name }) => name));
  const targets = [...targetsOf(operations, createMetrics({ processMetrics: false }).requests).keys()];
  const lambdaPaths = [
    "/2015-03-31/event-source-mappings",
    "/2015-03-31/event-source-mappings/a",
    "/2017-03-31/tags/a",
  ];
  expect(Math.min(targets.length, ACTION_REACH.size)).toBeGreaterThan(50);

  for (const url of [nodes.http[0]!, nodes.admin[1]!]) {
    const served: string[] = [];
    for (const Action of ACTION_REACH.keys()) {
      const reply = await sendForm(url, { ...assume, Action });
      if (!MISSING.test(reply)) served.push(Action);
    }
    expect(served).toEqual(OPEN_ACTIONS);
    expect(await sendForm(url, assume)).toMatch(/^200 .*assumed-role\/app\/pod/);
    expect(await sendForm(url, [...Object.entries(assume), ["Action", "ListUsers"]])).toContain(
      "given twice",
    );
    expect(await unsigned(`${url}/?Action=ListUsers`, FORM, String(new URLSearchParams(assume)))).toMatch(
      MISSING,
    );
    for (const target of targets)
      for (const type of ["application/x-amz-json-1.0", FORM["content-type"]])
        expect(await unsigned(url, { "content-type": type, "x-amz-target": target }, "{}"), target).toMatch(
          MISSING,
        );
  }
  for (const call of LAMBDA_CALLS) {
    const path = lambdaPaths.find((one) => lambdaCallOf(call.method, one) === call)!;
    expect(await unsigned(nodes.http[0] + path, FORM, "{}", call.method), call.operation).toMatch(
      /^403 .*missing Authentication/,
    );
  }
  const served: string[] = [];
  for (const { method, path } of Object.values<AdminRoute>(ADMIN_ROUTES))
    if (!MISSING.test(await unsigned(nodes.admin[0] + path, FORM, "{}", method))) served.push(path);
  expect(served.sort()).toEqual(OPEN_PATHS);
  expect(
    auditEvents().filter(
      ({ userIdentity, errorCode }) => !errorCode && JSON.stringify(userIdentity).includes("Unknown"),
    ),
  ).toEqual([]);
});

it("last uses survive a restart of all nodes, which then report the issuer that has gone", async () => {
  const iam = new IAM(nodes.sdkConfig(0));
  await iam.createUser({ UserName: "ada" });
  const { AccessKeyId, SecretAccessKey } = (await iam.createAccessKey({ UserName: "ada" })).AccessKey!;
  const credentials = { accessKeyId: AccessKeyId!, secretAccessKey: SecretAccessKey! };
  await expect(new DynamoDB({ ...nodes.sdkConfig(1), credentials }).getItem(GET_ITEM)).rejects.toThrow(
    "not authorized",
  );
  await until(
    "the other node knows the use",
    async () =>
      (await iam.getAccessKeyLastUsed({ AccessKeyId })).AccessKeyLastUsed!.ServiceName === "dynamodb",
  );
  await until(
    "the role's use is known",
    async () => (await iam.getRole({ RoleName: "reports" })).Role!.RoleLastUsed!.LastUsedDate !== undefined,
  );
  await nodes.stopAll("SIGKILL");
  await nodes.startAll();
  const [user, role, providers] = await Promise.all([
    covey("user show ada"),
    covey("role show reports", 1),
    covey("provider list"),
  ]);
  expect(user).toMatch(/active, created \S+, last used 2/);
  expect(role).toMatch(/^last used 2/m);
  expect(providers).toContain("ECONNREFUSED");
  expect(await metric("covey_auth_provider_failing")).toBe(1);
  await until("the nodes report it to covey doctor", async () =>
    /"failingProviders":\["/.test(await (await nodes.adminPage(0, "/cluster/nodes")).text()),
  );
  await until("the log has a warning", () =>
    nodes.log(0).includes("cannot fetch the keys of an identity provider"),
  );
});
