/** Enforces replication's size limits in tests that run the database without replication. */
import { encodeWriteEntry } from "../../replication/consensus/entry.js";
import type { Evaluation } from "../../replication/machine.js";
import { PAYLOAD_BYTES_MAX } from "../../replication/message-limits.js";

export function checkPayload(what: string, bytes: Uint8Array): Uint8Array {
  if (bytes.length > PAYLOAD_BYTES_MAX) throw new Error(`oversized ${what}: ${bytes.length} bytes`);
  return bytes;
}

export function checkEntry(evaluation: Exclude<Evaluation, { kind: "tooEarly" }>): void {
  const effects = evaluation.kind === "write" ? evaluation.effects : [];
  const header = { kind: "write", timeMs: 0, operationId: "x".repeat(64), commandHash: 0 } as const;
  checkPayload("entry", encodeWriteEntry({ ...header, result: evaluation.result, effects }));
}
