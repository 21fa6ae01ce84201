/**
 * Thins out background load while a test only waits, as for a timer or for a process to start. The clients then send
 * together, on a beat, so their requests still overlap and the nodes still count them as active (S25).
 */
const BEAT_MS = 400;

export class Pace {
  #rests = 0;
  #beat: Promise<void> | undefined;
  #endBeat: (() => void) | undefined;

  /** Thins out the load until `wait` settles. Cause a fault before this call, so that it meets requests in flight. */
  async restDuring<T>(wait: Promise<T>): Promise<T> {
    this.#rests++;
    try {
      return await wait;
    } finally {
      if (--this.#rests === 0) this.#endBeat?.();
    }
  }

  /** Resolves when a client may send: at once, or during a rest on the next beat. */
  async turn(): Promise<void> {
    if (this.#rests === 0) return;
    await (this.#beat ??= new Promise((resolve) => {
      const timer = setTimeout(() => this.#endBeat?.(), BEAT_MS);
      this.#endBeat = () => {
        clearTimeout(timer);
        this.#beat = this.#endBeat = undefined;
        resolve();
      };
    }));
  }

  /** Makes each call of `send` wait for its turn. */
  paced<A, R>(send: (argument: A) => Promise<R>): (argument: A) => Promise<R> {
    return async (argument) => {
      await this.turn();
      return await send(argument);
    };
  }
}
