/** The id, version and source of an item's document. */
import { createHash } from "node:crypto";
import { DecimalNumber, type NativeItem, type NativeValue } from "../../client/index.js";

/** Maximum length of a document id that the search index accepts. */
const ID_BYTES_MAX = 512;
/**
 * Number of low bits in a document version that hold the log index. The remaining bits of the positive 64-bit integer
 * hold the recovery epoch.
 */
const INDEX_BITS = 43n;
const EPOCH_MAX = 2 ** 20 - 1;
/**
 * The fields that OpenSearch keeps for itself. It refuses a document that has one at its top level, or in the case of
 * `_primary_term`, once the index has other documents.
 */
const METADATA_FIELDS: ReadonlySet<string> = new Set([
  "_data_stream_timestamp",
  "_doc_count",
  "_field_names",
  "_id",
  "_ignored",
  "_index",
  "_nested_path",
  "_primary_term",
  "_routing",
  "_seq_no",
  "_source",
  "_version",
]);

/** Returns the URL-encoded key values joined by a slash, or their hash if that would be too long. */
export function documentId(keys: readonly NativeValue[]): string {
  const id = (keys as readonly (string | number | bigint | DecimalNumber | Uint8Array)[])
    .map((key) =>
      encodeURIComponent(key instanceof Uint8Array ? Buffer.from(key).toString("base64") : String(key)),
    )
    .join("/");
  return id.length <= ID_BYTES_MAX ? id : createHash("sha256").update(id).digest("hex");
}

/**
 * Returns a version that follows the order of an item's changes in one stream. A sequence number is the digit 1, the
 * recovery epoch (10 digits), the log index (15) and the record's number within the entry (3). An epoch can be too large
 * to fit. Versions may then go back, as they do between streams.
 */
export function versionOf(sequenceNumber: string): bigint {
  const epoch = Math.min(Number(sequenceNumber.slice(1, 11)), EPOCH_MAX);
  return (BigInt(epoch) << INDEX_BITS) + BigInt(sequenceNumber.slice(11, 26));
}

/** Returns the item as JSON. The name of a metadata field gets underscores at its end, until no other attribute has it. */
export function sourceOf(item: NativeItem): string {
  const freeName = (name: string): string => (Object.hasOwn(item, name) ? freeName(`${name}_`) : name);
  return objectJson(
    Object.entries(item).map(([name, value]) => [METADATA_FIELDS.has(name) ? freeName(name) : name, value]),
  );
}

/**
 * Serializes a value as plain JSON. Numbers keep all their digits, sets become arrays, and binary values become base64.
 */
function plainJson(value: NativeValue): string {
  if (value === null || typeof value === "string" || typeof value === "boolean") return JSON.stringify(value);
  if (typeof value === "number" || typeof value === "bigint" || value instanceof DecimalNumber)
    return String(value);
  if (value instanceof Uint8Array) return JSON.stringify(Buffer.from(value).toString("base64"));
  if (value instanceof Set) return listJson([...(value as ReadonlySet<NativeValue>)]);
  if (Array.isArray(value)) return listJson(value as readonly NativeValue[]);
  return objectJson(Object.entries(value as NativeItem));
}

function objectJson(members: readonly (readonly [string, NativeValue])[]): string {
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${plainJson(member)}`).join(",")}}`;
}

function listJson(values: readonly NativeValue[]): string {
  return `[${values.map(plainJson).join(",")}]`;
}
