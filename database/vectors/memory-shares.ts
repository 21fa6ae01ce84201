/**
 * Counts the vector memory of each principal, for max-min fairness (V10). A group counts against the principal that searched it last.
 * Nothing is reserved: a principal may fill the memory, and gives it up only to one that would still hold less.
 */
import type { Group } from "./group.js";

interface Share {
  bytes: number;
  /** In the order of their last search. Never empty. */
  readonly groups: Set<Group>;
}

export class MemoryShares {
  readonly #shares = new Map<string | undefined, Share>();

  /** Counts the group against `principal` from now on, as its most recent one. */
  assign(group: Group, principal: string): void {
    this.remove(group);
    group.principal = principal;
    const share = this.#shares.get(principal) ?? { bytes: 0, groups: new Set() };
    this.#shares.set(principal, share);
    share.groups.add(group);
    share.bytes += group.countedBytes;
  }

  remove(group: Group): void {
    const share = this.#shares.get(group.principal);
    if (share?.groups.delete(group) !== true) return;
    share.bytes -= group.countedBytes;
    if (share.groups.size === 0) this.#shares.delete(group.principal);
  }

  /** Call this whenever the group's `countedBytes` change. */
  resize(group: Group, byBytes: number): void {
    const share = this.#shares.get(group.principal);
    if (share !== undefined) share.bytes += byBytes;
  }

  /**
   * Returns the oldest group of the principal that holds most, if that would still hold as much as the principal of `group` asks
   * for. A group can be most of what it holds. That one is given up only to a principal that asks for less than a third as much.
   */
  toEvictFor(group: Group, moreBytes: number): Group | undefined {
    const own = this.#shares.get(group.principal)!;
    let largest = own;
    for (const share of this.#shares.values()) if (share.bytes > largest.bytes) largest = share;
    const oldest = largest.groups.values().next().value!;
    const askedBytes = own.bytes + moreBytes;
    const isFair = askedBytes <= largest.bytes - oldest.countedBytes || 3 * askedBytes < largest.bytes;
    return isFair ? oldest : undefined;
  }
}
