/**
 * Limits that keep read results and log entries within PAYLOAD_BYTES_MAX. They count encoded bytes, which can far
 * exceed DynamoDB's item sizes. In JSON, a control character takes 6 bytes, an empty string in a list 9, and the number
 * 1E125 more than 130.
 */
import { MEBIBYTE, PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";

/**
 * Limit for one stored item or index row. Only an item with tens of thousands of long numbers, such as 1E100, exceeds
 * it.
 */
export const STORED_ITEM_BYTES_MAX = 4 * MEBIBYTE;

/** Headroom for keys, locks and other small parts of an entry that the limits below do not count. */
const RESERVE_BYTES = MEBIBYTE;

/** A multi-item read stops after the item that brings the result to this size. */
export const READ_BYTES_MAX = 16 * MEBIBYTE;

/** Limit for the values stored by a single-item write. The entry also holds the result, which may include an item. */
export const WRITE_BYTES_MAX = 24 * MEBIBYTE;

/** Limit for the keys and values that a transaction writes to one partition. */
export const TRANSACTION_ENTRY_BYTES_MAX = 16 * MEBIBYTE;

/**
 * Limit on the combined size of a transaction's old and new items in one partition. The prepare stores all the new
 * items in one row. This is also the limit for its change rows, which the other limits do not count.
 */
export const TRANSACTION_ITEMS_BYTES_MAX = 12 * MEBIBYTE;

/**
 * Maximum bytes of a committed transaction that one log entry applies. Leaves room for the items not yet applied, which
 * the entry also stores, and for the change rows of the others.
 */
export const FINISH_BYTES_MAX = PAYLOAD_BYTES_MAX - TRANSACTION_ITEMS_BYTES_MAX - RESERVE_BYTES;
