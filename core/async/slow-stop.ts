import type { Clock } from "../clock.js";

const SLOW_MS = 5_000;

interface Context {
  readonly clock: Pick<Clock, "after">;
  readonly logger: { warn(fields: object, message: string): void };
}

/** Waits for a component to stop, and logs a warning if it takes more than five seconds. */
export async function warnIfSlowToStop(
  { clock, logger }: Context,
  part: string,
  stopped: Promise<unknown> | undefined,
): Promise<void> {
  const cancel = clock.after(SLOW_MS, () => logger.warn({ part }, "shutdown is still waiting"));
  try {
    await stopped;
  } finally {
    cancel();
  }
}
