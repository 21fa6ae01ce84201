import { expect, it } from "vitest";
import { pause } from "../../../core/async/pause.js";

/** A timer that the test fires manually. */
class Timer {
  callback: (() => void) | undefined;

  after(_delayMs: number, callback: () => void): () => void {
    this.callback = callback;
    return () => (this.callback = undefined);
  }
}

it("an abortable sleep ends when its time is up or its AbortSignal fires", async () => {
  const timer = new Timer();
  const timed = pause(timer, 1_000, new AbortController().signal);
  timer.callback!();
  await timed;

  const abort = new AbortController();
  const aborted = pause(timer, 1_000, abort.signal);
  abort.abort();
  await aborted;
  expect(timer.callback).toBeUndefined();

  await pause(timer, 1_000, abort.signal);
  expect(timer.callback).toBeUndefined();
});
