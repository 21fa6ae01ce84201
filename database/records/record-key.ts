/**
 * Key layout of the database's records in a partition's column family.
 *
 *     item             kind  table(4)           token(4) partition-key sort-key
 *     local index      kind  table(4) index(1)  token(4) partition-key index-sort-key sort-key
 *     item collection  kind  table(4) 0         token(4) partition-key
 *     statistics       kind  "statistics/" table(4)
 *     last load        kind  "load/" table(4)
 *     bulk load        kind  "bulk/" table(4)
 *
 * The token comes before the key values so that token ranges can be scanned in parallel. The partition key is
 * length-prefixed, since it is only compared for equality. Sort keys preserve order: the last one is stored as is, and
 * the one before it has a terminator. The kinds are defined in `core/record-kind.ts`.
 */
import { RecordKind } from "../../core/record-kind.js";
import { KeyReader, KeyWriter } from "../../core/items/key-encoding.js";
import { prefixEnd, asBuffer } from "../../core/bytes.js";

/** Reserved local index id for item collection sizes. Real indexes are numbered from 1. */
const COLLECTION_INDEX = 0;
const INDEX_AT = 5;
export const ITEM_TOKEN_AT = 5;
export const LOCAL_INDEX_TOKEN_AT = 6;
const STATISTICS_NAME = Buffer.from("statistics/", "latin1");
const BULK_LOAD_NAME = Buffer.from("bulk/", "latin1");
const LOAD_NAME = Buffer.from("load/", "latin1");

/** The rows of a table, or of one of its indexes. */
export interface RowSource {
  readonly tableId: number;
  /** Absent for the table itself. */
  readonly indexId?: number | undefined;
}

/**
 * The rows of a table or index that share one partition key. The token and key are in the form returned by
 * `storedPartitionKey`.
 */
export interface Collection extends RowSource {
  readonly token: number;
  readonly partitionKey: Uint8Array;
}

/** Encoded key values; `sortKey` is empty for a table without one. */
export interface ItemAddress extends Omit<Collection, "indexId"> {
  readonly sortKey: Uint8Array;
}

export function itemKey(address: ItemAddress): Uint8Array {
  return collectionWriter(address, undefined).raw(address.sortKey).key();
}

export function addressOfItemKey(key: Uint8Array): ItemAddress {
  const reader = new KeyReader(key);
  reader.byte();
  return {
    tableId: reader.uint32(),
    token: reader.uint32(),
    partitionKey: reader.lengthPrefixed(),
    sortKey: reader.raw(),
  };
}

/** Returns the table id of an item key without decoding the rest. */
export function tableIdOfItemKey(key: Uint8Array): number {
  return ((key[1]! << 24) | (key[2]! << 16) | (key[3]! << 8) | key[4]!) >>> 0;
}

export function tokenOfItemKey(key: Uint8Array): number {
  return asBuffer(key).readUInt32BE(ITEM_TOKEN_AT);
}

/** Returns 0 for an item or the size of a collection. */
export function localIndexOfKey(key: Uint8Array): number {
  return key[0] === RecordKind.localIndex ? key[INDEX_AT]! : 0;
}

/** Returns an item key's token, and the bytes after it, which identify the item within the token. */
export function splitItemKey(itemKey: Uint8Array): { readonly token: number; readonly key: Uint8Array } {
  const reader = new KeyReader(itemKey.subarray(INDEX_AT));
  return { token: reader.uint32(), key: reader.raw() };
}

export interface LocalIndexAddress extends ItemAddress {
  readonly indexId: number;
  readonly indexSortKey: Uint8Array;
}

export function localIndexKey(address: LocalIndexAddress): Uint8Array {
  return collectionWriter(address, address.indexId)
    .terminated(address.indexSortKey)
    .raw(address.sortKey)
    .key();
}

export function addressOfLocalIndexKey(key: Uint8Array): LocalIndexAddress {
  const reader = new KeyReader(key);
  reader.byte();
  return {
    tableId: reader.uint32(),
    indexId: reader.byte(),
    token: reader.uint32(),
    partitionKey: reader.lengthPrefixed(),
    indexSortKey: reader.terminated(),
    sortKey: reader.raw(),
  };
}

/** Returns the key of the record that holds the total size of one partition key's items and local index entries. */
export function collectionKey(address: Collection): Uint8Array {
  return collectionWriter(address, COLLECTION_INDEX).key();
}

export function isCollectionKey(key: Uint8Array): boolean {
  return key[0] === RecordKind.localIndex && key[INDEX_AT] === COLLECTION_INDEX;
}

/** Returns the key of a table's statistics in this partition; see `table-statistics-record.ts`. */
export function statisticsKey(tableId: number): Uint8Array {
  return new KeyWriter().byte(RecordKind.meta).raw(STATISTICS_NAME).uint32(tableId).key();
}

/** Returns the key of the row that holds the term and sequence of a table's last load (B17). */
export function lastLoadKey(tableId: number): Uint8Array {
  return new KeyWriter().byte(RecordKind.meta).raw(LOAD_NAME).uint32(tableId).key();
}

/** Returns the key of the row that holds the progress of a table's latest bulk load in this partition (B24). */
export function bulkLoadKey(tableId: number): Uint8Array {
  return new KeyWriter().byte(RecordKind.meta).raw(BULK_LOAD_NAME).uint32(tableId).key();
}

/** Returns the key prefix of a collection's rows. */
export function collectionPrefix(collection: Collection): Uint8Array {
  return collectionWriter(collection, collection.indexId).key();
}

/** Keys from `gte` (inclusive) to `lt` (exclusive). */
export interface KeyRange {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
}

/** Returns the range of all keys that start with `prefix`. */
export function rangeOfPrefix(prefix: Uint8Array): KeyRange {
  return { gte: prefix, lt: prefixEnd(prefix)! };
}

/**
 * Returns the range of keys that start with `prefix` followed by a token from `firstToken` to `lastToken`, inclusive.
 */
export function rangeOfTokens(prefix: Uint8Array, firstToken: number, lastToken: number): KeyRange {
  const first = (token: number): Uint8Array => new KeyWriter().raw(prefix).uint32(token).key();
  return {
    gte: first(firstToken),
    lt: lastToken === 0xffffffff ? prefixEnd(first(lastToken))! : first(lastToken + 1),
  };
}

/** Returns the key prefix, up to the token, of a local index's rows, or of the table's rows if `indexId` is absent. */
export function rowsPrefix(tableId: number, indexId?: number): Uint8Array {
  return indexId === undefined
    ? new KeyWriter().byte(RecordKind.item).uint32(tableId).key()
    : new KeyWriter().byte(RecordKind.localIndex).uint32(tableId).byte(indexId).key();
}

/** Returns the key range of a table's rows of one kind. */
export function rangeOfKind(kind: number, tableId: number): KeyRange {
  return rangeOfPrefix(new KeyWriter().byte(kind).uint32(tableId).key());
}

function collectionWriter(address: Collection, indexId: number | undefined): KeyWriter {
  return sourceWriter(address.tableId, indexId).uint32(address.token).lengthPrefixed(address.partitionKey);
}

function sourceWriter(tableId: number, indexId: number | undefined): KeyWriter {
  return indexId === undefined
    ? new KeyWriter().byte(RecordKind.item).uint32(tableId)
    : new KeyWriter().byte(RecordKind.localIndex).uint32(tableId).byte(indexId);
}
