/**
 * Tracks the pings that this node sends on behalf of other members. The requester gets an ack if the target replies.
 * Otherwise it gets a nack shortly before its own deadline, which shows that its link to us works.
 *
 * Source: SWIM §4.1 (ping-req), Lifeguard §IV-A (nack).
 */
import type { Effects, Recipient } from "./effects.js";

/**
 * Maximum number of pending relayed pings. Further requests are dropped, and the requester relies on its other relays.
 */
const RELAYS_MAX = 256;

interface Relay {
  readonly asker: Recipient;
  readonly askerSequence: number;
  nackMs: number;
  deadlineMs: number;
  nacked: boolean;
}

export class Relays {
  readonly #effects: Effects;
  readonly #nackAfterMs: number;
  readonly #keepMs: number;
  /** Keyed by the sequence number of our own ping, in deadline order. */
  readonly #relays = new Map<number, Relay>();

  /**
   * The requester waits `probeIntervalMs - probeTimeoutMs` for us. Like memberlist, we send the nack after 80% of that
   * time.
   */
  constructor(effects: Effects, times: { probeIntervalMs: number; probeTimeoutMs: number }) {
    this.#effects = effects;
    this.#nackAfterMs = 0.8 * (times.probeIntervalMs - times.probeTimeoutMs);
    this.#keepMs = times.probeIntervalMs;
  }

  get wakeMs(): number {
    let wakeMs = Infinity;
    for (const relay of this.#relays.values()) {
      wakeMs = Math.min(wakeMs, relay.nacked ? relay.deadlineMs : relay.nackMs);
    }
    return wakeMs;
  }

  /**
   * Records that ping `sequence` is sent on behalf of `asker`. Returns false without recording it if too many are
   * pending.
   */
  begin(sequence: number, asker: Recipient, askerSequence: number, nowMs: number): boolean {
    if (this.#relays.size >= RELAYS_MAX) return false;
    this.#relays.set(sequence, {
      asker,
      askerSequence,
      nackMs: nowMs + this.#nackAfterMs,
      deadlineMs: nowMs + this.#keepMs,
      nacked: false,
    });
    return true;
  }

  ack(sequence: number): void {
    const relay = this.#relays.get(sequence);
    if (relay === undefined) return;
    this.#relays.delete(sequence);
    this.#effects.datagram(relay.asker, { kind: "ack", sequence: relay.askerSequence });
  }

  tick(nowMs: number): void {
    for (const [sequence, relay] of this.#relays) {
      if (!relay.nacked && nowMs >= relay.nackMs) {
        relay.nacked = true;
        this.#effects.datagram(relay.asker, { kind: "nack", sequence: relay.askerSequence });
      }
      if (nowMs >= relay.deadlineMs) this.#relays.delete(sequence);
    }
  }

  postpone(ms: number): void {
    for (const relay of this.#relays.values()) {
      relay.nackMs += ms;
      relay.deadlineMs += ms;
    }
  }
}
