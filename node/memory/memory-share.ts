/** The bytes that a node holds for others in one of its places, under one bound. What does not fit is refused at once. */
import { throttled } from "../../core/errors.js";

/** More than this is large: large pieces leave the last eighth of a share to small ones. */
const SMALL_BYTES_MAX = 64 * 1024;
/** A principal may hold this many times what it leaves free, besides the piece that it is taking (W10). */
const HELD_PER_FREE = 2;
/** Beyond so many parts, empty ones are forgotten. */
const PARTS_KEPT = 10_000;

export class MemoryShare {
  /** What is held there, for metrics and messages. */
  readonly name: string;
  readonly bytesMax: number;
  readonly #largeBytesMax: number;
  readonly #whole: MemoryShare | undefined;
  readonly #parts = new Map<string, MemoryShare>();
  #bytes = 0;
  /** How often something did not fit. */
  refused = 0;

  constructor(name: string, bytesMax: number, whole?: MemoryShare) {
    this.#whole = whole;
    this.name = name;
    this.bytesMax = bytesMax;
    this.#largeBytesMax = Math.ceil((bytesMax / 8) * 7);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** What large pieces may still take; negative when small ones have taken more. */
  get freeBytes(): number {
    return this.#largeBytesMax - (this.#whole ?? this).#bytes;
  }

  /** The part of one user or role, which always leaves room for others. Bytes must be released where they were taken. */
  of(owner: string | undefined): MemoryShare {
    if (owner === undefined || owner === "") return this;
    let part = this.#parts.get(owner);
    if (part === undefined) {
      if (this.#parts.size >= PARTS_KEPT)
        for (const [other, { bytes }] of this.#parts) if (bytes === 0) this.#parts.delete(other);
      part = new MemoryShare(this.name, this.bytesMax, this);
      this.#parts.set(owner, part);
    }
    return part;
  }

  /** `before`: what was taken of the same piece already. Counts a refusal when they do not fit. */
  fits(bytes: number, before: number = 0): boolean {
    const bytesMax = before + bytes > SMALL_BYTES_MAX ? this.#largeBytesMax : this.bytesMax;
    const whole = this.#whole ?? this;
    const leftBytes = bytesMax - whole.#bytes - bytes;
    const isFit = leftBytes >= 0 && (whole === this || this.#bytes - before <= HELD_PER_FREE * leftBytes);
    if (!isFit) whole.refused++;
    return isFit;
  }

  /** Throws a ThrottlingException, and takes nothing, when they do not fit. */
  take(bytes: number, before: number = 0): void {
    if (!this.fits(bytes, before)) throw throttled(`memory for ${this.name}`);
    this.add(bytes);
  }

  /** For what is there already and cannot be refused any more: the bound may be exceeded. */
  add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#whole !== undefined) this.#whole.#bytes += bytes;
  }

  release(bytes: number): void {
    this.add(-bytes);
  }
}
