/** Detects a stalled or hung disk. */

export class DiskWatch {
  readonly #silentMs: () => number;
  readonly #stallMs: number;
  readonly #hangMs: number;

  /** `silentMs` returns how long the disk has been unresponsive. A `diskHangMs` of 0 disables hang detection. */
  constructor(
    silentMs: () => number,
    { diskStallMs, diskHangMs }: { readonly diskStallMs: number; readonly diskHangMs: number },
  ) {
    this.#silentMs = silentMs;
    this.#stallMs = diskStallMs;
    this.#hangMs = diskHangMs;
  }

  get silentMs(): number {
    return this.#silentMs();
  }

  /** True if other nodes should take over this node's partitions and clients. */
  get stalled(): boolean {
    return this.#silentMs() >= this.#stallMs;
  }

  /**
   * True if the disk has been stalled for so long that the process should be restarted, possibly on another machine.
   */
  get hung(): boolean {
    return this.#hangMs > 0 && this.#silentMs() >= this.#hangMs;
  }

  /** One-line not-ready reason, or "" while the disk responds. */
  get notReadyReason(): string {
    return this.stalled ? `the disk has not responded for ${Math.round(this.#silentMs())} ms` : "";
  }
}
