import type { SimulatePrincipalPolicyCommandInput } from "@aws-sdk/client-iam";
import { beforeEach, expect, test } from "vitest";
import { allow, ARN, IamNode, outcome, trust } from "./iam-node.js";

const TABLE = "arn:aws:dynamodb:us-east-1:000000000000:table/carts";
const OWN_ITEMS = { "ForAllValues:StringEquals": { "dynamodb:LeadingKeys": "${aws:username}" } };
let node: IamNode;

beforeEach(() => void (node = new IamNode()));

async function decisions(
  source: string,
  more: Partial<SimulatePrincipalPolicyCommandInput> = {},
): Promise<unknown> {
  const { EvaluationResults } = await node.iam.simulatePrincipalPolicy({
    PolicySourceArn: `${ARN}:${source}`,
    ActionNames: ["dynamodb:GetItem"],
    ResourceArns: [TABLE],
    ...more,
  });
  return EvaluationResults!.map(({ EvalDecision }) => EvalDecision).join();
}

function context(ContextKeyName: string, value: string, ContextKeyType: "string" | "stringList" = "string") {
  return { ContextEntries: [{ ContextKeyName, ContextKeyType, ContextKeyValues: [value] }] };
}

test("a policy simulation uses the user's own policies and those of its groups", async () => {
  await node.createUser("ada", allow("dynamodb:*Item"));
  await node.iam.createGroup({ GroupName: "careful" });
  const PolicyDocument = allow("dynamodb:DeleteItem", { Effect: "Deny" });
  await node.iam.putGroupPolicy({ GroupName: "careful", PolicyName: "keep", PolicyDocument });
  await node.iam.addUserToGroup({ GroupName: "careful", UserName: "ada" });
  const ActionNames = ["dynamodb:GetItem", "dynamodb:DeleteItem", "dynamodb:Scan"];
  expect(await decisions("user/ada", { ActionNames })).toBe("allowed,explicitDeny,implicitDeny");
});

test.each([
  [OWN_ITEMS, "dynamodb:LeadingKeys", "ada", "bob"],
  [{ IpAddress: { "aws:SourceIp": "10.0.0.0/8" } }, "aws:SourceIp", "10.1.1.1", "11.1.1.1"],
  [{ Bool: { "aws:SecureTransport": true } }, "aws:SecureTransport", "true", "false"],
  [{ StringEquals: { "aws:ResourceTag/Team": "red" } }, "aws:ResourceTag/Team", "red", "blue"],
])(
  "an IAM policy simulation evaluates the condition %j against the given context keys",
  async (Condition, key, good, bad) => {
    await node.createUser("ada", allow("dynamodb:GetItem", { Condition }));
    const type = key.endsWith("Keys") ? "stringList" : "string";
    expect(await decisions("user/ada", context(key, good, type))).toBe("allowed");
    expect(await decisions("user/ada", context(key, bad, type))).toBe("implicitDeny");
  },
);

test("an IAM policy simulation works for a role, and applies the resource policy or extra policies passed in the request", async () => {
  await node.iam.createRole({ RoleName: "app", AssumeRolePolicyDocument: trust("root") });
  const ResourcePolicy = allow("dynamodb:GetItem", {
    Resource: TABLE,
    Principal: { AWS: `${ARN}:role/app` },
  });
  const PolicyInputList = [allow("dynamodb:Get*")];
  expect(await decisions("role/app")).toBe("implicitDeny");
  expect(await decisions("role/app", { ResourcePolicy })).toBe("allowed");
  expect(await decisions("role/app", { PolicyInputList })).toBe("allowed");
  const ActionNames = ["dynamodb:GetItem", "dynamodb:PutItem"];
  expect(
    (await node.iam.simulateCustomPolicy({ PolicyInputList, ActionNames })).EvaluationResults,
  ).toMatchObject([{ EvalResourceName: "*", EvalDecision: "allowed" }, { EvalDecision: "implicitDeny" }]);
});

test("a policy simulation with an unknown user, or with invalid or unsupported parameters, is refused", async () => {
  await node.createUser("ada");
  expect(await outcome(decisions("user/bob"))).toBe("404 NoSuchEntity");
  expect(await outcome(decisions("user/ada", context("aws:username", "bob")))).toBe("400 ValidationError");
  expect(await outcome(decisions("user/ada", { ActionNames: [] }))).toBe("400 ValidationError");
  expect(await outcome(decisions("user/ada", { CallerArn: `${ARN}:user/ada` }))).toBe("400 ValidationError");
  expect(await outcome(decisions("user/ada", { PolicyInputList: ["{}"] }))).toBe(
    "400 MalformedPolicyDocument",
  );
});

test("simulating a very long policy for many actions is refused, so that one request cannot stall the node", async () => {
  await node.createUser("ada");
  const PolicyInputList = [allow(Array<string>(10_000).fill("a:*a?b*"))];
  const ActionNames = Array<string>(10).fill("dynamodb:GetItem");
  expect(await decisions("user/ada", { PolicyInputList })).toBe("implicitDeny");
  expect(await outcome(decisions("user/ada", { PolicyInputList, ActionNames }))).toBe("400 ValidationError");
});
