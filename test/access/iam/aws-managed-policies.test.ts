import { readFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { ACTIONS } from "../../../access/iam/actions/index.js";
import { AWS_MANAGED_POLICIES_BY_ARN } from "../../../access/identities/aws-managed-policies.js";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { OPERATIONS } from "../../../database/operations/index.js";
import { allow, ARN, IamNode, outcome, trust, type Key } from "./iam-node.js";

const AWS = "arn:aws:iam::aws:policy";
const FULL = `${AWS}/AmazonDynamoDBFullAccess`;
const READ_ONLY = `${AWS}/AmazonDynamoDBReadOnlyAccess`;
const READS = OPERATIONS.filter(({ effect }) => effect === "read").map(({ name }) => `dynamodb:${name}`);
const STREAMS = ["DescribeStream", "GetRecords", "GetShardIterator", "ListStreams"].map(
  (name) => `dynamodb:${name}`,
);
const DYNAMODB = [
  ...OPERATIONS.map(({ name }) => name),
  ...["ConditionCheckItem", "PartiQLSelect", "PartiQLInsert", "PartiQLUpdate", "PartiQLDelete"],
].map((name) => `dynamodb:${name}`);
const OTHERS = [
  ...Array.from(ACTIONS.keys(), (name) => `iam:${name}`),
  ...["sts:AssumeRole", "sts:TagSession"],
  ...["Read", "ChangeTopology", "RecoverUnsafely", "ManageKeys", "Administer"].map((name) => `covey:${name}`),
];
let node: IamNode;
let alice: Key;

/** Attaches the policy and returns every action that it allows. */
async function allowedBy(PolicyArn: string): Promise<string[]> {
  await node.iam.attachUserPolicy({ UserName: "alice", PolicyArn });
  const isAllowed = (action: string) =>
    refusalOf(node.caller(alice), { action, resource: "*" }, 0) === undefined;
  return [...DYNAMODB, ...OTHERS].filter(isAllowed);
}

beforeEach(async () => {
  node = new IamNode();
  alice = await node.createUser("alice");
});

test.each([
  [FULL, DYNAMODB],
  [`${FULL}_v2`, DYNAMODB],
  [`${FULL}withDataPipeline`, DYNAMODB],
  [`${AWS}/service-role/AWSLambdaDynamoDBExecutionRole`, STREAMS],
  [`${AWS}/AWSLambdaInvocation-DynamoDB`, STREAMS],
])(
  "the AWS managed policy %s allows its DynamoDB actions, and no IAM or admin action",
  async (arn, actions) => {
    expect(await allowedBy(arn)).toEqual(actions);
  },
);

test("the AWS managed read-only policy allows only reads, and does not allow reading stream records", async () => {
  const allowed = await allowedBy(READ_ONLY);
  expect(allowed.filter((action) => !READS.includes(action))).toEqual(["dynamodb:PartiQLSelect"]);
  expect(READS.filter((action) => !allowed.includes(action))).toEqual([
    "dynamodb:GetRecords",
    "dynamodb:GetShardIterator",
    // This operation needs GetItem. There is no action of this name.
    "dynamodb:TransactGetItems",
  ]);
});

test("an attached AWS managed policy is listed, applies on another node, and can be detached", async () => {
  const request = { UserName: "alice", PolicyArn: READ_ONLY };
  await node.iam.attachUserPolicy(request);
  expect(new IamNode(node.group).permissions(alice)).toEqual(["Get"]);
  expect((await node.iam.listAttachedUserPolicies(request)).AttachedPolicies).toEqual([
    { PolicyName: "AmazonDynamoDBReadOnlyAccess", PolicyArn: READ_ONLY },
  ]);
  expect((await node.iam.listPolicies({ OnlyAttached: true })).Policies).toMatchObject([
    { Arn: READ_ONLY, AttachmentCount: 1 },
  ]);
  await node.iam.detachUserPolicy(request);
  expect(node.permissions(alice)).toEqual([]);
});

test("an AWS managed policy can be a session policy", async () => {
  await node.iam.createRole({ RoleName: "job", AssumeRolePolicyDocument: trust("user/alice") });
  await node.iam.attachRolePolicy({ RoleName: "job", PolicyArn: FULL });
  const request = { RoleArn: `${ARN}:role/job`, RoleSessionName: "job", PolicyArns: [{ arn: READ_ONLY }] };
  expect(node.permissions((await node.stsAs(alice).assumeRole(request)).Credentials!)).toEqual(["Get"]);
});

test("an AWS managed policy can be read but not changed, even by the administrator", async () => {
  const request = {
    PolicyArn: FULL,
    VersionId: (await node.iam.getPolicy({ PolicyArn: FULL })).Policy!.DefaultVersionId,
  };
  const { version } = node.group;
  const changes = [
    node.iam.createPolicyVersion({ ...request, PolicyDocument: allow("*"), SetAsDefault: true }),
    node.iam.setDefaultPolicyVersion(request),
    node.iam.tagPolicy({ ...request, Tags: [{ Key: "a", Value: "b" }] }),
    node.iam.untagPolicy({ ...request, TagKeys: ["a"] }),
    node.iam.deletePolicy(request),
  ];
  expect(new Set(await Promise.all(changes.map(outcome)))).toEqual(new Set(["403 AccessDenied"]));
  expect(await outcome(node.iam.deletePolicyVersion(request))).toBe("409 DeleteConflict");
  expect(node.group.version).toBe(version);
  const { PolicyVersion } = await node.iam.getPolicyVersion(request);
  expect(JSON.parse(decodeURIComponent(PolicyVersion!.Document!)).Statement[0].Action).toEqual([
    "dynamodb:*",
  ]);
});

test("a customer policy is distinct from the AWS managed policy of the same name", async () => {
  const local = await node.createPolicy("AmazonDynamoDBReadOnlyAccess", allow("*"));
  await node.iam.attachUserPolicy({ UserName: "alice", PolicyArn: READ_ONLY });
  expect(node.permissions(alice)).toEqual(["Get"]);

  const listed = async (Scope: "All" | "AWS" | "Local", Marker?: string): Promise<string[]> => {
    const page = await node.iam.listPolicies({ Scope, Marker, MaxItems: 1 });
    return [page.Policies![0]!.Arn!, ...(page.IsTruncated ? await listed(Scope, page.Marker) : [])].sort();
  };
  const aws = [...AWS_MANAGED_POLICIES_BY_ARN.keys()].sort();
  expect([await listed("Local"), await listed("AWS"), await listed("All")]).toEqual([
    [local],
    aws,
    [local, ...aws],
  ]);
});

test("a user whose iam:PolicyARN condition forbids attaching an AWS managed policy cannot attach it by spelling its ARN differently", async () => {
  const Condition = { ArnNotEquals: { "iam:PolicyARN": FULL } };
  const iam = node.iamAs(await node.createUser("eve", allow("iam:AttachUserPolicy", { Condition })));
  const attach = (PolicyArn: string) => outcome(iam.attachUserPolicy({ UserName: "eve", PolicyArn }));
  expect([await attach(FULL), await attach(READ_ONLY)]).toEqual(["403 AccessDenied", "ok"]);
  for (const arn of [FULL.toLowerCase(), FULL.replace("/", "/x/"), FULL.replace("::aws", "::000000000000")])
    expect(await attach(arn)).toBe("404 NoSuchEntity");
});

test("the documentation lists the ARN of every AWS managed policy", () => {
  const page = readFileSync(new URL("../../../docs/security/identities.md", import.meta.url), "utf8");
  expect(
    [...AWS_MANAGED_POLICIES_BY_ARN.keys()].filter(
      (arn) => !page.includes(`\`${arn.slice(AWS.length + 1)}\``),
    ),
  ).toEqual([]);
});
