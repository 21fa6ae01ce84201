import type { AssumeRoleRequest, Credentials } from "@aws-sdk/client-sts";
import { beforeEach, expect, test } from "vitest";
import { ClusterSecret } from "../../../access/secret/cluster-secret.js";
import { allow, ARN, IamNode, outcome, SECRET, trust, type Key } from "./iam-node.js";

const RoleName = "writer";
const REQUEST = { RoleArn: `${ARN}:role/writer`, RoleSessionName: "job" };
let node: IamNode;
let alice: Key;

async function createRole(): Promise<void> {
  await node.iam.createRole({
    RoleName,
    AssumeRolePolicyDocument: trust("user/alice"),
    MaxSessionDuration: 7_200,
  });
  await node.iam.putRolePolicy({
    RoleName,
    PolicyName: "p",
    PolicyDocument: allow(["dynamodb:GetItem", "dynamodb:PutItem"]),
  });
}

async function assume(more: Partial<AssumeRoleRequest> = {}, key = alice): Promise<Credentials> {
  return (await node.stsAs(key).assumeRole({ ...REQUEST, ...more })).Credentials!;
}

beforeEach(async () => {
  node = new IamNode();
  alice = await node.createUser("alice");
  await createRole();
});

test("a role session is valid on another node, although the cluster stores nothing about it (U4)", async () => {
  const { version } = node.group;
  const session = await assume({ DurationSeconds: 900 });
  const expiresAtMs = node.clock.nowMs + 900_000;
  expect(session.Expiration).toEqual(new Date(expiresAtMs));
  expect(new IamNode(node.group).find(session)).toMatchObject({
    secretAccessKey: session.SecretAccessKey,
    expiresAtMs,
    principal: { arn: "arn:aws:sts::000000000000:assumed-role/writer/job", roleArn: REQUEST.RoleArn },
  });
  expect(node.group.version).toBe(version);
});

test("a session token is valid only if it is unmodified and used with its own access key", async () => {
  const session = await assume();
  const token = session.SessionToken!;
  expect(node.find(session)).toBeDefined();
  const changed = Array.from(
    token,
    (letter, i) => token.slice(0, i) + (letter === "A" ? "B" : "A") + token.slice(i + 1),
  );
  for (const SessionToken of [undefined, "", `${token} `, (await assume()).SessionToken, ...changed])
    expect(node.find({ ...session, SessionToken })).toBeUndefined();
  expect(node.find({ ...alice, SessionToken: token })).toBeUndefined();
});

test("AssumeRole obeys the trust policy and its external id, and keeps that id out of the audit log", async () => {
  const bob = await node.createUser("bob", allow("*"));
  expect(await outcome(assume({}, bob))).toBe("403 AccessDenied");
  const Condition = { StringEquals: { "sts:ExternalId": "sesame" } };
  await node.iam.updateAssumeRolePolicy({ RoleName, PolicyDocument: trust("root", { Condition }) });
  expect(await outcome(assume({ ExternalId: "barley" }, bob))).toBe("403 AccessDenied");
  expect(await outcome(assume({ ExternalId: "sesame" }))).toBe("403 AccessDenied");
  const { auditParameters } = await node.handle(
    { Action: "AssumeRole", ...REQUEST, ExternalId: "sesame" },
    bob,
  );
  expect(auditParameters).toEqual({
    roleArn: REQUEST.RoleArn,
    roleSessionName: "job",
    accessKeyId: expect.stringMatching(/^ASIA/),
  });
});

test("session policies only narrow permissions, and deleting a managed one ends the session", async () => {
  const Policy = allow(["dynamodb:PutItem", "dynamodb:DeleteItem"]);
  const arn = await node.createPolicy("read");
  const session = await assume({ PolicyArns: [{ arn }] });
  expect(node.permissions(await assume())).toEqual(["Get", "Put"]);
  expect(node.permissions(await assume({ Policy }))).toEqual(["Put"]);
  expect(node.permissions(session)).toEqual(["Get"]);
  await node.iam.deletePolicy({ PolicyArn: arn });
  expect(node.find(session)).toBeUndefined();
});

test.each<[Partial<AssumeRoleRequest>, string]>([
  [{ DurationSeconds: 899 }, "ValidationError"],
  [{ DurationSeconds: 7_201 }, "ValidationError"],
  [{ SerialNumber: "GAHT12345678", TokenCode: "123456" }, "ValidationError"],
  [{ SourceIdentity: "alice" }, "ValidationError"],
  [{ Policy: "" }, "ValidationError"],
  [{ Policy: "{}" }, "MalformedPolicyDocument"],
  [{ PolicyArns: [{ arn: `${ARN}:policy/none` }] }, "MalformedPolicyDocument"],
])("AssumeRole refuses invalid or unsupported parameters: %j", async (request, code) => {
  expect(await outcome(assume(request))).toBe(`400 ${code}`);
});

test("a chained role session lasts at most an hour", async () => {
  const session = await assume({ DurationSeconds: 7_200 });
  await node.iam.updateAssumeRolePolicy({ RoleName, PolicyDocument: trust("role/writer") });
  expect(await outcome(assume({ DurationSeconds: 3_600 }, session))).toBe("ok");
  expect(await outcome(assume({ DurationSeconds: 3_601 }, session))).toBe("400 ValidationError");
});

test("recreating a deleted role does not revive its sessions", async () => {
  const session = await assume();
  await node.iam.deleteRolePolicy({ RoleName, PolicyName: "p" });
  expect(node.permissions(session)).toEqual([]);
  await node.iam.deleteRole({ RoleName });
  await createRole();
  expect(node.find(session)).toBeUndefined();
});

test("a session becomes invalid when the cluster secret that encrypted its token is removed", async () => {
  const session = await assume();
  const next = new ClusterSecret();
  node.secrets.replace([next, SECRET]);
  expect(node.find(session)).toBeDefined();
  node.secrets.replace([next]);
  expect(node.find(session)).toBeUndefined();
});

test("AssumeRole dates a session by the cluster's time even if the node's clock is ahead, and returns 503 if that time is unknown", async () => {
  const issuedAtMs = node.clock.nowMs + 1_000;
  node.leadMs = 72_000_000;
  node.clock.nowMs += node.leadMs;
  expect(node.find(await assume())).toMatchObject({
    principal: { issuedAtMs },
    expiresAtMs: issuedAtMs + 3_600_000,
  });
  node.leadMs = undefined;
  expect(await node.handle({ Action: "AssumeRole", ...REQUEST }, alice)).toMatchObject({ status: 503 });
});
