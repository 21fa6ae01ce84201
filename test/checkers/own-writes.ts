/**
 * Checks that a node's eventual reads reflect every write that the node has acknowledged (R37). It uses counters that
 * only increase, so a read that starts after an acknowledged increment must return at least the incremented value.
 */
import { InvariantViolation } from "./violation.js";

export class OwnWrites {
  /** The highest acknowledged value, keyed by node and key. A restarted node counts as a new node. */
  readonly #acknowledged = new Map<string, number>();

  acknowledged(node: string, key: string, value: number): void {
    if (value > this.least(node, key)) this.#acknowledged.set(`${node}/${key}`, value);
  }

  /** Returns the lowest value that a read starting now may return. */
  least(node: string, key: string): number {
    return this.#acknowledged.get(`${node}/${key}`) ?? 0;
  }

  /**
   * Checks the result of a read. Throws InvariantViolation if `value` is below `least`, which the caller must obtain
   * before sending the read.
   */
  shown(node: string, key: string, value: number | null, least: number): void {
    if ((value ?? 0) < least)
      throw new InvariantViolation(
        "R37",
        `${node} has acknowledged ${key} = ${least}, and an eventual read there returned ${value}`,
      );
  }
}
