/**
 * Says which partition holds which tokens. Code that uses it must not assume that the ranges are equal, that the partitions
 * are numbered without gaps, or that the numbers follow the order of the tokens.
 */
import type { PartitionId } from "./ids.js";
import { TOKEN_COUNT } from "./token.js";

/** The most partitions that a cluster can have (ADR 0029). */
export const PARTITIONS_MAX = 1_024;

/** Both ends are inclusive. */
export interface TokenRange {
  readonly firstToken: number;
  readonly lastToken: number;
}

/**
 * Returns the partition that gets the upper half of the tokens when `parent` splits at `depth`. Partitions split in the
 * order of their numbers, so the number of partitions alone says which have split (L13).
 *
 * Source: Litwin, "Linear Hashing: A New Tool for File and Table Addressing" (VLDB 1980).
 */
export function childOf(foundingCount: number, parent: PartitionId, depth: number): PartitionId {
  return parent + foundingCount * 2 ** depth;
}

/** Returns the depth with which a partition began: 0 if the cluster was founded with it, and more for a child. */
export function firstDepthOf(foundingCount: number, partition: PartitionId): number {
  return 32 - Math.clz32(partition / foundingCount);
}

/** `child` must not be one of the founding partitions. */
export function parentOf(foundingCount: number, child: PartitionId): PartitionId {
  return child - foundingCount * 2 ** (firstDepthOf(foundingCount, child) - 1);
}

/** Whether two partitions descend from the same founding partition. */
export function areRelated(foundingCount: number, a: PartitionId, b: PartitionId): boolean {
  return a % foundingCount === b % foundingCount;
}

/** Returns a partition's tokens at a depth, which must not be below its first. */
export function tokensOf(foundingCount: number, partition: PartitionId, depth: number): TokenRange {
  let slot = partition % foundingCount;
  const halves = Math.floor(partition / foundingCount);
  for (let i = 0; i < depth; i++) slot = 2 * slot + ((halves >> i) & 1);
  const firstTokenOf = (i: number): number => Math.ceil((i * TOKEN_COUNT) / (foundingCount * 2 ** depth));
  return { firstToken: firstTokenOf(slot), lastToken: firstTokenOf(slot + 1) - 1 };
}

/** Returns how often the partition's tokens have been halved in a cluster that has `count` partitions. */
export function depthOf(foundingCount: number, count: number, partition: PartitionId): number {
  let depth = firstDepthOf(foundingCount, partition);
  while (childOf(foundingCount, partition, depth) < count) depth++;
  return depth;
}

/** An immutable snapshot. */
export class PartitionMap {
  /** The partitions in token order. */
  readonly all: readonly PartitionId[];
  /** The number of partitions before the first split. Infinity if the ranges did not come from splits. */
  readonly foundingCount: number;
  /** The first token of each of `all`, followed by `TOKEN_COUNT`. */
  readonly #bounds: Float64Array;
  readonly #indexes: ReadonlyMap<PartitionId, number>;

  /** Returns the map of a cluster that was founded with equal ranges, and has split until it has `count` partitions. */
  static of(foundingCount: number, count = foundingCount): PartitionMap {
    const ranges = Array.from({ length: count }, (_, partition) => ({
      partition,
      ...tokensOf(foundingCount, partition, depthOf(foundingCount, count, partition)),
    }));
    return new PartitionMap(
      ranges.sort((a, b) => a.firstToken - b.firstToken),
      foundingCount,
    );
  }

  /** Each range ends where the next begins. Throws RangeError unless they ascend from token 0, with distinct partitions. */
  constructor(
    ranges: readonly { readonly partition: PartitionId; readonly firstToken: number }[],
    foundingCount = Infinity,
  ) {
    this.foundingCount = foundingCount;
    this.all = ranges.map(({ partition }) => partition);
    this.#bounds = Float64Array.from([...ranges.map(({ firstToken }) => firstToken), TOKEN_COUNT]);
    this.#indexes = new Map(this.all.map((partition, i) => [partition, i]));
    const ascends = ranges.every(({ firstToken }, i) => firstToken < this.#bounds[i + 1]!);
    if (this.#bounds[0] !== 0 || !ascends || this.#indexes.size < ranges.length)
      throw new RangeError("every token must belong to exactly one partition");
  }

  /** Returns the partition that holds `token`. */
  of(token: number): PartitionId {
    return this.all[this.#indexOfToken(token)]!;
  }

  has(partition: PartitionId): boolean {
    return this.#indexes.has(partition);
  }

  /** Returns the number of splits that have made the partition what it is. */
  depthOf(partition: PartitionId): number {
    const { foundingCount, all } = this;
    return all.length <= foundingCount ? 0 : depthOf(foundingCount, all.length, partition);
  }

  /** Throws RangeError if there is no such partition. */
  rangeOf(partition: PartitionId): TokenRange {
    const i = this.#indexOf(partition);
    return { firstToken: this.#bounds[i]!, lastToken: this.#bounds[i + 1]! - 1 };
  }

  /** Returns the partition that holds the next tokens, or undefined after the last. Throws like `rangeOf`. */
  after(partition: PartitionId): PartitionId | undefined {
    return this.all[this.#indexOf(partition) + 1];
  }

  /** Returns the partitions that hold any of the tokens, in token order. */
  covering({ firstToken, lastToken }: TokenRange): readonly PartitionId[] {
    return this.all.slice(this.#indexOfToken(firstToken), this.#indexOfToken(lastToken) + 1);
  }

  /**
   * Spreads whole numbers, such as table ids, evenly over the partitions. Every node picks the same one. While the count
   * is being doubled, owners stay as they were.
   */
  ownerOf(id: number): PartitionId {
    const { all, foundingCount } = this;
    return all.length <= foundingCount ? all[id % all.length]! : id % 2 ** Math.floor(Math.log2(all.length));
  }

  #indexOf(partition: PartitionId): number {
    const i = this.#indexes.get(partition);
    if (i === undefined) throw new RangeError(`there is no partition ${partition}`);
    return i;
  }

  #indexOfToken(token: number): number {
    let low = 0;
    let high = this.all.length;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if (this.#bounds[middle]! <= token) low = middle;
      else high = middle;
    }
    return low;
  }
}
