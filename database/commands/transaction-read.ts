/**
 * Strong reads for transactions.
 *
 *     inspect  code, 0, include items, clauses, key count, keys: items with their locks and versions (T14 to T16)
 *     record   code, 1, token: the partition's record of a transaction (T14)
 *     claim    code, 2, token: the hash of the request that the token belongs to (T13)
 */
import { ByteReader, ByteWriter } from "../../core/byte-writer.js";
import type { LogIndex } from "../../core/ids.js";
import { decodeLock, type Lock } from "../records/transaction-record.js";
import { readClauses, writeClauses, type Clauses } from "./clauses.js";
import { ReadCode } from "./codes.js";
import type { FoundItem } from "./read-result.js";

export interface VersionedGetRequest {
  readonly kind: "inspect";
  /** The result lists the items for these keys in order and stops early at READ_BYTES_MAX. */
  readonly keys: readonly Uint8Array[];
  /** Only the projection is used. */
  readonly clauses: Clauses;
  /** If false, only sizes, locks and versions are returned. */
  readonly showsItems: boolean;
}

export interface RecordRequest {
  readonly kind: "record" | "claim";
  readonly token: string;
}

export type TransactionRead = VersionedGetRequest | RecordRequest;

/** An item's state as observed by one strong read. */
export interface SeenItem {
  readonly lock: Lock | undefined;
  /**
   * Changes whenever the item changes. For a missing item, it is the log index of the table's last deletion in this
   * partition.
   */
  readonly version: LogIndex;
  readonly item: FoundItem | undefined;
}

const Kind = { inspect: 0, record: 1, claim: 2 } as const;

export function encodeTransactionRead(request: TransactionRead): Uint8Array {
  const writer = new ByteWriter(128).byte(ReadCode.transaction).byte(Kind[request.kind]);
  if (request.kind !== "inspect") return writer.string(request.token).finish();
  writeClauses(writer.byte(request.showsItems ? 1 : 0), request.clauses);
  return writer.bytesList(request.keys).finish();
}

/** Decodes the fields after the request code. */
export function readTransactionRead(reader: ByteReader): TransactionRead {
  const kind = reader.byte();
  if (kind !== Kind.inspect)
    return { kind: kind === Kind.record ? "record" : "claim", token: reader.string() };
  const showsItems = reader.byte() === 1;
  const clauses = readClauses(reader);
  return {
    kind: "inspect",
    showsItems,
    clauses,
    keys: reader.bytesList(),
  };
}

/** A `SeenItem` whose lock is still in its stored encoding. */
export type SeenRow = Omit<SeenItem, "lock"> & { readonly lock: Uint8Array | undefined };

const NO_BYTES = new Uint8Array(0);

export function encodeSeenItems(items: readonly SeenRow[]): Uint8Array {
  const bytes = items.reduce(
    (sum, { item, lock }) => sum + 24 + (item?.json.length ?? 0) + (lock?.length ?? 0),
    0,
  );
  const writer = new ByteWriter(bytes);
  for (const { lock, version, item } of items) {
    writer.bytes(lock ?? NO_BYTES).varint(version);
    if (item === undefined) writer.byte(0);
    else writer.varint(item.size + 1).bytes(item.json);
  }
  return writer.finish();
}

export function decodeSeenItems(bytes: Uint8Array): readonly SeenItem[] {
  const reader = new ByteReader(bytes);
  const items: SeenItem[] = [];
  while (!reader.atEnd) {
    const lock = reader.bytes();
    const version = reader.varint();
    const size = reader.varint();
    const item = size === 0 ? undefined : { size: size - 1, json: reader.bytes() };
    items.push({ lock: lock.length === 0 ? undefined : decodeLock(lock), version, item });
  }
  return items;
}
