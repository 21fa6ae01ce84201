/** A Map of at most `sizeMax` entries. When it is full, `set` evicts the least recently set entry. */
export class BoundedMap<K, V> extends Map<K, V> {
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    super();
    this.#sizeMax = sizeMax;
  }

  /**
   * Stores the entry and marks it as the most recent. `get` does not change the order, so an LRU cache must call `set`
   * on every hit.
   */
  override set(key: K, value: V): this {
    this.delete(key);
    super.set(key, value);
    if (this.size > this.#sizeMax) this.delete(this.keys().next().value!);
    return this;
  }
}
