/**
 * Detects replayed packets with a sliding window over each sender's counter, as in RFC 4303 §3.4.3. It needs no clock.
 */
import { BoundedMap } from "../../core/bounded-map.js";

/** A packet this far behind its sender's latest one is treated as a replay. */
const WINDOW = 1_024;
/** Maximum number of senders to track. Every restart of a node counts as a new sender. */
const SENDERS_MAX = 16_384;

interface Window {
  newest: number;
  /** Bit n is set if counter `newest - n` has been seen. */
  seen: bigint;
}

export class SeenNonces {
  /** Keyed by nonce prefix, least recently seen first. */
  readonly #senders = new BoundedMap<bigint, Window>(SENDERS_MAX);

  /** Records a nonce, and returns false if it has been seen before. Call it only for authenticated packets. */
  add(prefix: bigint, counter: number): boolean {
    const window = this.#senders.get(prefix) ?? { newest: counter, seen: 0n };
    if (counter > window.newest) {
      window.seen = BigInt.asUintN(WINDOW, window.seen << BigInt(Math.min(WINDOW, counter - window.newest)));
      window.newest = counter;
    }
    const age = window.newest - counter;
    if (age >= WINDOW) return false;
    const bit = 1n << BigInt(age);
    if ((window.seen & bit) !== 0n) return false;
    window.seen |= bit;
    this.#senders.set(prefix, window);
    return true;
  }
}
