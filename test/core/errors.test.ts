import { expect, it } from "vitest";
import { quoted } from "../../core/errors.js";

it("quotes an untrusted value in an error message, and truncates a long one", () => {
  expect(quoted("node 1")).toBe('"node 1"');
  expect(quoted(undefined)).toBe("undefined");
  expect(quoted("a".repeat(2_000_000))).toBe(`"${"a".repeat(99)}…`);
});
