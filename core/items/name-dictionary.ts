/** Numbers the common attribute names of a table, for compact items (`compact-item.ts`). It holds no values. */
export class NameDictionary {
  readonly names: readonly string[];
  /** Each name as it appears between the quotes in JSON. */
  readonly #texts: readonly Uint8Array[];
  /** If two names have the same hash, only one of them is found, which costs only space. */
  readonly #numbersByHash: ReadonlyMap<number, number>;

  constructor(names: readonly string[]) {
    this.names = names;
    const encoder = new TextEncoder();
    this.#texts = names.map((name) => encoder.encode(JSON.stringify(name).slice(1, -1)));
    this.#numbersByHash = new Map(this.#texts.map((text, number) => [hashOf(text, 0, text.length), number]));
  }

  textOf(number: number): Uint8Array | undefined {
    return this.#texts[number];
  }

  /** Returns the number of the name in `json` from `start` to `end`, or undefined if it has none. */
  numberOf(json: Uint8Array, start: number, end: number): number | undefined {
    const number = this.#numbersByHash.get(hashOf(json, start, end));
    if (number === undefined) return undefined;
    const text = this.#texts[number]!;
    if (text.length !== end - start) return undefined;
    for (let i = 0; i < text.length; i++) if (text[i] !== json[start + i]) return undefined;
    return number;
  }
}

function hashOf(bytes: Uint8Array, start: number, end: number): number {
  let hash = 0;
  for (let i = start; i < end; i++) hash = (Math.imul(hash, 31) + bytes[i]!) & 0x3fffffff;
  return hash;
}
