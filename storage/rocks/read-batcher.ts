/**
 * Combines individual reads into batches. Per key, a batch of 32 costs a quarter as much as separate reads, whose cost
 * is mostly the round trip to the thread pool.
 *
 * Reads issued in the same event-loop turn form one batch. While `BATCHES_IN_FLIGHT_MAX` batches are in flight, new
 * reads accumulate for the next one, so batches grow naturally with load.
 */
import type { ReadRequest } from "./native-batches.js";
import type { Family } from "../store.js";

/** Maximum keys per batch. A larger batch would tie up a thread and delay later reads. */
const BATCH_KEYS_MAX = 512;
/** Kept below the thread pool's size of four, because writes and syncs need threads too. */
const BATCHES_IN_FLIGHT_MAX = 2;

export interface ReadBatcherOptions {
  /** Calls `callback` at the end of the current event-loop turn. */
  readonly atTurnEnd: (callback: () => void) => void;
}

export class ReadBatcher {
  /** Settles every request, then resolves. */
  readonly #readBatch: (requests: readonly ReadRequest[]) => Promise<void>;
  readonly #options: ReadBatcherOptions;
  #waiting: ReadRequest[] = [];
  #inFlight = 0;
  #scheduled = false;
  #idle: (() => void)[] = [];

  constructor(readBatch: (requests: readonly ReadRequest[]) => Promise<void>, options: ReadBatcherOptions) {
    this.#readBatch = readBatch;
    this.#options = options;
  }

  get(family: Family, key: Uint8Array): Promise<Uint8Array | undefined> {
    return new Promise((resolve, reject) => this.#add({ family, key, resolve, reject }));
  }

  getMany(family: Family, keys: readonly Uint8Array[]): Promise<(Uint8Array | undefined)[]> {
    if (keys.length === 0) return Promise.resolve([]);
    return new Promise((resolve, reject) => {
      const values = new Array<Uint8Array | undefined>(keys.length);
      let missing = keys.length;
      keys.forEach((key, i) => {
        this.#add({
          family,
          key,
          resolve: (value) => {
            values[i] = value;
            if (--missing === 0) resolve(values);
          },
          reject,
        });
      });
    });
  }

  /** Resolves when all reads issued so far have settled. */
  drain(): Promise<void> {
    if (!this.#scheduled && this.#inFlight === 0) return Promise.resolve();
    return new Promise((resolve) => this.#idle.push(resolve));
  }

  #add(request: ReadRequest): void {
    this.#waiting.push(request);
    if (this.#scheduled || this.#inFlight === BATCHES_IN_FLIGHT_MAX) return;
    this.#scheduled = true;
    this.#options.atTurnEnd(() => {
      this.#scheduled = false;
      this.#dispatch();
    });
  }

  #dispatch(): void {
    while (this.#waiting.length > 0 && this.#inFlight < BATCHES_IN_FLIGHT_MAX) {
      const requests =
        this.#waiting.length > BATCH_KEYS_MAX ? this.#waiting.splice(0, BATCH_KEYS_MAX) : this.#waiting;
      if (requests === this.#waiting) this.#waiting = [];
      this.#inFlight++;
      void this.#readBatch(requests).then(() => {
        this.#inFlight--;
        this.#dispatch();
      });
    }
    if (this.#inFlight > 0) return;
    for (const resolve of this.#idle.splice(0)) resolve();
  }
}
