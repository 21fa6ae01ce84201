/**
 * Piggybacks commit notices (Accepts without entries) on the frames of other messages. A separate frame would wake the
 * receiver needlessly, since a read that needs the commit index asks for it (R37).
 *
 * To the protocol, this looks like a link that delays or drops some messages. It never reorders the messages of one
 * partition.
 */
import type { Clock } from "../../core/clock.js";
import { type NodeId, SYSTEM_PARTITION } from "../../core/ids.js";
import type { Accept } from "../consensus/messages.js";
import type { PeerMessage } from "../messages.js";
import type { Transport } from "../transport.js";

export interface CommitNoticesOptions {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Maximum delay of a notice. */
  readonly waitMs: number;
}

export class CommitNotices implements Transport {
  readonly #options: CommitNoticesOptions;
  /** Keyed by receiver, oldest first. */
  readonly #held = new Map<NodeId, Accept[]>();
  #cancelTimer: (() => void) | undefined;

  constructor(options: CommitNoticesOptions) {
    this.#options = options;
  }

  send(to: NodeId, message: PeerMessage): void {
    const { transport } = this.#options;
    // The system group's notices do not wait, because nodes act on its entries as soon as they apply them.
    const accept = message.kind === "accept" && message.partition !== SYSTEM_PARTITION ? message : undefined;
    if (accept?.entries.length === 0) return this.#hold(to, accept);
    const held = this.#held.get(to);
    if (held !== undefined && held.length > 0) {
      // Send the held notices first. Skip those for this Accept's partition, because the Accept carries the commit
      // index itself.
      for (const notice of held) if (notice.partition !== accept?.partition) transport.send(to, notice);
      this.#held.set(to, []);
    }
    transport.send(to, message);
  }

  sendBulk(to: NodeId, message: PeerMessage): void {
    this.#options.transport.sendBulk(to, message);
  }

  isLinked(to: NodeId): boolean {
    return this.#options.transport.isLinked(to);
  }

  waitingBytes(to: NodeId): number {
    return this.#options.transport.waitingBytes(to);
  }

  /** Sends all notices now. */
  flush(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    for (const [to, held] of this.#held) for (const notice of held) this.#options.transport.send(to, notice);
    this.#held.clear();
  }

  #hold(to: NodeId, notice: Accept): void {
    const held = this.#held.get(to);
    if (held === undefined) this.#held.set(to, [notice]);
    else held.push(notice);
    this.#cancelTimer ??= this.#options.clock.after(this.#options.waitMs, () => this.flush());
  }
}
