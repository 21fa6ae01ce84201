/**
 * Where the database keeps its records inside a partition's column family.
 *
 *     item             kind  table(4)           token(4) partition-key sort-key
 *     local index      kind  table(4) index(1)  token(4) partition-key index-sort-key sort-key
 *     item collection  kind  table(4) 0         token(4) partition-key
 *     statistics       kind  "statistics/" table(4)
 *
 * The token leads the key, so that ranges of tokens can be scanned in parallel. The partition key carries its length,
 * since only equality is ever asked of it; sort keys keep their order, the last one as it is, the one before it
 * terminated. Kinds are in core/record-kind.ts.
 */
import { RecordKind } from "../../core/record-kind.js";
import { KeyReader, KeyWriter } from "../../core/items/key-encoding.js";
import { prefixEnd } from "../../core/bytes.js";

/** The place in a local index that holds the sizes of item collections; indexes are numbered from 1. */
const COLLECTION_INDEX = 0;
const INDEX_AT = 5;
const STATISTICS_NAME = Buffer.from("statistics/", "latin1");

/** The rows of a table, or of one of its indexes. */
export interface RowSource {
  readonly tableId: number;
  /** Absent: the table itself. */
  readonly indexId?: number | undefined;
}

/** The rows of a source with one partition key, as `storedPartitionKey` gives it. */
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

/** The table that an item key belongs to, without reading the rest. */
export function tableIdOfItemKey(key: Uint8Array): number {
  return ((key[1]! << 24) | (key[2]! << 16) | (key[3]! << 8) | key[4]!) >>> 0;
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

/** The record that holds the bytes of all items and local index entries with one partition key. */
export function collectionKey(address: Collection): Uint8Array {
  return collectionWriter(address, COLLECTION_INDEX).key();
}

export function isCollectionKey(key: Uint8Array): boolean {
  return key[0] === RecordKind.localIndex && key[INDEX_AT] === COLLECTION_INDEX;
}

/** The record that holds a table's figures in this partition; see table-statistics-record.ts. */
export function statisticsKey(tableId: number): Uint8Array {
  return new KeyWriter().byte(RecordKind.meta).raw(STATISTICS_NAME).uint32(tableId).key();
}

/** What all rows of a collection begin with. */
export function collectionPrefix(collection: Collection): Uint8Array {
  return collectionWriter(collection, collection.indexId).key();
}

/** Keys from `gte` (included) to `lt` (excluded). */
export interface KeyRange {
  readonly gte: Uint8Array;
  readonly lt: Uint8Array;
}

/** Everything that begins with `prefix`. */
export function rangeOfPrefix(prefix: Uint8Array): KeyRange {
  return { gte: prefix, lt: prefixEnd(prefix)! };
}

/** Of the rows that begin with `prefix` and a token, those with tokens from `firstToken` to `lastToken`, included. */
export function rangeOfTokens(prefix: Uint8Array, firstToken: number, lastToken: number): KeyRange {
  const first = (token: number): Uint8Array => new KeyWriter().raw(prefix).uint32(token).key();
  return {
    gte: first(firstToken),
    lt: lastToken === 0xffffffff ? prefixEnd(first(lastToken))! : first(lastToken + 1),
  };
}

/** What stands before the token in the rows of a table (`indexId` absent) or of one of its local indexes. */
export function rowsPrefix(tableId: number, indexId?: number): Uint8Array {
  return indexId === undefined
    ? new KeyWriter().byte(RecordKind.item).uint32(tableId).key()
    : new KeyWriter().byte(RecordKind.localIndex).uint32(tableId).byte(indexId).key();
}

/** The rows of a table of one kind. */
export function rangeOfKind(kind: number, tableId: number): KeyRange {
  return rangeOfPrefix(new KeyWriter().byte(kind).uint32(tableId).key());
}

/** The smallest key after `key`. */
export function keyAfter(key: Uint8Array): Uint8Array {
  const after = new Uint8Array(key.length + 1);
  after.set(key);
  return after;
}

function collectionWriter(address: Collection, indexId: number | undefined): KeyWriter {
  return sourceWriter(address.tableId, indexId).uint32(address.token).lengthPrefixed(address.partitionKey);
}

function sourceWriter(tableId: number, indexId: number | undefined): KeyWriter {
  return indexId === undefined
    ? new KeyWriter().byte(RecordKind.item).uint32(tableId)
    : new KeyWriter().byte(RecordKind.localIndex).uint32(tableId).byte(indexId);
}
