/**
 * Size limits for messages between nodes. The transport's and the database's limits are derived from these.
 * docs/protocol.md lists the limit for each kind of message.
 */
import { CoveyError, type ErrorCode } from "../core/errors.js";

export const MEBIBYTE = 1024 * 1024;

/** Maximum size of an encoded message. All nodes must agree on it. */
export const MESSAGE_BYTES_MAX = 32 * MEBIBYTE;

/**
 * Maximum size of a command, result or log entry, and therefore of a row. The rest of a message is reserved for its
 * header and for the smaller rows that come first in a chunk (`chunkBytesMax`).
 */
export const PAYLOAD_BYTES_MAX = MESSAGE_BYTES_MAX - MEBIBYTE;

/** Size at which long lists are split into batches, so that one batch does not delay other messages. */
export const BATCH_BYTES_MAX = MESSAGE_BYTES_MAX / 8;

/** A command, result or log entry is larger than PAYLOAD_BYTES_MAX. It was neither sent nor logged. */
export class OversizedError extends CoveyError {
  constructor(code: ErrorCode, what: string, bytes: number) {
    super(code, `${what} is too large to send between nodes: ${bytes} bytes (limit: ${PAYLOAD_BYTES_MAX})`);
  }
}
