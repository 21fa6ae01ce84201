/** Follows the strings and brackets of JSON or Ion text, to find the end of a value without parsing it. */

import { BYTE } from "../punctuation.js";

export function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === BYTE.newline || byte === 0x0d || byte === 0x09;
}

export function isOfByteOrderMark(byte: number): boolean {
  return byte === 0xef || byte === 0xbb || byte === 0xbf;
}

export class Brackets {
  readonly #isIon: boolean;
  #depth = 0;
  /** A bit for each of the innermost 32 open brackets, which is set for a list. */
  #lists = 0;
  /** The byte that ends the current string, or 0. */
  #quote = 0;
  #isEscaped = false;

  constructor(isIon: boolean) {
    this.#isIon = isIon;
  }

  get isInString(): boolean {
    return this.#quote !== 0;
  }

  get isInList(): boolean {
    return (this.#lists & 1) === 1;
  }

  get isClosed(): boolean {
    return this.#depth === 0 && this.#quote === 0;
  }

  step(byte: number): void {
    if (this.#isEscaped) this.#isEscaped = false;
    else if (this.#quote !== 0) {
      if (byte === this.#quote) this.#quote = 0;
      else this.#isEscaped = byte === BYTE.backslash;
    } else if (byte === BYTE.quote || (this.#isIon && byte === BYTE.apostrophe)) this.#quote = byte;
    else if (byte === BYTE.openObject || byte === BYTE.openList) {
      this.#depth++;
      this.#lists = (this.#lists << 1) | Number(byte === BYTE.openList);
    } else if (byte === BYTE.closeObject || byte === BYTE.closeList) {
      this.#depth--;
      this.#lists >>>= 1;
    }
  }

  endString(): void {
    this.#quote = 0;
    this.#isEscaped = false;
  }
}
