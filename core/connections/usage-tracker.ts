/** Tracks how much of a resource each holder uses. Holders are grouped, for example by address. */

interface Group<Holder> {
  total: number;
  /** Oldest first. */
  readonly amounts: Map<Holder, number>;
}

export class UsageTracker<Holder> {
  readonly #groups = new Map<string, Group<Holder>>();
  readonly #groupOf: (holder: Holder) => string;
  #total = 0;

  /** `groupOf` must keep returning the same group for a holder as long as its amount is above zero. */
  constructor(groupOf: (holder: Holder) => string) {
    this.#groupOf = groupOf;
  }

  get total(): number {
    return this.#total;
  }

  /** Adds to the holder's amount. A negative `amount` releases the resource, stopping at zero. */
  add(holder: Holder, amount: number): void {
    const name = this.#groupOf(holder);
    const group = this.#groups.get(name) ?? { total: 0, amounts: new Map<Holder, number>() };
    const before = group.amounts.get(holder) ?? 0;
    const held = Math.max(0, before + amount);
    group.total += held - before;
    this.#total += held - before;
    if (held === 0) group.amounts.delete(holder);
    else group.amounts.set(holder, held);
    if (group.amounts.size === 0) this.#groups.delete(name);
    else this.#groups.set(name, group);
  }

  delete(holder: Holder): void {
    const held = this.#groups.get(this.#groupOf(holder))?.amounts.get(holder);
    if (held !== undefined) this.add(holder, -held);
  }

  /** Returns the oldest holder in the group with the largest total. Scans all groups. */
  nextVictim(): Holder | undefined {
    let largest: Group<Holder> | undefined;
    for (const group of this.#groups.values()) if (group.total > (largest?.total ?? 0)) largest = group;
    return largest?.amounts.keys().next().value;
  }
}
