import type { Clock } from "../clock.js";

const SLOW_MS = 5_000;

interface Context {
  readonly clock: Pick<Clock, "after">;
  readonly logger: { warn(fields: object, message: string): void };
}

/** Awaits `stopped`, and logs a warning that names `part` if that takes more than five seconds. */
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
