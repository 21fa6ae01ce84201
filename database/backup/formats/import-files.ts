/** Finds the files of an import, and decompresses them. */
import { createHash } from "node:crypto";
import { CoveyError } from "../../../core/errors.js";
import type { Bucket, ListedObject } from "../../../core/object-store.js";
import type { Compression } from "../store/backup-store.js";
import type { LazyFormats } from "./import-lines.js";
import { InvalidInput } from "../../../core/formats/invalid-input.js";

/** DynamoDB's limit. */
const FILES_MAX = 50_000;

/** Lists the files under a prefix, without empty ones and those under `except`. Throws LimitExceededException, or the store's error. */
export async function listImportFiles(
  bucket: Bucket,
  prefix: string | undefined,
  signal: AbortSignal,
  except?: string,
): Promise<ListedObject[]> {
  const files: ListedObject[] = [];
  for await (const file of bucket.list(prefix ?? "", {}, signal))
    if (file.bytes > 0 && !(except && file.name.startsWith(except)) && files.push(file) > FILES_MAX)
      throw new CoveyError("LimitExceededException", `An import can have at most ${FILES_MAX} files`);
  return files;
}

export function bytesOfFiles(files: readonly ListedObject[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Identifies files by their names, sizes and versions. A job that release 0.1.0 started has only `filesDigest`. */
export function digestsOf(files: readonly ListedObject[]): { filesDigest: string; versionsDigest: string } {
  const [names, versions] = [createHash("sha256"), createHash("sha256")];
  for (const { name, bytes, version } of files) {
    names.update(JSON.stringify([name, bytes]));
    versions.update(JSON.stringify([version]));
  }
  return { filesDigest: names.digest("base64"), versionsDigest: versions.digest("base64") };
}

/** Yields a file's content in small chunks, however well it is compressed. Throws InvalidInput, or the store's error. */
export async function* decompress(
  chunks: AsyncIterable<Uint8Array>,
  type: "GZIP" | "ZSTD" | "NONE",
  { compression, formats }: { readonly compression: Compression; readonly formats: LazyFormats },
): AsyncGenerator<Uint8Array> {
  if (type === "NONE") return yield* chunks;
  if (type === "ZSTD") return yield* (await formats.zstd()).unzstd(chunks, formats.within);
  try {
    yield* compression.gunzipStream(chunks);
  } catch (error) {
    const isFromZlib = String((error as { code?: unknown }).code).startsWith("Z_");
    throw isFromZlib ? new InvalidInput("The file is damaged, or not compressed with GZIP") : error;
  }
}
