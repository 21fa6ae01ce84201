/** Settles like `work`, but rejects with the signal's reason as soon as `signal` is aborted. */
export function untilAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason as Error);
    if (signal.aborted) abort();
    else signal.addEventListener("abort", abort);
    void work.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}

/** Yields the elements, but throws the signal's reason as soon as it is aborted, even if the next one never comes. */
export async function* eachUntilAborted<T>(
  elements: Iterable<T> | AsyncIterable<T>,
  signal: AbortSignal | undefined,
): AsyncGenerator<T, void> {
  const iterator = (async function* () {
    yield* elements;
  })();
  try {
    for (;;) {
      signal?.throwIfAborted();
      const next = await untilAborted(iterator.next(), signal);
      if (next.done === true) return;
      yield next.value;
    }
  } finally {
    // The input closes only after its pending element has arrived, so do not wait for that after an abort.
    await untilAborted(iterator.return(), signal).catch((error: unknown) => {
      if (signal?.aborted !== true) throw error;
    });
  }
}
