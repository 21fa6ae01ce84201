/** Charges responses to memory from their creation until they are delivered. */
import { effectOf } from "../../database/operations/index.js";
import type { MemoryShare } from "./memory-share.js";

/**
 * Smaller responses are not charged to memory. The socket usually accepts them immediately, and otherwise only a few
 * can pile up.
 */
const COUNTED_BYTES_MIN = 16 * 1024;

/**
 * Charges a response to memory and returns the number of bytes to release after delivery. Throws a ThrottlingException
 * if the response to a read does not fit. The response to a write is always accepted, because the client needs to learn
 * the outcome. Error responses are always accepted too; omit `operation` for them.
 */
export function holdResponse(
  responses: MemoryShare,
  bytes: number,
  operation?: string,
  input?: unknown,
): number {
  if (bytes < COUNTED_BYTES_MIN) return 0;
  if (effectOf(operation, input) === "read") responses.take(bytes);
  else responses.add(bytes);
  return bytes;
}
