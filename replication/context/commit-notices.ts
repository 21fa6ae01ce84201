/**
 * Lets commit notices ride in the frames of other messages. A notice is an Accept without entries. A frame of its own
 * would wake its receiver for news that nobody waits for: a read that needs the news asks for it (R37).
 *
 * To the protocol this is a link that delays some messages and loses some. It never reorders those of a partition.
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId, PartitionId } from "../../core/ids.js";
import type { Accept } from "../consensus/messages.js";
import type { PeerMessage } from "../messages.js";
import type { Transport } from "../transport.js";

export interface CommitNoticesOptions {
  readonly transport: Transport;
  readonly clock: Clock;
  /** The longest that a notice waits. Milliseconds. */
  readonly waitMs: number;
  /** Its notices leave at once: nodes act on what they apply there. */
  readonly systemPartition: PartitionId;
}

export class CommitNotices implements Transport {
  readonly #options: CommitNoticesOptions;
  /** By receiver, oldest first. */
  readonly #held = new Map<NodeId, Accept[]>();
  #cancelTimer: (() => void) | undefined;

  constructor(options: CommitNoticesOptions) {
    this.#options = options;
  }

  send(to: NodeId, message: PeerMessage): void {
    const { transport, systemPartition } = this.#options;
    const accept = message.kind === "accept" && message.partition !== systemPartition ? message : undefined;
    if (accept?.entries.length === 0) return this.#hold(to, accept);
    const held = this.#held.get(to);
    if (held !== undefined && held.length > 0) {
      // Entries carry the commit index of their own partition.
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
