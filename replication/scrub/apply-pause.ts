/**
 * Stops a replica from applying entries above an index, so that its exact state there can be inspected or repaired.
 * Entries committed meanwhile are held back, for about as long as one store write or a few reads.
 */
import type { LogIndex } from "../../core/ids.js";
import type { LogEntry } from "../messages.js";

export class ApplyPause {
  readonly index: LogIndex;
  /**
   * Resolves to true when all effects up to `index` are readable and none above it has been written, or to false if the
   * pause ends first.
   */
  readonly reached: Promise<boolean>;
  readonly #onEnd: (held: readonly LogEntry[]) => void;
  #settle!: (reached: boolean) => void;
  #held: LogEntry[] = [];
  #ended = false;

  /** `onEnd` is called once, with the entries that were held back. */
  constructor(index: LogIndex, onEnd: (held: readonly LogEntry[]) => void) {
    this.index = index;
    this.#onEnd = onEnd;
    this.reached = new Promise((resolve) => {
      this.#settle = resolve;
    });
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** Returns the entries that may be applied and holds back the rest. Entries must be passed in log order. */
  admit(entries: readonly LogEntry[]): readonly LogEntry[] {
    if ((entries.at(-1)?.index ?? 0) <= this.index) return entries;
    const allowed = entries.filter((entry) => entry.index <= this.index);
    for (let i = allowed.length; i < entries.length; i++) this.#held.push(entries[i]!);
    return allowed;
  }

  /** Called when everything up to `index` is readable from the store. */
  visible(index: LogIndex): void {
    if (index === this.index) this.#settle(true);
  }

  /** Lets the replica resume applying. Idempotent. */
  end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#settle(false);
    const held = this.#held;
    this.#held = [];
    this.#onEnd(held);
  }
}
