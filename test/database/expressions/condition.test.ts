import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { AttributeValue, Item } from "../../../core/items/attribute-value.js";
import { arbitraryItem, attributeValue } from "../../core/items/arbitrary-values.js";
import { condition, holds } from "./request.js";
import { evaluateCondition } from "../../../database/expressions/expressions.js";
import { modelHolds, type ModelCondition, type ModelOperand } from "./condition-model.js";

const item: Item = {
  n: { N: "5" },
  s: { S: "hello" },
  b: { B: Buffer.from("hi there").toString("base64") },
  t: { BOOL: true },
  z: { NULL: true },
  l: { L: [{ S: "hi" }, { NS: ["1", "2"] }, { L: [{ N: "3" }] }] },
  m: { M: { x: { N: "1" }, y: { L: [{ N: "-1" }, { N: "2" }] } } },
  ss: { SS: ["a", "b"] },
  ns: { NS: ["2", "4", "7"] },
  bs: { BS: ["YQ=="] },
};

function b(text: string): AttributeValue {
  return { B: Buffer.from(text).toString("base64") };
}

describe("evaluating a condition", () => {
  it.each<[text: string, expected: boolean, values?: Record<string, unknown>]>([
    ["n = :v", true, { ":v": { N: "5.0" } }],
    ["n = :v", false, { ":v": { S: "5" } }],
    ["ss = :v", true, { ":v": { SS: ["b", "a"] } }],
    ["l = :v", true, { ":v": { L: [{ S: "hi" }, { NS: ["2", "1"] }, { L: [{ N: "3" }] }] } }],
    ["q = n", false],
    ["q = r", false],
    ["q <> r", true],
    ["q <> n", true],
    ["n <> :v", true, { ":v": { S: "5" } }],
    ["q < r", false],
    ["n < :v", true, { ":v": { N: "5.1" } }],
    ["n < :v", false, { ":v": { S: "9" } }],
    ["l < n", false],
    [":v >= n", true, { ":v": { N: "5" } }],
    ["b < :v", true, { ":v": b("hj") }],
    ["s between :x and :y", true, { ":x": { S: "hello" }, ":y": { S: "help" } }],
    ["n between m.x and :y", true, { ":y": { N: "6" } }],
    ["n between :y and m.x", false, { ":y": { N: "6" } }],
    ["q between z and n", false],
    ["n in (s, :v)", true, { ":v": { N: "5" } }],
    ["q in (q2, :v)", false, { ":v": { N: "5" } }],
    ["l in (:v)", true, { ":v": { L: [{ S: "hi" }, { NS: ["1", "2"] }, { L: [{ N: "3" }] }] } }],
    ["m.x < m.y[1]", true],
    ["m.x < m.y[0]", false],
    ["m.z < m.y[100]", false],
    ["attribute_exists(m.y[1])", true],
    ["attribute_exists(m.y[2])", false],
    ["attribute_exists(s.x)", false],
    ["attribute_not_exists(q.x)", true],
    ["attribute_type(z, :v)", true, { ":v": { S: "NULL" } }],
    ["attribute_type(:v, :v)", true, { ":v": { S: "S" } }],
    ["attribute_type(q, :v)", false, { ":v": { S: "S" } }],
    ["begins_with(s, :v)", true, { ":v": { S: "hell" } }],
    ["begins_with(:v, s)", true, { ":v": { S: "hello you" } }],
    ["begins_with(b, :v)", true, { ":v": b("hi") }],
    ["begins_with(b, :v)", false, { ":v": b("hi there!") }],
    ["begins_with(s, :v)", false, { ":v": b("hell") }],
    ["begins_with(n, :v)", false, { ":v": { S: "5" } }],
    ["contains(s, :v)", true, { ":v": { S: "ell" } }],
    ["contains(b, :v)", true, { ":v": b("here") }],
    ["contains(b, :v)", false, { ":v": b("dog") }],
    ["contains(ss, :v)", true, { ":v": { S: "a" } }],
    ["contains(ns, :v)", true, { ":v": { N: "4.0" } }],
    ["contains(bs, :v)", true, { ":v": b("a") }],
    ["contains(l, :v)", true, { ":v": { NS: ["2", "1"] } }],
    ["contains(l, :v)", true, { ":v": { L: [{ N: "3" }] } }],
    ["contains(s, :v)", false, { ":v": { N: "1" } }],
    ["contains(q, :v)", false, { ":v": { N: "1" } }],
    ["contains(n, :v)", false, { ":v": { N: "5" } }],
    ["size(s) = n", true],
    ["size(b) = :v", true, { ":v": { N: "8" } }],
    ["size(l) = size(ns)", true],
    ["size(m) = :v", true, { ":v": { N: "2" } }],
    ["size(n) = :v", false, { ":v": { N: "1" } }],
    ["size(q) <> :v", true, { ":v": { N: "1" } }],
    ["size(:v) = :w", true, { ":v": { S: "é𝄞" }, ":w": { N: "3" } }],
    ["size(s) = :v", false, { ":v": { S: "5" } }],
    ["NOT q = n AND (n = n2 OR s <> z)", true],
  ])("the expression %s evaluates to %s on a sample item", (text, expected, values) => {
    expect(holds(text, item, { ...(values && { values }) })).toBe(expected);
  });

  it("finds no attributes in a missing item, and none inherited from Object.prototype", () => {
    expect(holds("attribute_not_exists(a)", undefined)).toBe(true);
    expect(
      holds(
        "attribute_exists(#c) OR #p <> #p2.a",
        {},
        { names: { "#c": "constructor", "#p": "__proto__", "#p2": "__proto__" } },
      ),
    ).toBe(true);
    expect(holds("attribute_exists(#c)", {}, { names: { "#c": "constructor" } })).toBe(false);
    expect(holds("attribute_exists(#c)", {}, { names: { "#c": "__proto__" } })).toBe(false);
    expect(holds("attribute_exists(m.#c)", { m: { M: {} } }, { names: { "#c": "toString" } })).toBe(false);
  });

  it("agrees with a simple reference interpreter on random conditions and items", () => {
    const path = fc
      .array(fc.oneof(fc.constantFrom("a", "b", "c", "d"), fc.nat(2)), { maxLength: 2 })
      .chain((rest) => fc.constantFrom("a", "b", "c", "d").map((first) => [first, ...rest]));
    const simple: fc.Arbitrary<ModelOperand> = fc.oneof(
      path.map((elements): ModelOperand => ({ path: elements })),
      attributeValue.map((value): ModelOperand => ({ value })),
    );
    const operand = fc.oneof(
      { weight: 4, arbitrary: simple },
      { weight: 1, arbitrary: path.map((elements): ModelOperand => ({ size: { path: elements } })) },
    );
    const { node } = fc.letrec<{ node: ModelCondition }>((tie) => ({
      node: fc.oneof(
        { maxDepth: 2 },
        fc
          .tuple(operand, fc.constantFrom("=", "<>", "<", "<=", ">", ">="), operand)
          .map(([left, operator, right]): ModelCondition => ({ operator, operands: [left, right] })),
        fc
          .tuple(operand, operand, operand)
          .map((operands): ModelCondition => ({ operator: "BETWEEN", operands })),
        fc
          .array(operand, { minLength: 2, maxLength: 4 })
          .map((operands): ModelCondition => ({ operator: "IN", operands })),
        path.map((elements): ModelCondition => ({
          operator: "attribute_exists",
          operands: [{ path: elements }],
        })),
        fc.tuple(operand, operand).map((operands): ModelCondition => ({ operator: "begins_with", operands })),
        fc.tuple(operand, operand).map((operands): ModelCondition => ({ operator: "contains", operands })),
        fc
          .tuple(tie("node"), fc.constantFrom("AND", "OR"), tie("node"))
          .map(([left, operator, right]): ModelCondition => ({ operator, conditions: [left, right] })),
        tie("node").map((inner): ModelCondition => ({ operator: "NOT", conditions: [inner] })),
      ),
    }));
    let evaluated = 0;
    fc.assert(
      fc.property(node, arbitraryItem, (tree, subject) => {
        const { text, values, expected } = modelHolds(tree, subject);
        let bound;
        try {
          bound = condition(text, {
            ...(Object.keys(values).length > 0 && { values: structuredClone(values) }),
          });
        } catch {
          return; // Skip conditions that are rejected because of their literal operands. Table-driven tests cover those elsewhere.
        }
        evaluated++;
        expect(evaluateCondition(bound, subject), text).toBe(expected);
      }),
      { numRuns: 3000 },
    );
    expect(evaluated).toBeGreaterThan(1000);
  });
});
