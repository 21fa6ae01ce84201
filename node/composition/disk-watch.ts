/** Detects a stalled or hung disk. */

/** Reports how long the disk has been unresponsive, or 0 if no I/O is pending. */
export interface Heartbeat {
  readonly silentMs: number;
}

export class DiskWatch {
  readonly #heartbeat: Heartbeat;
  readonly #stallMs: number;
  readonly #hangMs: number;

  /** A `diskHangMs` of 0 disables hang detection. */
  constructor(
    heartbeat: Heartbeat,
    { diskStallMs, diskHangMs }: { readonly diskStallMs: number; readonly diskHangMs: number },
  ) {
    this.#heartbeat = heartbeat;
    this.#stallMs = diskStallMs;
    this.#hangMs = diskHangMs;
  }

  get silentMs(): number {
    return this.#heartbeat.silentMs;
  }

  /** True if other nodes should take over this node's partitions and clients. */
  get stalled(): boolean {
    return this.#heartbeat.silentMs >= this.#stallMs;
  }

  /**
   * True if the disk has been stalled for so long that the process should be restarted, possibly on another machine.
   */
  get hung(): boolean {
    return this.#hangMs > 0 && this.#heartbeat.silentMs >= this.#hangMs;
  }

  /** One-line not-ready reason, or "" while the disk responds. */
  get notReadyReason(): string {
    return this.stalled ? `the disk has not responded for ${Math.round(this.#heartbeat.silentMs)} ms` : "";
  }
}
