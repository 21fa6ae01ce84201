/**
 * The limits that keep the database's results and log entries within PAYLOAD_BYTES_MAX. They count encoded bytes.
 * DynamoDB's sizes do not bound those: in JSON, a control character takes 6 bytes, an empty string in a list 9, and the
 * number 1E125 more than 130.
 */
import { MEBIBYTE, PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";

/** One stored item or index row. Only an item with tens of thousands of long numbers, such as 1E100, needs more. */
export const STORED_ITEM_BYTES_MAX = 4 * MEBIBYTE;

/** For keys, locks and other small parts of an entry that the limits below do not count. */
const RESERVE_BYTES = MEBIBYTE;

/** A read of several items ends with the item that reaches this. */
export const READ_BYTES_MAX = 16 * MEBIBYTE;

/** The values that a write to one item stores. Its entry also has a result, which may show an item. */
export const WRITE_BYTES_MAX = 24 * MEBIBYTE;

/** The keys and values that a transaction writes to one partition. */
export const TRANSACTION_ENTRY_BYTES_MAX = 16 * MEBIBYTE;

/** The old and new items of a transaction in one partition. Its prepare stores the new ones in one row. */
export const TRANSACTION_ITEMS_BYTES_MAX = 12 * MEBIBYTE;

/** What one entry applies of a decided transaction. The entry also stores the items that are still to be applied. */
export const FINISH_BYTES_MAX = PAYLOAD_BYTES_MAX - TRANSACTION_ITEMS_BYTES_MAX - RESERVE_BYTES;
