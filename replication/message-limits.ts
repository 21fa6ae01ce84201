/**
 * How large a message between nodes may be. The limits of the transport and of the database are derived from these.
 * docs/protocol.md lists what bounds each kind of message.
 */
import { CoveyError, type ErrorCode } from "../core/errors.js";

export const MEBIBYTE = 1024 * 1024;

/** One encoded message. All nodes must agree on it. */
export const MESSAGE_BYTES_MAX = 32 * MEBIBYTE;

/**
 * One command, result or log entry, and so one row. The rest of a message is for its header and for the smaller rows that
 * come first in a chunk (`chunkBytesMax`).
 */
export const PAYLOAD_BYTES_MAX = MESSAGE_BYTES_MAX - MEBIBYTE;

/** Where a list can be split freely, a batch stays below this, so that it does not hold up other messages. */
export const BATCH_BYTES_MAX = MESSAGE_BYTES_MAX / 8;

/** A command, result or log entry is larger than PAYLOAD_BYTES_MAX. It was neither sent nor logged. */
export class OversizedError extends CoveyError {
  constructor(code: ErrorCode, what: string, bytes: number) {
    super(code, `${what} is too large to send between nodes: ${bytes} bytes (limit: ${PAYLOAD_BYTES_MAX})`);
  }
}
