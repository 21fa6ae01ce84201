/**
 * Writes the responses of one event-loop turn together at its end. A client with many connections is then woken once for
 * all of them, and waking it is much of what a write costs. A lone response does not wait.
 */
import type { Clock } from "../../../core/clock.js";

/** A response that follows the previous one later than this is taken to be alone. */
const ALONE_AFTER_MS = 0.2;
/** So many are written without waiting for more, so that the clients have work while a long turn goes on. */
const WAITING_MAX = 32;

export interface ResponseWriter {
  /** Writes the response that is ready. Must not throw. */
  writeResponse(): void;
}

export class WriteGather {
  readonly #clock: Pick<Clock, "monotonicMs" | "atTurnEnd">;
  #waiting: ResponseWriter[] = [];
  #last: ResponseWriter | undefined;
  #lastMs = -Infinity;

  constructor(clock: Pick<Clock, "monotonicMs" | "atTurnEnd">) {
    this.#clock = clock;
  }

  /** Has `writer` write once: now, or by the end of this turn. Writers take their turns in the order of these calls. */
  add(writer: ResponseWriter): void {
    if (this.#waiting.length === 0) {
      if (this.#isAlone(writer)) return writer.writeResponse();
      this.#clock.atTurnEnd(this.#flush);
    }
    if (this.#waiting.push(writer) >= WAITING_MAX) this.#flush();
  }

  #isAlone(writer: ResponseWriter): boolean {
    const nowMs = this.#clock.monotonicMs();
    const isAlone = writer === this.#last || nowMs - this.#lastMs > ALONE_AFTER_MS;
    this.#last = writer;
    this.#lastMs = nowMs;
    return isAlone;
  }

  readonly #flush = (): void => {
    const writers = this.#waiting;
    if (writers.length === 0) return;
    this.#waiting = [];
    for (const writer of writers) writer.writeResponse();
    this.#last = writers.at(-1);
    this.#lastMs = this.#clock.monotonicMs();
  };
}
