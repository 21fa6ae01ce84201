/**
 * Pending requests, sorted by id. This uses two arrays instead of a Map because V8 links a Map's old table to its
 * replacement. Once one table reaches the old generation, it keeps all later tables of a busy Map and their contents
 * alive until the next full garbage collection.
 *
 * Removing a value leaves a gap, and the arrays are compacted once gaps outnumber values. With tens of thousands of
 * requests waiting for a slow peer, shifting the arrays on every reply would cost more than the request itself.
 */

/** Number of gaps tolerated even when few values are pending. */
const GAPS_MIN = 32;

export class Pending<T extends object> {
  /** Invariant: ascending, the same length as `#values`, and empty when nothing is pending. */
  readonly #ids: number[] = [];
  /** Undefined marks a removed value. */
  readonly #values: (T | undefined)[] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Throws unless `id` is greater than every id still in the list, including gaps. */
  add(id: number, value: T): void {
    if (id <= (this.#ids.at(-1) ?? -Infinity))
      throw new Error(`id ${id} is not greater than the previous id`);
    this.#ids.push(id);
    this.#values.push(value);
    this.#size++;
  }

  /** Returns the value pending under this id, if any. */
  find(id: number): T | undefined {
    const at = this.#positionOf(id);
    return at === undefined ? undefined : this.#values[at];
  }

  /** Removes and returns the value pending under this id, if any. */
  take(id: number): T | undefined {
    const at = this.#positionOf(id);
    if (at === undefined) return undefined;
    const value = this.#values[at];
    if (value === undefined) return undefined;
    this.#values[at] = undefined;
    this.#size--;
    if (this.#size === 0 || this.#ids.length > 2 * this.#size + GAPS_MIN) this.#closeGaps();
    return value;
  }

  /** Removes and returns the values that match `which`, in order. */
  takeAll(which: (value: T) => boolean = () => true): T[] {
    const taken: T[] = [];
    for (const [at, value] of this.#values.entries()) {
      if (value === undefined || !which(value)) continue;
      taken.push(value);
      this.#values[at] = undefined;
    }
    this.#size -= taken.length;
    if (taken.length > 0) this.#closeGaps();
    return taken;
  }

  #closeGaps(): void {
    let kept = 0;
    for (let at = 0; at < this.#values.length; at++) {
      const value = this.#values[at];
      if (value === undefined) continue;
      this.#ids[kept] = this.#ids[at]!;
      this.#values[kept++] = value;
    }
    this.#ids.length = kept;
    this.#values.length = kept;
  }

  /** Returns undefined if the id was never added or has been compacted away. */
  #positionOf(id: number): number | undefined {
    let low = 0;
    let high = this.#ids.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#ids[middle]! < id) low = middle + 1;
      else high = middle;
    }
    return low < this.#ids.length && this.#ids[low] === id ? low : undefined;
  }
}

/** Removes the elements that match `which` from `list` and returns them in order. */
export function takeWhere<T>(list: T[], which: (value: T) => boolean): T[] {
  const taken: T[] = [];
  let kept = 0;
  for (const value of list) {
    if (which(value)) taken.push(value);
    else list[kept++] = value;
  }
  list.length = kept;
  return taken;
}
