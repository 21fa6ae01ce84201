/**
 * Finds the most frequent values of a stream with a fixed number of counters. A new value takes over the lowest counter
 * and continues from its count, so a value with more than 1/capacity of the stream always holds a counter.
 *
 * Source: Metwally, Agrawal and El Abbadi, "Efficient Computation of Frequent and Top-k Elements in Data Streams", §3.1.
 */
interface Counter<Entry> {
  id: string;
  count: number;
  entry: Entry;
}

export class SpaceSaving<Entry> {
  readonly #capacity: number;
  readonly #counters: Counter<Entry>[] = [];
  readonly #byId = new Map<string, Counter<Entry>>();

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  /**
   * Counts a value and returns its entry. The entry starts as `fresh` whenever the value gets a counter, so what the
   * caller adds up in an entry never exceeds the truth.
   */
  add(id: string, weight: number, fresh: Entry): Entry {
    let counter = this.#byId.get(id);
    if (counter === undefined) {
      if (this.#counters.length < this.#capacity) {
        this.#counters.push((counter = { id, count: 0, entry: fresh }));
      } else {
        // With a few dozen counters, a search is as fast as the paper's linked buckets.
        counter = this.#counters.reduce((lowest, one) => (one.count < lowest.count ? one : lowest));
        this.#byId.delete(counter.id);
        counter.id = id;
        counter.entry = fresh;
      }
      this.#byId.set(id, counter);
    }
    counter.count += weight;
    return counter.entry;
  }

  entries(): [id: string, entry: Entry][] {
    return this.#counters.map(({ id, entry }) => [id, entry]);
  }
}
