import fc from "fast-check";
import { expect, it } from "vitest";
import { compareBase64 } from "../../../core/items/base64.js";

it("comparing two base64 strings gives the same order as comparing their decoded bytes", () => {
  const byte = fc.oneof(fc.constantFrom(0, 1, 255), fc.nat(255));
  const bytes = fc.array(byte, { maxLength: 4 });
  const property = fc.property(bytes, bytes, bytes, (prefix, x, y) => {
    const [a, b] = [Buffer.from([...prefix, ...x]), Buffer.from([...prefix, ...y])];
    expect(Math.sign(compareBase64(a.toString("base64"), b.toString("base64")))).toBe(Buffer.compare(a, b));
  });
  fc.assert(property, { numRuns: 1_000 });
});
