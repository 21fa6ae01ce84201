/**
 * What lookup keys have made of recent partition keys. It is one buffer of fixed size in which each key has one possible slot,
 * so a miss costs two short copies and no garbage.
 *
 *     slot   length of the plaintext (1 byte) · plaintext · sealed
 */
import { tokenOf } from "../../core/token.js";

const SLOT_BYTES = 128;

export class SealMemo {
  /** By slot; 0: it is empty. */
  readonly #owners: Float64Array;
  readonly #bytes: Uint8Array;

  /** Each slot takes 136 bytes. */
  constructor(slotCount: number) {
    this.#owners = new Float64Array(slotCount);
    this.#bytes = new Uint8Array(slotCount * SLOT_BYTES);
  }

  /** Fills `sealed` with what `owner` has kept for `plain`. False if that is not here. */
  recall(owner: number, plain: Uint8Array, sealed: Uint8Array): boolean {
    if (!fits(plain, sealed)) return false;
    const slot = this.#slotOf(owner, plain);
    const bytes = this.#bytes;
    let at = slot * SLOT_BYTES;
    if (this.#owners[slot] !== owner || bytes[at++] !== plain.length) return false;
    // The time taken must not tell how much of somebody else's key was guessed.
    let difference = 0;
    for (let i = 0; i < plain.length; i++) difference |= bytes[at++]! ^ plain[i]!;
    if (difference !== 0) return false;
    for (let i = 0; i < sealed.length; i++) sealed[i] = bytes[at++]!;
    return true;
  }

  /** `owner` is a positive number that stands for one lookup key. Long keys are not kept. */
  keep(owner: number, plain: Uint8Array, sealed: Uint8Array): void {
    if (!fits(plain, sealed)) return;
    const slot = this.#slotOf(owner, plain);
    const at = slot * SLOT_BYTES;
    this.#owners[slot] = owner;
    this.#bytes[at] = plain.length;
    this.#bytes.set(plain, at + 1);
    this.#bytes.set(sealed, at + 1 + plain.length);
  }

  #slotOf(owner: number, plain: Uint8Array): number {
    return tokenOf(plain, owner) % this.#owners.length;
  }
}

function fits(plain: Uint8Array, sealed: Uint8Array): boolean {
  return 1 + plain.length + sealed.length <= SLOT_BYTES;
}
