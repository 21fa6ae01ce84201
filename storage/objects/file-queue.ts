import { withTimeLimit } from "./time-limit.js";

/** A call that has taken this long may never end. */
const HUNG_MS = 3_000;

/**
 * Runs a folder store's file operations one at a time. A call to a network mount that hangs cannot be cancelled, and it
 * occupies one of the few threads that the journal also needs. This way, such a mount can never take more than one.
 */
export class FileQueue {
  readonly #waiting = new Set<() => Promise<void>>();
  #isRunning = false;

  /** If the time limit passes or `signal` is aborted while `work` still waits for its turn, it never runs. */
  run<T>(what: string, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    let start!: () => Promise<void>;
    const result = new Promise<T>((resolve, reject) => (start = () => work().then(resolve, reject)));
    this.#waiting.add(start);
    const limited = withTimeLimit(result, what, signal, () => this.#waiting.delete(start));
    if (!this.#isRunning) void this.#drain();
    return limited;
  }

  /** Queues a clean-up that must run however long it has to wait. `work` must not reject. */
  later(work: () => Promise<void>): void {
    this.#waiting.add(work);
    if (!this.#isRunning) void this.#drain();
  }

  async #drain(): Promise<void> {
    this.#isRunning = true;
    for (const start of this.#waiting) {
      this.#waiting.delete(start);
      await killingOnExitIfHung(start());
    }
    this.#isRunning = false;
  }
}

/** Node waits for its threads before it exits, so a node that is stopped or has failed would stay, and not be restarted. */
async function killingOnExitIfHung(call: Promise<void>): Promise<void> {
  const kill = (): void => void process.kill(process.pid, "SIGKILL");
  const timer = setTimeout(() => process.on("exit", kill), HUNG_MS).unref();
  await call;
  clearTimeout(timer);
  process.off("exit", kill);
}
