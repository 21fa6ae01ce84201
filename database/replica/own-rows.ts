/** After a cutover, both halves have all rows until they have swept. This tells a partition's own rows from the others (L15). */
import { asBuffer, compareBytes, earlierKey, keyAfter, laterKey, prefixEnd } from "../../core/bytes.js";
import type { TokenRange } from "../../core/partition-map.js";
import { RecordKind } from "../../core/record-kind.js";
import { TOKEN_BYTES } from "../../core/token.js";
import type { PartitionRange, PartitionView, Range, Row } from "../../replication/machine.js";
import { CHANGE_TOKEN_AT } from "../records/change-record.js";
import {
  EXPIRY_TOKEN_AT,
  GLOBAL_INDEX_TOKEN_AT,
  QUEUE_TOKEN_AT,
  VERSION_TOKEN_AT,
} from "../records/derived-key.js";
import {
  ITEM_TOKEN_AT,
  LOCAL_INDEX_TOKEN_AT,
  rangeOfPrefix,
  rangeOfTokens,
  type KeyRange,
} from "../records/record-key.js";

/** The offset of the token in the keys of each kind of row that belongs to one. */
const TOKEN_AT: Readonly<Record<number, number | undefined>> = {
  [RecordKind.item]: ITEM_TOKEN_AT,
  [RecordKind.localIndex]: LOCAL_INDEX_TOKEN_AT,
  [RecordKind.globalIndex]: GLOBAL_INDEX_TOKEN_AT,
  [RecordKind.expiry]: EXPIRY_TOKEN_AT,
  [RecordKind.change]: CHANGE_TOKEN_AT,
  [RecordKind.version]: VERSION_TOKEN_AT,
  [RecordKind.queue]: QUEUE_TOKEN_AT,
};
/** The rows that are swept. Change rows are deleted by marks, as usual (B7). */
export const SWEPT_ROWS = [
  { gte: Uint8Array.of(RecordKind.item), lt: Uint8Array.of(RecordKind.expiry + 1) },
  rangeOfPrefix(Uint8Array.of(RecordKind.version)),
  rangeOfPrefix(Uint8Array.of(RecordKind.queue)),
] as const;
/** A step of a sweep ends with the scan that brings it to either limit. Scans are short, because a row may have 400 KB. */
const SWEEP_ROWS = 256;
const SWEEP_BYTES = 256 * 1024;
const SCAN_ROWS = 32;

/** Whether the row belongs to a token outside of `tokens`. */
export function isForeign(key: Uint8Array, { firstToken, lastToken }: TokenRange): boolean {
  const at = TOKEN_AT[key[0]!];
  if (at === undefined || key.length < at + TOKEN_BYTES) return false;
  const token = asBuffer(key).readUInt32BE(at);
  return token < firstToken || token > lastToken;
}

/** Returns a view whose scans skip the rows of other partitions. */
export function ownRows(view: PartitionView): PartitionView {
  const { range } = view;
  if (range.depth === 0) return view;
  // Only a query scans in reverse, and all its rows have one token.
  return { ...view, scan: (keys) => (keys.reverse === true ? view.scan(keys) : scanOwn(view, keys, range)) };
}

/** Returns the part of a range of one table or index that has the partition's own rows. */
export function ownPart(keys: KeyRange, range: PartitionRange): KeyRange {
  const own = range.depth === 0 ? undefined : ownKeysBeside(keys.gte, range);
  return own === undefined ? keys : { gte: laterKey(keys.gte, own.gte), lt: earlierKey(keys.lt, own.lt) };
}

async function scanOwn(view: PartitionView, keys: Range, tokens: TokenRange): Promise<Row[]> {
  const { lt, limit } = keys;
  const rows: Row[] = [];
  for (let gte = firstOwnFrom(keys.gte, tokens); compareBytes(gte, lt) < 0;) {
    const batch = await view.scan({ ...keys, gte });
    rows.push(...batch.filter(({ key }) => !isForeign(key, tokens)));
    if (batch.length < limit || rows.length >= limit) break;
    gte = firstOwnFrom(keyAfter(batch.at(-1)!.key), tokens);
  }
  return rows.slice(0, limit);
}

/** Returns `key`, or a later one if only foreign rows lie between the two. */
function firstOwnFrom(key: Uint8Array, tokens: TokenRange): Uint8Array {
  const own = ownKeysBeside(key, tokens);
  if (own === undefined) return key;
  if (compareBytes(key, own.gte) < 0) return own.gte;
  return compareBytes(key, own.lt) < 0 ? key : prefixEnd(own.gte.subarray(0, -TOKEN_BYTES))!;
}

/** Returns the range of the own keys that are the same as `key` up to the token. */
function ownKeysBeside(key: Uint8Array, { firstToken, lastToken }: TokenRange) {
  const at = TOKEN_AT[key[0]!];
  return at === undefined || key.length < at
    ? undefined
    : rangeOfTokens(key.subarray(0, at), firstToken, lastToken);
}

/** Serves an `OtherHalfRequest`: returns the keys of foreign rows, and then the key to go on from, which is empty at the end. */
export async function readOtherHalf(gte: Uint8Array, view: PartitionView): Promise<Uint8Array[]> {
  const { range } = view;
  const [swept, following] = SWEPT_ROWS.filter(({ lt }) => compareBytes(gte, lt) < 0);
  const foreign: Uint8Array[] = [];
  for (let rows = 0, bytes = 0; rows < SWEEP_ROWS && bytes < SWEEP_BYTES; rows += SCAN_ROWS) {
    const page = await view.scan({ gte, lt: swept!.lt, limit: SCAN_ROWS });
    for (const { key, value } of page) {
      bytes += key.length + value.length;
      if (isForeign(key, range)) foreign.push(key);
    }
    if (page.length < SCAN_ROWS) return [...foreign, following?.gte ?? new Uint8Array(0)];
    const last = page.at(-1)!.key;
    gte = (isForeign(last, range) ? undefined : ownKeysBeside(last, range)?.lt) ?? keyAfter(last);
  }
  return [...foreign, gte];
}
