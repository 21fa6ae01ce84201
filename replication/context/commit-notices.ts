/**
 * Holds back commit notices (Accepts without entries). Under load, the partition's next entries soon replace a notice, which
 * saves the follower a visit to that replica. A notice that is left shares the frame of another message, because a separate
 * frame would wake the receiver needlessly. A read that needs the commit index sooner asks for it (R37).
 *
 * To the protocol, this looks like a link that delays or drops some messages. It never reorders the consensus messages of
 * one partition.
 */
import type { Clock } from "../../core/clock.js";
import { type NodeId, type PartitionId, SYSTEM_PARTITION } from "../../core/ids.js";
import type { Accept } from "../consensus/messages.js";
import type { PeerMessage } from "../messages.js";
import type { Transport } from "../transport.js";

/** For this long after a node has asked for a commit index, its notices do not wait to be replaced. */
const READING_MS = 1_000;

/** The notices for one node, at most one for each partition. */
class Held {
  /** These wait to be replaced, until the timer fires. */
  fresh = new Map<PartitionId, Accept>();
  /** These leave with the next message, or when the timer fires. */
  due = new Map<PartitionId, Accept>();
  askedMs = -Infinity;
}

export interface CommitNoticesOptions {
  readonly transport: Transport;
  readonly clock: Clock;
  /** Maximum delay of a notice. */
  readonly waitMs: number;
}

export class CommitNotices implements Transport {
  readonly #options: CommitNoticesOptions;
  readonly #held = new Map<NodeId, Held>();
  #cancelTimer: (() => void) | undefined;

  constructor(options: CommitNoticesOptions) {
    this.#options = options;
  }

  send(to: NodeId, message: PeerMessage): void {
    const { transport, clock } = this.#options;
    let held = this.#held.get(to);
    if (held === undefined) this.#held.set(to, (held = new Held()));
    const { kind } = message;
    // The system group's notices do not wait, because nodes act on its entries as soon as they apply them.
    if (kind === "accept" && message.entries.length === 0 && message.partition !== SYSTEM_PARTITION)
      return this.#hold(held, message);
    if (kind === "commitReply") held.askedMs = clock.monotonicMs();
    // An Accept carries the commit index itself, and an acknowledgment means that this node no longer leads.
    if (kind === "accept" || kind === "accepted") {
      held.fresh.delete(message.partition);
      held.due.delete(message.partition);
    } else if (kind === "forwardReply") {
      // The client's next request may read what it has just written.
      const notice = held.fresh.get(message.partition);
      if (held.fresh.delete(message.partition)) transport.send(to, notice!);
    } else if (kind !== "forward") {
      this.#advance(to, held);
    }
    this.#sendDue(to, held);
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
    for (const [to, held] of this.#held) {
      this.#advance(to, held);
      this.#sendDue(to, held);
    }
  }

  #hold(held: Held, notice: Accept): void {
    const { partition } = notice;
    const isDue = held.due.has(partition) || this.#options.clock.monotonicMs() < held.askedMs + READING_MS;
    if (isDue) held.fresh.delete(partition);
    (isDue ? held.due : held.fresh).set(partition, notice);
    this.#cancelTimer ??= this.#options.clock.every(this.#options.waitMs / 2, () => this.#tick());
  }

  #tick(): void {
    let isHolding = false;
    for (const [to, held] of this.#held) {
      this.#advance(to, held);
      isHolding ||= held.due.size > 0;
    }
    if (!isHolding) this.flush();
  }

  /** Sends the notices that are due, and makes the others due. */
  #advance(to: NodeId, held: Held): void {
    this.#sendDue(to, held);
    if (held.fresh.size === 0) return;
    held.due = held.fresh;
    held.fresh = new Map();
  }

  #sendDue(to: NodeId, held: Held): void {
    const { due } = held;
    if (due.size === 0) return;
    held.due = new Map();
    for (const notice of due.values()) this.#options.transport.send(to, notice);
  }
}
