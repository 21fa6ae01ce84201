/**
 * Writes changes as gzipped JSON lines, with one object or file per delivery and one event per line (see
 * change-event.ts). Names start with the hour of the first change, as in `2026/11/22/17/…`.
 */
import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { StreamRecord } from "../client/index.js";
import type { Bucket } from "../core/object-store.js";
import { changeEvent } from "./change-event.js";
import type { Refusal, Sink, SinkSource } from "./sink.js";

const compress = promisify(gzip);

export interface JsonLinesOptions extends SinkSource {
  readonly store: Pick<Bucket, "put">;
  /** How long to collect changes before writing them. Default 60,000. */
  readonly waitMs?: number | undefined;
}

export class JsonLines implements Sink {
  readonly views = ["KEYS_ONLY", "NEW_IMAGE", "OLD_IMAGE", "NEW_AND_OLD_IMAGES"] as const;
  /**
   * Matches a shard's maximum page size. A shard reads its next page only after the current one is delivered, so a
   * higher threshold could stall it.
   */
  readonly recordsMin = 1_000;
  readonly waitMs: number;
  readonly #options: JsonLinesOptions;

  constructor(options: JsonLinesOptions) {
    this.#options = options;
    this.waitMs = options.waitMs ?? 60_000;
  }

  async deliver(records: readonly StreamRecord[], signal: AbortSignal): Promise<readonly Refusal[]> {
    const { store, streamArn } = this.#options;
    const lines = records.map((record) => `${JSON.stringify(changeEvent(record, streamArn))}\n`);
    await store.put(nameOf(records), await compress(lines.join("")), signal);
    return [];
  }
}

/** Derives an object name from the records, so that redelivering the same records overwrites the same object. */
function nameOf(records: readonly StreamRecord[]): string {
  const time = records[0]!.dynamodb.approximateCreationDateTime.toISOString();
  const hash = createHash("sha256");
  for (const { eventID } of records) hash.update(eventID);
  const hour = time.slice(0, 13).replaceAll(/[-T]/g, "/");
  return `${hour}/${time.replaceAll(/[-:.]/g, "")}-${hash.digest("hex").slice(0, 16)}.jsonl.gz`;
}
