import { paginateListUsers, type IAM } from "@aws-sdk/client-iam";
import { beforeEach, describe, expect, test } from "vitest";
import { allow, ARN, IamNode, outcome, trust, type Key } from "./iam-node.js";

const UserName = "alice";
const GroupName = "staff";
const RoleName = "reader";
let node: IamNode;
let iam: IAM;
let key: Key;

beforeEach(async () => {
  node = new IamNode();
  ({ iam } = node);
  key = await node.createUser(UserName);
});

describe("IAM users", () => {
  test("have case-insensitive names, and keep their keys when renamed", async () => {
    expect(await outcome(iam.createUser({ UserName: "ALICE" }))).toBe("409 EntityAlreadyExists");
    await iam.createUser({ UserName: "bob" });
    expect(await outcome(iam.updateUser({ UserName, NewUserName: "Bob" }))).toBe("409 EntityAlreadyExists");
    await iam.updateUser({ UserName, NewUserName: "Ann", NewPath: "/<a&b>/" });
    const { id, arn } = node.find(key)!.principal;
    expect(arn).toBe(`${ARN}:user/<a&b>/Ann`);
    expect((await iam.getUser({ UserName: "ann" })).User).toEqual({
      UserName: "Ann",
      Path: "/<a&b>/",
      Arn: arn,
      UserId: id,
      CreateDate: new Date(node.clock.nowMs),
    });
    expect(await outcome(iam.getUser({ UserName }))).toBe("404 NoSuchEntity");
  });

  test("can have two access keys, each valid only while it is active (U3)", async () => {
    const { AccessKeyId } = key;
    const second = (await iam.createAccessKey({ UserName })).AccessKey!;
    expect(await outcome(iam.createAccessKey({ UserName }))).toBe("409 LimitExceeded");
    expect(node.find(key)?.secretAccessKey).toBe(key.SecretAccessKey);
    await iam.updateAccessKey({ UserName, AccessKeyId, Status: "Inactive" });
    expect(node.find(key)).toBeUndefined();
    expect((await iam.listAccessKeys({ UserName })).AccessKeyMetadata).toContainEqual(
      expect.objectContaining({ AccessKeyId, Status: "Inactive" }),
    );
    await iam.updateAccessKey({ UserName, AccessKeyId, Status: "Active" });
    expect(node.find(key)).toBeDefined();
    await iam.deleteAccessKey({ UserName, AccessKeyId });
    expect(node.find(key)).toBeUndefined();
    expect(node.find(second)).toBeDefined();
    expect(await outcome(iam.deleteUser({ UserName }))).toBe("409 DeleteConflict");
  });

  test("are listed in pages, even if some are deleted between pages", async () => {
    for (const name of "eDcBa") await iam.createUser({ UserName: name, Path: "/team/" });
    const pages = [];
    for await (const { Users } of paginateListUsers({ client: iam, pageSize: 2 }, { PathPrefix: "/te" })) {
      pages.push(Users!.map((user) => user.UserName).join(""));
      await iam.deleteUser({ UserName: Users!.at(-1)!.UserName });
    }
    expect(pages).toEqual(["aB", "cD", "e"]);
  });

  test("have tags with case-insensitive keys", async () => {
    const tag = (Value: string, ...keys: string[]) =>
      outcome(iam.tagUser({ UserName, Tags: keys.map((Key) => ({ Key, Value })) }));
    await tag("", "team", "site");
    await tag("blå", "Team");
    await iam.untagUser({ UserName, TagKeys: ["SITE"] });
    expect(await tag("", "a", "A")).toBe("400 InvalidInput");
    expect(await tag("", "aws:a")).toBe("400 InvalidInput");
    expect(await tag("", ...Array.from({ length: 50 }, (_, i) => `${i}`))).toBe("409 LimitExceeded");
    expect((await iam.listUserTags({ UserName })).Tags).toEqual([{ Key: "Team", Value: "blå" }]);
    expect([...node.find(key)!.principal.tags]).toEqual([["Team", "blå"]]);
  });
});

describe("IAM policies", () => {
  test("apply to a user directly or through its groups, and block deletion while attached", async () => {
    const PolicyArn = await node.createPolicy("read");
    await iam.createGroup({ GroupName });
    await iam.attachGroupPolicy({ GroupName, PolicyArn });
    expect(await outcome(iam.deleteGroup({ GroupName }))).toBe("409 DeleteConflict");
    expect(await outcome(iam.deletePolicy({ PolicyArn }))).toBe("409 DeleteConflict");
    await iam.putGroupPolicy({ GroupName, PolicyName: "p", PolicyDocument: allow("dynamodb:PutItem") });
    await iam.putUserPolicy({ UserName, PolicyName: "p", PolicyDocument: allow("dynamodb:DeleteItem") });
    await iam.addUserToGroup({ GroupName, UserName });
    expect(node.permissions(key)).toEqual(["Get", "Put", "Delete"]);
    expect(await iam.getGroup({ GroupName })).toMatchObject({ Users: [{ UserName }] });
    expect(await iam.listEntitiesForPolicy({ PolicyArn })).toMatchObject({
      PolicyGroups: [{ GroupName }],
      PolicyUsers: [],
    });
    expect((await iam.listPolicies({ OnlyAttached: true })).Policies).toMatchObject([{ AttachmentCount: 1 }]);

    await iam.detachGroupPolicy({ GroupName, PolicyArn });
    expect(node.permissions(key)).toEqual(["Put", "Delete"]);
    expect((await iam.listPolicies({ OnlyAttached: true })).Policies).toEqual([]);
    await iam.removeUserFromGroup({ GroupName, UserName });
    expect(node.permissions(key)).toEqual(["Delete"]);
    await iam.deleteUserPolicy({ UserName, PolicyName: "p" });
    expect(node.permissions(key)).toEqual([]);
  });

  test("have up to five versions, and only the default version applies", async () => {
    const PolicyArn = await node.createPolicy("p");
    const PolicyDocument = ` ${allow("dynamodb:PutItem", { Sid: "100% + <more>" })}\r\n`;
    const add = (SetAsDefault: boolean) =>
      iam.createPolicyVersion({ PolicyArn, PolicyDocument, SetAsDefault });
    await iam.attachUserPolicy({ UserName, PolicyArn });
    for (let i = 0; i < 4; i++) await add(false);
    expect(await outcome(add(true))).toBe("409 LimitExceeded");
    expect(node.permissions(key)).toEqual(["Get"]);
    expect(await outcome(iam.deletePolicyVersion({ PolicyArn, VersionId: "v1" }))).toBe("409 DeleteConflict");
    await iam.deletePolicyVersion({ PolicyArn, VersionId: "v5" });
    await add(true);
    expect(node.permissions(key)).toEqual(["Put"]);
    const { Versions } = await iam.listPolicyVersions({ PolicyArn });
    expect(Versions!.map(({ VersionId }) => VersionId).join()).toBe("v6,v4,v3,v2,v1");
    const { PolicyVersion } = await iam.getPolicyVersion({ PolicyArn, VersionId: "v6" });
    expect(decodeURIComponent(PolicyVersion!.Document!)).toBe(PolicyDocument);
    await iam.setDefaultPolicyVersion({ PolicyArn, VersionId: "v1" });
    expect(node.permissions(key)).toEqual(["Get"]);
  });

  test("are refused when malformed or too large, with or without white space", async () => {
    const put = (PolicyName: string, PolicyDocument: string) =>
      outcome(iam.putUserPolicy({ UserName, PolicyName, PolicyDocument }));
    expect(await put("a", trust("root"))).toBe("400 MalformedPolicyDocument");
    expect(await outcome(node.createPolicy("a", "{"))).toBe("400 MalformedPolicyDocument");
    expect(await outcome(iam.createRole({ RoleName, AssumeRolePolicyDocument: allow("*") }))).toBe(
      "400 MalformedPolicyDocument",
    );
    for (const large of [allow("*", { Sid: "x".repeat(1_100) }), allow("*").padEnd(131_072)]) {
      expect(await put("a", large)).toBe("ok");
      expect(await put("b", large)).toBe("409 LimitExceeded");
    }
  });
});

test("updating a role keeps the fields that the update omits", async () => {
  await iam.createRole({ RoleName, AssumeRolePolicyDocument: trust("root"), Description: "reads", Tags: [] });
  await iam.updateRole({ RoleName, MaxSessionDuration: 7_200 });
  await iam.updateAssumeRolePolicy({ RoleName, PolicyDocument: trust("user/alice") });
  expect((await iam.getRole({ RoleName })).Role).toMatchObject({
    Description: "reads",
    MaxSessionDuration: 7_200,
    AssumeRolePolicyDocument: encodeURIComponent(trust("user/alice")),
  });
  expect((await iam.listInstanceProfilesForRole({ RoleName })).InstanceProfiles).toEqual([]);
});

test.each([
  ["CreateUser&UserName=bob&PermissionsBoundary=arn", "ValidationError"],
  ["CreateUser&UserName=bob&Tags.member.2.Key=a&Tags.member.2.Value=b", "ValidationError"],
  ["CreateUser&UserName=bob&UserName=eve", "ValidationError"],
  ["CreateUser&UserName=admins/bob", "ValidationError"],
  ["CreateUser&UserName=bob&Path=/a", "ValidationError"],
  ["CreateAccessKey", "ValidationError"],
  ["ListUsers&MaxItems=0", "ValidationError"],
  ["PutUserPermissionsBoundary&UserName=alice", "InvalidAction"],
  ["constructor", "InvalidAction"],
])("the invalid IAM request %s is refused and changes nothing (U7)", async (form, errorCode) => {
  const { version } = node.group;
  expect(await node.handle(`Action=${form}`)).toMatchObject({ status: 400, errorCode });
  expect(node.group.version).toBe(version);
});
