/** Tests how ExecuteTransaction converts each write statement to a TransactWriteItems action. */
import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { parseStatement } from "../../../core/partiql/parser.js";
import type { ParsedStatement, WriteStatement } from "../../../core/partiql/statement.js";
import { writeActionOf, type WriteAction } from "../../../database/partiql/write-action.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

describe("converting a write statement to a transaction action", async () => {
  const node = new SingleNode();
  await createTable(node, "Things", "pk:S sk:N");
  const table = node.tables.usable("Things");
  const actionOf = (text: string, onFailure?: string): WriteAction =>
    writeActionOf(parseStatement(text) as ParsedStatement<WriteStatement>, table, {
      parameters: [],
      onFailure,
    });
  const key = { pk: { S: "a" }, sk: { N: "1" } };

  it.each([
    [
      "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1}",
      {
        Put: {
          TableName: "Things",
          Item: key,
          ConditionExpression: "attribute_not_exists(#0)",
          ExpressionAttributeNames: { "#0": "pk" },
        },
      },
    ],
    [
      "UPDATE Things SET v = 1 REMOVE w WHERE pk = 'a' AND sk = 1 AND (v = 2 OR v IS MISSING)",
      {
        Update: {
          TableName: "Things",
          Key: key,
          UpdateExpression: "SET #1 = :0 REMOVE #2",
          ConditionExpression: "attribute_exists(#0) AND (#1 = :3 OR attribute_not_exists(#1))",
          ExpressionAttributeNames: { "#0": "pk", "#1": "v", "#2": "w" },
          ExpressionAttributeValues: { ":0": { N: "1" }, ":3": { N: "2" } },
        },
      },
    ],
    ["DELETE FROM Things WHERE pk = 'a' AND sk = 1", { Delete: { TableName: "Things", Key: key } }],
    [
      "EXISTS(SELECT * FROM Things WHERE pk = 'a' AND sk = 1 AND v > 2)",
      {
        ConditionCheck: {
          TableName: "Things",
          Key: key,
          ConditionExpression: "attribute_exists(#0) AND #1 > :2",
          ExpressionAttributeNames: { "#0": "pk", "#1": "v" },
          ExpressionAttributeValues: { ":2": { N: "2" } },
        },
      },
    ],
  ])("produces the equivalent TransactWriteItems action for %s", (text, action) => {
    expect(actionOf(text)).toEqual(action);
  });

  it("passes ReturnValuesOnConditionCheckFailure on to the action", () => {
    expect(actionOf("DELETE FROM Things WHERE pk = 'a' AND sk = 1", "ALL_OLD")).toEqual({
      Delete: { TableName: "Things", Key: key, ReturnValuesOnConditionCheckFailure: "ALL_OLD" },
    });
  });

  it("refuses an EXISTS without a condition besides the key", () => {
    expect(() => actionOf("EXISTS(SELECT * FROM Things WHERE pk = 'a' AND sk = 1)")).toThrow(CoveyError);
  });
});
