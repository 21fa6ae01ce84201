import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createTable } from "../../../support/tables.js";
import { Statements, type ApiResponse } from "./statements.js";

describe("SELECT", () => {
  let statements: Statements;
  const run = (...args: Parameters<Statements["run"]>): Promise<ApiResponse> => statements.run(...args);
  const error = (...args: Parameters<Statements["error"]>): Promise<string> => statements.error(...args);

  /** Returns the sort keys of the selected items. */
  const keys = async (where: string, more: object = {}): Promise<string> => {
    const { Items } = await run(`SELECT sk FROM Things WHERE ${where}`, undefined, more);
    return (Items as { sk: { N: string } }[]).map(({ sk }) => sk.N).join(" ");
  };

  beforeAll(async () => {
    statements = await Statements.start();
    await statements.put(
      { pk: { S: "a" }, sk: { N: "1" }, v: { S: "one" }, weight: { N: "30" }, group: { S: "g" } },
      {
        pk: { S: "a" },
        sk: { N: "2" },
        v: { NULL: true },
        l: { L: [{ N: "1" }, { M: { x: { S: "deep" } } }] },
      },
      { pk: { S: "a" }, sk: { N: "3" }, m: { M: { n: { N: "7" }, l: { L: [{ S: "p" }, { S: "q" }] } } } },
      { pk: { S: "b" }, sk: { N: "4" }, s: { SS: ["x", "y"] }, weight: { N: "10" }, group: { S: "g" } },
      { pk: { S: "it's" }, sk: { N: "5" }, "a.b": { BOOL: true } },
    );
    await statements.sdk.node.feed();
    for (const user_id of ["101", "102"]) {
      const Item = { user_id: { N: user_id }, name: { S: `user ${user_id}` } };
      await statements.sdk.node.run("PutItem", { TableName: "users", Item });
    }
  });
  afterAll(() => statements.stop());

  it("returns a whole table without WHERE, and one item for a WHERE on its key", async () => {
    expect((await run("SELECT * FROM users")).Items).toHaveLength(2);
    expect(await run("SELECT * FROM users WHERE user_id = 101")).toEqual({
      Items: [{ user_id: { N: "101" }, name: { S: "user 101" } }],
    });
  });

  it("finds an item by its key, or nothing", async () => {
    expect(await keys("pk = 'a' AND sk = 2")).toBe("2");
    expect(await run("SELECT * FROM Things WHERE pk = 'a' AND sk = 9")).toEqual({ Items: [] });
  });

  it.each([
    ["pk = 'a'", "1 2 3"],
    ["pk = 'a' AND sk > 1", "2 3"],
    ["pk = 'a' AND 2 >= sk", "1 2"],
    ["pk = 'a' AND sk BETWEEN 2 AND 9", "2 3"],
    ["pk = 'a' AND sk NOT BETWEEN 2 AND 9", "1"],
    ["pk = 'a' AND sk IN [3, 1, 7]", "1 3"],
    ["pk = 'a' AND sk NOT IN (3, 1)", "2"],
    ["pk = 'a' AND (sk = 1 OR sk >= 3)", "1 3"],
    ["pk = 'a' AND sk != 2", "1 3"],
    ["pk = 'a' AND NOT sk < 2 AND sk <> 3", "2"],
    ["pk IN ['b', 'a'] AND sk > 2", "3 4"],
    ["pk = 'b' OR pk = 'a' AND sk = 1", "1 4"],
    ["pk = 'a' AND pk = 'b'", ""],
    ["pk = 'a' AND (sk < 2 OR sk >= 2)", "1 2 3"],
    ["pk = 'a' AND (v = 'one' OR weight = 30)", "1"],
    ["pk = 'a' AND sk <> 1 OR pk = 'a' AND sk = 2", "2 3"],
    ["pk = 'a' OR pk = 'a' AND NOT sk = 1", "1 2 3"],
    ["pk = 'a' AND sk > 0 AND sk < 3 OR pk = 'a' AND sk = 2", "1 2"],
    ["pk = 'a' AND (pk = 'b' OR v = 'one') OR pk = 'b'", "1 4"],
    ["sk = 1 OR sk < 2", "1"],
    ["pk = 'a' AND v = 'one'", "1"],
    ["pk = 'a' AND v IS MISSING", "3"],
    ["pk = 'a' AND v IS NOT MISSING", "1 2"],
    ["pk = 'a' AND v IS NULL", "2"],
    ["pk = 'a' AND v IS NOT NULL", "1 3"],
    ["pk = 'a' AND v IS STRING", "1"],
    ["pk = 'a' AND attribute_type(m, 'M')", "3"],
    ["pk = 'a' AND begins_with(v, 'on')", "1"],
    ["pk = 'a' AND CONTAINS(v, 'ne') = TRUE", "1"],
    ["pk = 'a' AND size(l) = 2", "2"],
    ["pk = 'a' AND m.n = 7.0 AND m.l[1] = 'q'", "3"],
    ["pk = 'a' AND m['n'] = 7", "3"],
    ["sk = 4", "4"],
    ["NOT NOT sk = 4", "4"],
    ["NOT (v IS NOT NULL)", "2"],
    ["NOT (sk NOT IN [1, 2])", "1 2"],
    ["((sk = 1 OR sk = 2)) AND NOT (sk = 2 OR sk = 3)", "1"],
    ["weight > sk", "1 4"],
    ["begins_with(pk, 'it')", "5"],
    ["contains(s, 'x') OR contains(l, 1)", "2 4"],
    ["attribute_exists(v) AND attribute_not_exists(l)", "1"],
    ["pk = 'a' AND sk > 2 AND sk < 2", ""],
    ["s = <<'y', 'x'>>", "4"],
    ["l = [1, {'x': 'deep'}]", "2"],
    ["pk = 'it''s' AND \"a.b\" = true", "5"],
    ["v > 'a' -- a comment\n AND /* another */ sk < 3", "1"],
  ])("returns the matching items for WHERE %s", async (where, found) => {
    expect((await keys(where)).split(" ").sort().join(" ")).toBe(found);
  });

  it.each([
    "pk = 'a' AND v = 1 OR pk = 'a' AND sk = 2",
    "pk = 'a' AND v <> 1 OR pk = 'a' AND sk = 2",
    "pk = 'a' AND (sk = 1 OR v = 1)",
    "pk = 'a' AND (sk <= 2 OR sk >= 2)",
    "pk = 'a' OR pk = 'a'",
    "pk IN ['a', 'b', 'a']",
    "pk = 'a' AND sk IN [3, 1, 3.0]",
  ])("refuses OR branches whose key ranges overlap: WHERE %s", async (where) => {
    expect(await error(`SELECT * FROM Things WHERE ${where}`)).toContain(
      "Overlapping conditions with range keys are not supported in where clause",
    );
  });

  it("returns a selected nested attribute as a top-level one, named after the last part of its path", async () => {
    const { Items } = await run("SELECT m.n, m.l[1], pk FROM Things WHERE pk = 'a'");
    expect(Items).toEqual([
      { pk: { S: "a" } },
      { pk: { S: "a" } },
      { n: { N: "7" }, "l[1]": { S: "q" }, pk: { S: "a" } },
    ]);
    const one = await run("SELECT l[1].x, l[0] FROM Things WHERE pk = 'a' AND sk = 2");
    expect(one.Items).toEqual([{ x: { S: "deep" }, "l[0]": { N: "1" } }]);
    expect((await run("SELECT nothing FROM Things WHERE pk = 'a' AND sk = 2")).Items).toEqual([{}]);
  });

  it("reads in the order of the keys, ascending or descending", async () => {
    expect(await keys("pk = 'a' ORDER BY sk")).toBe("1 2 3");
    expect(await keys("pk = 'a' AND sk IN [1, 3] ORDER BY sk DESC")).toBe("3 1");
    expect(await keys("pk IN ['a', 'b'] ORDER BY pk DESC, sk ASC")).toBe("4 1 2 3");
  });

  it("can read from a secondary index", async () => {
    const local = await run(`SELECT * FROM "Things"."by-weight" WHERE pk = 'a' AND weight > 20`);
    expect(local.Items).toEqual([{ pk: { S: "a" }, sk: { N: "1" }, weight: { N: "30" } }]);
    const fetched = await run(`SELECT v FROM "Things"."by-weight" WHERE pk = 'a'`);
    expect(fetched.Items).toEqual([{ v: { S: "one" } }]);
    const global = await run(`SELECT sk FROM "Things"."by-group" WHERE "group" = 'g' ORDER BY weight DESC`);
    expect(global.Items).toEqual([{ sk: { N: "1" } }, { sk: { N: "4" } }]);
    expect((await run(`SELECT * FROM "Things"."by-group"`)).Items).toHaveLength(2);
  });

  it("accepts ? placeholders with Parameters", async () => {
    const { Items } = await run("SELECT sk FROM Things WHERE pk = ? AND sk IN [?, ?]", [
      { S: "a" },
      { N: "2.0" },
      { N: "3" },
    ]);
    expect(Items).toEqual([{ sk: { N: "2" } }, { sk: { N: "3" } }]);
  });

  describe("pagination", () => {
    const pages = async (statement: string, Limit: number, more: object = {}): Promise<number[]> => {
      const sizes: number[] = [];
      let NextToken: string | undefined;
      do {
        const page = await run(statement, undefined, { Limit, ...(NextToken && { NextToken }), ...more });
        sizes.push(page.Items.length);
        expect(page["LastEvaluatedKey"] === undefined).toBe(page.NextToken === undefined);
        NextToken = page.NextToken;
      } while (NextToken !== undefined);
      return sizes;
    };

    it.each([
      ["SELECT * FROM Things WHERE pk = 'a' AND sk <= 3", 2, [2, 1]],
      ["SELECT * FROM Things WHERE pk = 'a' AND sk IN [1, 3] ORDER BY sk DESC", 1, [1, 1]],
      ["SELECT * FROM Things WHERE pk IN ['a', 'b'] AND sk IN [1, 4]", 1, [1, 1]],
      ["SELECT * FROM Things WHERE pk = 'a' AND sk <= 3 AND v = 'one'", 1, [1, 0, 0]],
      ["SELECT * FROM users WHERE user_id IN [101, 102, 103]", 1, [1, 1, 0]],
      ["SELECT * FROM users WHERE user_id = 101", 1, [1]],
    ])("splits %s into the expected pages with Limit %i", async (statement, limit, sizes) => {
      expect(await pages(statement, limit)).toEqual(sizes);
    });

    it("a page ends after 1 MB", async () => {
      await createTable(statements.sdk.node, "Large", "pk:S sk:N");
      for (let sk = 0; sk < 5; sk++)
        await run(`INSERT INTO Large VALUE {'pk': 'a', 'sk': ${sk}, 't': ?}`, [{ S: "x".repeat(400_000) }]);
      for (const where of ["", "WHERE pk = 'a'", "WHERE pk = 'a' AND sk IN [0, 1, 2, 3, 4]"])
        expect(await pages(`SELECT sk FROM Large ${where}`, 100)).toEqual([3, 2]);
    });

    it("refuses a NextToken of more than 32,768 characters", async () => {
      expect(await error("SELECT * FROM Things", undefined, { NextToken: "x".repeat(32_769) })).toContain(
        "less than or equal to 32768",
      );
    });

    it("a full table scan returns every item once", async () => {
      const sizes = await pages("SELECT * FROM Things", 2);
      expect(sizes.reduce((sum, size) => sum + size, 0)).toBe(5);
      const global = await pages(`SELECT * FROM "Things"."by-group"`, 1);
      expect(global.reduce((sum, size) => sum + size, 0)).toBe(2);
    });

    it("refuses a NextToken issued for another statement or other parameters", async () => {
      const statement = "SELECT * FROM Things WHERE pk = ?";
      const { NextToken } = await run(statement, [{ S: "a" }], { Limit: 1 });
      const mismatch = "ValidationException: NextToken does not match request";
      expect(await error(`${statement} AND sk > 0`, [{ S: "a" }], { NextToken })).toBe(mismatch);
      expect(await error(statement, [{ S: "b" }], { NextToken })).toBe(mismatch);
      expect(await error(statement, [{ S: "a" }], { NextToken: "x" })).toBe(
        "ValidationException: Invalid NextToken",
      );
      expect((await run(statement, [{ S: "a" }], { NextToken, Limit: 5 })).Items).toHaveLength(2);
    });

    it("refuses a forged NextToken that points outside the key range being read", async () => {
      const { NextToken } = await run("SELECT * FROM Things", undefined, { Limit: 1 });
      const bytes = Buffer.from(NextToken!, "base64url");
      for (const forged of [
        bytes.subarray(0, 17),
        bytes.subarray(0, 22),
        Buffer.concat([bytes.subarray(0, 16), Buffer.alloc(9, 0xff)]),
      ]) {
        expect(
          await error("SELECT * FROM Things", undefined, { NextToken: forged.toString("base64url") }),
        ).toBe("ValidationException: NextToken does not match request");
      }
    });
  });

  it("consumes capacity as DynamoDB does: one read for each key listed in WHERE, whether or not the item exists", async () => {
    const units = async (where: string, more: object = {}): Promise<unknown> => {
      const response = await run(`SELECT * FROM Things WHERE ${where}`, undefined, {
        ReturnConsumedCapacity: "TOTAL",
        ...more,
      });
      return response["ConsumedCapacity"];
    };
    expect(await units("pk = 'a'")).toEqual({ TableName: "Things", CapacityUnits: 0.5 });
    expect(await units("pk = 'a'", { ConsistentRead: true })).toMatchObject({ CapacityUnits: 1 });
    expect(await units("pk = 'a' AND sk IN [1, 2, 9]")).toMatchObject({ CapacityUnits: 1.5 });
    expect(await units("pk = 'a' AND sk = 1")).toMatchObject({ CapacityUnits: 0.5 });
    const index = await run(`SELECT v FROM "Things"."by-weight" WHERE pk = 'a'`, undefined, {
      ReturnConsumedCapacity: "INDEXES",
    });
    expect(index["ConsumedCapacity"]).toEqual({
      TableName: "Things",
      CapacityUnits: 1,
      Table: { CapacityUnits: 0.5 },
      LocalSecondaryIndexes: { "by-weight": { CapacityUnits: 0.5 } },
    });
  });

  it.each([
    ["SELECT * FROM Nothing WHERE pk = 'a'", "ResourceNotFoundException: Requested resource not found"],
    [
      "SELECT * FROM Things WHERE pk = 1",
      "Key attribute's data type should match its data type in table's schema: Key pk",
    ],
    [
      "SELECT * FROM Things WHERE pk = 'a' AND v < true",
      "Incorrect operand type for operator or function; operator or function: <, operand type: BOOL",
    ],
    [
      "SELECT * FROM Nothing WHERE pk = 'a' AND v < true",
      "Incorrect operand type for operator or function; operator or function: <, operand type: BOOL",
    ],
    [
      "SELECT * FROM Things WHERE attribute_exists('v')",
      "Operator or function requires a document path; operator or function: attribute_exists",
    ],
    [
      "SELECT * FROM Things WHERE attribute_exists(v, s)",
      "Incorrect number of operands for operator or function; operator or function: attribute_exists, number of operands: 2",
    ],
    ["SELECT * FROM Things WHERE pk = ?", "Number of parameters in request and statement don't match."],
    ["SELECT m.a, a FROM Things", "Duplicate identifiers in select clause: a"],
    [
      "SELECT m, m.a FROM Things",
      "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: [m, a], path two: [m]",
    ],
    [
      "SELECT * FROM Things ORDER BY sk",
      "Must have WHERE clause in the statement when using ORDER BY clause.",
    ],
    [
      "SELECT * FROM Things WHERE sk = 1 ORDER BY sk",
      "Must have at least one non-optional hash key condition in WHERE clause when using ORDER BY clause.",
    ],
    [
      "SELECT * FROM Things WHERE pk = 'a' ORDER BY v",
      "Attribute v in ORDER BY clause must be part of the primary key",
    ],
    [
      "SELECT * FROM Things WHERE pk IN ['a', 'b'] ORDER BY sk",
      "Must have hash key in ORDER BY clause when more than one hash key condition specified in WHERE clause.",
    ],
    [`SELECT * FROM "Things"."no-such-index"`, "The table does not have the specified index"],
    [
      `SELECT v FROM "Things"."by-group"`,
      "One or more parameter values were invalid: Global secondary index by-group does not project [v]",
    ],
    [
      `SELECT * FROM "Things"."by-group" WHERE "group" = 'g' AND v = 1`,
      "One or more parameter values were invalid: Secondary index by-group does not project one or more filter attributes: [v]",
    ],
    [
      "EXISTS(SELECT * FROM Things WHERE pk = 'a' AND sk = 1 AND v = 1)",
      "EXISTS can only be used in ExecuteTransaction write requests.",
    ],
  ])("refuses an invalid statement with the expected error: %s", async (statement, message) => {
    expect(await error(statement)).toBe(
      message.includes("Exception: ") ? message : `ValidationException: ${message}`,
    );
  });

  it("stops expanding IN lists once they name too many keys, without validating the remaining keys", async () => {
    const values = Array.from({ length: 50 }, (_, i) => i).join(", ");
    const where = `pk IN ['a', 'b', '${"z".repeat(3_000)}'] AND sk IN [${values}]`;
    expect(await error(`SELECT * FROM Things WHERE ${where}`)).toMatch(/Too many decomposed/);
  });

  it("refuses an IN list of more than 50 keys, and a consistent read of a global index", async () => {
    const values = Array.from({ length: 51 }, (_, i) => i).join(", ");
    expect(await error(`SELECT * FROM Things WHERE pk = 'a' AND sk IN [${values}]`)).toBe(
      "ValidationException: Too many decomposed read operations for a given query.",
    );
    expect(await error(`SELECT * FROM "Things"."by-group"`, undefined, { ConsistentRead: true })).toBe(
      "ValidationException: Strongly consistent read is not supported on Global Secondary Indexes",
    );
  });

  it.each([
    [
      { Statement: "" },
      "Value '' at 'statement' failed to satisfy constraint: Member must have length greater than or equal to 1",
    ],
    [
      { Statement: "SELECT * FROM Things", Parameters: [] },
      "Value '[]' at 'parameters' failed to satisfy constraint: Member must have length greater than or equal to 1",
    ],
    [
      { Statement: "SELECT * FROM Things", Limit: 0 },
      "Value '0' at 'limit' failed to satisfy constraint: Member must have value greater than or equal to 1",
    ],
    [
      { Statement: "SELECT * FROM Things", NextToken: "" },
      "Value '' at 'nextToken' failed to satisfy constraint: Member must have length greater than or equal to 1",
    ],
  ])("refuses the invalid request %j", async (input, sentence) => {
    const { name, message } = await statements.sdk.error("ExecuteStatement", input);
    expect(`${name}: ${message}`).toBe(`ValidationException: 1 validation error detected: ${sentence}`);
  });

  it("takes a statement of 8,192 characters and refuses a longer one", async () => {
    const statement = "SELECT * FROM users WHERE user_id = 101".padEnd(8192);
    expect((await run(statement)).Items).toHaveLength(1);
    expect(await error(`${statement} `)).toContain("Member must have length less than or equal to 8192");
  });
});
