import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import loadAssembler from "wabt";

it("the committed bytes of the kernel are what its source assembles to", async () => {
  const source = await readFile(new URL("../../../database/vectors/kernel.wat", import.meta.url), "utf8");
  const { buffer } = (await loadAssembler()).parseWat("kernel.wat", source).toBinary({});
  const text = `/** kernel.wat, assembled, in base64. Do not edit. */\nexport const KERNEL =\n  "${Buffer.from(buffer).toString("base64")}";\n`;
  await expect(text).toMatchFileSnapshot("../../../database/vectors/kernel.ts");
});
