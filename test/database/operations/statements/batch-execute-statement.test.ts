import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { NO_METER } from "../../../../database/tables/table-meter.js";
import { SingleNode } from "../../../support/single-node.js";
import { createTable } from "../../../support/tables.js";
import { fillCollection, fillOutboxes } from "../transactions/accounts.js";
import { Statements } from "./statements.js";

describe("BatchExecuteStatement", () => {
  let statements: Statements;
  const batch = (texts: readonly string[], more: object = {}): Promise<unknown> =>
    statements.sdk.run("BatchExecuteStatement", {
      Statements: texts.map((Statement) => ({ Statement })),
      ...more,
    });
  const error = (texts: readonly string[]): Promise<{ name: string; message: string }> =>
    statements.sdk.error("BatchExecuteStatement", { Statements: texts.map((Statement) => ({ Statement })) });
  const TableName = "Things";

  beforeAll(async () => {
    statements = await Statements.start();
    await statements.put(
      { pk: { S: "a" }, sk: { N: "1" }, m: { M: { x: { S: "deep" } } } },
      { pk: { S: "a" }, sk: { N: "2" }, v: { S: "x" } },
    );
  });
  afterAll(() => statements.stop());

  it("reads items by their keys", async () => {
    const read = [
      "SELECT m.x FROM Things WHERE pk = 'a' AND sk = 1",
      "SELECT * FROM Things WHERE pk = 'a' AND sk = 9",
    ];
    expect(await batch(read, { ReturnConsumedCapacity: "INDEXES" })).toEqual({
      Responses: [{ TableName, Item: { x: { S: "deep" } } }, { TableName }],
      ConsumedCapacity: [{ TableName, CapacityUnits: 1, Table: { CapacityUnits: 1 } }],
    });
  });

  it("returns a separate result for each statement", async () => {
    const mustNameKey = {
      Error: {
        Code: "ValidationError",
        Message:
          "Select statements within BatchExecuteStatement must specify the primary key in the where clause.",
      },
    };
    const { Responses } = (await batch([
      "SELECT * FROM Things WHERE pk = 'a'",
      "SELECT * FROM Things WHERE pk = 'a' AND sk = 2 AND v = 'x'",
      `SELECT * FROM "Things"."by-group" WHERE "group" = 'g'`,
      "SELECT * FROM Nothing WHERE pk = 'a'",
      "SELCT",
      "EXISTS(SELECT * FROM Things WHERE pk = 'a' AND sk = 1 AND v = 1)",
      "SELECT v FROM Things WHERE pk = 'a' AND sk = 2",
    ])) as { Responses: unknown[] };
    expect(Responses).toEqual([
      mustNameKey,
      mustNameKey,
      mustNameKey,
      { Error: { Code: "ResourceNotFound", Message: "Requested resource not found" } },
      {
        Error: {
          Code: "ValidationError",
          Message: "Statement wasn't well formed, can't be processed: Expected data manipulation",
        },
      },
      {
        Error: {
          Code: "ValidationError",
          Message: "EXISTS can only be used in ExecuteTransaction write requests.",
        },
      },
      { TableName, Item: { v: { S: "x" } } },
    ]);
  });

  it("applies the writes that it can, and returns the items whose condition failed", async () => {
    const Statements = [
      { Statement: "INSERT INTO Things VALUE {'pk': 'new', 'sk': 1}" },
      { Statement: "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1}" },
      {
        Statement: "UPDATE Things SET w = 1 WHERE pk = 'a' AND sk = 2 AND v = ?",
        Parameters: [{ S: "y" }],
        ReturnValuesOnConditionCheckFailure: "ALL_OLD",
      },
      { Statement: "DELETE FROM Things WHERE pk = 'gone' AND sk = 1 RETURNING ALL OLD *" },
    ];
    expect(await statements.sdk.run("BatchExecuteStatement", { Statements })).toEqual({
      Responses: [
        { TableName },
        { TableName, Error: { Code: "DuplicateItem", Message: "Duplicate primary key exists in table" } },
        {
          TableName,
          Error: {
            Code: "ConditionalCheckFailed",
            Message: "The conditional request failed",
            Item: { pk: { S: "a" }, sk: { N: "2" }, v: { S: "x" } },
          },
        },
        { TableName },
      ],
    });
    expect((await statements.run("SELECT * FROM Things WHERE pk = 'new'")).Items).toHaveLength(1);
  });

  it("gives each write its own idempotency id, so that a retry does not apply it twice", async () => {
    const input = {
      Statements: [
        { Statement: "INSERT INTO Things VALUE {'pk': 'once', 'sk': 1}" },
        { Statement: "INSERT INTO Things VALUE {'pk': 'once', 'sk': 2}" },
      ],
    };
    const ids: (string | undefined)[] = [];
    const { partitions } = statements.sdk.node;
    const write = partitions.write.bind(partitions);
    partitions.write = async (partition, command, options) => {
      ids.push(options.operationId);
      return await write(partition, command, options);
    };
    await statements.sdk.node.database.execute("BatchExecuteStatement", input, { operationId: "id" });
    partitions.write = write;
    expect(ids.sort()).toEqual(["id.0", "id.1"]);
  });

  it("refuses a mix of reads and writes, and two writes to one item", async () => {
    const insert = "INSERT INTO Things VALUE {'pk': 'never', 'sk': 1.0}";
    expect(await error(["SELECT * FROM Things WHERE pk = 'a' AND sk = 1", insert])).toEqual({
      name: "ValidationException",
      message: "Read and write requests together in the same batch is not supported.",
    });
    expect(await error([insert, "DELETE FROM Things WHERE sk = 1 AND pk = 'never'"])).toEqual({
      name: "ValidationException",
      message: "Provided list of item keys contains duplicates",
    });
    expect((await statements.run("SELECT * FROM Things WHERE pk = 'never'")).Items).toEqual([]);
  });

  it("honors each statement's own ConsistentRead setting", async () => {
    const Statements = [true, false].map((ConsistentRead, sk) => ({
      Statement: `SELECT * FROM Things WHERE pk = 'a' AND sk = ${sk}`,
      ConsistentRead,
    }));
    expect(await batch([], { Statements, ReturnConsumedCapacity: "TOTAL" })).toMatchObject({
      ConsumedCapacity: [{ TableName, CapacityUnits: 1.5 }],
    });
  });

  it("returns the attributes named by RETURNING, and adds up the consumed capacity by table", async () => {
    const writes = [
      "UPDATE Things SET n = 1 WHERE pk = 'a' AND sk = 1 RETURNING MODIFIED NEW *",
      "DELETE FROM users WHERE user_id = 1",
      "DELETE FROM users WHERE user_id = 2",
    ];
    expect(await batch(writes, { ReturnConsumedCapacity: "TOTAL" })).toEqual({
      Responses: [{ TableName, Item: { n: { N: "1" } } }, { TableName: "users" }, { TableName: "users" }],
      ConsumedCapacity: [
        { TableName, CapacityUnits: 1 },
        { TableName: "users", CapacityUnits: 2 },
      ],
    });
  });

  it("reports throttling and an exceeded item collection size limit for each statement separately", async () => {
    await fillCollection(statements.sdk, TableName, "full");
    fillOutboxes(statements.sdk);
    const full = "INSERT INTO Things VALUE {'pk': 'full', 'sk': 1}";
    const indexed = "INSERT INTO Things VALUE {'pk': 'x', 'sk': 1, 'group': 'g', 'weight': 1}";
    expect(await batch([full, indexed])).toMatchObject({
      Responses: [
        { Error: { Code: "ItemCollectionSizeLimitExceeded" } },
        { Error: { Code: "ThrottlingError" } },
      ],
    });
    expect((await error([indexed])).name).toBe("ThrottlingException");
    expect(await statements.error(full)).toMatch(/^ItemCollectionSizeLimitExceededException/);
    expect(await statements.error(indexed)).toMatch(/^ThrottlingException/);
  });

  it("accepts 1 to 25 statements", async () => {
    const read = "SELECT * FROM Things WHERE pk = 'a' AND sk = 1";
    expect(await batch(Array.from({ length: 25 }, () => read))).toMatchObject({ Responses: { length: 25 } });
    expect((await error([])).message).toContain("Member must have length greater than or equal to 1");
    expect((await error(Array.from({ length: 26 }, () => read))).message).toContain(
      "Member must have length less than or equal to 25",
    );
  });

  it("skips the remaining statements near its deadline, and on a retry reports their outcome as unknown", async () => {
    const node = new SingleNode();
    await createTable(node, TableName, "pk:N");
    const Statements = [1, 2, 3].map((pk) => ({ Statement: `INSERT INTO Things VALUE {'pk': ${pk}}` }));
    let asked = 0;
    const shouldStop = () => ++asked > 1;
    const codes = async (context: object) =>
      (await node.run("BatchExecuteStatement", { Statements }, { shouldStop, ...context })).Responses.map(
        (one: { Error?: { Code: string } }) => one.Error?.Code,
      );
    expect(await codes({})).toEqual([undefined, "ThrottlingError", "ThrottlingError"]);
    expect(await codes({ retry: true, operationId: "a" })).toEqual(Array(3).fill("InternalServerError"));
    expect((await node.run("Scan", { TableName })).Count).toBe(1);
  });

  it("counts once in the request metrics of each table that its statements name", async () => {
    const counted: string[] = [];
    const meter = {
      ...NO_METER,
      recordRequest: (table: string, operation: string) => counted.push(`${operation} ${table}`),
    };
    const node = new SingleNode({ meter });
    await createTable(node, "One", "pk:S");
    await createTable(node, "Two", "pk:S");
    counted.length = 0;
    const [one, two] = ["One", "Two"].map((table) => ({
      Statement: `SELECT * FROM ${table} WHERE pk = 'a'`,
    }));
    await node.run("ExecuteStatement", one);
    await node.run("BatchExecuteStatement", {
      Statements: [one, two, one, { Statement: "SELECT * FROM Nothing" }],
    });
    // A statement that is too long is rejected before it is parsed, so it is not counted for its table.
    await node.error("ExecuteStatement", { Statement: "SELECT * FROM Two".padEnd(8193) });
    expect(counted).toEqual([
      "ExecuteStatement One",
      "BatchExecuteStatement One",
      "BatchExecuteStatement Two",
    ]);
  });
});
