import { expect, it } from "vitest";
import { RequestIds } from "../../../node/http/request-id.js";

it("request ids count up in base 32 and keep their format", () => {
  const ids = new RequestIds();
  for (let count = 1; count <= 1_100; count++) {
    const id = ids.next();
    expect(id).toMatch(/^[0-9A-V]{52}$/);
    expect(parseInt(id.slice(0, 12), 32)).toBe(count);
  }
});
