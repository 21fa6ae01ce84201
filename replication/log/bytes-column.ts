/**
 * An array of short byte strings, packed into one typed array so that the garbage collector has no objects to trace. A
 * slot may be empty.
 */
const NONE = 0xff;

export class BytesColumn {
  readonly #room: number;
  readonly #lengths: Uint8Array;
  readonly #bytes: Uint8Array;

  /** Creates empty slots of `room` bytes each. `room` must be less than 255. */
  constructor(places: number, room: number) {
    this.#room = room;
    this.#lengths = new Uint8Array(places).fill(NONE);
    this.#bytes = new Uint8Array(places * room);
  }

  /** Leaves the slot empty if the bytes do not fit. */
  set(place: number, bytes: Uint8Array): void {
    this.#lengths[place] = bytes.length > this.#room ? NONE : bytes.length;
    if (bytes.length > this.#room) return;
    const start = place * this.#room;
    for (let i = 0; i < bytes.length; i++) this.#bytes[start + i] = bytes[i]!;
  }

  /** Returns a copy, or undefined if the slot is empty. */
  get(place: number): Uint8Array | undefined {
    const length = this.#lengths[place]!;
    if (length === NONE) return undefined;
    return this.#bytes.slice(place * this.#room, place * this.#room + length);
  }

  /** Returns a new column with `capacity` slots, holding the values at `places` in that order. */
  pick(places: readonly number[], capacity: number): BytesColumn {
    const picked = new BytesColumn(capacity, this.#room);
    for (const [to, from] of places.entries()) {
      picked.#lengths[to] = this.#lengths[from]!;
      const start = from * this.#room;
      picked.#bytes.set(this.#bytes.subarray(start, start + this.#room), to * this.#room);
    }
    return picked;
  }
}
