/** Mutants that make cached rows diverge from the store, or that serve reads from the cache when they must not. */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const APPLIED = "replication/partition/applied-state.ts";
const ARENA = "storage/cache/arena.ts";
const CACHE = "storage/cache/row-cache.ts";
const LIST = "storage/cache/key-list.ts";
const STORE = "storage/cache/cached-store.ts";
const REPLICA = "replication/partition/partition-replica.ts";

const byCache = caughtBy("cache");
const byDerived = caughtBy("derived");
const byLog = caughtBy("log");

export const CACHE_MUTANTS: readonly Mutant[] = [
  byCache(
    "M1",
    "cache: a write leaves the old row",
    patch(CACHE, "value !== undefined || arena", "value === undefined && arena"),
  ),
  byCache("M1", "cache: a deletion leaves the row", patch(CACHE, " || arena.find(row) !== NO_ENTRY", "")),
  byCache(
    "M1",
    "cache: a write to a table that is switched off leaves the old row",
    patch(CACHE, "arena.remove(arena.find(row));", "{}"),
  ),
  byCache(
    "M1",
    "cache: a row that has grown too large stays as it was",
    patch(ARENA, "return this.remove(entry);", "return;"),
  ),
  byCache(
    "M1",
    "cache: a row shows before the store has it",
    patch(CACHE, "arena.set(row, value, number)", "arena.set(row, value, this.#visible)"),
  ),
  byCache(
    "M1",
    "cache: a range changes before the store does",
    patch(CACHE, "arena.set(collection, list, number)", "arena.set(collection, list, this.#visible)"),
  ),
  byCache(
    "M1",
    "cache: a finished write vouches for later ones",
    patch(CACHE, "Math.max(this.#visible, number)", "this.#lastMutation"),
  ),
  byCache("M1", "cache: partitions share rows", patch(CACHE, "2 * family + 1", "1")),
  byCache(
    "M1",
    "cache: callers get its own memory",
    patch(CACHE, "? copyOf(bytes) : bytes", "? bytes : bytes"),
  ),
  byCache(
    "M1",
    "cache: memory changes while it is lent",
    patch(CACHE, "if (this.#deferredNotes === undefined) this", "if (true) this"),
  ),
  byCache(
    "M2",
    "cache: a read that a write has overtaken is kept",
    patch(CACHE, "this.#writtenAt[row.hash % WRITTEN_SLOTS] = number;", ""),
  ),
  byCache(
    "M2",
    "cache: a scan that a write has overtaken is kept",
    patch(CACHE, "this.#writtenAt[collection.hash % WRITTEN_SLOTS] = number;", ""),
  ),
  byCache(
    "M2",
    "cache: a read counts as of its end",
    patch(STORE, "key, values[i], asOf)", "key, values[i], this.cache.visible)"),
  ),
  byCache(
    "M3",
    "cache: a range deletion leaves the rows",
    patch(CACHE, "this.#clear(family, key, end);", "continue;"),
  ),
  byCache(
    "M3",
    "cache: a range deletion voids only its first kind",
    patch(CACHE, "kind <= (lt[0] ?? 0)", "kind <= gte[0]"),
  ),
  byCache(
    "M4",
    "cache: a new row is missing from its range",
    patch(LIST, "if (exists) writeMark(writer, Kind.row, key);", "if (exists) return undefined;"),
  ),
  byCache(
    "M4",
    "cache: a write into a gap closes it",
    patch(LIST, "if (kind === Kind.unknown) return undefined;\n    const isAtKey", "const isAtKey"),
  ),
  byCache(
    "M4",
    "cache: a scan that stopped at its limit covers its whole range",
    patch(CACHE, "rows.length < range.limit", "true"),
  ),
  byCache("M4", "cache: a range has no end", patch(LIST, "writeMark(writer, Kind.unknown, lt);", "{}")),
  byCache(
    "M4",
    "cache: a range skips evicted rows",
    patch(CACHE, "if (value === undefined) return MISS;", "if (value === undefined) continue;"),
  ),
  byCache(
    "M4",
    "cache: a range reaches beyond its collection",
    patch(CACHE, " || !hasOnePrefix(range, length)", ""),
  ),
  byCache(
    "M5",
    "cache: it serves reads for a failed store",
    patch(STORE, "() => this.cache.stop()", "() => undefined"),
  ),
  byDerived(
    "M6",
    "cache: an opened row is taken for its next version",
    patch("database/sealing/opened-rows.ts", " && belongsTo(note, sealed)", ""),
  ),
  byLog(
    "M7",
    "cache: a replica that is behind serves reads",
    patch(REPLICA, " && this.#eventualReads.isCurrent(afterIndex)", ""),
  ),
  byLog(
    "M7",
    "cache: it serves strong reads without asking the leader",
    patch("replication/requests/client-requests.ts", `consistency === "strong" || trace`, "trace"),
  ),
  byDerived(
    "M7",
    "cache: a miss is served from rows that are being replaced",
    patch(APPLIED, "this.isIntactSince(generation) && this.range", "this.range"),
  ),
  caughtBy("splits")(
    "M7",
    "cache: a miss is served by a partition that has split",
    patch(APPLIED, " && this.range === range"),
  ),
  byLog(
    "M8",
    "cache: a repair compares with memory",
    patch("replication/scrub/scrub-source.ts", "await disk.getMany(", "await store.getMany("),
  ),
  byCache(
    "M9",
    "cache: a write leaves the keys of its table",
    patch(CACHE, "arena.remove(arena.find(source));"),
  ),
  byCache(
    "M9",
    "cache: a table's scan that a write has overtaken is kept",
    patch(CACHE, "this.#writtenAt[source.hash % WRITTEN_SLOTS] = number;"),
  ),
  byDerived(
    "M10",
    "cache: a Scan of a global index skips the partitions without items",
    patch("database/replica/scan-source.ts", "!this.#isGlobalIndex && "),
  ),
  byDerived(
    "M10",
    "cache: a strong Scan skips what this node takes for empty",
    patch("database/replica/local-reads.ts", "serving !== undefined && source", "source"),
  ),
];
