/**
 * The simulated network. As with the real transport, a link preserves order while it is up and loses in-flight messages
 * when it breaks. Faults can also drop, duplicate or reorder messages, because the protocol must not depend on the
 * transport preventing that.
 */
import type { NodeId } from "../../../core/ids.js";
import { sum } from "../../../core/lists.js";
import { nextBetween, nextInteger, type Random } from "../../../core/random.js";
import type { PeerMessage } from "../../../replication/messages.js";
import type { Transport, TransportListener } from "../../../replication/transport.js";
import { Bandwidth } from "./bandwidth.js";
import type { SimulatedClock } from "./clock.js";
import type { World } from "./world.js";

export interface NetworkFaults {
  /** Minimum and maximum message delay, in milliseconds. */
  delayMs: readonly [number, number];
  lossRate: number;
  duplicateRate: number;
  /** Fraction of messages that may be delivered out of order. */
  reorderRate: number;
}

export const CALM: NetworkFaults = { delayMs: [0.1, 0.5], lossRate: 0, duplicateRate: 0, reorderRate: 0 };

interface Endpoint {
  readonly clock: SimulatedClock;
  readonly listener: Listener;
  readonly linked: Set<NodeId>;
  /** Link events not yet delivered to the node. The queue keeps them in order across a pause. */
  readonly changes: [peer: NodeId, up: boolean][];
}

/** The callbacks that a node registers with the network. */
export interface Listener extends TransportListener {
  /** Called after each message is delivered. */
  afterMessage?(): void;
}

export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: PeerMessage;
}

/** Number of recent replica messages saved for later replay. */
const REMEMBERED = 256;

export class Network {
  readonly #world: World;
  readonly #random: Random;
  readonly #endpoints = new Map<NodeId, Endpoint>();
  /** Directed cuts, as "from>to". */
  readonly #cuts = new Set<string>();
  /** By sender and receiver. */
  readonly #lastArrivalMs = new Map<NodeId, Map<NodeId, number>>();
  faults: NetworkFaults = CALM;
  /** All chunks of transfers, catch-up and scrubs share it. */
  readonly bulkBandwidth: Bandwidth;
  dropped = 0;
  /** Messages delivered, by kind. */
  readonly delivered: Record<string, number> = {};
  /** One-shot callbacks that fire when a node sends a given kind of message. Keyed by `nodeId kind`. */
  readonly #ambushes = new Map<string, (to: NodeId) => void>();
  /** The send backlog that every transport reports for every peer. Set by tests. */
  waitingBytes = 0;
  /** Test hook called for every delivered message. */
  tap: ((from: NodeId, to: NodeId, message: PeerMessage) => void) | undefined;
  /** Test hook called for what nodes send beside their links: gossip, and queries about stores. */
  tapOther: ((from: NodeId, kind: string, bytes: number) => void) | undefined;
  /**
   * Called for every outgoing message. Returning true suppresses delivery, and the hook may then call `deliverLater`.
   */
  intercept: ((envelope: Envelope) => boolean) | undefined;
  readonly #delays = new Set<(envelope: Envelope) => number>();
  /** The latest messages between replicas, oldest first. */
  readonly #remembered: Envelope[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#random = world.stream("network");
    this.bulkBandwidth = new Bandwidth(world);
  }

  /** Connects a node that has just started. Its links to running nodes come up after a short delay. */
  attach(nodeId: NodeId, clock: SimulatedClock, listener: Listener): Transport {
    if (!this.#lastArrivalMs.has(nodeId)) this.#lastArrivalMs.set(nodeId, new Map());
    this.#endpoints.set(nodeId, { clock, listener, linked: new Set(), changes: [] });
    for (const other of this.#endpoints.keys()) if (other !== nodeId) this.#connectSoon(nodeId, other);
    return {
      send: (to, message) => this.#send(nodeId, clock, to, message),
      sendBulk: (to, message) =>
        void this.bulkBandwidth.carry(payloadBytesOf(message), () => this.#send(nodeId, clock, to, message)),
      isLinked: (to) => this.isLinked(nodeId, to),
      waitingBytes: () => this.waitingBytes,
    };
  }

  /** Disconnects a node that has exited. Its peers see their links to it break. */
  detach(nodeId: NodeId): void {
    this.#endpoints.delete(nodeId);
    for (const endpoint of this.#endpoints.values()) this.#seeBroken(endpoint, nodeId);
  }

  /**
   * Cuts or heals one direction of a link. The nodes notice a cut only after a delay, as they would with heartbeats.
   */
  cut(from: NodeId, to: NodeId, cut: boolean): void {
    const key = `${from}>${to}`;
    if (cut === this.#cuts.has(key)) return;
    if (cut) {
      this.#cuts.add(key);
      this.#world.after(nextBetween(this.#random, 200, 2_500), () => {
        if (this.#cuts.has(key)) this.breakLink(from, to);
      });
    } else {
      this.#cuts.delete(key);
      this.#connectSoon(from, to);
    }
  }

  /** Returns true if the node believes that its link to `peer` is up. */
  isLinked(nodeId: NodeId, peer: NodeId): boolean {
    return this.#endpoints.get(nodeId)?.linked.has(peer) ?? false;
  }

  /** Returns true if the link is cut in either direction. */
  isCut(a: NodeId, b: NodeId): boolean {
    return this.isCutOneWay(a, b) || this.isCutOneWay(b, a);
  }

  isCutOneWay(from: NodeId, to: NodeId): boolean {
    return this.#cuts.size > 0 && this.#cuts.has(`${from}>${to}`);
  }

  /** Makes both ends of a cut link notice the cut immediately. */
  breakLink(a: NodeId, b: NodeId): void {
    if (!this.isCut(a, b)) return;
    for (const [self, peer] of [
      [a, b],
      [b, a],
    ] as const) {
      const endpoint = this.#endpoints.get(self);
      if (endpoint !== undefined) this.#seeBroken(endpoint, peer);
    }
  }

  /**
   * Calls `strike` with the recipient shortly after the node next sends a message of the given kind. Replaces any
   * earlier ambush for the same node and kind. Returns a function that cancels the ambush.
   */
  ambush(
    nodeId: NodeId,
    on: { readonly kind: PeerMessage["kind"]; readonly withinMs: number },
    strike: (to: NodeId) => void,
  ): () => void {
    const name = `${nodeId} ${on.kind}`;
    const delayMs = nextBetween(this.#random, 0, on.withinMs);
    const spring = (to: NodeId): void => void this.#world.after(delayMs, () => strike(to));
    this.#ambushes.set(name, spring);
    return () => {
      if (this.#ambushes.get(name) === spring) this.#ambushes.delete(name);
    };
  }

  /** Redelivers `count` random recent messages within `lateMs`. Either node may have restarted by then. */
  repeatOldMessages(count: number, lateMs: number): void {
    for (let i = 0; i < count && this.#remembered.length > 0; i++) {
      const envelope = this.#remembered[nextInteger(this.#random, this.#remembered.length)]!;
      this.deliverLater(envelope, nextBetween(this.#random, 0, lateMs));
    }
  }

  /**
   * Delivers a message after `delayMs`, possibly out of order. The receiver may restart in the meantime, but the
   * message is dropped unless the link is up when it arrives.
   */
  deliverLater({ from, to, message }: Envelope, delayMs: number): void {
    this.#world.after(delayMs, () => this.#deliver(from, to, message));
  }

  /** For `durationMs`, delivers each message as much later as `extraMs` says. Infinity drops it. */
  delay(durationMs: number, extraMs: (envelope: Envelope) => number): void {
    this.#delays.add(extraMs);
    this.#world.after(durationMs, () => this.#delays.delete(extraMs));
  }

  healAll(): void {
    this.#delays.clear();
    for (const key of [...this.#cuts]) {
      const [from, to] = key.split(">") as [NodeId, NodeId];
      this.cut(from, to, false);
    }
    this.faults = CALM;
    this.bulkBandwidth.bytesPerSecond = Infinity;
    this.#ambushes.clear();
  }

  #connectSoon(a: NodeId, b: NodeId): void {
    this.#world.after(nextBetween(this.#random, 1, 60), () => {
      if (this.isCut(a, b)) return;
      for (const [self, peer] of [
        [a, b],
        [b, a],
      ] as const) {
        const endpoint = this.#endpoints.get(self);
        if (endpoint === undefined || !this.#endpoints.has(peer) || endpoint.linked.has(peer)) continue;
        endpoint.linked.add(peer);
        this.#tell(endpoint, peer, true);
      }
    });
  }

  #seeBroken(endpoint: Endpoint, peer: NodeId): void {
    if (endpoint.linked.delete(peer)) this.#tell(endpoint, peer, false);
  }

  #tell({ clock, listener, changes }: Endpoint, peer: NodeId, up: boolean): void {
    changes.push([peer, up]);
    clock.deliver(() => listener.onLink(...changes.shift()!));
  }

  #send(from: NodeId, clock: SimulatedClock, to: NodeId, message: PeerMessage): void {
    if (clock.stopped) return;
    if (this.#ambushes.size > 0) this.#springAmbush(`${from} ${message.kind}`, to);
    const random = this.#random;
    const { delayMs, lossRate, duplicateRate, reorderRate } = this.faults;
    if (!this.isLinked(from, to) || this.isCutOneWay(from, to) || random.next() < lossRate) {
      this.dropped++;
      return;
    }
    if (this.intercept?.({ from, to, message }) === true) return;
    for (const extraMs of this.#delays) {
      const ms = extraMs({ from, to, message });
      if (ms === Infinity) return void this.dropped++;
      if (ms > 0) return this.deliverLater({ from, to, message }, ms);
    }
    // Never duplicate a forwarded request. A real stream delivers it once, and a write reported as failed must not take
    // effect later (R10).
    const isReplicas = message.kind !== "forward" && message.kind !== "forwardReply";
    if (isReplicas) this.#remember({ from, to, message });
    const copies = isReplicas && random.next() < duplicateRate ? 2 : 1;
    for (let i = 0; i < copies; i++) {
      let atMs = this.#world.nowMs + nextBetween(random, delayMs[0], delayMs[1]);
      if (random.next() >= reorderRate) {
        const lastArrivalMs = this.#lastArrivalMs.get(from)!;
        atMs = Math.max(atMs, (lastArrivalMs.get(to) ?? 0) + 0.001);
        lastArrivalMs.set(to, atMs);
      }
      this.#world.after(atMs - this.#world.nowMs, () => this.#deliver(from, to, message));
    }
  }

  #deliver(from: NodeId, to: NodeId, message: PeerMessage): void {
    const endpoint = this.#endpoints.get(to);
    if (endpoint === undefined || !endpoint.linked.has(from) || this.isCutOneWay(from, to)) {
      this.dropped++;
      return;
    }
    this.delivered[message.kind] = (this.delivered[message.kind] ?? 0) + 1;
    this.#world.trace(`${from}>${to} ${message.kind}`);
    this.tap?.(from, to, message);
    endpoint.clock.deliver(() => {
      endpoint.listener.onMessage(from, message);
      endpoint.listener.afterMessage?.();
    });
  }

  #springAmbush(name: string, to: NodeId): void {
    const strike = this.#ambushes.get(name);
    if (strike === undefined) return;
    this.#ambushes.delete(name);
    strike(to);
  }

  #remember(copy: Envelope): void {
    this.#remembered.push(copy);
    if (this.#remembered.length > REMEMBERED) this.#remembered.shift();
  }
}

function payloadBytesOf(message: PeerMessage): number {
  if ("rows" in message) return sum(message.rows.map(({ key, value }) => key.length + value.length));
  return "entries" in message ? sum(message.entries.map(({ bytes }) => bytes.length)) : 0;
}
