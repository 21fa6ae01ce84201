/**
 * The requests that wait at a partition's leader until the index rows of some items have been delivered (X17, X18).
 * They are resolved by the feed's own events; a timer only bounds the wait.
 */
import type { Clock } from "../../../core/clock.js";
import type { PartitionId } from "../../../core/ids.js";
import type { Position } from "../../../core/position.js";
import { isRowOfItem } from "../../records/derived-key.js";
import type { Feeder } from "./feeder.js";

/** The longest time that a write waits for its index rows (X20). */
export const DELIVERY_WAIT_MS = 2_000;

/**
 * - `delivered`: every target has committed the rows.
 * - `late`: the wait ended before every target had committed them.
 * - `notLeader`: this node does not feed the partition, so another one must be asked.
 */
export type Delivery = "delivered" | "late" | "notLeader";

interface Wait {
  readonly itemKeys: readonly Uint8Array[];
  readonly position: Position;
  /** The position that each target has yet to reach. Undefined until the outbox has been read up to `position`. */
  pending: Map<PartitionId, Position> | undefined;
  /** True if a stalled target was left out of `pending`. */
  isLate: boolean;
  readonly end: (delivery: Delivery) => void;
}

export class DeliveryWaits {
  readonly #feeder: Feeder;
  readonly #clock: Clock;
  readonly #waits = new Set<Wait>();
  /** For each target, when the oldest run that it has not acknowledged was sent. */
  readonly #sentMs = new Map<PartitionId, number>();

  constructor(feeder: Feeder, clock: Clock) {
    this.#feeder = feeder;
    this.#clock = clock;
  }

  /** Waits for the changes that the entries up to `position` made to the items' rows. Call `check` afterwards. */
  add(itemKeys: readonly Uint8Array[], position: Position): Promise<Delivery> {
    return new Promise((resolve) => {
      const end = (delivery: Delivery): void => {
        this.#waits.delete(wait);
        cancel();
        resolve(delivery);
      };
      const wait: Wait = { itemKeys, position, pending: undefined, isLate: false, end };
      const cancel = this.#clock.after(DELIVERY_WAIT_MS, () => end("late"));
      this.#waits.add(wait);
    });
  }

  /** Records that a run was sent to `target`. */
  sent(target: PartitionId): void {
    if (!this.#sentMs.has(target)) this.#sentMs.set(target, this.#clock.monotonicMs());
  }

  /** Records that `target` has acknowledged a run. */
  acknowledged(target: PartitionId): void {
    this.#sentMs.delete(target);
  }

  /** Ends the waits whose rows have arrived. `isReading` says whether a read of the outbox is in flight. */
  check(isReading: boolean): void {
    for (const wait of this.#waits) {
      if (wait.pending === undefined) {
        const isCaughtUp = !isReading && this.#feeder.caughtUpTo !== undefined;
        if (!isCaughtUp && !this.#feeder.hasRead(wait.position)) continue;
        wait.pending = this.#pendingFor(wait);
      }
      for (const [target, position] of wait.pending)
        if (this.#feeder.hasDelivered(target, position)) wait.pending.delete(target);
      if (wait.pending.size === 0) wait.end(wait.isLate ? "late" : "delivered");
    }
  }

  /** Ends all waits, because the feed has stopped. */
  stop(): void {
    for (const wait of this.#waits) wait.end("notLeader");
  }

  /** Finds the targets to wait for. One that has already been silent for a whole wait is not waited for again (X20). */
  #pendingFor(wait: Wait): Map<PartitionId, Position> {
    const isWanted = (rowKey: Uint8Array): boolean => wait.itemKeys.some((key) => isRowOfItem(rowKey, key));
    const pending = this.#feeder.expedite(wait.position, isWanted);
    const stalledMs = this.#clock.monotonicMs() - DELIVERY_WAIT_MS;
    for (const target of pending.keys()) {
      if ((this.#sentMs.get(target) ?? Infinity) > stalledMs) continue;
      pending.delete(target);
      wait.isLate = true;
    }
    return pending;
  }
}
