import { expect, it } from "vitest";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { busiestPrincipalsOf, hotReplyOf, hotSpotsOf } from "../../../node/monitor/hot-spots.js";
import { alice, allow, deny } from "../../support/policies.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

/** Makes the keys "mine" and "theirs" of a table hot, and the key "ada" of its index. */
async function start() {
  const node = new SingleNode();
  const create = () => createTable(node, "chat", "id:S n:N", { globalIndexes: ["by_author author:S - ALL"] });
  await create();
  const queries = [
    ["id", "mine"],
    ["id", "theirs"],
    ["author", "ada", "by_author"],
  ];
  for (const [name, S, IndexName] of [...queries, ...queries])
    await node.run("Query", {
      TableName: "chat",
      IndexName,
      KeyConditionExpression: `${name} = :v`,
      ExpressionAttributeValues: { ":v": { S } },
    });
  const { inspector } = node.database;
  const hot = (statements: object[], nodes = 1) =>
    hotSpotsOf(
      Array.from({ length: nodes }, () => hotReplyOf(inspector.traffic.report())),
      inspector,
      (permission) => refusalOf(alice(statements), permission, 0) === undefined,
    );
  return { node, create, hot };
}

const leading = (key: string) => ({ "ForAllValues:StringEquals": { "dynamodb:LeadingKeys": [key] } });
const only = (...names: string[]) => ({ "ForAllValues:StringEquals": { "dynamodb:Attributes": names } });

it.each<[string, object[], string]>([
  ["nothing", [], ""],
  ["writes", [allow("PutItem UpdateItem DescribeTable")], ""],
  ["another table", [allow("*", "other")], ""],
  ["everything", [allow("*")], "mine theirs ada"],
  ["the table", [allow("Scan", "chat")], "mine theirs"],
  ["any key that it knows", [allow("GetItem Query")], ""],
  ["the index", [allow("Scan", "chat/index/by_author")], "ada"],
  ["one key", [allow("Query", "*", leading("mine"))], ""],
  ["all but one key", [allow("*"), deny("*", "*", leading("theirs"))], ""],
  ["all but the index", [allow("*"), deny("Scan", "chat/index/*")], "mine theirs"],
  ["the key attributes", [allow("Scan", "*", only("id"))], "mine theirs"],
  ["other attributes", [allow("Scan", "*", only("text"))], ""],
])(
  "the hot key report reveals a key's value only if the caller may Scan its table or index (caller has access to %s) (H4)",
  async (_, statements, shown) => {
    const { keys } = (await start()).hot(statements);
    expect(keys).toHaveLength(3);
    expect(keys.flatMap(({ key = [] }) => key.flatMap(({ value }) => Object.values(value))).join(" ")).toBe(
      shown,
    );
  },
);

it("the hot key report adds up each key's request rate over all nodes", async () => {
  const { hot } = await start();
  expect(hot([], 3)).toMatchObject({
    perSecond: 3.6,
    keys: Array(3).fill({ readsPerSecond: 1.2, share: 0.333 }),
  });
});

it("the hot key report omits the keys of a deleted table after a new table takes its name", async () => {
  const { node, create, hot } = await start();
  await node.run("DeleteTable", { TableName: "chat" });
  await create();
  expect(hot([allow("*")])).toMatchObject({ tables: [], keys: [] });
});

const TableName = "chat";
const Key = { id: { S: "k" }, n: { N: "1" } };
const setInsights = (node: SingleNode, more: object = {}) =>
  node.run("UpdateContributorInsights", { TableName, ContributorInsightsAction: "ENABLE", ...more });

it("Contributor Insights show the keys of a quiet table or index beside a busy one, while they are enabled (H5)", async () => {
  const { node, hot } = await start();
  await createTable(node, "busy", "id:S");
  await setInsights(node, { TableName: "busy" });
  const shown = async () => {
    node.clock.nowMs += 10_000;
    await node.run("GetItem", { TableName, Key });
    await node.run("ExecuteStatement", { Statement: "SELECT * FROM chat.by_author WHERE author = 'ada'" });
    for (let i = 0; i < 240; i++)
      await node.run("GetItem", { TableName: "busy", Key: { id: { S: `key${i >> 2}` } } });
    return hot([allow("*")], 2).insights!.filter(({ table }) => table === TableName);
  };
  const ofIndex = { index: "by_author", key: [{ value: { S: "ada" } }], throttled: false };
  expect(await shown()).toEqual([]);
  await setInsights(node, { IndexName: "by_author" });
  expect(await shown()).toMatchObject([ofIndex]);
  await setInsights(node);
  expect(await shown()).toMatchObject([{ key: [{ value: Key.id }], readsPerSecond: 0.4 }, ofIndex]);
  expect(hot([allow("GetItem Query")]).insights!.map(({ key }) => key)).toEqual(Array(12).fill(undefined));
  await setInsights(node, { ContributorInsightsAction: "DISABLE" });
  expect(await shown()).toMatchObject([ofIndex]);
});

it.each([
  ["GetItem", { TableName, Key }],
  ["PutItem", { TableName, Item: Key }],
  ["Query", { TableName, KeyConditionExpression: "id = :v", ExpressionAttributeValues: { ":v": Key.id } }],
  ["ExecuteStatement", { Statement: "SELECT * FROM chat WHERE id = 'k'" }],
  ["BatchGetItem", { RequestItems: { chat: { Keys: [Key] } } }],
  ["BatchWriteItem", { RequestItems: { chat: [{ DeleteRequest: { Key } }] } }],
  ["TransactGetItems", { TransactItems: [{ Get: { TableName, Key } }] }],
  ["TransactWriteItems", { TransactItems: [{ Delete: { TableName, Key } }] }],
])(
  "in the mode THROTTLED_KEYS, Contributor Insights count a %s only if it is throttled (H5)",
  async (operation, input) => {
    const { node, hot } = await start();
    await setInsights(node, { ContributorInsightsMode: "THROTTLED_KEYS" });
    await node.run("UpdateTable", {
      TableName,
      OnDemandThroughput: { MaxReadRequestUnits: 2, MaxWriteRequestUnits: 2 },
    });
    await expect(async () => {
      for (let i = 0; i < 100; i++) await node.run(operation, input);
    }).rejects.toThrow("Throughput exceeds");
    const rate = /Put|Write/.test(operation) ? "writesPerSecond" : "readsPerSecond";
    expect(hot([allow("*")]).insights).toMatchObject([
      { key: [{ value: Key.id }], throttled: true, [rate]: 0.2 },
    ]);
  },
);

const IAM = "arn:aws:iam::1:";
const listing = (Action: string, path: string) => ({ Effect: "Allow", Action, Resource: IAM + path });

it.each<[object[], string]>([
  [[allow("*")], "user/me - - covey:node"],
  [[listing("iam:ListUsers", "*")], "user/me user/team/bob - covey:node"],
  [[listing("iam:ListUsers", "user/other/*")], "user/me - - covey:node"],
  [[listing("iam:ListRoles", "role/*")], "user/me - role/app covey:node"],
])(
  "the busiest principals have names only if the caller may list them (case %#) (H6)",
  (statements, shown) => {
    const names = [`${IAM}user/me`, `${IAM}user/team/bob`, `${IAM}role/app`, "covey:node"];
    const principals = busiestPrincipalsOf(
      [{ principals: names.map((principal) => ({ principal, stepShare: 0.1 })) }, {}],
      names[0],
      (permission) => refusalOf(alice(statements), permission, 0) === undefined,
    );
    expect(principals!.map(({ principal = "-" }) => principal.replace(IAM, "")).join(" ")).toBe(shown);
  },
);
