/**
 * Generates request ids in DynamoDB's format: 52 characters of [0-9A-Z], with a suffix that is constant per process.
 * They only identify requests in logs and tickets and need not be unguessable, so a counter is enough.
 */
import { randomBytes } from "node:crypto";

const LENGTH = 52;
const COUNTER_LENGTH = 12;
const DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUV";

export class RequestIds {
  readonly #process: string;
  #count = 0;
  /** All digits of the counter except the last. */
  #leading = "0".repeat(COUNTER_LENGTH - 1);

  constructor() {
    this.#process = Array.from(
      randomBytes(LENGTH - COUNTER_LENGTH),
      (byte) => DIGITS[byte % DIGITS.length],
    ).join("");
  }

  next(): string {
    const last = ++this.#count % DIGITS.length;
    if (last === 0) {
      const leading = (this.#count / DIGITS.length).toString(DIGITS.length).toUpperCase();
      this.#leading = leading.padStart(COUNTER_LENGTH - 1, "0");
    }
    return this.#leading + DIGITS[last]! + this.#process;
  }
}
