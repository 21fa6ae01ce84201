import type { AssumeRoleRequest } from "@aws-sdk/client-sts";
import { readFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { scopeOf } from "../../../access/signatures/client-scope.js";
import { CoveyError } from "../../../core/errors.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";
import { allow, ARN, IamNode, outcome, trust, type Key } from "./iam-node.js";

type Request = Partial<AssumeRoleRequest>;

const DENIED = "403 AccessDenied";
const INVALID = "400 InvalidParameterValue";
const WITH_TAGS = { Action: ["sts:AssumeRole", "sts:TagSession"] };
let node: IamNode;
let backend: Key;

const tagged = (tags: Record<string, string>, ...TransitiveTagKeys: string[]) => ({
  Tags: Object.entries(tags).map(([Key, Value]) => ({ Key, Value })),
  TransitiveTagKeys,
});
const manyTags = (count: number, value = "") =>
  Object.fromEntries(Array.from({ length: count }, (_, i) => [`key${i}`, value]));
const tagsOf = (session: Key) => Object.fromEntries(node.find(session)!.principal.tags);

async function createRole(RoleName: string, AssumeRolePolicyDocument: string, tags = {}): Promise<void> {
  await node.iam.createRole({ RoleName, AssumeRolePolicyDocument, Tags: tagged(tags).Tags });
}

async function assume(role: string, request: Request = {}, key = backend): Promise<Key> {
  const names = { RoleArn: `${ARN}:role/${role}`, RoleSessionName: "job" };
  return (await node.stsAs(key).assumeRole({ ...names, ...request })).Credentials!;
}

beforeEach(async () => {
  node = new IamNode();
  backend = await node.createUser("backend");
  await createRole("first", trust("user/backend", WITH_TAGS), { Tenant: "none", team: "shop" });
});

test("session tags override the role's tags, whatever the case of their keys", async () => {
  const session = await assume("first", tagged({ tenANT: "acme", plan: "" }));
  expect(tagsOf(session)).toEqual({ tenANT: "acme", plan: "", team: "shop" });
  await node.iam.tagRole({ RoleName: "first", ...tagged({ PLAN: "gold", team: "sales" }) });
  expect(tagsOf(session)).toEqual({ tenANT: "acme", plan: "", team: "sales" });
});

test("AssumeRole with session tags needs sts:TagSession in the trust policy, and fails if that action is denied", async () => {
  const request = tagged({ tenant: "acme" });
  await createRole("plain", trust("user/backend"));
  await createRole("account", trust("root", WITH_TAGS));
  await createRole("tagsOnly", trust("user/backend", { Action: "sts:TagSession" }));
  const tryAll = () =>
    Promise.all(["first", "plain", "account", "tagsOnly"].map((role) => outcome(assume(role, request))));
  const grant = (PolicyDocument: string) =>
    node.iam.putUserPolicy({ UserName: "backend", PolicyName: "own", PolicyDocument });

  await grant(allow("sts:AssumeRole"));
  expect(await tryAll()).toEqual(["ok", DENIED, DENIED, DENIED]);
  await grant(allow("sts:*"));
  expect(await tryAll()).toEqual(["ok", DENIED, "ok", DENIED]);
  await grant(allow("sts:TagSession", { Effect: "Deny" }));
  expect([await outcome(assume("first", request)), await outcome(assume("first"))]).toEqual([DENIED, "ok"]);
});

test("a trust policy's conditions can restrict the session tags and transitive tag keys of an AssumeRole request", async () => {
  const Condition = {
    StringEquals: { "aws:RequestTag/tenant": "acme" },
    "ForAllValues:StringEquals": { "aws:TagKeys": ["tenant", "plan"], "sts:TransitiveTagKeys": "tenant" },
  };
  await createRole("strict", trust("user/backend", { ...WITH_TAGS, Condition }));
  expect(await outcome(assume("strict", tagged({ tenant: "acme", plan: "a" }, "tenant")))).toBe("ok");
  for (const request of [
    {},
    tagged({ tenant: "globex" }),
    tagged({ tenant: "acme", admin: "true" }),
    tagged({ tenant: "acme", plan: "a" }, "plan"),
  ])
    expect(await outcome(assume("strict", request))).toBe(DENIED);
});

test.each<[string, Request, string]>([
  ["keys that differ only in case", tagged({ tenant: "a", Tenant: "b" }), INVALID],
  ["a reserved key", tagged({ "AWS:userid": "a" }), INVALID],
  ["a transitive key without a tag", tagged({ a: "b" }, "team"), INVALID],
  ["a wildcard", tagged({ tenant: "*" }), "400 ValidationError"],
  ["a separator of composite keys", tagged({ tenant: "acme#1" }), "400 ValidationError"],
  ["a long key", tagged({ ["k".repeat(129)]: "" }), "400 ValidationError"],
  ["a long value", tagged({ tenant: "v".repeat(257) }), "400 ValidationError"],
  ["51 tags", tagged(manyTags(51)), "400 ValidationError"],
  ["tags that do not fit into a token", tagged(manyTags(10, "é".repeat(256))), "400 PackedPolicyTooLarge"],
])("AssumeRole with session tags refuses %s", async (_name, request, error) => {
  expect(await outcome(assume("first", request))).toBe(error);
});

test("the largest session token fits in an 8 KiB header", async () => {
  const names = { RoleArn: `${ARN}:role/first`, RoleSessionName: "n".repeat(64) };
  const { Credentials, PackedPolicySize } = await node
    .stsAs(backend)
    .assumeRole({ ...names, ...tagged(manyTags(50, "v".repeat(88))) });
  expect(PackedPolicySize).toBe(100);
  expect(Credentials!.SessionToken!.length).toBeLessThan(8_000);
});

test("two sessions of a role count as the same caller for deduplicating retries only if their session tags are equal (A5)", async () => {
  const scope = async (tags: Record<string, string>) =>
    scopeOf(node.find(await assume("first", tagged(tags)))!.principal);
  const acme = await scope({ tenant: "acme", plan: "a" });
  expect(await scope({ plan: "a", tenant: "acme" })).toBe(acme);
  expect(await scope({ tenant: "globex", plan: "a" })).not.toBe(acme);
});

describe("when a session with tags assumes another role", () => {
  let first: Key;

  beforeEach(async () => {
    await createRole("second", trust("role/first", WITH_TAGS), { TENANT: "other" });
    await createRole("third", trust("role/second", WITH_TAGS));
    first = await assume("first", tagged({ tenant: "acme", plan: "a" }, "Tenant"));
  });

  test("only transitive tags are inherited, and they stay transitive", async () => {
    const second = await assume("second", tagged({ plan: "b" }), first);
    expect(tagsOf(second)).toEqual({ tenant: "acme", plan: "b" });
    expect(tagsOf(await assume("third", {}, second))).toEqual({ tenant: "acme" });
  });

  test("AssumeRole is refused if it overrides an inherited tag, or if inherited and new tags together exceed 50", async () => {
    for (const tags of [{ tenant: "globex" }, { TENANT: "globex" }, manyTags(50)])
      expect(await outcome(assume("second", tagged(tags), first))).toBe(INVALID);
  });

  test("AssumeRole is denied if that role's trust policy does not allow the inherited tags", async () => {
    const Condition = { "ForAllValues:StringEquals": { "aws:TagKeys": "plan" } };
    await createRole("plain", trust("role/first"));
    await createRole("picky", trust("role/first", { ...WITH_TAGS, Condition }));
    const untagged = await assume("first");
    for (const role of ["plain", "picky"]) {
      expect(await outcome(assume(role, {}, first))).toBe(DENIED);
      expect(await outcome(assume(role, {}, untagged))).toBe("ok");
    }
  });
});

describe("the documented IAM setup that isolates tenants by session tag", () => {
  const page = readFileSync(new URL("../../../docs/security/tenants.md", import.meta.url), "utf8");
  const [trustPolicy, PolicyDocument] = Array.from(
    page.matchAll(/<<'END'\n([^]+?)\nEND/g),
    ([, json]) => json!,
  );
  const TableName = "orders";
  const key = (tenant: string) => ({ tenant: { S: tenant }, id: { S: "1" } });
  let database: SingleNode;

  function run(session: Key, [operation, request]: [string, object]): Promise<string> {
    const caller = node.caller(session);
    return database
      .run(operation, request, {
        authorize(permission) {
          const refusal = refusalOf(caller, permission, 0);
          if (refusal !== undefined) throw new CoveyError("AccessDeniedException", refusal);
        },
      })
      .then(
        () => "ok",
        (error: CoveyError) => error.code,
      );
  }

  function callsFor(tenant: string): [string, object][] {
    const Key = key(tenant);
    const values = { ExpressionAttributeValues: { ":t": { S: tenant } } };
    return [
      ["PutItem", { TableName, Item: Key }],
      ["GetItem", { TableName, Key }],
      ["UpdateItem", { TableName, Key }],
      ["Query", { TableName, KeyConditionExpression: "tenant = :t", ...values }],
      [
        "BatchGetItem",
        { RequestItems: { [TableName]: { Keys: [{ ...key("acme"), id: { S: "2" } }, Key] } } },
      ],
      ["BatchWriteItem", { RequestItems: { [TableName]: [{ PutRequest: { Item: Key } }] } }],
      ["TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }],
      ["TransactWriteItems", { TransactItems: [{ Put: { TableName, Item: Key } }] }],
      ["DeleteItem", { TableName, Key }],
    ];
  }

  beforeEach(async () => {
    await createRole("tenant", trustPolicy!);
    await node.iam.putRolePolicy({ RoleName: "tenant", PolicyName: "own-items", PolicyDocument });
    database = new SingleNode();
    await createTable(database, TableName, "tenant:S id:S", { globalIndexes: ["byId id:S - ALL"] });
  });

  test("a session can access its own tenant's items and no others", async () => {
    for (const own of ["acme", "globex"]) {
      const session = await assume("tenant", tagged({ tenant: own }));
      for (const call of callsFor(own === "acme" ? "globex" : "acme").concat(callsFor(`${own}2`)))
        expect(await run(session, call), call[0]).toBe("AccessDeniedException");
    }
    const acme = await assume("tenant", tagged({ tenant: "acme" }));
    for (const call of callsFor("acme")) expect(await run(acme, call), call[0]).toBe("ok");
  });

  test("a session cannot read across tenants", async () => {
    const acme = await assume("tenant", tagged({ tenant: "acme" }));
    const byId = {
      IndexName: "byId",
      KeyConditionExpression: "id = :t",
      ExpressionAttributeValues: { ":t": { S: "acme" } },
    };
    expect([
      await run(acme, ["Scan", { TableName }]),
      await run(acme, ["Query", { TableName, ...byId }]),
      await run(acme, ["ExecuteStatement", { Statement: "SELECT * FROM orders" }]),
    ]).toEqual(Array(3).fill("AccessDeniedException"));
  });

  test("AssumeRole needs a tenant tag and no other tag, and a tenant's session cannot switch to another tenant", async () => {
    const acme = await assume("tenant", tagged({ tenant: "acme" }));
    expect(await outcome(assume("tenant", tagged({ tenant: "globex" }), acme))).toBe(DENIED);
    for (const request of [{}, tagged({ tenant: "" }), tagged({ tenant: "acme", admin: "true" })])
      expect(await outcome(assume("tenant", request))).toBe(DENIED);
  });
});
