/**
 * Any statement must either run or fail with a typed client error. The inputs are random words, and valid statements
 * with parts removed, duplicated or replaced. They run against a real table.
 */
import fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { SingleNode } from "../../support/single-node.js";
import { createTable } from "../../support/tables.js";

const RUNS = 3000;
const REFUSALS = new Set([
  "ValidationException",
  "ResourceNotFoundException",
  "ConditionalCheckFailedException",
  "DuplicateItemException",
]);

const VALID = [
  "SELECT * FROM Things WHERE pk = 'a' AND sk BETWEEN 1 AND 3 AND size(l) > 0 ORDER BY sk DESC",
  `SELECT m.x, l[0] FROM "Things"."by-group" WHERE "group" IN ['g', ?] OR NOT begins_with(v, 'x')`,
  "INSERT INTO Things VALUE {'pk': 'a', 'sk': 1, 'l': [1, -2.5e3, NULL], 's': <<'a', 'b'>>, 'm': {'x': ?}}",
  "UPDATE Things SET v = v + 1, s = set_add(s, <<'c'>>) REMOVE m.x WHERE pk = 'a' AND sk = 1 AND v IS MISSING RETURNING ALL NEW *",
  "DELETE FROM Things WHERE pk = 'a' AND sk = 1 AND attribute_type(v, 'N') RETURNING ALL OLD *",
];
const word = fc.constantFrom(
  ...VALID.flatMap((statement) => statement.match(/\w+|'[^']*'|<<|>>|\S/g)!),
  ...["'", '"', "--", "/*", "*/", "🎈", "\u0000", "\n", "1e999", "''", "EXISTS(", "FROM Things", "?"],
);
const words = fc.array(word, { maxLength: 25 }).map((parts) => parts.join(" "));
const mutated = fc
  .record({
    text: fc.constantFrom(...VALID),
    at: fc.nat(),
    length: fc.nat(3),
    put: fc.array(word, { maxLength: 1 }),
  })
  .map(({ text, at, length, put }) => {
    const start = at % text.length;
    return text.slice(0, start) + put.join(" ") + text.slice(start + length);
  });
const bytes = fc.string({ unit: "binary", minLength: 1, maxLength: 40 });
const statement = fc.oneof(
  { weight: 3, arbitrary: words },
  { weight: 6, arbitrary: mutated },
  { weight: 1, arbitrary: bytes },
);
const parameters = fc.array(fc.constantFrom({ S: "a" }, { N: "1" }, { L: [] }, { SS: ["x"] }, { N: "x" }), {
  minLength: 2,
  maxLength: 2,
});

describe("fuzzing statements", () => {
  let node: SingleNode;
  beforeAll(async () => {
    node = new SingleNode();
    await createTable(node, "Things", "pk:S sk:N", { globalIndexes: ["by-group group:S - ALL"] });
  });

  it("a random statement either runs or fails with a client error, never with an internal error", async () => {
    let ran = 0;
    await fc.assert(
      fc.asyncProperty(statement, parameters, async (Statement, values) => {
        const Parameters = values.slice(0, Statement.split("?").length - 1);
        try {
          await node.run("ExecuteStatement", { Statement, ...(Parameters.length > 0 && { Parameters }) });
          ran++;
        } catch (error) {
          if (!(error instanceof CoveyError)) throw error;
          expect(REFUSALS).toContain(error.code);
          expect(error.message).not.toBe("");
        }
      }),
      { numRuns: RUNS },
    );
    expect(ran).toBeGreaterThan(RUNS / 50);
  });

  it("8 KB statements of deeply nested or repeated tokens are refused without hanging the parser", async () => {
    for (const part of [
      "(",
      "NOT ",
      "a.",
      "/*",
      "'",
      '"',
      "[",
      "{'a':",
      "a=1 OR ",
      "size(",
      "<<",
      "1,",
      "--",
    ]) {
      for (const start of [
        "",
        "SELECT * FROM Things WHERE ",
        "SELECT * FROM Things WHERE a IN [",
        "INSERT INTO Things VALUE ",
      ]) {
        const Statement = (start + part.repeat(8192)).slice(0, 8192);
        expect((await node.error("ExecuteStatement", { Statement })).code).toBe("ValidationException");
      }
    }
  });
});
