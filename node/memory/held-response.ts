/** Charges responses to memory from their creation until they are delivered. */
import { effectOf } from "../../database/operations/index.js";
import type { MemoryShare } from "./memory-share.js";

/** Shorter responses are not counted, because the socket accepts them immediately or there are few of them. */
const COUNTED_BYTES_MIN = 16 * 1024;

/**
 * Charges a response to memory and returns the number of bytes to release after delivery. Throws a ThrottlingException
 * if a read's response does not fit. A write's response is always accepted, because it reports the outcome. So is an
 * error response, for which `operation` is omitted.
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
