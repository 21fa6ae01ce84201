/** Benchmarks vector indexes on three nodes. README.md describes the parts. Linux only. */
import { parseArgs } from "node:util";
import { measureFreshness } from "./vectors/freshness.js";
import { measureRecall } from "./vectors/recall.js";
import { measureScale } from "./vectors/scale.js";

const USAGE = `usage: vectors.js recall --embeddings FILE --postgres BIN_FOLDER [--items 100000] [--replacements 3]
       vectors.js scale [--items 1000000]
       vectors.js freshness [--items 1000]`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    embeddings: { type: "string" },
    postgres: { type: "string" },
    items: { type: "string" },
    replacements: { type: "string", default: "3" },
  },
});
const { embeddings, postgres, items, replacements } = values;
const part = positionals.join(" ");

if (part === "recall" && embeddings !== undefined && postgres !== undefined)
  await measureRecall({
    embeddings,
    postgres,
    items: Number(items ?? 100_000),
    replacements: Number(replacements),
  });
else if (part === "scale") await measureScale(Number(items ?? 1_000_000));
else if (part === "freshness") await measureFreshness(Number(items ?? 1_000));
else {
  console.error(USAGE);
  process.exitCode = 2;
}
