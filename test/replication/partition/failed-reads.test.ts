import { expect, it, vi } from "vitest";
import { AppliedState, type AppliedStateOptions } from "../../../replication/partition/applied-state.js";
import { writeRequest } from "./write-request.js";

it.each([
  [new RangeError("Maximum call stack size exceeded"), "refused", [1, 0]],
  [new Error("IO error"), "elsewhere", [0, 1]],
])(
  "a read that throws fails if the cause is a bug, and goes to another replica if it is an I/O error (%s: %s)",
  async (error, kind, calls) => {
    const [onBug, readFailed] = [vi.fn(), vi.fn()];
    const options = {
      context: { store: {} },
      machine: { read: () => Promise.reject(error) },
      onBug,
      readFailed,
    };
    const state = new AppliedState(options as unknown as AppliedStateOptions);
    expect(await new Promise((settle) => state.serve(writeRequest(new Uint8Array()), settle))).toMatchObject({
      kind,
    });
    expect([onBug.mock.calls.length, readFailed.mock.calls.length]).toEqual(calls);
  },
);
