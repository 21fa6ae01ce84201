/**
 * The `Transport` of all parts of a node. In a large cluster, it opens the link to a non-neighbor when there is a
 * message for it, and closes it after a minute without one (S19, ADR 0030). In a full mesh, it only passes calls on.
 *
 * An idle link counts as linked while gossip says that its peer is alive. If it then does not open in time, it counts as broken
 * until it does. So callers get the usual guarantee: messages arrive in order, or the link breaks.
 */
import type { Clock } from "../../core/clock.js";
import type { NodeId } from "../../core/ids.js";
import { reached } from "../../core/reached.js";
import type { PeerMessage } from "../../replication/messages.js";
import type { Transport } from "../../replication/transport.js";
import type { PeerNetwork } from "./platform.js";
import { pause } from "../../core/async/pause.js";

const IDLE_MS = 60_000;
/** How long messages wait for their link to open. */
const OPEN_MS = 1_000;
/** Maximum messages queued per link. They are not copied, and the large ones are requests, whose bytes are counted already. */
const HELD_MAX = 1_024;
/** How often broken links are dialed again, and idle ones closed. */
const TICK_MS = 1_000;
/** The timeout of `dial`: a base, plus an allowance per handshake. */
const DIAL_MS = 2_000;
const HANDSHAKE_MS = 20;
const DIAL_POLL_MS = 100;

export interface LinkedPeer {
  /** If false, the link stays open. */
  readonly isOnDemand: boolean;
  /** Whether gossip says that the peer is alive. */
  readonly isLive: boolean;
}

interface Link {
  peer: LinkedPeer;
  /** An active link is open, or is dialed until it is. */
  state: "idle" | "active" | Opening;
  unusedMs: number;
}

interface Opening {
  readonly held: { readonly message: PeerMessage; readonly isBulk: boolean; readonly sinceMs: number }[];
  readonly wallMs: number;
  readonly cancelTimeout: () => void;
}

export interface OnDemandLinksOptions {
  readonly clock: Clock;
  readonly network: Transport & Pick<PeerNetwork, "connect" | "disconnect">;
  readonly idleMs?: number | undefined;
  /** Called when messages were dropped because their link did not open. It must be handled like a link that breaks. */
  readonly onFailed: (peer: NodeId) => void;
}

export class OnDemandLinks implements Transport {
  readonly #options: OnDemandLinksOptions;
  readonly #network: OnDemandLinksOptions["network"];
  readonly #idleMs: number;
  /** Empty in a full mesh. */
  readonly #links = new Map<NodeId, Link>();
  /** The number of pending `dial` calls. */
  #dialing = 0;
  #stopTimer: (() => void) | undefined;

  constructor(options: OnDemandLinksOptions) {
    this.#options = options;
    this.#network = options.network;
    this.#idleMs = options.idleMs ?? IDLE_MS;
  }

  /** Sets the peers of a large cluster, which the network must know already. Pass none in a full mesh. */
  setPeers(peers: ReadonlyMap<NodeId, LinkedPeer>): void {
    for (const [nodeId, link] of this.#links) {
      if (peers.has(nodeId)) continue;
      this.#links.delete(nodeId);
      this.#endOpening(nodeId, link, { isOpen: false });
    }
    for (const [nodeId, peer] of peers) {
      const link = this.#links.get(nodeId);
      if (link === undefined) {
        const state = peer.isOnDemand && !this.#network.isLinked(nodeId) ? "idle" : "active";
        this.#links.set(nodeId, { peer, state, unusedMs: 0 });
        continue;
      }
      link.peer = peer;
      if (link.state === "idle" && !peer.isOnDemand) this.#open(nodeId, link);
    }
    if (peers.size > 0) this.#stopTimer ??= this.#options.clock.every(TICK_MS, () => this.#tick());
  }

  stop(): void {
    this.#stopTimer?.();
    // Keep it set, so that no timer is started again.
    this.#stopTimer = () => undefined;
    this.setPeers(new Map());
  }

  send(to: NodeId, message: PeerMessage): void {
    if (!this.#hold(to, message, false)) this.#network.send(to, message);
  }

  sendBulk(to: NodeId, message: PeerMessage): void {
    if (!this.#hold(to, message, true)) this.#network.sendBulk(to, message);
  }

  isLinked(to: NodeId): boolean {
    if (this.#network.isLinked(to)) return true;
    const link = this.#links.get(to);
    return link !== undefined && link.state !== "active" && link.peer.isLive;
  }

  waitingBytes(to: NodeId): number {
    return this.#network.waitingBytes(to);
  }

  /**
   * Opens the links to these nodes, whatever gossip says. Resolves when all are open, or after a few seconds. `isLinked` then rests on
   * the network, as it must before a node is declared lost (R33, R41).
   */
  async dial(nodes: readonly NodeId[]): Promise<void> {
    const { clock } = this.#options;
    const isClosed = (nodeId: NodeId): boolean =>
      this.#links.get(nodeId)?.peer.isOnDemand === true && !this.#network.isLinked(nodeId);
    const endMs = clock.monotonicMs() + DIAL_MS + nodes.length * HANDSHAKE_MS;
    for (const nodeId of nodes.filter(isClosed)) {
      const link = this.#links.get(nodeId)!;
      if (link.state === "idle") this.#open(nodeId, link);
    }
    this.#dialing++;
    for (;;) {
      for (const nodeId of nodes) this.heard(nodeId);
      if (!nodes.some(isClosed) || clock.monotonicMs() >= endMs) break;
      await pause(clock, DIAL_POLL_MS);
    }
    this.#dialing--;
  }

  /** Call it for every message that arrives. */
  heard(from: NodeId): void {
    const link = this.#links.get(from);
    if (link !== undefined) link.unusedMs = 0;
  }

  /** Call it when one of the network's links goes up or down, before anything else is sent. */
  onLink(peer: NodeId, up: boolean): void {
    const link = this.#links.get(peer);
    if (link === undefined) return;
    // The peer may find the link idle a little earlier than this node.
    const isIdle = !up && link.peer.isOnDemand && link.unusedMs >= this.#idleMs / 2;
    this.#endOpening(peer, link, { isOpen: up });
    link.state = isIdle ? "idle" : "active";
    link.unusedMs = 0;
  }

  /** Returns false if the message need not wait for its link. */
  #hold(to: NodeId, message: PeerMessage, isBulk: boolean): boolean {
    const link = this.#links.get(to);
    if (link === undefined) return false;
    link.unusedMs = 0;
    if (link.state === "idle" && link.peer.isLive) this.#open(to, link);
    if (typeof link.state === "string") return false;
    const count = link.state.held.push({ message, isBulk, sinceMs: this.#options.clock.monotonicMs() });
    if (count > HELD_MAX) this.#endOpening(to, link, { isOpen: false });
    return true;
  }

  #open(nodeId: NodeId, link: Link): void {
    const { clock } = this.#options;
    const cancelTimeout = clock.after(OPEN_MS, () => this.#endOpening(nodeId, link, { isOpen: false }));
    link.state = { held: [], wallMs: clock.wallMs(), cancelTimeout };
    this.#network.connect(nodeId);
  }

  /** Sends the messages that have waited for the link, or drops them all. */
  #endOpening(nodeId: NodeId, link: Link, { isOpen }: { readonly isOpen: boolean }): void {
    if (typeof link.state === "string") return;
    const { clock, onFailed } = this.#options;
    const { held, wallMs, cancelTimeout } = link.state;
    link.state = "active";
    cancelTimeout();
    // Only the wall clock shows that the machine was suspended meanwhile (R11).
    if (!isOpen || clock.wallMs() - wallMs > OPEN_MS) {
      reached("a link does not open in time");
      return onFailed(nodeId);
    }
    for (const { message, isBulk, sinceMs } of held) {
      if (isBulk) this.#network.sendBulk(nodeId, message);
      else this.#network.send(nodeId, aged(message, clock.monotonicMs() - sinceMs));
    }
  }

  #tick(): void {
    for (const [nodeId, link] of this.#links) {
      if (link.state !== "active") continue;
      const { isOnDemand, isLive } = link.peer;
      if (this.#network.isLinked(nodeId)) {
        if (!isOnDemand || (link.unusedMs += TICK_MS) < this.#idleMs) continue;
        reached("an idle link is closed");
        this.#network.disconnect(nodeId);
      } else if (isLive || this.#dialing > 0) {
        // Also dial a neighbor, because its topology may not say yet that it is one.
        this.#network.connect(nodeId);
      } else if (isOnDemand) {
        this.#network.disconnect(nodeId);
        link.state = "idle";
      }
    }
  }
}

/** A forwarded request must not look younger than it is, or it could run after its operation id is forgotten (R11). */
function aged(message: PeerMessage, heldMs: number): PeerMessage {
  if (message.kind !== "forward") return message;
  const timeoutMs = Math.max(1, Math.round(message.timeoutMs - heldMs));
  return { ...message, timeoutMs, ageMs: message.ageMs + heldMs };
}
