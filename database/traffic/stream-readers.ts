/** Remembers whose streams are read through this node by programs that may not follow a split (L23). */
import type { Clock } from "../../core/clock.js";

const REMEMBER_MS = 3_600_000;

export class UnknownStreamReaders {
  readonly #clock: Pick<Clock, "monotonicMs">;
  /** The time of the last read by table id, oldest first. */
  readonly #readAtMs = new Map<number, number>();

  constructor(clock: Pick<Clock, "monotonicMs">) {
    this.#clock = clock;
  }

  note(tableId: number): void {
    this.#readAtMs.delete(tableId);
    this.#readAtMs.set(tableId, this.#clock.monotonicMs());
    this.#forget();
  }

  /** Returns the ids of the tables that had such a reader in the last hour. */
  tableIds(): number[] {
    this.#forget();
    return [...this.#readAtMs.keys()];
  }

  #forget(): void {
    const oldestMs = this.#clock.monotonicMs() - REMEMBER_MS;
    for (const [tableId, atMs] of this.#readAtMs) {
      if (atMs > oldestMs) return;
      this.#readAtMs.delete(tableId);
    }
  }
}
