/** Compares compact items with zstd (ADR 0034). The rows for zstd need Node.js 24. */
import zlib from "node:zlib";
import { compactItem, expandItem } from "../../core/items/compact-item.js";
import { NameDictionary } from "../../core/items/name-dictionary.js";
import { NameSample } from "../../database/sealing/name-sample.js";
import { DOCUMENTS } from "../load/documents.js";
import { microsecondsOf } from "./microseconds.js";
import { encodeItem } from "../../core/items/item-codec.js";
import type { Item } from "../../core/items/attribute-value.js";

type Convert = (bytes: Uint8Array, options?: object) => Uint8Array;

const { zstdCompressSync, zstdDecompressSync } = zlib as unknown as Partial<Record<string, Convert>>;
const ZSTD_LEVEL_PARAMETER = 100;

for (const [name, documentOf] of Object.entries(DOCUMENTS)) {
  const items = Array.from({ length: 1_024 }, (_, i) => documentOf(i) as Item);
  const texts = items.map(encodeItem);
  const sample = new NameSample();
  for (const [i, text] of texts.slice(0, 64).entries()) sample.add(text, items[i]!, text.length);
  console.log(`${name}, ${(Buffer.concat(texts).length / texts.length).toFixed()} bytes of JSON each`);
  for (const dictionary of [new NameDictionary([]), new NameDictionary(sample.namesBeyond())])
    compare(
      `compact, ${dictionary.names.length} names`,
      texts,
      (json) => compactItem(json, dictionary)!,
      (bytes) => expandItem(bytes, dictionary, 2_000),
    );
  if (zstdCompressSync === undefined || zstdDecompressSync === undefined) continue;
  const withoutValues = texts
    .slice(0, 4)
    .join("")
    .replaceAll(/(?<="[SN]":")[^"]*/g, "");
  for (const dictionary of [undefined, Buffer.from(withoutValues)])
    compare(
      dictionary ? "zstd 1, names and types" : "zstd 1",
      texts,
      (json) => zstdCompressSync(json, { dictionary, params: { [ZSTD_LEVEL_PARAMETER]: 1 } }),
      (bytes) => zstdDecompressSync(bytes, { dictionary }),
    );
}

function compare(label: string, texts: readonly Uint8Array[], shrink: Convert, expand: Convert): void {
  const short = texts.map((text) => shrink(text));
  const percent = ((100 * Buffer.concat(short).length) / Buffer.concat(texts).length).toFixed();
  const time = (convert: Convert, all: readonly Uint8Array[]) =>
    microsecondsOf((i) => convert(all[i % all.length]!)).toFixed(1);
  console.log(
    `  ${label.padEnd(24)} ${percent}%, ${time(shrink, texts)} µs to shrink, ${time(expand, short)} µs to expand`,
  );
}
