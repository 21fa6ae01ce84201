/**
 * Writes items with unique ids concurrently until stopped, and records which were acknowledged. Like a real client, it
 * retries failed writes for a while. Each write replaces the whole item, so retries are idempotent.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { WAIT_MS } from "./waiting.js";

/** Writes the item with this id. Rejects unless the write is acknowledged. */
export type Put = (id: string) => Promise<unknown>;

const RETRY_MS = 50;
/** Pause after each write, to limit the load. The writer and three nodes share two cores with other tests. */
const PAUSE_MS = 20;

export class Writer {
  readonly acknowledged: string[] = [];
  /** Longest interval without an acknowledged write. */
  gapMsMax = 0;
  /** Longest time from a write's first attempt to its acknowledgement. */
  writeMsMax = 0;
  readonly #lanes: Promise<void>[];
  #acknowledgedAtMs = performance.now();
  #stopped = false;

  /** Starts one write loop (lane) per entry of `puts`. Each has one write in flight at a time. */
  constructor(puts: readonly Put[]) {
    this.#lanes = puts.map((put) => this.#run(put));
    // Avoid unhandled rejections. `more` and `stop` report these errors later.
    for (const lane of this.#lanes) lane.catch(() => undefined);
  }

  /** Resolves after `count` more writes are acknowledged. Rejects if a write ran out of retries. */
  async more(count: number): Promise<void> {
    const enough = this.acknowledged.length + count;
    const lanes = Promise.all(this.#lanes);
    while (this.acknowledged.length < enough) await Promise.race([delay(10), lanes]);
  }

  /** Resets the maximums for a new measurement. */
  measureAnew(): void {
    this.gapMsMax = 0;
    this.writeMsMax = 0;
  }

  /** Resolves once no write is in flight. Rejects if a write ran out of retries. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#lanes);
  }

  async #run(put: Put): Promise<void> {
    while (!this.#stopped) {
      const id = randomUUID();
      const startedMs = performance.now();
      await this.#persist(put, id, startedMs);
      const nowMs = performance.now();
      this.writeMsMax = Math.max(this.writeMsMax, nowMs - startedMs);
      this.gapMsMax = Math.max(this.gapMsMax, nowMs - this.#acknowledgedAtMs);
      this.#acknowledgedAtMs = nowMs;
      this.acknowledged.push(id);
      await delay(PAUSE_MS);
    }
  }

  async #persist(put: Put, id: string, startedMs: number): Promise<void> {
    for (;;) {
      try {
        await put(id);
        return;
      } catch (error) {
        if (performance.now() - startedMs > WAIT_MS) throw error;
        await delay(RETRY_MS);
      }
    }
  }
}
