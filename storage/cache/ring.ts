/** A queue of pieces of memory between two addresses. It only hands out addresses; a piece never wraps around the end. */
export class Ring {
  readonly #start: number;
  readonly #end: number;
  #head: number;
  #tail: number;
  /** Where the older pieces end while newer ones lie before them; otherwise 0. */
  #wrappedAt = 0;

  constructor(start: number, end: number) {
    this.#start = this.#head = this.#tail = start;
    this.#end = end;
  }

  /** The address of the oldest piece, if there is any. */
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

  /** Adds a piece that fits, and returns its address. */
  push(size: number): number {
    if (this.#tail + size > this.#end) {
      this.#wrappedAt = this.#tail;
      this.#tail = this.#start;
    }
    this.#tail += size;
    return this.#tail - size;
  }

  /** Removes the oldest piece, which has this size. Another one of the same size fits afterwards. */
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
