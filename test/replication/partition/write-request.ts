import type { Request } from "../../../replication/partition/request.js";

/** Builds a write request for partition 0 without a deadline. `options` overrides the defaults. */
export function writeRequest(command: Uint8Array, options: Partial<Request> = {}): Request {
  return {
    partition: 0,
    operation: "write",
    consistency: "strong",
    command,
    operationId: "",
    retry: false,
    beganMs: 0,
    deadlineMs: Infinity,
    afterIndex: 0,
    depth: undefined,
    session: undefined,
    trace: undefined,
    ...options,
  };
}
