/** Mutants that make cached rows diverge from the store, or that serve reads from the cache when they must not. */
import type { Mutant } from "./mutant.js";

const ARENA = "storage/cache/arena.ts";
const CACHE = "storage/cache/row-cache.ts";
const LIST = "storage/cache/key-list.ts";
const STORE = "storage/cache/cached-store.ts";
const REPLICA = "replication/partition/partition-replica.ts";

function mutant(
  rule: string,
  name: string,
  [file, from, to]: readonly [string, string, string],
  foundBy: Mutant["foundBy"] = "cache",
): Mutant {
  return { name: `cache: ${name}`, rule, patches: [{ file, from, to }], foundBy };
}

export const CACHE_MUTANTS: readonly Mutant[] = [
  mutant("M1", "a write leaves the old row", [
    CACHE,
    "value !== undefined || arena",
    "value === undefined && arena",
  ]),
  mutant("M1", "a deletion leaves the row", [CACHE, " || arena.find(row) !== NO_ENTRY", ""]),
  mutant("M1", "a write to a table that is switched off leaves the old row", [
    CACHE,
    "arena.remove(arena.find(row));",
    "{}",
  ]),
  mutant("M1", "a row that has grown too large stays as it was", [
    ARENA,
    "return this.remove(entry);",
    "return;",
  ]),
  mutant("M1", "a row shows before the store has it", [
    CACHE,
    "arena.set(row, value, number)",
    "arena.set(row, value, this.#visible)",
  ]),
  mutant("M1", "a range changes before the store does", [
    CACHE,
    "arena.set(collection, list, number)",
    "arena.set(collection, list, this.#visible)",
  ]),
  mutant("M1", "a finished write vouches for later ones", [
    CACHE,
    "Math.max(this.#visible, number)",
    "this.#lastMutation",
  ]),
  mutant("M1", "partitions share rows", [CACHE, "2 * family + 1", "1"]),
  mutant("M1", "callers get its own memory", [CACHE, "? copyOf(bytes) : bytes", "? bytes : bytes"]),
  mutant("M1", "memory changes while it is lent", [
    CACHE,
    "if (this.#deferredNotes === undefined) this",
    "if (true) this",
  ]),
  mutant("M2", "a read that a write has overtaken is kept", [
    CACHE,
    "this.#writtenAt[row.hash % WRITTEN_SLOTS] = number;",
    "",
  ]),
  mutant("M2", "a scan that a write has overtaken is kept", [
    CACHE,
    "this.#writtenAt[collection.hash % WRITTEN_SLOTS] = number;",
    "",
  ]),
  mutant("M2", "a read counts as of its end", [
    STORE,
    "key, values[i], asOf)",
    "key, values[i], this.cache.visible)",
  ]),
  mutant("M3", "a range deletion leaves the rows", [CACHE, "this.#clear(family, key, end);", "continue;"]),
  mutant("M3", "a range deletion voids only its first kind", [
    CACHE,
    "kind <= (lt[0] ?? 0)",
    "kind <= gte[0]",
  ]),
  mutant("M4", "a new row is missing from its range", [
    LIST,
    "if (exists) writeMark(writer, Kind.row, key);",
    "if (exists) return undefined;",
  ]),
  mutant("M4", "a write into a gap closes it", [
    LIST,
    "if (kind === Kind.unknown) return undefined;\n    const isAtKey",
    "const isAtKey",
  ]),
  mutant("M4", "a scan that stopped at its limit covers its whole range", [
    CACHE,
    "rows.length < range.limit",
    "true",
  ]),
  mutant("M4", "a range has no end", [LIST, "writeMark(writer, Kind.unknown, lt);", "{}"]),
  mutant("M4", "a range skips evicted rows", [
    CACHE,
    "if (value === undefined) return MISS;",
    "if (value === undefined) continue;",
  ]),
  mutant("M4", "a range reaches beyond its collection", [
    CACHE,
    " || !isInOneCollection(this.#layout, range)",
    "",
  ]),
  mutant("M5", "it serves reads for a failed store", [STORE, "() => this.cache.stop()", "() => undefined"]),
  mutant(
    "M6",
    "an opened row is taken for its next version",
    ["database/sealing/opened-rows.ts", " && belongsTo(note, sealed)", ""],
    "derived",
  ),
  mutant(
    "M7",
    "a replica that is behind serves reads",
    [REPLICA, " && this.#currentReads.isCurrent(afterIndex)", ""],
    "log",
  ),
  mutant(
    "M7",
    "it serves strong reads without asking the leader",
    ["replication/requests/client-requests.ts", `consistency === "strong" || trace`, "trace"],
    "log",
  ),
  {
    ...mutant(
      "M8",
      "a repair compares with memory",
      ["replication/scrub/scrub-source.ts", "await disk.getMany(", "await store.getMany("],
      "log",
    ),
    seed: 405,
  },
];
