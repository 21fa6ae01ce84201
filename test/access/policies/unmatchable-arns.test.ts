import { describe, expect, it } from "vitest";
import { policyProblem } from "../../../access/policies/policy.js";
import { policy } from "../../support/policies.js";

const SCOPE = { region: "eu-west-1", accountId: "123456789012" };
const TABLES = "arn:aws:dynamodb:eu-west-1:123456789012:table/";
const IAM = "arn:aws:iam::123456789012:";
const DENY = { Effect: "Deny", Action: "*" };

/** Returns the fix that the error message suggests, or undefined if the policy is accepted. */
function advice(statement: object, attachedTo?: string): string | undefined {
  const kind = "Principal" in statement || "NotPrincipal" in statement ? "resource" : "identity";
  const problem = policyProblem(policy({ ...DENY, ...statement }), kind, SCOPE, attachedTo);
  return problem?.replace(/^.* can never match here: use /, "");
}

describe("the check for policy ARNs that can never match", () => {
  it.each([
    ["arn:aws:dynamodb:us-east-1:123456789012:table/vault", `${TABLES}vault`],
    ["arn:aws:dynamodb:eu-west-1:111111111111:table/vault/index/*", `${TABLES}vault/index/*`],
    ["arn:aws-cn:dynamodb:eu-west-1:123456789012:table/vault", `${TABLES}vault`],
    ["arn:aws:DynamoDB:*:*:table/vault", `${TABLES}vault`],
    ["arn:aws:dynamodb:::table/vault", `${TABLES}vault`],
    ["arn:aws:dynamodb:us-*:*:*", `${TABLES}*`],
    ["arn:aws:dynamodb:us-east-1:*", `${TABLES}*`],
    ["arn:aws:dynamodb:*:table/vault*", `${TABLES}vault*`],
    ["arn:aws:dynamodb:*:*:vault", `${TABLES}vault`],
    ["arn:aws:dynamodb:*:*:Table/vault", `${TABLES}vault`],
    ["arn:*:*:*:111111111111:*", `${TABLES}*`],
    ["arn:aws:dynamodb:us-east-1:${aws:PrincipalAccount}:table/${aws:username}", `${TABLES}\${aws:username}`],
    ["arn:aws:iam::111111111111:role/admin", `${IAM}role/admin`],
    ["arn:aws:iam:eu-west-1:123456789012:role/admin", `${IAM}role/admin`],
  ])("refuses such an ARN as a Resource, and suggests a correction: %s", (arn, correction) => {
    expect(advice({ Resource: ["*", arn] })).toBe(correction);
    expect(advice({ NotResource: arn })).toBe(correction);
    expect(advice({ Resource: correction })).toBeUndefined();
  });

  it.each([
    "arn:*",
    "arn:aws:dynamodb:*",
    "arn:aws:dynamodb:eu-*",
    "arn:aws*:dyn*:eu-west-?:1234*:t*",
    "arn:aws:dynamodb:*:${aws:PrincipalAccount}:table/a/stream/2026-01-01T00:00:00.000",
    "arn:aws:dynamodb::123456789012:global-table/a",
    "arn:aws:iam::*:user/${aws:username}",
    "arn:aws:s3:::bucket/*",
  ])("accepts the valid ARN %s", (Resource) => expect(advice({ Resource })).toBeUndefined());

  it.each([
    ["111111111111", "123456789012"],
    ["arn:aws:iam::111111111111:root", `${IAM}root`],
    ["arn:aws-cn:iam::123456789012:user/a", `${IAM}user/a`],
    ["arn:aws:sts::111111111111:assumed-role/a/b", "arn:aws:sts::123456789012:assumed-role/a/b"],
  ])("refuses such an ARN as a Principal: %s", (AWS, correction) => {
    expect(advice({ Resource: "*", Principal: { AWS } })).toBe(correction);
    expect(advice({ Resource: "*", NotPrincipal: { AWS } })).toBe(correction);
    expect(advice({ Resource: "*", Principal: { AWS: correction } })).toBeUndefined();
  });

  it.each([
    ["ArnLike", "aws:PrincipalArn", "arn:aws:iam::111111111111:role/*", `${IAM}role/*`],
    ["StringEquals", "aws:PrincipalArn", "arn:aws:sts::123456789012:assumed-role/a/b", `${IAM}role/a`],
    ["ArnEquals", "iam:PolicyARN", "arn:aws:iam::aws:policy/Admin", `${IAM}policy/Admin`],
    ["StringNotEquals", "aws:ResourceAccount", "111111111111", "123456789012"],
    ["StringLike", "aws:PrincipalArn", "arn:aws:iam:*:role/a", undefined],
    ["StringEquals", "aws:PrincipalAccount", "${aws:ResourceAccount}", undefined],
    ["Null", "aws:PrincipalAccount", "true", undefined],
    ["StringEquals", "dynamodb:LeadingKeys", "arn:aws:dynamodb:x:1:table/a", undefined],
  ])(
    "given a %s condition on %s with the value %s, suggests a correction only if one is needed",
    (operator, key, value, correction) => {
      expect(
        advice({ Action: "dynamodb:*", Resource: "*", Condition: { [operator]: { [key]: value } } }),
      ).toBe(correction);
    },
  );

  it("accepts a condition on another account for S3 actions, since any account may own a bucket", () => {
    const Condition = { StringNotEquals: { "aws:ResourceAccount": "111111111111" } };
    expect(advice({ Action: "s3:*", Resource: "*", Condition })).toBeUndefined();
  });

  it("refuses a resource policy that names a resource other than the one it is attached to", () => {
    const [table, stream] = [`${TABLES}vault`, `${TABLES}vault/stream/2026-01-01T00:00:00.000`];
    const on = (arn: string, ...Resource: string[]) => advice({ Principal: "*", Resource }, arn);
    expect([on(table, `${TABLES}other`), on(table, `${table}/stream/*`)]).toEqual([table, table]);
    expect(on(stream, table)).toBe(stream);
    expect(
      on(table, `${table}/index/a`) ?? on(table, stream, table) ?? on(stream, `${table}/*`),
    ).toBeUndefined();
  });
});
