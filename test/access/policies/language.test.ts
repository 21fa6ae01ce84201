import { describe, expect, it } from "vitest";
import { DEFAULT_ARN_SCOPE } from "../../../core/ids.js";
import type { ConditionValue, Permission } from "../../../access/permission.js";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { policyProblem, type PolicyKind } from "../../../access/policies/policy.js";
import { wildcardMatcher } from "../../../access/policies/wildcard.js";
import type { Caller } from "../../../access/principal.js";
import { alice, ALICE, allow, deny, policy, TABLES } from "../../support/policies.js";

const ROOT = "arn:aws:iam::000000000000:root";
const ROLE = "arn:aws:iam::000000000000:role/reader";
const ALL = allow("*");
const refusal = (caller: Caller, more: Partial<Permission> = {}) =>
  refusalOf(caller, { action: "dynamodb:GetItem", resource: `${TABLES}T`, ...more }, Date.UTC(2026, 0));
const may = (caller: Caller, more?: Partial<Permission>) => refusal(caller, more) === undefined;
const valued = (value: ConditionValue) => ({ values: { "x:key": () => value } });

describe("wildcards in IAM policies", () => {
  const words = (letters: string, length: number): string[] =>
    length === 0
      ? [""]
      : ["", ...words(letters, length - 1).flatMap((word) => [...letters].map((one) => one + word))];

  it("agree with regular expressions on all short patterns and texts", () => {
    const texts = words("ab", 6);
    const wrong = words("ab*?", 5).filter((text) => {
      const matches = wildcardMatcher([{ text, isLiteral: false }]);
      const model = new RegExp(`^${text.replaceAll("?", ".").replaceAll("*", ".*")}$`);
      return texts.some((one) => matches(one) !== model.test(one));
    });
    expect(wrong).toEqual([]);
  });

  it("stay fast on a pattern that causes catastrophic backtracking", () => {
    expect(wildcardMatcher([{ text: `${"*a".repeat(500)}*b*`, isLiteral: false }])("a".repeat(60_000))).toBe(
      false,
    );
  });

  it("deny the request if matching a long value would take too long", () => {
    const caller = alice([ALL, deny("*", "*", { StringLike: { "x:key": `*${"a?".repeat(500)}b*` } })]);
    expect(may(caller, valued("a".repeat(500)))).toBe(true);
    expect(may(caller, valued("a".repeat(60_000)))).toBe(false);
  });

  it("do not match across the fields of an ARN", () => {
    const caller = alice([{ ...ALL, Resource: "arn:aws:dynamodb:*:*:table/T" }]);
    expect(may(caller)).toBe(true);
    expect(may(caller, { resource: `${TABLES}Secret/index/x:table/T` })).toBe(false);
  });
});

describe("IAM policy conditions", () => {
  it.each<[string, unknown, ConditionValue, ConditionValue, boolean]>([
    // Operator, policy values, a matching value, a non-matching value, and whether an absent value matches.
    ["StringEquals", ["a*", "b"], "a*", "ab", false],
    ["StringNotEquals", ["a", "b"], "A", "b", true],
    ["StringEqualsIgnoreCase", "aB", "Ab", "b", false],
    ["StringNotEqualsIgnoreCase", "a", "b", "A", true],
    ["StringLike", "${aws:username}#*", "alice#1", "bob#1", false],
    ["StringLike", "${*}${?}${$}", "*?$", "ab$", false],
    ["StringLike", "${aws:PrincipalTag/none, 'x'}", "x", "", false],
    ["StringLike", ["${aws:PrincipalTag/none}*", "x"], "x", "", false],
    ["StringNotLike", "a?", "a", "ab", true],
    ["StringEqualsIfExists", "a", "a", "", true],
    ["NumericEquals", "9007199254740993", "9007199254740993.0", "9007199254740992", false],
    ["NumericNotEquals", 10, "9", "1e1", true],
    ["NumericLessThan", 10, "9", "10", false],
    ["NumericLessThanEquals", 10, "10", "ten", false],
    ["NumericGreaterThan", -1.5, "-1", "-1.5", false],
    ["NumericGreaterThanEquals", 10, "10", "9", false],
    ["DateEquals", "1970-01-01T01:01:00+01:00", "60", "61", false],
    ["DateLessThan", "2026-01-01", "2025-12-31T23:59:59Z", "2026-01-01T00:00", false],
    ["Bool", true, "true", "false", false],
    ["BinaryEquals", "AQ==", "AQ==", "Ag==", false],
    ["IpAddress", ["10.0.0.0/9", "::/0"], "10.127.0.1", "10.128.0.1", false],
    ["NotIpAddress", "2001:db8::/32", "::1", "2001:DB8::5", true],
    ["ArnLike", "arn:aws:iam::*:user/*", ALICE, ROLE, false],
    ["ArnNotEquals", ALICE, ROLE, ALICE, true],
    ["Null", "false", "", [], false],
    ["Null", true, [], "a", true],
    ["ForAllValues:StringEquals", ["a", "b"], ["b", "a"], ["a", "c"], true],
    ["ForAllValues:StringNotEquals", ["a", "b"], ["c"], ["c", "b"], true],
    ["ForAnyValue:StringEquals", "a", ["c", "a"], ["c"], false],
    ["ForAnyValue:StringNotEquals", "a", ["a", "c"], ["a"], false],
  ])(
    "evaluate %s %j correctly for a matching, a non-matching and a missing value",
    (operator, wanted, fit, unfit, whenAbsent) => {
      const condition = { [operator]: { "X:Key": wanted } };
      const outcomes = (caller: Caller) =>
        [fit, unfit, undefined, null].map((one) => may(caller, valued(one)));
      expect(outcomes(alice([allow("*", "*", condition)]))).toEqual([true, false, whenAbsent, false]);
      expect(outcomes(alice([ALL, deny("*", "*", condition)]))).toEqual([false, true, !whenAbsent, false]);
    },
  );

  it("deny access if they test a multivalued key without ForAllValues or ForAnyValue", () => {
    const condition = { StringEquals: { "x:key": "a" } };
    expect(may(alice([allow("*", "*", condition)]), valued(["a", "b"]))).toBe(false);
    expect(may(alice([ALL, deny("*", "*", condition)]), valued(["a", "b"]))).toBe(false);
  });

  it("can test global keys such as aws:SourceIp, and allow a request only if all of them hold", () => {
    const caller = alice([
      allow("*", "*", {
        IpAddress: { "aws:SourceIp": "10.1.2.3" },
        Bool: { "aws:SecureTransport": true },
        DateEquals: { "aws:CurrentTime": "2026-01-01", "aws:EpochTime": "2026-01-01" },
        StringEquals: { "aws:userid": "AIDA1", "aws:PrincipalArn": ALICE, "aws:PrincipalType": "User" },
      }),
    ]);
    expect(may(caller)).toBe(true);
    expect(may({ ...caller, isSecureTransport: false })).toBe(false);
  });

  it("expand policy variables for each request, never as wildcards, and not at all in a policy without a Version", () => {
    const statement = allow("*", "${x:key}");
    const caller = alice([statement]);
    expect(["*", "T", "?", "T"].map((one) => may(caller, valued(one)))).toEqual([false, true, false, true]);
    expect(may(alice([], { policies: [JSON.stringify({ Statement: statement })] }), valued("T"))).toBe(false);
  });
});

describe("IAM policy decisions", () => {
  const naming = (AWS: string, statement = ALL) => ({
    resourcePolicy: policy({ ...statement, Principal: { AWS } }),
  });

  it("say why a request was denied", () => {
    expect(refusal(alice([]))).toBe(
      `User: ${ALICE} is not authorized to perform: dynamodb:GetItem on resource: ${TABLES}T because no identity-based policy allows the dynamodb:GetItem action`,
    );
    expect(refusal(alice([ALL, deny("getitem")]))).toMatch(
      /T with an explicit deny in an identity-based policy$/,
    );
    expect(refusal(alice([ALL]), naming(ROOT, deny("*")))).toMatch(/deny in a resource-based policy$/);
    expect(refusal(alice([ALL]), { resourcePolicy: "{" })).toMatch(/cannot be read$/);
  });

  it("allow the administrator's request even if a resource policy denies it", () => {
    expect(may(alice([], { kind: "administrator" }), naming("*", deny("*")))).toBe(true);
  });

  it("follow NotAction, NotResource and NotPrincipal", () => {
    const caller = alice([{ Effect: "Allow", NotAction: "dynamodb:Put*", NotResource: `${TABLES}t` }]);
    expect(may(caller)).toBe(true);
    expect(may(caller, { action: "dynamodb:PutItem" })).toBe(false);
    expect(may(caller, { resource: `${TABLES}t` })).toBe(false);
    const except = (arn: string) => ({
      resourcePolicy: policy({ ...deny("*"), NotPrincipal: { AWS: [arn, ROOT] } }),
    });
    expect(["AIDA1", "AROA1"].map((arn) => may(caller, except(arn)))).toEqual([true, false]);
  });

  it("allow a request if the resource policy names the caller, but not if it names only the account root", () => {
    const caller = alice([]);
    expect(["AIDA1", ROOT, "*", "AROA1"].map((arn) => may(caller, naming(arn)))).toEqual([
      true,
      false,
      true,
      false,
    ]);
    expect(may(alice([], { id: "AROA1:job" }), naming("AROA1"))).toBe(true);
  });

  it("let session policies only narrow permissions", () => {
    expect(may(alice([ALL], { sessionPolicies: [policy(ALL)] }))).toBe(true);
    expect(may(alice([], { sessionPolicies: [policy(ALL)] }))).toBe(false);
    expect(refusal(alice([ALL], { sessionPolicies: [policy(allow("Scan"))] }), naming("*"))).toMatch(
      /no session policy/,
    );
  });

  it("require a role's trust policy to allow the caller", () => {
    const action = "sts:AssumeRole";
    const trust = (AWS: string) => policy({ Effect: "Allow", Action: action, Principal: { AWS } });
    const outcomes = (caller: Caller) =>
      ["AIDA1", ROOT, "AROA1"].map((arn) => may(caller, { action, resource: ROLE, trustPolicy: trust(arn) }));
    expect(outcomes(alice([]))).toEqual([true, false, false]);
    expect(outcomes(alice([{ Effect: "Allow", Action: "*", Resource: "*" }]))).toEqual([true, true, false]);
  });

  it("stay correct after enough distinct long ARNs to overflow the evaluator's caches", () => {
    const caller = alice([allow("*", "*0")]);
    for (let i = 0; i < 600; i++) {
      const name = String(i).padStart(10_000, "x");
      expect(may(caller, { resource: TABLES + name, ...naming(ROLE + name) })).toBe(i % 10 === 0);
    }
  });
});

describe("a malformed IAM policy", () => {
  const when = (condition: object) => policy(allow("*", "*", condition));
  it.each<[string, string, PolicyKind?]>([
    ["Syntax errors", "{"],
    ["must be a JSON object", "null"],
    ["missing or empty", policy()],
    ["valid version", policy(ALL).replace("2012", "2013")],
    ["same key twice", policy(ALL).replace('"Effect"', '"\\u0045ffect":"Deny","Effect"')],
    ["prohibited field Conditions", policy({ ...ALL, Conditions: {} })],
    ["prohibited field Principal", policy({ ...ALL, Principal: "*" })],
    ["prohibited field Resource", policy({ ...ALL, Principal: "*" }), "trust"],
    ["either Principal", policy(ALL), "resource"],
    ["Invalid principal", policy({ ...ALL, Principal: { AWS: `${ALICE}*` } }), "resource"],
    ["only be used with Deny", policy({ ...ALL, NotPrincipal: "*" }), "resource"],
    ["Allow or Deny", policy({ ...ALL, Effect: "deny" })],
    ["either Action", policy({ ...ALL, NotAction: "*" })],
    ["vendor", policy({ ...ALL, Action: "GetItem" })],
    ["ARN format", policy({ ...ALL, Resource: "T" })],
    ["not closed", policy(allow("*", "${aws:username"))],
    ["operator", when({ StringEqual: { "x:key": "a" } })],
    ["IP address", when({ IpAddress: { "x:key": "10.0.0.0/33" } })],
    ["Date value", when({ DateEquals: { "x:key": "May 1" } })],
    ["Bool value", when({ Null: { "x:key": "yes" } })],
  ])("is refused with a message that contains: %s", (problem, json, kind = "identity") => {
    expect(policyProblem(json, kind, DEFAULT_ARN_SCOPE)).toContain(problem);
  });
});
