/**
 * Distinguishes a record that the receiver cannot handle from an outage. A minute counts against a record only if the
 * receiver failed on it before and after that minute, and accepted other records in between. No minutes count during an
 * outage.
 */
import type { Clock } from "../core/clock.js";
import type { StreamRecord } from "../client/index.js";

const MINUTE_MS = 60_000;

interface Failures {
  /** Start of the current one-minute window. */
  readonly sinceMs: number;
  readonly minutes: number;
}

export class StuckRecords {
  readonly #clock: Clock;
  readonly #minutesMax: number;
  readonly #failures = new WeakMap<StreamRecord, Failures>();
  #acceptedMs = -Infinity;

  constructor(clock: Clock, minutesMax: number) {
    this.#clock = clock;
    this.#minutesMax = minutesMax;
  }

  /** Call when the receiver accepts any records. */
  onAccepted(): void {
    this.#acceptedMs = this.#clock.monotonicMs();
  }

  /**
   * Call after a request that starts with `record` fails. Returns whether it has been failing for at least a minute.
   */
  isStuck(record: StreamRecord): boolean {
    const nowMs = this.#clock.monotonicMs();
    const failures = this.#failures.get(record);
    if (failures !== undefined) return nowMs - failures.sinceMs >= MINUTE_MS;
    this.#failures.set(record, { sinceMs: nowMs, minutes: 0 });
    return false;
  }

  /** Call after a request with only `record` fails. Returns whether to give up on the record. */
  shouldGiveUp(record: StreamRecord): boolean {
    if (!this.isStuck(record)) return false;
    const { sinceMs, minutes: before } = this.#failures.get(record)!;
    const minutes = before + (this.#acceptedMs > sinceMs ? 1 : 0);
    this.#failures.set(record, { sinceMs: this.#clock.monotonicMs(), minutes });
    return minutes >= this.#minutesMax;
  }
}
