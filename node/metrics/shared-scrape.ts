/**
 * Limits the cost of scrapes, which need no authentication and take milliseconds to render. Concurrent scrapes share
 * one rendering, and each rendering is followed by a pause (W7).
 */
import type { Registry } from "prom-client";
import type { Clock } from "../../core/clock.js";
import { pause } from "../../core/async/pause.js";

/** Length of the pause, as a multiple of the rendering time. */
const REST_FACTOR = 4;
const REST_MS_MAX = 250;

/**
 * Returns a function that resolves to the metrics text. The text is always rendered after the call, so it is never
 * stale.
 */
export function sharedScrape(registry: Pick<Registry, "metrics">, clock: Clock): () => Promise<Buffer> {
  let next: Promise<Buffer> | undefined;
  let restsUntilMs = -Infinity;

  const render = async (): Promise<Buffer> => {
    await new Promise<void>((resolve) => clock.atTurnEnd(resolve));
    const restMs = restsUntilMs - clock.monotonicMs();
    if (restMs > 0) await pause(clock, restMs);
    next = undefined;
    const startMs = clock.monotonicMs();
    const text = Buffer.from(await registry.metrics());
    const endMs = clock.monotonicMs();
    restsUntilMs = endMs + Math.min(REST_FACTOR * (endMs - startMs), REST_MS_MAX);
    return text;
  };
  return () => (next ??= render());
}
