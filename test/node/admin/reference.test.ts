import { expect, it } from "vitest";
import { adminReference } from "./reference.js";

it("docs/admin-api.md matches the route table; run this file with -u to update it", async () => {
  await expect(adminReference()).toMatchFileSnapshot("../../../docs/admin-api.md");
});
