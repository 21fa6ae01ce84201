/** Schedules operations in a closed or open loop. Times come from `performance.now()`. */

export interface Schedule {
  readonly workers: number;
  readonly forMs: number;
  /** Performs one operation that was due at `dueMs`. Resolves to false to stop the run. Never rejects. */
  readonly perform: (worker: number, dueMs: number) => Promise<boolean>;
}

/**
 * Runs a closed loop, in which each worker sends its next request as soon as it gets a response, so the server sets the
 * pace.
 */
export async function closedLoop({ workers, forMs, perform }: Schedule): Promise<void> {
  const endMs = performance.now() + forMs;
  const work = async (worker: number) => {
    for (let nowMs = performance.now(); nowMs < endMs; nowMs = performance.now()) {
      if (!(await perform(worker, nowMs))) return;
    }
  };
  await Promise.all(Array.from({ length: workers }, (_, worker) => work(worker)));
}

/**
 * Schedules `rate` evenly spaced operations per second, no matter how slow the server is. Each goes to the worker that
 * has been idle longest, or waits for a free one. Timers have millisecond resolution, so an operation can start up to
 * about 1 ms late.
 */
export async function openLoop({ workers, forMs, perform }: Schedule, rate: number): Promise<void> {
  const startMs = performance.now();
  const free = Array.from({ length: workers }, (_, worker) => worker);
  let onFree: (() => void) | undefined;
  const untilFreed = () => new Promise<void>((resolve) => (onFree = resolve));
  let goesOn = true;
  for (let i = 1; i <= Math.ceil((forMs * rate) / 1000) && goesOn; i++) {
    const dueMs = startMs + (i * 1000) / rate;
    while (performance.now() < dueMs)
      await new Promise((resolve) => setTimeout(resolve, Math.ceil(dueMs - performance.now())));
    if (free.length === 0) await untilFreed();
    const worker = free.shift()!;
    void perform(worker, dueMs).then((more) => {
      goesOn &&= more;
      free.push(worker);
      onFree?.();
    });
  }
  while (free.length < workers) await untilFreed();
}
