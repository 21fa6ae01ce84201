/** A replica counts the time of the steps that run for its partition. */
import { expect, it, vi } from "vitest";
import { Scheduler, type TimeSlice } from "../../../core/scheduler.js";
import { AppliedState, type AppliedStateOptions } from "../../../replication/partition/applied-state.js";
import { ManualClock } from "../../support/manual-clock.js";
import { Leader } from "./lone-leader.js";
import { writeRequest } from "./write-request.js";

it("a request that reads two partitions at once counts against each with its own time, also if it fails", async () => {
  const slice = new Scheduler(new ManualClock()).sliceOf("a");
  const states = [1, 2].map((partition) => {
    const read = async (_command: unknown, _view: unknown, part: TimeSlice): Promise<Uint8Array> => {
      await Promise.resolve();
      part.spend(partition);
      if (partition === 2) throw new Error("IO error");
      return new Uint8Array();
    };
    const options = { context: { store: {} }, partition, machine: { read }, readFailed: vi.fn() };
    return new AppliedState(options as unknown as AppliedStateOptions);
  });
  const request = writeRequest(new Uint8Array(), { slice });
  await Promise.all(states.map((state) => new Promise((settle) => state.serve(request, settle))));
  expect(states.map(({ work }) => work)).toEqual([
    { requests: 1, stepMs: 1 },
    { requests: 1, stepMs: 2 },
  ]);
  expect(slice.usedMs).toBe(3);
});

it("a write counts with the time of its evaluation, and not with the request's earlier steps", async () => {
  const leader = new Leader();
  await leader.open();
  const decode = leader.machine.decodeWrite.bind(leader.machine);
  vi.spyOn(leader.machine, "decodeWrite").mockImplementation((bytes) => {
    const command = decode(bytes);
    return { keys: command.keys, evaluate: (context) => ((leader.nowMs += 2), command.evaluate(context)) };
  });
  const slice = leader.scheduler.sliceOf("a");
  slice.spend(1);
  leader.add("x", { slice });
  await leader.finish();
  expect(leader.pipeline.work).toEqual({ requests: 1, stepMs: 2 });
});
