/**
 * A FIFO allocator over a range of addresses. It tracks only addresses, not data. A block never wraps around the end of
 * the range.
 */
export class Ring {
  readonly #start: number;
  readonly #end: number;
  #head: number;
  #tail: number;
  /** Once the tail has wrapped around, the address at which the older blocks end. 0 if it has not wrapped. */
  #wrappedAt = 0;

  constructor(start: number, end: number) {
    this.#start = this.#head = this.#tail = start;
    this.#end = end;
  }

  /** The address of the oldest block. Meaningless if the ring is empty. */
  get oldest(): number {
    return this.#head;
  }

  contains(address: number): boolean {
    return address >= this.#start && address < this.#end;
  }

  fits(size: number): boolean {
    if (this.#wrappedAt > 0) return this.#tail + size <= this.#head;
    return this.#tail + size <= this.#end || this.#start + size <= this.#head;
  }

  /** Allocates a block and returns its address. The caller must check `fits` first. */
  push(size: number): number {
    if (this.#tail + size > this.#end) {
      this.#wrappedAt = this.#tail;
      this.#tail = this.#start;
    }
    this.#tail += size;
    return this.#tail - size;
  }

  /** Frees the oldest block, whose size must be `size`. A block of the same size is guaranteed to fit afterwards. */
  shift(size: number): void {
    this.#head += size;
    if (this.#head === this.#wrappedAt) {
      this.#head = this.#start;
      this.#wrappedAt = 0;
    } else if (this.#head === this.#tail) {
      this.#head = this.#tail = this.#start;
    }
  }
}
