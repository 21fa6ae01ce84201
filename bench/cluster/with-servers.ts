/** Starts servers and makes sure that they are stopped, however the program exits. */
export const SIGNALS = ["SIGINT", "SIGTERM"] as const;
export const EXIT_INTERRUPTED = 130;

/** Runs `work` once all servers have started. On SIGINT or SIGTERM, stops the servers and exits. */
export async function withServers<Server extends { stop(): Promise<void> }, T>(
  starting: readonly Promise<Server>[],
  work: (servers: Server[]) => Promise<T>,
): Promise<T> {
  let stopping: Promise<unknown> | undefined;
  const stop = () =>
    (stopping ??= Promise.allSettled(starting).then(async (starts) => {
      const stops = starts.filter((start) => start.status === "fulfilled").map(({ value }) => value.stop());
      await Promise.allSettled(stops); // One that fails must not end the program before the others have stopped.
      await Promise.all(stops);
    }));
  const onSignal = () =>
    void stop()
      .catch(console.error)
      .finally(() => process.exit(EXIT_INTERRUPTED));
  for (const signal of SIGNALS) process.on(signal, onSignal);
  try {
    return await work(await Promise.all(starting));
  } finally {
    await stop();
    for (const signal of SIGNALS) process.off(signal, onSignal);
  }
}
