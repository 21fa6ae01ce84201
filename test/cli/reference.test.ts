import { expect, it } from "vitest";
import { commandReference } from "./reference.js";

it("docs/commands.md matches the commands; run this file with -u to update it", async () => {
  await expect(await commandReference()).toMatchFileSnapshot("../../docs/commands.md");
});
