import { expect, it } from "vitest";
import { refusalOf } from "../../../access/policies/authorizer.js";
import { hotReplyOf, hotSpotsOf } from "../../../node/monitor/hot-spots.js";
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
