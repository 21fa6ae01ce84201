/** Runs a task one round at a time. All requests made during a round share the next round. */
import { Deferred } from "./deferred.js";

export class Rounds {
  readonly #work: () => Promise<void>;
  readonly #onFailure: (cause: unknown) => void;
  #current: Deferred | undefined;
  #next: Deferred | undefined;
  #running: Promise<void> | undefined;

  /** `onFailure` receives the error if `work` rejects, and must call `abort`. */
  constructor(work: () => Promise<void>, onFailure: (cause: unknown) => void) {
    this.#work = work;
    this.#onFailure = onFailure;
  }

  get isIdle(): boolean {
    return this.#running === undefined;
  }

  /** Requests a round. Resolves when a round that started after this call has finished. */
  next(): Promise<void> {
    this.#next ??= new Deferred();
    this.#running ??= Promise.resolve().then(() => this.#run());
    return this.#next.promise;
  }

  /** Rejects all waiters and cancels the next round. */
  abort(failure: Error): void {
    this.#current?.reject(failure);
    this.#next?.reject(failure);
    this.#next = undefined;
  }

  /** Resolves when no round is running or pending. */
  async idle(): Promise<void> {
    await this.#running;
  }

  async #run(): Promise<void> {
    try {
      while (this.#next !== undefined) {
        this.#current = this.#next;
        this.#next = undefined;
        await this.#work();
        this.#current.resolve();
      }
    } catch (cause) {
      this.#onFailure(cause);
    }
    this.#running = undefined;
  }
}
