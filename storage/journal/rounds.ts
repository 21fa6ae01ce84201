/** Runs one kind of work, one round at a time. All who ask while a round runs share the next one. */
import { Completion } from "./completion.js";

export class Rounds {
  readonly #work: () => Promise<void>;
  readonly #onFailure: (cause: unknown) => void;
  #current: Completion | undefined;
  #next: Completion | undefined;
  #running: Promise<void> | undefined;

  /** `onFailure` gets what `work` rejected with, and must call `abort`. */
  constructor(work: () => Promise<void>, onFailure: (cause: unknown) => void) {
    this.#work = work;
    this.#onFailure = onFailure;
  }

  get isIdle(): boolean {
    return this.#running === undefined;
  }

  /** Resolves at the end of a round that begins after the call. */
  next(): Promise<void> {
    this.#next ??= new Completion();
    this.#running ??= Promise.resolve().then(() => this.#run());
    return this.#next.promise;
  }

  /** Rejects whoever waits, and cancels the next round. */
  abort(failure: Error): void {
    this.#current?.reject(failure);
    this.#next?.reject(failure);
    this.#next = undefined;
  }

  /** Resolves when no round runs or waits. */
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
