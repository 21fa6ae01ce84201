/** Starts servers, and stops them however the program ends. */
export const SIGNALS = ["SIGINT", "SIGTERM"] as const;
export const EXIT_INTERRUPTED = 130;

/** Runs `work` once all have started. On SIGINT and SIGTERM, it stops them and exits. */
export async function withServers<Server extends { stop(): Promise<void> }, T>(
  starting: readonly Promise<Server>[],
  work: (servers: Server[]) => Promise<T>,
): Promise<T> {
  let stopping: Promise<unknown> | undefined;
  const stop = () =>
    (stopping ??= Promise.allSettled(starting).then((starts) =>
      Promise.all(starts.filter((start) => start.status === "fulfilled").map(({ value }) => value.stop())),
    ));
  const onSignal = () => void stop().finally(() => process.exit(EXIT_INTERRUPTED));
  for (const signal of SIGNALS) process.on(signal, onSignal);
  try {
    return await work(await Promise.all(starting));
  } finally {
    await stop();
    for (const signal of SIGNALS) process.off(signal, onSignal);
  }
}
