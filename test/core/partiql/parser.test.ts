import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import { parseStatement } from "../../../core/partiql/parser.js";

function problem(text: string): string {
  try {
    parseStatement(text);
  } catch (error) {
    if (error instanceof CoveyError && error.code === "ValidationException") return error.message;
    throw error;
  }
  return "none";
}

describe("the parser of PartiQL", () => {
  it("parses a SELECT, and represents its WHERE clause with the same syntax tree as a ConditionExpression", () => {
    const { statement, values, parameterCount } = parseStatement(
      `select m."x y", l[0] from "Things"."by-name" where not a != ? and b is missing order by sk desc;`,
    );
    expect(statement).toEqual({
      kind: "select",
      table: "Things",
      index: "by-name",
      paths: [
        { kind: "path", elements: ["m", "x y"], hasAlias: false },
        { kind: "path", elements: ["l", 0], hasAlias: false },
      ],
      where: {
        kind: "and",
        left: {
          kind: "not",
          condition: {
            kind: "comparison",
            comparator: "<>",
            left: { kind: "path", elements: ["a"], hasAlias: false },
            right: { kind: "value", alias: ":0" },
          },
        },
        right: {
          kind: "call",
          name: "attribute_not_exists",
          operands: [{ kind: "path", elements: ["b"], hasAlias: false }],
        },
      },
      order: [{ path: { kind: "path", elements: ["sk"], hasAlias: false }, descending: true }],
    });
    expect(values).toEqual([{ kind: "parameter", index: 0 }]);
    expect(parameterCount).toBe(1);
  });

  const malformed = "Statement wasn't well formed, can't be processed: ";
  it.each([
    ["DELETE FROM", `${malformed}Expected identifier for simple path`],
    ["SELECT * FROM t WHERE p = 'a' AND", `${malformed}Missing right-hand side expression of infix operator`],
    ["SELECT * FROM t WHERE ORDER BY p", `${malformed}Unexpected keyword`],
    ["SELECT * FROM t WHERE IS NULL", `${malformed}Unexpected operator`],
    ["SELECT * FROM t WHERE p = LIKE", `${malformed}Unexpected operator`],
    ["SELECT * FROM t WHERE attribute_exists(m.inner)", `${malformed}Invalid path dot component`],
    ["SELECT * FROM t WHERE p = 1e2147483648", malformed],
    ["INSERT INTO t z VALUE {'p': 2}", `${malformed}Unexpected token after expression`],
    ["x IS INT4", "Unsupported operation: IsType"],
    [
      "INSERT INTO one VALUE {'p': 'z', 'q': set_add(<<1>>, <<2>>)}",
      "Unsupported data type: set_add under key root at 1:39:7",
    ],
    ["UPDATE t.i SET a = 1", "This operation is not supported on an index"],
    [
      "INSERT INTO t.i VALUE {}",
      "FROM clause may only contain a single table name in data manipulation statements",
    ],
    ["SELCT * FROM t", `${malformed}Expected data manipulation`],
    ["SELECT * FROM", `${malformed}Unexpected term`],
    ["SELECT * FROM t WHERE", `${malformed}Unexpected term`],
    ["SELECT *\nFROM t\n  WHERE a = 1 foo", `${malformed}Unexpected token after expression`],
    ["SELECT * FROM t WHERE a = 1)", `${malformed}Unexpected token after expression`],
    ["SELECT * FROM t WHERE a = 'x", malformed],
    ["SELECT * FROM t WHERE a /* = 1", malformed],
    ["SELECT * FROM t WHERE a", `${malformed}Expected a condition`],
    ["SELECT * FROM t WHERE a IS FOO", `${malformed}Expected type name`],
    ["SELECT * FROM t WHERE a IN []", `${malformed}Expected an operand of IN`],
    ["SELECT * FROM t WHERE a.from = 1", `${malformed}Invalid path dot component`],
    ["SELECT * FROM t WHERE foo(a)", "Unrecognized function: foo at 1:23:3"],
    ["SELECT * FROM t WHERE a = 1 LIMIT 2", "Unsupported clause: LIMIT at 1:29:5"],
    ["SELECT * FROM t x", "Aliasing is not supported"],
    ["SELECT COUNT(*) FROM t", "Unexpected path component at 1:8:5"],
    ["SELECT * FROM t.i.j", "A path may contain at most 2 components in the FROM clause"],
    [`SELECT * FROM t WHERE "" = 1`, "Path component cannot be an empty string"],
    ["DELETE FROM t WHERE a = 1 ORDER BY a", `${malformed}Unexpected token after expression`],
    ["UPDATE t WHERE a = 1", `${malformed}Expected data manipulation`],
    [
      "UPDATE t SET a = set_add(b, <<1>>)",
      "The first argument to SET_ADD must equal the assignment value at 1:18:7",
    ],
    [
      "UPDATE t SET a = set_add(a, 'x')",
      "The second argument to SET_ADD must be a value with type SET at 1:26:1",
    ],
    ["UPDATE t SET a = set_delete(a)", "SET_DELETE must have exactly two arguments at 1:18:10"],
    ["INSERT INTO t VALUE {a: 1}", `${malformed}Expected an attribute name in single quotes`],
    ["INSERT INTO t VALUE {'a': <<>>}", "Empty bags are not supported"],
    [
      "SELECT * FROM t WHERE contains(a, 1) > 2",
      "The function is not allowed to be used this way in an expression; function: contains",
    ],
  ])("reports the cause and position of the error in an invalid statement: %s", (text, message) => {
    expect(problem(text)).toBe(message);
  });

  it.each([
    "«SELCT» * FROM t",
    "SELECT * FROM«»",
    "SELECT *\nFROM t\n  WHERE a = 1 «foo»",
    "SELECT * FROM t WHERE a = «'x»",
    "SELECT * FROM t WHERE a = '😀' «#» c",
    "SELECT * FROM t «x»",
    "SELECT * FROM t WHERE «foo»(a)",
    "SELECT * FROM t WHERE a[«x»] = 1",
    "SELECT * FROM t WHERE a = -«b»",
    'SELECT * FROM t WHERE «""» = 1',
    "INSERT INTO t VALUE {«a»: 1}",
    "INSERT INTO t VALUE {'a': «<<»>>}",
    "UPDATE «t».i SET a = 1",
    "DELETE FROM t WHERE a = 1 «RETURNING» ALL NEW *",
  ])("reports the exact position of a syntax error (marked here with « and »): %s", (marked) => {
    const span = { start: marked.indexOf("«"), end: marked.indexOf("»") - 1 };
    expect(() => parseStatement(marked.replace(/[«»]/g, ""))).toThrow(expect.objectContaining({ span }));
  });

  it("limits the nesting depth and the number of operators", () => {
    expect(problem(`INSERT INTO t VALUE {'a': ${"[".repeat(4000)}`)).toContain(
      "Nesting Levels have exceeded",
    );
    expect(problem(`SELECT * FROM t WHERE ${"(".repeat(4000)}`)).toContain("Too many parentheses");
    for (const part of ["NOT ", "a = 1 AND ", "size("]) {
      const message = "The expression contains too many operators; operator count: 301";
      expect(problem(`SELECT * FROM t WHERE ${part.repeat(500)}`)).toBe(message);
    }
  });
});
