/** Typed access to the JSON records of the system group. */
import type { z } from "zod";
import { CoveyError } from "../../core/errors.js";
import { Turns } from "../../core/async/turns.js";
import { parseRecord, type SystemChange, type SystemGroup } from "./system-group.js";

const ATTEMPTS_MAX = 32;
/** After a conflict, the plans of one node take turns, or each would keep defeating the others. */
const retries = new WeakMap<SystemGroup, Turns>();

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

/**
 * Refreshes this node's copy, calls `plan`, and commits its changes together with `alongWith`. After a conflict, it
 * plans again. Resolves to false if `plan` returns undefined or `alongWith` is out of date. Rejects with CoveyError.
 */
export async function commitPlan(
  group: SystemGroup,
  plan: () => readonly SystemChange[] | undefined,
  alongWith: readonly SystemChange[] = [],
): Promise<boolean> {
  /** Resolves to undefined after a conflict. */
  const attempt = async (): Promise<boolean | undefined> => {
    await group.refresh();
    if (alongWith.some(({ key, expectedVersion }) => (group.get(key)?.version ?? 0) !== expectedVersion))
      return false;
    const planned = plan();
    if (planned === undefined) return false;
    const changes = [...planned, ...alongWith];
    return changes.length === 0 || (await group.compareAndSet(changes)) !== undefined ? true : undefined;
  };
  const retry = async (): Promise<boolean> => {
    for (let count = 1; count < ATTEMPTS_MAX; count++) {
      const isCommitted = await attempt();
      if (isCommitted !== undefined) return isCommitted;
    }
    throw new CoveyError("ThrottlingException", "too many concurrent changes to the backups of one table");
  };
  if (!retries.has(group)) retries.set(group, new Turns(1));
  return (await attempt()) ?? (await retries.get(group)!.take(retry));
}
