/**
 * The `Date` response header, which SDKs use to correct their clock when signing requests. It is formatted once a
 * second.
 */
import type { Clock } from "../../core/clock.js";

export class ResponseDate {
  readonly #clock: Clock;
  #second = NaN;
  #text = "";

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the current time in the format of RFC 9110, section 5.6.7. */
  now(): string {
    const second = Math.floor(this.#clock.wallMs() / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#text = new Date(second * 1_000).toUTCString();
    }
    return this.#text;
  }
}
