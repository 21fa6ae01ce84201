import { beforeEach, expect, test } from "vitest";
import { AuditLog } from "../../../access/audit-log.js";
import type { Permission } from "../../../access/permission.js";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { administratorKey } from "../../../access/secret/administrator.js";
import { authorizeReach } from "../../../node/admin/admin-gate.js";
import { createAdminHandlers } from "../../../node/admin/admin-handlers.js";
import { ADMIN_ROUTES } from "../../../node/admin/api/routes.js";
import { TABLES } from "../../support/policies.js";
import { SingleNode } from "../../support/single-node.js";
import { allow, ARN, IamNode, outcome, SECRET, trust, type Key } from "./iam-node.js";

const ADMINISTRATOR = { AccessKeyId: administratorKey(SECRET).accessKeyId };

let node: IamNode;
let alice: Key;

const sessionOf = async (key: Key, DurationSeconds?: number) =>
  (await node.stsAs(key).getSessionToken({ DurationSeconds })).Credentials!;

beforeEach(async () => {
  node = new IamNode();
  alice = await node.createUser("alice", allow("dynamodb:GetItem"));
});

test("temporary credentials have the current permissions of their user, on any node, until they expire (U9)", async () => {
  const session = await sessionOf(alice, 900);
  expect(new IamNode(node.group).find(session)).toMatchObject({
    secretAccessKey: session.SecretAccessKey,
    expiresAtMs: node.clock.nowMs + 900_000,
    principal: { kind: "user", arn: `${ARN}:user/alice`, issuedAtMs: node.clock.nowMs },
  });
  expect(node.permissions(session)).toEqual(["Get"]);
  await node.iam.putUserPolicy({
    UserName: "alice",
    PolicyName: "own",
    PolicyDocument: allow("dynamodb:PutItem"),
  });
  expect(node.permissions(session)).toEqual(["Put"]);
});

test("temporary credentials stop working when the access key that requested them does", async () => {
  const session = await sessionOf(alice);
  await node.iam.updateAccessKey({ UserName: "alice", AccessKeyId: alice.AccessKeyId, Status: "Inactive" });
  expect(node.find(session)).toBeUndefined();
});

test("GetSessionToken gives the administrator temporary credentials that also act as the administrator", async () => {
  const session = await sessionOf(ADMINISTRATOR);
  expect(node.find(session)?.principal.kind).toBe("administrator");
});

test("revoking the administrator's sessions applies on every node, but not to later sessions or those of IAM users", async () => {
  const other = new IamNode(node.group);
  const [before, ofAlice] = [await sessionOf(ADMINISTRATOR), await sessionOf(alice)];
  expect(other.find(before)).toBeDefined();
  await createAdminHandlers({ identities: node.identities } as never).endLinks({}, undefined);
  const sessions = [before, ofAlice, await sessionOf(ADMINISTRATOR)];
  expect(sessions.map((session) => other.find(session) !== undefined)).toEqual([false, true, true]);
});

test("temporary credentials cannot create access that outlasts them, whoever requested them", async () => {
  const AssumeRolePolicyDocument = trust("root");
  const RoleArn = (await node.iam.createRole({ RoleName: "r", AssumeRolePolicyDocument })).Role!.Arn;
  for (const key of [ADMINISTRATOR, await node.createUser("boss", allow("*"))]) {
    const session = await sessionOf(key);
    const iam = node.iamAs(session);
    const outcomes = [
      iam.createUser({ UserName: "eve" }),
      iam.createAccessKey({ UserName: "alice" }),
      iam.deleteUserPolicy({ UserName: "alice", PolicyName: "own" }),
      node.stsAs(session).assumeRole({ RoleArn, RoleSessionName: "eve" }),
    ].map(outcome);
    expect(new Set(await Promise.all(outcomes))).toEqual(new Set(["403 AccessDenied"]));
    expect(await outcome(iam.listUsers())).toBe("ok");
    const caller = node.caller(session);
    const authorize = (permission: Permission): void => {
      const refusal = refusalOf(caller, permission, 0);
      if (refusal !== undefined) throw new Error(refusal);
    };
    const request = { ResourceArn: `${TABLES}Things`, Policy: allow("*", { Principal: "*" }) };
    for (const name of ["PutResourcePolicy", "DeleteResourcePolicy"])
      await expect(new SingleNode().run(name, request, { authorize })).rejects.toThrow("needs an access key");
    await expect(
      authorizeReach(ADMIN_ROUTES.restoreIdentities, {}, { caller, authorize }, () => Promise.resolve([])),
    ).rejects.toThrow("console link");
  }
});

test("temporary credentials cannot renew themselves, last longer than 12 hours, or claim MFA", async () => {
  expect(await outcome(sessionOf(await sessionOf(alice)))).toBe("403 AccessDenied");
  expect(await outcome(sessionOf(alice, 43_201))).toBe("400 ValidationError");
  expect(await outcome(node.stsAs(alice).getSessionToken({ TokenCode: "123456" }))).toMatch(/^400 /);
});

test("GetSessionToken records the id of the temporary access key in the audit log", async () => {
  const response = await node.handle({ Action: "GetSessionToken" }, alice);
  expect(response).toMatchObject({ isChange: true, service: "sts" });
  expect(response.auditParameters).toEqual({ accessKeyId: expect.stringMatching(/^ASIA/) as string });
});

test("repeated GetSessionToken calls do not flood the audit log (W4)", () => {
  const lines: unknown[] = [];
  const log = new AuditLog(
    node.clock,
    (line) => lines.push(JSON.parse(line)),
    () => "1",
  );
  for (let i = 0; i < 100; i++) log.changed({ service: "sts", name: "GetSessionToken" });
  log.stop();
  expect(lines).toMatchObject([{ eventName: "GetSessionToken" }, { additionalEventData: { repeats: 99 } }]);
});
