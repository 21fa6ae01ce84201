import { mkdtemp, readdir, readFile, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { ScratchFolder } from "../../../storage/directory/scratch-folder.js";

const BLOCKS = ["a secret", "another secret".repeat(10_000), "the last secret"];

async function* blocks(failure?: Error): AsyncGenerator<Uint8Array> {
  for (const block of BLOCKS) yield Buffer.from(block);
  if (failure !== undefined) throw failure;
}

async function textsOf(source: AsyncIterable<Uint8Array>): Promise<string[]> {
  const texts: string[] = [];
  for await (const block of source) texts.push(Buffer.from(block).toString());
  return texts;
}

async function setUp() {
  const directory = await mkdtemp(join(tmpdir(), "covey-scratch-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const folder = join(directory, "scratch");
  const paths = async () => (await readdir(folder)).map((name) => join(folder, name));
  return { directory, scratch: new ScratchFolder(directory), paths };
}

it("a temporary file returns the blocks written to it, and is encrypted on disk", async () => {
  const { scratch, paths } = await setUp();
  const file = await scratch.write(blocks());
  expect(await textsOf(file.read())).toEqual(BLOCKS);
  expect((await readFile((await paths())[0]!)).includes("secret")).toBe(false);
  await file.delete();
  expect(await paths()).toEqual([]);
});

it.each([0, 2, 4 + 40 + BLOCKS[0]!.length, 1_000])(
  "reading a temporary file that was truncated to %i bytes reports it as damaged",
  async (length) => {
    const { scratch, paths } = await setUp();
    const file = await scratch.write(blocks());
    await truncate((await paths())[0]!, length);
    await expect(textsOf(file.read())).rejects.toThrow(/is damaged/);
  },
);

it("a failed write leaves no temporary file behind, and those of an earlier run are deleted", async () => {
  const { directory, scratch, paths } = await setUp();
  await scratch.write(blocks());
  await writeFile(join(directory, "scratch", "left over"), "");
  await expect(new ScratchFolder(directory).write(blocks(new Error("stop")))).rejects.toThrow("stop");
  expect(await paths()).toEqual([]);
});
