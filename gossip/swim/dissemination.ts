/**
 * The queue of membership updates to gossip. Updates are piggybacked on outgoing packets, least-sent first, until each
 * has been sent λ·log n times. By then every member has received it with high probability, and full state sync covers
 * the rest.
 *
 * No member is sent the same update twice until every member has been sent it once. This rule is our own addition.
 * Without it, a node that replies to a burst of pings after a pause would spend all its retransmissions on the two or
 * three senders, and its refutation would reach some members too late. In a small cluster, the rule means that every
 * member gets the update directly.
 *
 * A newer update about a member replaces the older one, so the queue holds at most one update per member.
 *
 * Source: SWIM §4.1 (piggybacking). The limit is memberlist's `retransmitMultiplier × ceil(log10(n + 1))`.
 */
import type { NodeId } from "../../core/ids.js";

export function retransmitLimit(multiplier: number, memberCount: number): number {
  return multiplier * Math.ceil(Math.log10(memberCount + 1));
}

interface QueuedUpdate {
  readonly about: NodeId;
  readonly claim: Uint8Array;
  sent: number;
  /**
   * Members that this update has been sent to. There are at most `sent` of them, so the set stays small even in a large
   * cluster.
   */
  readonly sentTo: Set<NodeId>;
}

/** Constraints for filling one packet. */
export interface PacketBudget {
  readonly recipient: NodeId;
  readonly bytesMax: number;
  /** Framing overhead per claim. */
  readonly overheadBytes: number;
  /** Number of transmissions after which an update is dropped. */
  readonly limit: number;
  /** Number of members other than this node. */
  readonly others: number;
}

export class Dissemination {
  /** `#tiers[t]` holds the updates that have been sent t times, in arrival order. */
  readonly #tiers: Map<NodeId, QueuedUpdate>[] = [new Map()];
  /** Invariant: contains exactly the updates in `#tiers`. */
  readonly #pieces = new Map<NodeId, QueuedUpdate>();

  get size(): number {
    return this.#pieces.size;
  }

  has(about: NodeId): boolean {
    return this.#pieces.has(about);
  }

  /**
   * Queues an encoded claim, replacing any older update about the same member. The caller must not modify `claim`
   * afterwards.
   */
  put(about: NodeId, claim: Uint8Array): void {
    this.drop(about);
    const piece = { about, claim, sent: 0, sentTo: new Set<NodeId>() };
    this.#tiers[0]!.set(about, piece);
    this.#pieces.set(about, piece);
  }

  drop(about: NodeId): void {
    const piece = this.#pieces.get(about);
    if (piece === undefined) return;
    this.#tiers[piece.sent]!.delete(about);
    this.#pieces.delete(about);
  }

  /**
   * Returns the claims that fit in the packet and counts them as sent. Updates that reach the retransmit limit are
   * dropped.
   */
  take(load: PacketBudget): Uint8Array[] {
    const taken: QueuedUpdate[] = [];
    let bytesLeft = load.bytesMax;
    for (const tier of this.#tiers) {
      for (const piece of tier.values()) {
        const bytes = piece.claim.length + load.overheadBytes;
        const isRepeated = piece.sentTo.has(load.recipient) && piece.sentTo.size < load.others;
        if (bytes > bytesLeft || isRepeated) continue;
        bytesLeft -= bytes;
        taken.push(piece);
      }
    }
    for (const piece of taken) this.#promote(piece, load);
    return taken.map(({ claim }) => claim);
  }

  #promote(piece: QueuedUpdate, { recipient, limit }: PacketBudget): void {
    this.#tiers[piece.sent]!.delete(piece.about);
    piece.sent++;
    piece.sentTo.add(recipient);
    if (piece.sent >= limit) {
      this.#pieces.delete(piece.about);
      return;
    }
    if (this.#tiers.length === piece.sent) this.#tiers.push(new Map());
    this.#tiers[piece.sent]!.set(piece.about, piece);
  }
}
