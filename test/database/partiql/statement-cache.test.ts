import { expect, it } from "vitest";
import { cachedStatement } from "../../../database/partiql/statement-cache.js";

it("the statement cache returns the same parsed statement for the same PartiQL text", () => {
  const text = "SELECT * FROM users";
  expect(cachedStatement(text)).toBe(cachedStatement(text));
});
