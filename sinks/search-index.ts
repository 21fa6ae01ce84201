/**
 * Keeps an Elasticsearch or OpenSearch index in sync with a table through the `_bulk` endpoint. Each item becomes one
 * document, whose id is derived from the item's key.
 *
 * Each change uses its stream position as the document's external version. The index ignores older versions, so
 * duplicate deliveries are harmless.
 */
import { createHash } from "node:crypto";
import { DecimalNumber, type NativeItem, type NativeValue, type StreamRecord } from "../client/index.js";
import { originOf } from "../core/connections/http-request.js";
import { checkedUrl, isUnavailable, post } from "./post.js";
import { groupsOf, type Refusal, type Sink, type SinkSource } from "./sink.js";

const REQUEST_BYTES_MAX = 5 * 1024 * 1024;
const REQUEST_RECORDS_MAX = 1_000;
/** Maximum length of a document id that the search index accepts. */
const ID_BYTES_MAX = 512;
/**
 * Number of low bits in a document version that hold the log index. The remaining bits of the positive 64-bit integer
 * hold the recovery epoch.
 */
const INDEX_BITS = 43n;
const CONFLICT = 409;
/** An error type that is reported per document but means that the whole index is unavailable. */
const INDEX_CLOSED = "index_closed_exception";

export interface SearchIndexOptions extends SinkSource {
  /** URL of the search cluster, such as http://localhost:9200. */
  readonly url: string;
  readonly index: string;
  readonly authorization?: string | undefined;
}

interface Action {
  readonly record: StreamRecord;
  readonly lines: string;
}

/** The result of one bulk action. Deleting a missing document is not an error. */
interface Outcome {
  readonly status: number;
  readonly error?: { readonly type: string; readonly reason: string };
}

export class SearchIndex implements Sink {
  readonly views = ["NEW_IMAGE", "NEW_AND_OLD_IMAGES"] as const;
  readonly recordsMin = REQUEST_RECORDS_MAX;
  readonly waitMs = 200;
  readonly #options: SearchIndexOptions;
  readonly #url: string;

  constructor(options: SearchIndexOptions) {
    this.#options = options;
    this.#url = `${checkedUrl(options.url).replace(/\/$/, "")}/_bulk`;
  }

  async deliver(records: readonly StreamRecord[], signal: AbortSignal): Promise<readonly Refusal[]> {
    const actions = records.map((record) => ({ record, lines: this.#linesOf(record) }));
    const refusals: Refusal[] = [];
    const bounds = {
      countMax: REQUEST_RECORDS_MAX,
      bytesMax: REQUEST_BYTES_MAX,
      bytesOf: ({ lines }: Action) => Buffer.byteLength(lines),
    };
    for (const group of groupsOf(actions, bounds)) refusals.push(...(await this.#send(group, signal)));
    return refusals;
  }

  #linesOf({ dynamodb }: StreamRecord): string {
    const id = documentId(this.#options.keyNames.map((name) => dynamodb.keys[name]!));
    const target = `{"_index":${JSON.stringify(this.#options.index)},"_id":${JSON.stringify(id)},`;
    const meta = `${target}"version":${versionOf(dynamodb.sequenceNumber)},"version_type":"external"}`;
    if (dynamodb.newImage === undefined) return `{"delete":${meta}}\n`;
    return `{"index":${meta}}\n${plainJson(dynamodb.newImage)}\n`;
  }

  async #send(actions: readonly Action[], signal: AbortSignal): Promise<readonly Refusal[]> {
    const {
      status,
      body: response,
      excerpt,
    } = await post(this.#url, {
      body: actions.map(({ lines }) => lines).join(""),
      authorization: this.#options.authorization,
      signal,
      headers: { "content-type": "application/x-ndjson" },
    });
    if (status >= 300) throw new Error(`${originOf(this.#url)} returned status ${status}: ${excerpt}`);
    const outcomes = outcomesOf(response.toString());
    if (outcomes?.length !== actions.length)
      throw new Error(`${originOf(this.#url)} did not respond like a search index: ${excerpt}`);
    return outcomes.flatMap(({ status: outcome, error }, i) => {
      // Treat a version conflict as success, because the index already has this version or a newer one.
      if (error === undefined || outcome === CONFLICT) return [];
      const reason = `status ${outcome}: ${error.type}: ${error.reason}`;
      if (isUnavailable(outcome) || error.type === INDEX_CLOSED)
        throw new Error(`${originOf(this.#url)}: ${reason}`);
      return [{ record: actions[i]!.record, reason }];
    });
  }
}

/** Returns one result per action, or `undefined` if the body is not a bulk response. */
function outcomesOf(text: string): readonly Outcome[] | undefined {
  try {
    const { items } = JSON.parse(text) as { readonly items: readonly Readonly<Record<string, Outcome>>[] };
    return items.map((item) => Object.values(item)[0]!);
  } catch {
    return undefined;
  }
}

/** Returns the URL-encoded key values joined by a slash, or their hash if that would be too long. */
export function documentId(keys: readonly NativeValue[]): string {
  const id = keys
    .map((key) =>
      encodeURIComponent(key instanceof Uint8Array ? Buffer.from(key).toString("base64") : String(key)),
    )
    .join("/");
  return id.length <= ID_BYTES_MAX ? id : createHash("sha256").update(id).digest("hex");
}

/**
 * Returns a version that increases with each change to an item. A sequence number is the digit 1, the recovery epoch
 * (10 digits), the log index (15) and the record's number within the entry (3).
 */
export function versionOf(sequenceNumber: string): bigint {
  return (BigInt(sequenceNumber.slice(1, 11)) << INDEX_BITS) + BigInt(sequenceNumber.slice(11, 26));
}

/**
 * Serializes a value as plain JSON. Numbers keep all their digits, sets become arrays, and binary values become base64.
 */
export function plainJson(value: NativeValue): string {
  if (value === null || typeof value === "string" || typeof value === "boolean") return JSON.stringify(value);
  if (typeof value === "number" || typeof value === "bigint" || value instanceof DecimalNumber)
    return String(value);
  if (value instanceof Uint8Array) return JSON.stringify(Buffer.from(value).toString("base64"));
  if (value instanceof Set) return listJson([...(value as ReadonlySet<NativeValue>)]);
  if (Array.isArray(value)) return listJson(value as readonly NativeValue[]);
  const members = Object.entries(value as NativeItem);
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${plainJson(member)}`).join(",")}}`;
}

function listJson(values: readonly NativeValue[]): string {
  return `[${values.map(plainJson).join(",")}]`;
}
