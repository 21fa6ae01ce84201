import { expect, it } from "vitest";
import { PHASE_MS } from "../../../core/system.js";
import { createMetrics } from "../../../node/metrics/metrics.js";

it("tells how long the event loop was blocked, once", async () => {
  const { registry } = createMetrics({ processMetrics: true });
  const maxSeconds = async (): Promise<number> => {
    const text = await registry.metrics();
    expect(text.match(/^nodejs_eventloop_lag\w* /gm)).toHaveLength(8);
    return Number(/^nodejs_eventloop_lag_max_seconds (\S+)$/m.exec(text)![1]);
  };
  const looks = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 300));
  await looks();
  await maxSeconds();
  // From just after a look, which hides most of a pause.
  await new Promise((resolve) =>
    setTimeout(resolve, 505 - ((performance.now() + 500 - (PHASE_MS % 500)) % 500)),
  );
  const endMs = performance.now() + 800;
  while (performance.now() < endMs);
  await looks();
  const blocked = await maxSeconds();
  // It looks at least every 250 ms, so it was due within the first of them.
  expect(blocked).toBeGreaterThanOrEqual(0.54);
});
