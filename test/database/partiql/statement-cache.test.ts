import { expect, it } from "vitest";
import { cachedStatement } from "../../../database/partiql/statement-cache.js";

it("parses each statement once", () => {
  const text = "SELECT * FROM users";
  expect(cachedStatement(text)).toBe(cachedStatement(text));
});
