/** Typed access to the JSON records of the system group. */
import type { z } from "zod";
import { parseRecord, type SystemChange, type SystemGroup } from "./system-group.js";

/** The records under one prefix, decoded when they change. Each is known by the rest of its key. */
export class RecordMap<T> {
  readonly #group: SystemGroup;
  readonly #prefix: string;
  readonly #schema: z.ZodType<T>;
  readonly #values = new Map<string, T>();
  #changeCount = 0;

  /** Tracks changes to `group` for the group's lifetime. */
  constructor(group: SystemGroup, prefix: string, schema: z.ZodType<T>) {
    this.#group = group;
    this.#prefix = prefix;
    this.#schema = schema;
    for (const { key } of group.list(prefix)) this.#load(key);
    group.onChange((keys) => {
      for (const key of keys) if (key.startsWith(prefix)) this.#load(key);
    });
  }

  get values(): ReadonlyMap<string, T> {
    return this.#values;
  }

  /** Returns a lookup of the records, with their names, by `keyOf`. It indexes them at its first use after a change. */
  indexBy<Key>(keyOf: (value: T) => Key): (key: Key) => readonly (readonly [string, T])[] {
    const index = new Map<Key, (readonly [string, T])[]>();
    let indexedAt = -1;
    return (key) => {
      if (indexedAt !== this.#changeCount) {
        indexedAt = this.#changeCount;
        index.clear();
        for (const entry of this.#values) {
          if (!index.has(keyOf(entry[1]))) index.set(keyOf(entry[1]), []);
          index.get(keyOf(entry[1]))!.push(entry);
        }
      }
      return index.get(key) ?? [];
    };
  }

  /** Returns a change that conflicts if the record differs from what this node sees now. Without a value, it deletes. */
  change(name: string, value: T | undefined): SystemChange {
    const key = this.#prefix + name;
    const expectedVersion = this.#group.get(key)?.version ?? 0;
    if (value === undefined) return { key, expectedVersion };
    const encoded = Buffer.from(JSON.stringify(value), "utf8");
    // A record that cannot be decoded would stop every node, so check it before it is committed.
    parseRecord(this.#schema, { key, value: encoded });
    return { key, expectedVersion, value: encoded };
  }

  #load(key: string): void {
    this.#changeCount++;
    const name = key.slice(this.#prefix.length);
    const record = this.#group.get(key);
    if (record === undefined) this.#values.delete(name);
    else this.#values.set(name, parseRecord(this.#schema, record));
  }
}
