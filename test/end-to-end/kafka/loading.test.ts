/** Reads the package's chunks, to show which commands can load the Kafka client. */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { MAIN } from "../../support/local-nodes.js";

const CHUNKS = join(dirname(MAIN), "chunks");
const read = (file: string): string => readFileSync(join(CHUNKS, file), "utf8");

it("only covey sink kafka loads the Kafka client, and neither a node nor another command does", () => {
  const chunks = readdirSync(CHUNKS).filter((file) => file.endsWith(".cjs"));
  const maps = readdirSync(CHUNKS).filter((file) => file.endsWith(".map"));
  const withClient = maps.filter((file) => read(file).includes("node_modules/@platformatic/"));
  expect(withClient).toHaveLength(1);
  const name = withClient[0]!.replace(/\.map$/, "");
  const loads = chunks
    .flatMap((chunk) => read(chunk).split("\n"))
    .filter((line) => line.includes(`./${name}`));
  expect(loads).toEqual([expect.stringMatching(/^\s+const \{ openKafka \} = await /)]);
  // It needs nothing from outside the package.
  expect(read(name)).not.toMatch(/createRequire|native\.wasm/);
});
