/** Charges responses to memory from their creation until they are delivered (W10). */
import { effectOf } from "../../database/operations/index.js";
import type { MemoryShare } from "./memory-share.js";

/** Smaller responses are never refused, because the refusal would be hardly smaller. */
const REFUSED_BYTES_MIN = 16 * 1024;

/**
 * Charges a response to memory and returns the number of bytes to release after delivery. Throws a ThrottlingException
 * if the response to a read does not fit. The response to a write is always accepted, because the client needs to learn
 * the outcome. Error responses are always accepted too; omit `operation` for them. `OperationRunner` starts no more
 * requests of a principal whose share is full.
 */
export function holdResponse(
  responses: MemoryShare,
  bytes: number,
  operation?: string,
  input?: unknown,
): number {
  if (bytes >= REFUSED_BYTES_MIN && effectOf(operation, input) === "read") responses.take(bytes);
  else responses.add(bytes);
  return bytes;
}
