import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { Statements, type ApiResponse } from "./statements.js";

describe("PartiQL writes", () => {
  let statements: Statements;
  const run = (...args: Parameters<Statements["run"]>): Promise<ApiResponse> => statements.run(...args);
  const error = (...args: Parameters<Statements["error"]>): Promise<string> => statements.error(...args);
  const key = { pk: { S: "a" }, sk: { N: "1" } };
  const stored = async (): Promise<unknown> =>
    (await statements.sdk.node.run("GetItem", { TableName: "Things", Key: key })).Item;
  const failed = "ConditionalCheckFailedException: The conditional request failed";

  beforeEach(async () => {
    statements = await Statements.start();
  });
  afterEach(() => statements.stop());

  describe("INSERT", () => {
    it("makes an item with values of all types", async () => {
      const value = `{'pk': 'a', 'sk': 1.0, 's': 'it''s', 'n': -1.5e3, 't': TRUE, 'z': null, 'l': [1, ?, []],
        'm': {'x y': {'z': <<'b', 'a'>>}}, 'ns': <<2, 1>>, 'b': ?}`;
      const bytes = Uint8Array.of(1, 2);
      expect(await run(`INSERT INTO "Things" VALUE ${value}`, [{ S: "p" }, { B: bytes }])).toEqual({
        Items: [],
      });
      expect(await stored()).toEqual({
        ...key,
        s: { S: "it's" },
        n: { N: "-1500" },
        t: { BOOL: true },
        z: { NULL: true },
        l: { L: [{ N: "1" }, { S: "p" }, { L: [] }] },
        m: { M: { "x y": { M: { z: { SS: ["a", "b"] } } } } },
        ns: { NS: ["1", "2"] },
        b: { B: "AQI=" },
      });
    });

    it("takes attributes that nest 32 levels deep, and no deeper ones", async () => {
      const insert = (lists: number): string =>
        `INSERT INTO Things VALUE {'pk': 'a', 'sk': 1, 'd': ${"[".repeat(lists)}1${"]".repeat(lists)}}`;
      expect(await error(insert(32))).toContain("Nesting Levels have exceeded supported limits");
      await run(insert(31));
      expect(await stored()).toMatchObject(key);
    });

    it("takes an item of 400 KB, and no larger one", async () => {
      const insert = "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1, 't': ?}";
      const S = "x".repeat(409_600 - 8);
      expect(await error(insert, [{ S: `${S}x` }])).toBe(
        "ValidationException: Item size has exceeded the maximum allowed size",
      );
      await run(insert, [{ S }]);
    });

    it("refuses an item that exists", async () => {
      await statements.put({ ...key, v: { S: "old" } });
      expect(await error("INSERT INTO Things VALUE {'pk': 'a', 'sk': 1}")).toBe(
        "DuplicateItemException: Duplicate primary key exists in table",
      );
      expect(await stored()).toEqual({ ...key, v: { S: "old" } });
    });
  });

  describe("UPDATE", () => {
    beforeEach(async () => {
      await statements.put({
        ...key,
        n: { N: "5" },
        l: { L: [{ S: "x" }] },
        s: { SS: ["a", "b"] },
        m: { M: { k: { S: "old" }, o: { S: "other" } } },
      });
    });

    it("sets and removes attributes", async () => {
      const changes = `SET n = n + 1, fresh = ? SET l = list_append(l, ['y']) SET s = set_add(s, <<'c'>>) REMOVE m.k`;
      await run(`UPDATE Things ${changes} WHERE pk = 'a' AND sk = 1`, [{ S: "new" }]);
      expect(await stored()).toEqual({
        ...key,
        n: { N: "6" },
        l: { L: [{ S: "x" }, { S: "y" }] },
        s: { SS: ["a", "b", "c"] },
        m: { M: { o: { S: "other" } } },
        fresh: { S: "new" },
      });
      await run(
        "FROM Things WHERE sk = 1 AND pk = 'a' SET s = SET_DELETE(s, <<'a', 'b', 'c'>>) REMOVE l, m, fresh",
      );
      expect(await stored()).toEqual({ ...key, n: { N: "6" } });
    });

    it.each([
      ["ALL OLD", { ...key, n: { N: "5" } }],
      ["ALL NEW", { ...key, n: { N: "6" } }],
      ["MODIFIED OLD", { n: { N: "5" } }],
      ["MODIFIED NEW", { n: { N: "6" } }],
    ])("returns the right attributes for RETURNING %s", async (which, item) => {
      await statements.put({ ...key, n: { N: "5" } });
      const { Items } = await run(`UPDATE Things SET n = 6 WHERE pk = 'a' AND sk = 1 RETURNING ${which} *`);
      expect(Items).toEqual([item]);
    });

    it("returns no item when there are no attributes to return", async () => {
      const { Items } = await run(
        "UPDATE Things REMOVE n WHERE pk = 'a' AND sk = 1 RETURNING MODIFIED NEW *",
      );
      expect(Items).toEqual([]);
    });

    it("supports subtraction, if_not_exists and assignment to a list element", async () => {
      const changes = "SET n = n - 7, d = if_not_exists(d, 1) + 1, l[0] = m.k";
      await run(`UPDATE Things ${changes} WHERE pk = 'a' AND sk = 1`);
      expect(await stored()).toMatchObject({ n: { N: "-2" }, d: { N: "2" }, l: { L: [{ S: "old" }] } });
    });

    it("never creates an item", async () => {
      expect(await error("UPDATE Things SET n = 1 WHERE pk = 'b' AND sk = 1")).toBe(failed);
      expect(
        await error("UPDATE Things SET n = 1 WHERE pk = 'b' AND sk = 1 AND attribute_not_exists(pk)"),
      ).toBe(failed);
    });

    it("requires its non-key conditions to hold, and returns the item on request if they fail", async () => {
      const update = "UPDATE Things SET n = 1 WHERE pk = 'a' AND sk = 1 AND";
      expect(await error(`${update} (n = 6 OR n < 3)`)).toBe(failed);
      const onFailure = { ReturnValuesOnConditionCheckFailure: "ALL_OLD" };
      await expect(run(`${update} n > 5`, undefined, onFailure)).rejects.toMatchObject({
        Item: { ...key, n: { N: "5" } },
      });
      await run(`${update} (n = 5 OR n < 3) AND m.k IS NOT MISSING`);
      expect(await stored()).toMatchObject({ n: { N: "1" } });
    });
  });

  describe("DELETE", () => {
    beforeEach(() => statements.put({ ...key, v: { S: "x" } }));

    it("deletes an item, and returns it when asked", async () => {
      const statement = "DELETE FROM Things WHERE pk = 'a' AND sk = 1 RETURNING ALL OLD *";
      expect(await run(statement)).toEqual({ Items: [{ ...key, v: { S: "x" } }] });
      expect(await stored()).toBeUndefined();
      expect(await run(statement)).toEqual({ Items: [] });
    });

    it("checks its non-key conditions only if the item exists", async () => {
      expect(await error("DELETE FROM Things WHERE pk = 'a' AND sk = 1 AND v = 'y'")).toBe(failed);
      expect(await stored()).toBeDefined();
      expect(await run("DELETE FROM Things WHERE pk = 'b' AND sk = 1 AND v = 'y'")).toEqual({ Items: [] });
    });
  });

  it("report consumed capacity", async () => {
    const more = { ReturnConsumedCapacity: "TOTAL" };
    expect(await run("INSERT INTO Things VALUE {'pk': 'a', 'sk': 1}", undefined, more)).toEqual({
      Items: [],
      ConsumedCapacity: { TableName: "Things", CapacityUnits: 1 },
    });
  });

  const missingKey = "Where clause does not contain a mandatory equality on all key attributes";
  it.each([
    ["UPDATE Things SET v = 1", missingKey],
    ["UPDATE Things SET v = 1 WHERE pk = 'a'", missingKey],
    ["DELETE FROM Things WHERE pk = 'a' AND sk > 1", missingKey],
    ["DELETE FROM Things WHERE pk = 'a' OR sk = 1", missingKey],
    [
      "DELETE FROM Things WHERE pk = 'a' AND sk = 1 AND sk = 2",
      "Multiple conditions on same key sk. Only single item Update/Insert/Delete are supported",
    ],
    [
      "DELETE FROM Things WHERE pk = 'a' AND sk = '1'",
      "Key attribute's data type should match its data type in table's schema: Key sk",
    ],
    [
      "DELETE FROM Things WHERE pk = 'a' AND sk = 1 RETURNING MODIFIED OLD *",
      "Invalid returning clause: RETURNING MODIFIED OLD *. Only RETURNING ALL OLD * is allowed in DELETE statements.",
    ],
    [
      "UPDATE Things SET sk = 2 WHERE pk = 'a' AND sk = 1",
      "One or more parameter values were invalid: Cannot update attribute sk. This attribute is part of the key",
    ],
    [
      "UPDATE Things SET v = 1, v = 2 WHERE pk = 'a' AND sk = 1",
      "Two document paths overlap with each other; must remove or rewrite one of these paths; path one: [v], path two: [v]",
    ],
    [
      "INSERT INTO Things VALUE {'pk': 'a', 'sk': '1'}",
      "Key attribute's data type should match its data type in table's schema: Key sk",
    ],
    ["INSERT INTO Things VALUE {'pk': 'a'}", "Key attribute should be present in the item: Key sk"],
    [
      "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1e126}",
      "Number overflow. Attempting to store a number with magnitude larger than supported range under root",
    ],
    [
      "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1, 's': <<1, 'a'>>}",
      "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags",
    ],
    [
      "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1} RETURNING ALL OLD *",
      "RETURNING is not supported in INSERT",
    ],
  ])("are refused if invalid: %s", async (statement, message) => {
    await statements.put({ ...key, v: { S: "x" } });
    expect(await error(statement)).toBe(`ValidationException: ${message}`);
    expect(await stored()).toEqual({ ...key, v: { S: "x" } });
  });
});
