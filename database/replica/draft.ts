/** Accumulates several writes for one log entry. Each write sees the effects of the earlier ones. */
import { bytesToMapKey } from "../../core/bytes.js";
import type { Effect } from "../../replication/machine.js";

export class Draft {
  readonly #rows: Map<string, Uint8Array | undefined>;
  readonly #changed = new Map<string, Effect>();

  /** `values[i]` is the stored value of `keys[i]`. */
  constructor(keys: readonly Uint8Array[], values: readonly (Uint8Array | undefined)[]) {
    this.#rows = new Map(keys.map((key, i) => [bytesToMapKey(key), values[i]]));
  }

  /** Returns a row's current value. Works only for rows that were loaded. */
  get(key: Uint8Array): Uint8Array | undefined {
    return this.#rows.get(bytesToMapKey(key));
  }

  isLoaded(key: Uint8Array): boolean {
    return this.#rows.has(bytesToMapKey(key));
  }

  /** Adds effects; the last effect on a row wins. */
  add(effects: readonly Effect[]): void {
    for (const effect of effects) {
      const name = bytesToMapKey(effect.key);
      if (this.#rows.has(name)) this.#rows.set(name, effect.value);
      this.#changed.set(name, effect);
    }
  }

  get effects(): readonly Effect[] {
    return [...this.#changed.values()];
  }
}

/** Removes duplicate keys, keeping the order of first occurrence. */
export function distinctKeys(keys: readonly Uint8Array[]): readonly Uint8Array[] {
  return [...new Map(keys.map((key) => [bytesToMapKey(key), key])).values()];
}
