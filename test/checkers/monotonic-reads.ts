/**
 * Checks that eventual reads from one replica are monotonic as long as the replica does not restart. A read must not
 * return a lower value than any read that completed before it began. Only works for values that never decrease, such as
 * counters.
 */
import { InvariantViolation } from "./violation.js";

export class MonotonicReads {
  readonly #shown = new Map<string, number>();

  /**
   * Returns the lowest value that a read starting now may return. `reader` identifies the replica, and must change when
   * the replica restarts.
   */
  floor(reader: string, key: string): number {
    return this.#shown.get(`${reader}/${key}`) ?? 0;
  }

  /** Records the result of a read, which is `null` if the key had no value. Throws InvariantViolation. */
  shown(reader: string, key: string, value: number | null, floor: number): void {
    if ((value ?? 0) < floor) {
      throw new InvariantViolation("eventual reads", `${reader} showed ${key} = ${floor}, and then ${value}`);
    }
    this.#shown.set(`${reader}/${key}`, Math.max(value ?? 0, this.floor(reader, key)));
  }
}
