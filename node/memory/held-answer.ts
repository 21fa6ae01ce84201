/** Answers count from when they are made until the client has taken them. */
import { effectOf } from "../../database/operations/index.js";
import type { MemoryShare } from "./memory-share.js";

/** Shorter ones are not counted: the socket takes them at once, or they are few. */
const COUNTED_BYTES_MIN = 16 * 1024;

/**
 * Takes an answer from the memory for answers; returns the bytes to release once the client has it.
 * Throws a ThrottlingException when a read's answer does not fit. A write's is always taken: it tells what has happened.
 * So is an error response, which is passed without `operation`.
 */
export function holdAnswer(answers: MemoryShare, bytes: number, operation?: string, input?: unknown): number {
  if (bytes < COUNTED_BYTES_MIN) return 0;
  if (effectOf(operation, input) === "read") answers.take(bytes);
  else answers.add(bytes);
  return bytes;
}
