import { createHmac, randomBytes } from "node:crypto";
import { expect, it } from "vitest";
import { HmacKey } from "../../access/hmac-key.js";

it.each([1, 32, 64])("a key of %d bytes agrees with node:crypto as messages grow and shrink", (keyBytes) => {
  const bytes = randomBytes(keyBytes);
  const key = new HmacKey(bytes);
  for (const length of [0, 5, 5, 300, 64, 0, 301, 1]) {
    const message = randomBytes(length);
    expect(key.digest(message, "hex")).toBe(createHmac("sha256", bytes).update(message).digest("hex"));
  }
});

it("a key longer than a block is refused", () => {
  expect(() => new HmacKey(randomBytes(65))).toThrow(RangeError);
});
