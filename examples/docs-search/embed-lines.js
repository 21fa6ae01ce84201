/**
 * Writes the embedding of each line of a text file, as little-endian 32-bit floats, for bench/vectors.ts.
 *
 *     node embed-lines.js TEXTS EMBEDDINGS
 */
import { readFile, writeFile } from "node:fs/promises";
import { DIMENSIONS, embed } from "./model.js";

const BATCH_LINES = 8;

const [input, output] = process.argv.slice(2);
if (output === undefined) throw new Error("usage: embed-lines.js TEXTS EMBEDDINGS");

const lines = (await readFile(input, "utf8")).trimEnd().split("\n");
const floats = new Float32Array(lines.length * DIMENSIONS);
// The model pads a batch to its longest text, so batches of similar lengths are faster.
const waiting = [...lines.keys()].sort((a, b) => lines[a].length - lines[b].length);
while (waiting.length > 0) {
  const batch = waiting.splice(0, BATCH_LINES);
  const vectors = await embed(batch.map((line) => lines[line]));
  for (const [i, line] of batch.entries()) floats.set(vectors[i], line * DIMENSIONS);
  if (waiting.length % 5_000 < BATCH_LINES) console.log(`${waiting.length} lines left`);
}
await writeFile(output, floats);
