import { describe, expect, it } from "vitest";
import { CoveyError } from "../../../core/errors.js";
import {
  bindCondition,
  bindUpdate,
  parseCondition,
  parseUpdate,
  Substitutions,
} from "../../../database/expressions/expressions.js";
import { isReservedWord, RESERVED_WORDS } from "../../../database/expressions/reserved-words.js";
import { refusal } from "./request.js";

describe("expression attribute names and values", () => {
  it.each<[names: unknown, values: unknown, message: string]>([
    [{}, {}, "ExpressionAttributeNames must not be empty"],
    [{ a: "a" }, {}, 'ExpressionAttributeNames contains invalid key: Syntax error; key: "a"'],
    [{ "#": "a" }, undefined, 'ExpressionAttributeNames contains invalid key: Syntax error; key: "#"'],
    [{ "#a-b": "a" }, undefined, 'ExpressionAttributeNames contains invalid key: Syntax error; key: "#a-b"'],
    [undefined, {}, "ExpressionAttributeValues must not be empty"],
    [
      undefined,
      { ":b": { a: "" }, b: { S: "a" } },
      'ExpressionAttributeValues contains invalid key: Syntax error; key: "b"',
    ],
    [
      undefined,
      { ":b": {} },
      "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
    ],
    [
      undefined,
      { ":a": { S: "" }, ":b": { SS: [] } },
      "One or more parameter values were invalid: An string set  may not be empty",
    ],
    [undefined, { ":b": { N: "b" } }, "The parameter cannot be converted to a numeric value: b"],
    [{ a: "" }, undefined, "ExpressionAttributeNames contains invalid value: Empty attribute name for key a"],
    [
      { "#a": "x".repeat(65_536) },
      undefined,
      "Attribute name is too large, must be less than 65536 bytes for key #a",
    ],
  ])("are refused if invalid: %j, %j", (names, values, message) => {
    expect(refusal(() => new Substitutions(names, values))).toBe(message);
  });

  it("have size limits on both the placeholder and what it stands for", () => {
    expect(refusal(() => new Substitutions({ [`#${"a".repeat(254)}`]: "a" }))).toBe("accepted");
    expect(refusal(() => new Substitutions({ [`#${"a".repeat(255)}`]: "a" }))).toContain("too long");
    const many = Object.fromEntries(
      Array.from({ length: 6 }, (_, i) => [`:v${i}`, { S: "x".repeat(400_000) }]),
    );
    expect(refusal(() => new Substitutions(undefined, many))).toContain(
      "ExpressionAttributeValues exceeds max size",
    );
  });

  it("report a wrong JSON type before any other validation error", () => {
    for (const values of [
      { b: {}, ":c": { S: 1 } },
      { ":a": { SS: [] }, ":c": { S: 1 } },
    ]) {
      try {
        new Substitutions(undefined, values);
        expect.unreachable();
      } catch (error) {
        expect((error as CoveyError).code).toBe("SerializationException");
        expect((error as CoveyError).message).toBe("NUMBER_VALUE cannot be converted to String");
      }
    }
    expect(() => new Substitutions({ "#a": 1 })).toThrow("NUMBER_VALUE cannot be converted to String");
  });

  it("have their numbers normalized, such as 1e2 to 100", () => {
    expect(new Substitutions(undefined, { ":a": { N: "1e2" } }).values).toEqual({ ":a": { N: "100" } });
  });

  it("are refused if unused, and count as used even in branches that are not evaluated", () => {
    const values = { ":a": { N: "1" }, ":b": { N: "2" }, ":c": { N: "3" } };
    const substitutions = new Substitutions({ "#x": "x", "#y": "y" }, values);
    bindUpdate(parseUpdate("SET #x = :a"), substitutions);
    expect(refusal(() => substitutions.assertAllUsed())).toBe(
      "Value provided in ExpressionAttributeNames unused in expressions: keys: {#y}",
    );
    bindCondition(parseCondition("#x = :a OR #y = #x", "ConditionExpression"), substitutions);
    expect(refusal(() => substitutions.assertAllUsed())).toBe(
      "Value provided in ExpressionAttributeValues unused in expressions: keys: {:b, :c}",
    );
    bindCondition(parseCondition("a = :b OR a = :c", "FilterExpression"), substitutions);
    expect(refusal(() => substitutions.assertAllUsed())).toBe("accepted");
  });

  it("are substituted into an expression the same way when validation is skipped because they were validated before", () => {
    const checked = new Substitutions({ "#a": "a" }, { ":v": { N: "1.0" } });
    const trusted = Substitutions.trusted(checked.names, checked.values);
    const expression = parseCondition("#a = :v AND size(b) BETWEEN :v AND c", "ConditionExpression");
    expect(bindCondition(expression, trusted)).toEqual(bindCondition(expression, checked));
    const update = parseUpdate("SET #a = list_append(b, c) ADD d :v");
    expect(bindUpdate(update, trusted)).toEqual(bindUpdate(update, checked));
  });
});

describe("reserved words", () => {
  it("include all 573 of DynamoDB's, and match case-insensitively", () => {
    expect(RESERVED_WORDS.size).toBe(573);
    for (const word of ["ABORT", "status", "Name", "ttl", "ZONE", "_id"]) {
      expect(isReservedWord(word), word).toBe(word !== "_id");
    }
  });
});
