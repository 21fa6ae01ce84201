import { describe, expect, it } from "vitest";
import { parseCondition, parseKeyCondition, parseUpdate } from "../../../database/expressions/expressions.js";
import { ParseCache } from "../../../database/expressions/parse-cache.js";

describe("the cache of parsed expressions", () => {
  it("returns the same syntax tree for every request with the same expression text", () => {
    expect(parseUpdate("SET a = :v")).toBe(parseUpdate("SET a = :v"));
    expect(parseCondition("a = :v", "ConditionExpression")).toBe(
      parseCondition("a = :v", "ConditionExpression"),
    );
  });

  it("caches each kind of expression separately, since their error messages differ", () => {
    const kinds = [
      parseCondition("a = :v", "ConditionExpression"),
      parseCondition("a = :v", "FilterExpression"),
      parseKeyCondition("a = :v"),
    ].map((expression) => expression.kind);
    expect(kinds).toEqual(["ConditionExpression", "FilterExpression", "KeyConditionExpression"]);
  });

  it("is bounded, evicts the least recently used entry, and does not cache failures", () => {
    let parsed = 0;
    const cache = new ParseCache((text) => {
      parsed++;
      if (text === "bad") throw new Error("bad");
      return { text };
    }, 2);
    for (const text of ["a", "b", "a", "c", "a"]) expect(cache.get(text)).toEqual({ text });
    expect(parsed).toBe(3);
    cache.get("b");
    expect(parsed).toBe(4);
    for (let i = 0; i < 2; i++) expect(() => cache.get("bad")).toThrow("bad");
    expect(parsed).toBe(6);
    expect(cache.size).toBe(2);
  });
});
