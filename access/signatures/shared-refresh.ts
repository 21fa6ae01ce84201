/**
 * Refreshes the identities for requests with an unknown access key. The key may have just been created on another node,
 * so each request waits for a refresh that starts after it arrived (A7). Because anyone can trigger this, refreshes are
 * shared and rate-limited, and both the wait time and the number of waiters are capped.
 */
import type { Clock } from "../../core/clock.js";
import { CoveyError, throttled } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";

const INTERVAL_MS = 100;
const WAIT_MS = 2_000;
const WAITING_MAX = 256;

type Waiter = (failure?: CoveyError) => void;

export class SharedRefresh {
  readonly #refresh: () => Promise<unknown>;
  readonly #clock: Clock;
  readonly #waiting = new Set<Waiter>();
  #isRunning = false;

  constructor(refresh: () => Promise<unknown>, clock: Clock) {
    this.#refresh = refresh;
    this.#clock = clock;
  }

  /** Waits for the next refresh. Rejects with ServiceUnavailable or ThrottlingException. */
  next(): Promise<void> {
    if (this.#waiting.size >= WAITING_MAX) return Promise.reject(throttled("unknown access keys"));
    return new Promise((resolve, reject) => {
      const waiter: Waiter = (failure) => {
        cancel();
        this.#waiting.delete(waiter);
        if (failure === undefined) resolve();
        else reject(failure);
      };
      const cancel = this.#clock.after(WAIT_MS, () => waiter(identitiesUnavailable()));
      this.#waiting.add(waiter);
      if (!this.#isRunning) void this.#run();
    });
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#waiting.size > 0) {
      const waiters = [...this.#waiting];
      const failure = await this.#refresh().then(() => undefined, identitiesUnavailable);
      for (const waiter of waiters) waiter(failure);
      await pause(this.#clock, INTERVAL_MS);
    }
    this.#isRunning = false;
  }
}

export function identitiesUnavailable(cause?: unknown): CoveyError {
  return new CoveyError("ServiceUnavailable", "this node cannot look up access keys at the moment", {
    cause,
  });
}
