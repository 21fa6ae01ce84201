/**
 * Says which partition holds which tokens. Code that uses it must not assume that the ranges are equal, that the partitions
 * are numbered without gaps, or that the numbers follow the order of the tokens.
 */
import type { PartitionId } from "./ids.js";
import { TOKEN_COUNT } from "./token.js";

/** Both ends are inclusive. */
export interface TokenRange {
  readonly firstToken: number;
  readonly lastToken: number;
}

/** An immutable snapshot. */
export class PartitionMap {
  /** The partitions in token order. */
  readonly all: readonly PartitionId[];
  /** The first token of each of `all`, followed by `TOKEN_COUNT`. */
  readonly #bounds: Float64Array;
  readonly #indexes: ReadonlyMap<PartitionId, number>;

  /** Returns the map of `count` equal ranges, numbered from 0 in token order. */
  static even(count: number): PartitionMap {
    const firstTokenOf = (partition: number): number => Math.ceil((partition * TOKEN_COUNT) / count);
    return new PartitionMap(
      Array.from({ length: count }, (_, i) => ({ partition: i, firstToken: firstTokenOf(i) })),
    );
  }

  /** Each range ends where the next begins. Throws RangeError unless they ascend from token 0, with distinct partitions. */
  constructor(ranges: readonly { readonly partition: PartitionId; readonly firstToken: number }[]) {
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

  /** Spreads whole numbers, such as table ids, evenly over the partitions. Every node picks the same one. */
  ownerOf(id: number): PartitionId {
    return this.all[id % this.all.length]!;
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
