import { Scheduler } from "../../../core/scheduler.js";
import type { Request } from "../../../replication/partition/request.js";
import { ManualClock } from "../../support/manual-clock.js";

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
    slice: new Scheduler(new ManualClock()).sliceOf(),
    ...options,
  };
}
