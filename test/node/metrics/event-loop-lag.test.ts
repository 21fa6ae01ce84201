import { expect, it } from "vitest";
import { PHASE_MS } from "../../../core/system.js";
import { createMetrics } from "../../../node/metrics/metrics.js";

it("reports how long the event loop was blocked, and lists each lag metric once", async () => {
  const { registry } = createMetrics({ processMetrics: true });
  const maxSeconds = async (): Promise<number> => {
    const text = await registry.metrics();
    expect(text.match(/^nodejs_eventloop_lag\w* /gm)).toHaveLength(8);
    return Number(/^nodejs_eventloop_lag_max_seconds (\S+)$/m.exec(text)![1]);
  };
  const polls = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 300));
  await polls();
  await maxSeconds();
  // Start blocking just after a sample is taken, which is the worst case for detecting a pause.
  await new Promise((resolve) =>
    setTimeout(resolve, 505 - ((performance.now() + 500 - (PHASE_MS % 500)) % 500)),
  );
  const endMs = performance.now() + 800;
  while (performance.now() < endMs);
  await polls();
  const blocked = await maxSeconds();
  // The monitor samples at least every 250 ms, so it can miss at most the first 250 ms of the pause.
  expect(blocked).toBeGreaterThanOrEqual(0.54);
});
