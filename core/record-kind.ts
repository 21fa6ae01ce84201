/**
 * The first byte of every key in a partition's column family. It gives each kind of record its own key range, which can
 * be scanned, moved and dropped separately. Never renumber these, because they are stored on disk.
 */
export const RecordKind = {
  /** An item of a table. */
  item: 0x01,
  /** An entry of a local secondary index, or the size of an item collection. */
  localIndex: 0x02,
  /** An entry of a global secondary index. */
  globalIndex: 0x03,
  /** The expiry time of an item. */
  expiry: 0x04,
  /** A transaction's lock on an item. Its key is the item's key with the kind byte replaced. */
  lock: 0x05,
  /** A partition's record of a transaction. */
  transaction: 0x06,
  /** The version of an item in a global table. */
  version: 0x07,
  /** A log entry. */
  log: 0x10,
  /** A stream record. */
  stream: 0x11,
  /** A change waiting to be forwarded to a global index partition. */
  outbox: 0x12,
  /** A change to an item, waiting to be archived. */
  change: 0x13,
  /** An item's place in the order in which a global table is sent to other regions. */
  queue: 0x14,
  /** Metadata, keyed by name. */
  meta: 0x20,
} as const;

/** Whether the partition's leader sends the row elsewhere: to a global index, or to another region. */
export function isOutgoing(key: Uint8Array): boolean {
  return key[0] === RecordKind.outbox || key[0] === RecordKind.queue;
}
