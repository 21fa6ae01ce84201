/** How much of a resource each holder has, grouped by the holders' addresses. */

interface Group<Holder> {
  total: number;
  /** Oldest first. */
  readonly amounts: Map<Holder, number>;
}

export class Holdings<Holder extends { readonly address: string }> {
  readonly #groups = new Map<string, Group<Holder>>();
  #total = 0;

  get total(): number {
    return this.#total;
  }

  /** A negative amount gives back. */
  add(holder: Holder, amount: number): void {
    const group = this.#groups.get(holder.address) ?? { total: 0, amounts: new Map<Holder, number>() };
    const held = (group.amounts.get(holder) ?? 0) + amount;
    group.total += amount;
    this.#total += amount;
    if (held === 0) group.amounts.delete(holder);
    else group.amounts.set(holder, held);
    if (group.amounts.size === 0) this.#groups.delete(holder.address);
    else this.#groups.set(holder.address, group);
  }

  delete(holder: Holder): void {
    const held = this.#groups.get(holder.address)?.amounts.get(holder);
    if (held !== undefined) this.add(holder, -held);
  }

  /** The oldest holder of the address that holds most. Looks at every address. */
  firstToGo(): Holder | undefined {
    let largest: Group<Holder> | undefined;
    for (const group of this.#groups.values()) if (group.total > (largest?.total ?? 0)) largest = group;
    return largest?.amounts.keys().next().value;
  }
}
