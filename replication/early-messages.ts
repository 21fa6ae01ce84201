/**
 * Buffers messages whose configuration epoch this node has not persisted yet, and delivers them once it has (R31). This
 * avoids resends during a configuration change. To the protocol it looks like a slow network.
 */
import type { NodeId, PartitionId } from "../core/ids.js";
import type { PartitionMessage } from "./messages.js";

/** Limit across all partitions. Excess messages are dropped, as they could be on any link. */
const HELD_MAX = 128;

interface Held {
  readonly from: NodeId;
  readonly message: PartitionMessage;
}

export class EarlyMessages {
  #held: Held[] = [];

  hold(from: NodeId, message: PartitionMessage): void {
    if (this.#held.length < HELD_MAX) this.#held.push({ from, message });
  }

  /** Delivers the messages of the current epoch in arrival order, and drops those of older epochs. */
  release(
    epochOf: (partition: PartitionId) => number,
    deliver: (from: NodeId, message: PartitionMessage) => void,
  ): void {
    const held = this.#held;
    this.#held = held.filter(({ message }) => message.epoch > epochOf(message.partition));
    for (const { from, message } of held)
      if (message.epoch === epochOf(message.partition)) deliver(from, message);
  }
}
