/** Tests the example policies from DynamoDB's developer guide, adapted to this table, and attempts to bypass them. */
import { beforeEach, describe, expect, it } from "vitest";
import { encodeNextToken } from "../../../../database/operations/statements/next-token.js";
import { itemKey } from "../../../../database/records/record-key.js";
import { addressOfKey } from "../../../../database/tables/table-key.js";
import { allow, asAlice, deny, TABLES } from "../../../support/policies.js";
import { createTable } from "../../../support/tables.js";
import {
  equals,
  Game,
  itemCalls,
  keyed,
  keyOf,
  query,
  scan,
  sql,
  sqlTransaction,
  TableName,
  transact,
  where,
  type Call,
} from "./game.js";

let game: Game;
beforeEach(async () => {
  game = await Game.start();
});

describe("IAM policy conditions on the partition key (dynamodb:LeadingKeys)", () => {
  const own = asAlice(
    allow("*", "Scores*", { "ForAllValues:StringEquals": { "dynamodb:LeadingKeys": "${aws:username}" } }),
  );

  it("confine every operation except Scan to the user's items", async () => {
    await game.refuses(own, ...itemCalls("bob"));
    await game.allows(own, ...itemCalls("alice"), scan());
  });

  it("deny a batch or transaction if any one of its items belongs to another user", async () => {
    const Keys = [keyOf("alice"), keyOf("bob")];
    const Statements = ["alice", "bob"].map((player) => ({
      Statement: `DELETE FROM Scores ${where(player)}`,
    }));
    await game.refuses(
      own,
      ["BatchGetItem", { RequestItems: { Scores: { Keys } } }],
      ["BatchGetItem", { RequestItems: { Scores: { Keys: [Keys[0]] }, [TABLES + TableName]: { Keys } } }],
      ["BatchWriteItem", { RequestItems: { Scores: Keys.map((Item) => ({ PutRequest: { Item } })) } }],
      ["TransactWriteItems", { TransactItems: Keys.map((Key) => ({ Delete: { TableName, Key } })) }],
      ["BatchExecuteStatement", { Statements: [{ Statement: "nonsense" }, ...Statements] }],
      ["ExecuteTransaction", { TransactStatements: Statements }],
    );
  });

  it("cannot be bypassed by putting an allowed key in a parameter that the operation ignores, or by sending a malformed key", async () => {
    await game.refuses(
      own,
      keyed("PutItem", { Item: keyOf("bob") }),
      transact("Put", { Item: keyOf("bob") }),
      transact("Delete", { Item: keyOf("alice") }, "bob"),
      ...[{}, "alice", { player: null }, { player: { SS: ["alice"] } }].map((Key) =>
        keyed("GetItem", { Key }),
      ),
    );
  });

  it("use the partition key of the index that is read", async () => {
    const both = (IndexName: string, player: string): Call => [
      "Query",
      { TableName, IndexName, KeyConditions: { game: equals("go"), player: equals(player) } },
    ];
    await game.allows(own, query({ IndexName: "ByScore" }));
    await game.refuses(own, both("ByGame", "alice"), query({ IndexName: "ByScore" }, "bob"));
    const second = asAlice(
      allow("Query", "*", { "ForAllValues:StringEquals": { "dynamodb:SecondPartitionKeyValues": "alice" } }),
    );
    await game.allows(second, both("ByBoth", "alice"));
    await game.refuses(second, both("ByBoth", "bob"));
  });

  it.each([
    "player IN ['alice', 'bob']",
    "player = 'alice' OR player = 'bob'",
    "player = 'alice' OR score = 1",
    "NOT player = 'alice'",
    "player >= 'alice'",
  ])("deny a SELECT that could return another user's items: WHERE %s", async (clause) => {
    const call = sql(`SELECT * FROM Scores WHERE ${clause}`);
    expect(JSON.stringify(await game.run(...call))).toContain("bob");
    await game.refuses(own, call);
  });

  it("deny a PartiQL statement that passes another user's key as a ? parameter, or names it next to the caller's own key", async () => {
    await game.refuses(
      own,
      sql("SELECT * FROM Scores WHERE player = ?", { Parameters: [{ S: "bob" }] }),
      sqlTransaction(`EXISTS(SELECT * FROM Scores ${where("bob")} AND player = 'alice')`),
    );
  });

  it("cannot be bypassed with an ExclusiveStartKey or a forged NextToken", async () => {
    await expect(game.run(...query({ ExclusiveStartKey: keyOf("bob") }), own)).rejects.toThrow(
      "outside query",
    );
    const text = "SELECT * FROM Scores WHERE player = 'alice'";
    const NextToken = encodeNextToken(
      { text, parameters: [] },
      itemKey(addressOfKey(game.tables.usable(TableName), keyOf("bob"))),
    );
    await expect(game.run(...sql(text, { NextToken }), own)).rejects.toThrow("NextToken does not match");
  });

  it.each([
    ["N", "10", ["1e1", "10.0", "+010"], "11"],
    ["B", "AQ==", ["AR==", "AQ"], "Ag=="],
    ["S", "\ufffd", ["\ud800"], "\u{1f600}"],
  ])("deny a forbidden key of type %s in every equivalent notation", async (type, key, spellings, other) => {
    await createTable(game, "Typed", `pk:${type}`);
    const context = asAlice(
      allow("*"),
      deny("*", "*", { "ForAnyValue:StringEquals": { "dynamodb:LeadingKeys": key } }),
    );
    const calls = (text: string): Call[] => [
      ["GetItem", { TableName: "Typed", Key: { pk: { [type]: text } } }],
      [
        "Query",
        {
          TableName: "Typed",
          KeyConditions: { pk: { ComparisonOperator: "EQ", AttributeValueList: [{ [type]: text }] } },
        },
      ],
      sql("SELECT * FROM Typed WHERE pk = ?", { Parameters: [{ [type]: text }] }),
    ];
    await game.allows(context, ...calls(other));
    for (const call of [key, ...spellings].flatMap(calls)) await game.refuses(context, call);
  });
});

describe("conditions on dynamodb:Attributes", () => {
  const returns = { "dynamodb:ReturnValues": ["NONE", "UPDATED_OLD", "UPDATED_NEW"] };
  const some = asAlice(
    allow("*", "Scores*", {
      "ForAllValues:StringEquals": { "dynamodb:Attributes": ["player", "game", "score"] },
      StringEqualsIfExists: { "dynamodb:Select": "SPECIFIC_ATTRIBUTES", ...returns },
    }),
  );
  const updates = (name: string): Call[] => [
    keyed("UpdateItem", { UpdateExpression: `SET score = ${name}`, ReturnValues: "UPDATED_NEW" }),
    keyed("UpdateItem", { UpdateExpression: `SET score = score + if_not_exists(score, ${name})` }),
    keyed("UpdateItem", { ConditionExpression: `NOT size(${name}) > score` }),
    keyed("UpdateItem", { Expected: { [name]: { ComparisonOperator: "NOT_NULL" } } }),
    keyed("UpdateItem", { AttributeUpdates: { [name]: { Value: { N: "2" } } } }),
  ];
  const uses = (name: string): Call[] => [
    ...updates(name),
    keyed("GetItem", { ProjectionExpression: "#score", ExpressionAttributeNames: { "#score": name } }),
    keyed("GetItem", { AttributesToGet: [name] }),
    query({ ProjectionExpression: name, IndexName: "ByScore" }),
    query({ ProjectionExpression: "game", FilterExpression: `:p IN (${name})` }),
    scan({ AttributesToGet: ["game"], ScanFilter: { [name]: equals("x") } }),
    transact("Get", { ProjectionExpression: name }),
    sql(`SELECT ${name} FROM Scores`),
    sql(`SELECT game FROM Scores WHERE ${name} > 5`),
    sql(`UPDATE Scores SET score = ${name} ${where()}`),
    sqlTransaction(`EXISTS(SELECT * FROM Scores ${where()} AND ${name} > 0)`),
    ["PutItem", { TableName, Item: { ...keyOf("alice"), [name]: { N: "1" } } }],
  ];

  it("apply wherever a request names an attribute", async () => {
    await game.refuses(
      some,
      ...uses("secret"),
      keyed("GetItem", { ProjectionExpression: "secret.score[0]" }),
    );
    await game.allows(some, ...uses("score"));
  });

  it("refuse requests that would return attributes without naming them", async () => {
    const onFailure = { ReturnValuesOnConditionCheckFailure: "ALL_OLD" };
    const failing = { ConditionExpression: "attribute_not_exists(score)", ...onFailure };
    await game.refuses(
      some,
      keyed("GetItem"),
      keyed("GetItem", { Select: "SPECIFIC_ATTRIBUTES" }),
      transact("Get", { AttributesToGet: ["score"] }),
      query(),
      scan({ IndexName: "ByGame" }),
      keyed("UpdateItem", { ReturnValues: "ALL_NEW" }),
      keyed("UpdateItem", failing),
      transact("ConditionCheck", failing),
      sql(`SELECT * FROM Scores ${where()}`),
      sql(`DELETE FROM Scores ${where()} RETURNING ALL OLD *`),
      sql(`DELETE FROM Scores ${where()} AND score = 5`, onFailure),
      sqlTransaction(`EXISTS(SELECT * FROM Scores ${where()} AND score = 5)`, onFailure),
    );
    for (const more of [{ Select: "SPECIFIC_ATTRIBUTES" }, { AttributesToGet: [] }]) {
      await expect(game.run(...scan(more), some)).rejects.toMatchObject({ code: "ValidationException" });
    }
  });

  it("can protect an attribute from updates", async () => {
    const context = asAlice(
      allow("UpdateItem", "Scores", {
        "ForAllValues:StringNotLike": { "dynamodb:Attributes": "sec*" },
        StringEquals: returns,
      }),
    );
    await game.refuses(context, ...updates("secret"));
    await game.allows(context, ...updates("score"));
  });
});

describe("a policy's actions and resources", () => {
  it("can give read-only access", async () => {
    const context = asAlice(allow("GetItem BatchGetItem Scan Query ConditionCheckItem", "Scores"));
    for (const call of itemCalls("bob")) {
      if (/Get|Query|ConditionCheck/.test(JSON.stringify(call))) await game.allows(context, call);
      else await game.refuses(context, call);
    }
  });

  it("distinguish a table from its indexes", async () => {
    const IndexName = "ByScore";
    const context = asAlice(
      allow("*", "Scores/index/ByScore", { StringEquals: { "dynamodb:Select": "ALL_PROJECTED_ATTRIBUTES" } }),
    );
    const ofIndex = [query({ IndexName }), sql("SELECT * FROM Scores.ByScore")];
    await game.allows(context, ...ofIndex);
    await game.refuses(context, query({ IndexName, Select: "ALL_ATTRIBUTES" }));
    await game.refuses(asAlice(allow("*", "Scores")), ...ofIndex);
    await game.refuses(
      asAlice(allow("*", "Scores/index/*")),
      query(),
      keyed("GetItem", { IndexName }),
      query({ TableName: `${TABLES}Scores/index/ByScore` }),
    );
  });

  it("can allow only transactions, or forbid them", async () => {
    const enclosed = {
      "ForAnyValue:StringEquals": {
        "dynamodb:EnclosingOperation": ["TransactGetItems", "TransactWriteItems", "ExecuteTransaction"],
      },
    };
    const only = asAlice(allow("*", "Scores", enclosed));
    const none = asAlice(allow("*"), deny("*", "Scores", enclosed));
    for (const call of itemCalls("alice")) {
      await game.refuses(call[0].includes("Transact") ? none : only, call);
      await game.allows(call[0].includes("Transact") ? only : none, call);
    }
  });

  it("can allow SELECT but forbid a full scan", async () => {
    const context = asAlice(
      allow("PartiQLSelect"),
      deny("PartiQLSelect", "Scores", { Bool: { "dynamodb:FullTableScan": ["true"] } }),
    );
    await game.allows(context, sql("SELECT * FROM Scores WHERE player IN ['alice', 'bob']"));
    await game.refuses(
      context,
      sql("SELECT * FROM Scores WHERE game = 'go'"),
      sql(`DELETE FROM Scores ${where()}`),
      keyed("GetItem"),
    );
  });

  it("can deny access to a table and its stream, even if the request uses an ARN or a shard iterator instead of the table name", async () => {
    const context = asAlice({ Effect: "Allow", Action: "*", Resource: "*" }, deny("*", "Scores*"));
    const arn = "arn:aws:dynamodb:us-east-1:000000000000:table/Scores";
    await game.refuses(
      context,
      keyed("GetItem", { TableName: arn }),
      transact("Delete", { TableName: arn }),
      sql(`SELECT * FROM "${arn}"`),
      ["BatchGetItem", { RequestItems: { [arn]: { Keys: [keyOf("bob")] } } }],
      ["ListTagsOfResource", { ResourceArn: arn }],
      ["GetRecords", { ShardIterator: game.iterator }],
      ["GetRecords", { ShardIterator: game.iterator.replace("us-east-1", "eu-west-1") }],
    );
    await expect(createTable(game, "arn:x/index/y", "pk:S")).rejects.toThrow("Invalid table name");
  });
});
