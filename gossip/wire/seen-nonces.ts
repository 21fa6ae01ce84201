/** Recognizes replayed packets by their senders' counters, with a sliding window as in RFC 4303 §3.4.3. Needs no clock. */
import { BoundedMap } from "../../core/bounded-map.js";

/** A packet that so many of its sender's have overtaken counts as seen. */
const WINDOW = 1_024;
/** Each start of a node is a new sender. */
const SENDERS_MAX = 16_384;

interface Window {
  newest: number;
  /** Bit n stands for the counter `newest - n`. */
  seen: bigint;
}

export class SeenNonces {
  /** By nonce prefix; the one heard from longest ago comes first. */
  readonly #senders = new BoundedMap<bigint, Window>(SENDERS_MAX);

  /** False if the nonce was seen before. For authentic packets only. */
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
