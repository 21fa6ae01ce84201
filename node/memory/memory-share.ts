/** Tracks one kind of buffered data against a byte limit. Reservations that do not fit are refused immediately. */
import { throttled } from "../../core/errors.js";

/** Reservations larger than this cannot use the last eighth of a share, which is kept for small ones. */
const SMALL_BYTES_MAX = 64 * 1024;
/**
 * A principal's reservation is refused if it already holds more than this multiple of the memory that would be left
 * free (W10).
 */
const HELD_PER_FREE = 2;
/** Once this many principals have a sub-share, the empty sub-shares are dropped. */
const PARTS_KEPT = 10_000;

export class MemoryShare {
  /** The kind of data, for metrics and error messages. */
  readonly name: string;
  readonly bytesMax: number;
  readonly #largeBytesMax: number;
  readonly #whole: MemoryShare | undefined;
  readonly #parts = new Map<string, MemoryShare>();
  #bytes = 0;
  /** Number of refused reservations. */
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

  /** Bytes still available for large reservations. Negative if small reservations have used some of the last eighth. */
  get freeBytes(): number {
    return this.#largeBytesMax - (this.#whole ?? this).#bytes;
  }

  /**
   * Returns the sub-share for one user or role, which is limited so that others always have room. Bytes must be
   * released to the same sub-share that they were charged to.
   */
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

  /**
   * Returns true if there is room for `bytes` more. Otherwise counts a refusal and returns false. `before` is the
   * amount already reserved for the same buffer.
   */
  fits(bytes: number, before: number = 0): boolean {
    const bytesMax = before + bytes > SMALL_BYTES_MAX ? this.#largeBytesMax : this.bytesMax;
    const whole = this.#whole ?? this;
    const leftBytes = bytesMax - whole.#bytes - bytes;
    const isFit = leftBytes >= 0 && (whole === this || this.#bytes - before <= HELD_PER_FREE * leftBytes);
    if (!isFit) whole.refused++;
    return isFit;
  }

  /** Throws a ThrottlingException if this share holds more than it could have reserved, which `add` allows. */
  requireWithinLimit(): void {
    if (this.#bytes > 0) this.take(0);
  }

  /** Reserves `bytes`. If they do not fit, reserves nothing and throws a ThrottlingException. */
  take(bytes: number, before: number = 0): void {
    if (!this.fits(bytes, before)) throw throttled(`memory for ${this.name}`);
    this.add(bytes);
  }

  /** Charges `bytes` even if that exceeds the limit. Use it for data that can no longer be refused. */
  add(bytes: number): void {
    this.#bytes += bytes;
    if (this.#whole !== undefined) this.#whole.#bytes += bytes;
  }

  release(bytes: number): void {
    this.add(-bytes);
  }
}
