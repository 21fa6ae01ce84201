/**
 * Decides how much log a replica keeps on disk, and finds the operations of trimmed entries (R17).
 *
 * An entry may be trimmed once every replica has applied it. Trims wait until a small amount has gathered.
 * The entries that an absent replica has missed are its hints. They are kept until they exceed a size or age
 * limit, after which the replica needs a transfer. The operations in trimmed entries move to compact records, which are
 * kept until this replica has known them for the whole operation window, so that retries are still recognized (R11).
 *
 * During a transfer, the source may exceed those limits to keep the entries its receiver needs (transfer-source.ts).
 *
 * An entry's age is this node's wall clock minus the leader's timestamp (R24). It therefore survives restarts, and a
 * wrong clock costs a transfer or some disk space, never data. Measuring the replica's absence on the monotonic clock
 * was rejected because a restart would reset it. A node that has just started knows nothing about its peers, so it
 * trims nothing by age until they have had time to report their progress.
 */
import { batchesOf } from "../../core/batches.js";
import type { LogIndex } from "../../core/ids.js";
import type { Family, Mutation, Reader } from "../../storage/store.js";
import { FailedAssertion } from "../consensus/assertion.js";
import { operationOf, timeOf } from "../consensus/entry.js";
import type { Replica } from "../consensus/replica.js";
import { BATCH_BYTES_MAX } from "../message-limits.js";
import type { LogEntry } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import type { OperationTable } from "./operation-table.js";
import { entriesPerScan } from "./pages.js";
import type { KnownOperation } from "./recent-operations.js";
import {
  decodeLogEntry,
  decodeOperations,
  encodeOperations,
  LOG_END,
  LOG_START,
  logKey,
  operationBytes,
  OPERATIONS_END,
  OPERATIONS_START,
  operationsKey,
  versionOf,
  withoutVersion,
  withVersion,
} from "./records.js";

/** Maximum entries per read. */
const READ_COUNT_MAX = 512;
/** Maximum entries per trim, which usually takes one operation record and one range deletion. */
const TRIM_COUNT_MAX = 2_000;
/** A trim may use estimated entry sizes only if it covers at least this fraction of the log. */
const ESTIMATED_SHARE_MIN = 0.25;
/** Maximum number of expired operation records deleted for each record added. */
const EXPIRED_COUNT_MAX = 4;
/** How long after startup hints are kept regardless of their age. */
const AGE_GRACE_MS = 60_000;
/**
 * Maximum number of entries to scan for a timestamp. OPEN entries have no timestamp, but this many in a row is very
 * rare.
 */
const TIMESTAMP_SCAN_MAX = 16;

/** The entries kept for a replica that has not applied them. */
export interface Hints {
  readonly entries: number;
  /** An estimate that assumes equally sized entries, which is accurate enough for a limit and a gauge. */
  readonly bytes: number;
}

/** The replica that owns the log. */
interface LogOwner {
  readonly consensus: Pick<Replica, "partition" | "lastIndex" | "tail">;
  readonly operations: OperationTable;
  readonly visibleIndex: LogIndex;
  readonly catchUp: { readonly trimLimit: LogIndex };
  readonly recovery: { readonly transferring: boolean };
  readFailed(error: unknown): void;
}

/** A planned trim: the entries up to `last` whose timestamp is before `olderThanMs`. */
interface TrimPlan {
  readonly last: LogIndex;
  readonly olderThanMs: number;
}

/** The entries that a trim actually removes. */
interface TrimmedEntries {
  readonly last: LogIndex;
  /** Size of the entries on disk. */
  readonly bytes: number;
  readonly operations: readonly KnownOperation[];
}

export class LogRetention {
  readonly #context: NodeContext;
  readonly #family: Family;
  readonly #startedMs: number;
  readonly #lastIndex: () => LogIndex;
  /** The lowest index still on disk. */
  #firstIndex: LogIndex;
  #bytes: number;
  #trimming: Promise<void> | undefined;
  #closed = false;
  #hasTrimmed = false;
  /** Incremented whenever the log is replaced, to detect stale reads. */
  #generation = 0;
  /** No operation record can be deleted until the operations up to this index have expired. */
  #operationsNeededTo: LogIndex = 1;
  /** The first entry that some replica has not applied, and its timestamp once it has been read. */
  #oldestHint: { readonly index: LogIndex; timeMs: number | undefined } | undefined;

  constructor(options: {
    context: NodeContext;
    family: Family;
    firstIndex: LogIndex;
    lastIndex: () => LogIndex;
    bytes: number;
  }) {
    this.#context = options.context;
    this.#family = options.family;
    this.#firstIndex = options.firstIndex;
    this.#lastIndex = options.lastIndex;
    this.#bytes = options.bytes;
    this.#startedMs = options.context.clock.monotonicMs();
  }

  get firstIndex(): LogIndex {
    return this.#firstIndex;
  }

  /** Bytes of log on disk, before compression. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The leader's timestamp on the oldest entry that some replica lacks, or undefined if unknown. */
  get oldestHintMs(): number | undefined {
    return this.#oldestHint?.timeMs;
  }

  /** Returns the number and size of the committed entries kept for a replica that has applied up to `appliedIndex`. */
  hintsAfter(appliedIndex: LogIndex, commitIndex: LogIndex): Hints {
    const entries = Math.max(0, commitIndex - Math.max(appliedIndex, this.#firstIndex - 1));
    const count = this.#lastIndex() - this.#firstIndex + 1;
    return { entries, bytes: count > 0 ? Math.round((this.#bytes * entries) / count) : 0 };
  }

  /**
   * Reads up to one chunk of entries starting at `fromIndex`. `trimmed` is true if that index is no longer in the log.
   */
  async read(fromIndex: LogIndex): Promise<{ entries: LogEntry[]; trimmed: boolean }> {
    if (fromIndex < this.#firstIndex) return { entries: [], trimmed: true };
    const limit = this.#entriesPerScan(READ_COUNT_MAX);
    const range = { gte: logKey(fromIndex), lt: LOG_END, limit };
    const rows = await this.#context.store.scan(this.#family, range);
    const entries: LogEntry[] = [];
    let bytes = 0;
    for (const { key, value } of rows) {
      bytes += value.length;
      if (entries.length > 0 && bytes > this.#context.settings.chunkBytesMax) break;
      const entry = decodeLogEntry(key, value);
      if (entry.index !== fromIndex + entries.length) break;
      entries.push(entry);
    }
    return { entries, trimmed: false };
  }

  /**
   * Finds the operation at `index`. Checks memory first, because a committed entry may not have reached our disk yet.
   */
  async findOperation(
    replica: LogOwner,
    index: LogIndex,
    operationId: string,
  ): Promise<KnownOperation | undefined> {
    const entry = replica.consensus.tail.entryAt(index);
    if (entry !== undefined) return operationIn(entry, operationId);
    try {
      return await findOperation(this.#context.store, this.#family, index, operationId);
    } catch (error) {
      replica.readFailed(error);
      return undefined;
    }
  }

  appended(bytes: number): void {
    this.#bytes += bytes;
  }

  /** Resets after a transfer has replaced the log. */
  reset(firstIndex: LogIndex): void {
    this.#generation++;
    this.#firstIndex = firstIndex;
    this.#bytes = 0;
    this.#operationsNeededTo = 1;
    this.#oldestHint = undefined;
  }

  /**
   * Trims the log in batches for as long as needed. `appliedEverywhere` is the index that every replica is known to
   * have applied.
   */
  trim(replica: LogOwner, appliedEverywhere: LogIndex): void {
    if (this.#trimming !== undefined || this.#closed || replica.recovery.transferring) return;
    const allApplied = Math.min(appliedEverywhere, replica.visibleIndex);
    this.#findOldestHint(replica, allApplied);
    const cut = this.#cutBySize(replica, allApplied) ?? this.#cutByAge(replica);
    const first = this.#firstIndex;
    if (cut === undefined) return;
    const last = Math.min(cut.last, Math.max(allApplied, replica.catchUp.trimLimit));
    if (last < first) return;
    const batchCount = this.#entriesPerScan(TRIM_COUNT_MAX);
    this.#trimming = this.#trimTo(replica, { ...cut, last }, allApplied).then(
      () => {
        this.#trimming = undefined;
        // Continue immediately, because the log can grow by more than one batch per second.
        if (this.#firstIndex >= first + batchCount) this.trim(replica, appliedEverywhere);
      },
      (error: unknown) => {
        this.#trimming = undefined;
        replica.readFailed(error);
      },
    );
  }

  /** Stops trimming. Resolves when the current trim has finished. */
  async close(): Promise<void> {
    this.#closed = true;
    await this.#trimming;
  }

  #entriesPerScan(countMax: number): number {
    return entriesPerScan(this.#lastIndex() - this.#firstIndex + 1, this.#bytes, countMax);
  }

  #cutBySize(replica: LogOwner, allApplied: LogIndex): TrimPlan | undefined {
    const { settings } = this.#context;
    let upTo: LogIndex;
    if (this.#bytes > settings.hintBytesMax) upTo = replica.visibleIndex;
    else if (this.#bytes > settings.logBytesKept && allApplied >= this.#firstIndex) upTo = allApplied;
    else return undefined;
    const count = replica.consensus.lastIndex - this.#firstIndex + 1;
    const excess = this.#bytes - Math.min(settings.logBytesKept, this.#bytes) / 2;
    const wanted = Math.ceil((count * excess) / this.#bytes);
    const last = Math.min(upTo, this.#firstIndex + Math.min(wanted, TRIM_COUNT_MAX) - 1);
    return { last, olderThanMs: Infinity };
  }

  #cutByAge(replica: LogOwner): TrimPlan | undefined {
    const { clock, settings } = this.#context;
    const { hintWindowMs } = settings;
    const graceMs = Math.min(hintWindowMs, AGE_GRACE_MS);
    const olderThanMs = clock.wallMs() - hintWindowMs;
    const { timeMs = Infinity } = this.#oldestHint ?? {};
    if (timeMs >= olderThanMs || clock.monotonicMs() - this.#startedMs < graceMs) return undefined;
    return { last: Math.min(replica.visibleIndex, this.#firstIndex + TRIM_COUNT_MAX - 1), olderThanMs };
  }

  /**
   * Tracks the first entry that some replica lacks. Its timestamp is read from disk only if it is still the first on
   * the next call.
   */
  #findOldestHint(replica: LogOwner, allApplied: LogIndex): void {
    const index = Math.max(this.#firstIndex, allApplied + 1);
    if (index > replica.visibleIndex) {
      this.#oldestHint = undefined;
      return;
    }
    const known = this.#oldestHint;
    if (known?.index !== index) {
      this.#oldestHint = { index, timeMs: undefined };
      return;
    }
    if (known.timeMs !== undefined) return;
    const range = { gte: logKey(index), lt: logKey(replica.visibleIndex + 1), limit: TIMESTAMP_SCAN_MAX };
    this.#context.store
      .scan(this.#family, range)
      .then((rows) => {
        for (const { key, value } of rows) known.timeMs ??= timeOf(decodeLogEntry(key, value).bytes);
      })
      .catch((error: unknown) => replica.readFailed(error));
  }

  async #trimTo(replica: LogOwner, cut: TrimPlan, allApplied: LogIndex): Promise<void> {
    const { store, handoff } = this.#context;
    const first = this.#firstIndex;
    const generation = this.#generation;
    const family = this.#family;
    const { last, bytes, operations } = this.#inMemory(replica, cut) ?? (await this.#onDisk(cut));
    if (last < first) return;
    const { expiredTo } = replica.operations;
    // Overlapping range deletions would cost RocksDB time that grows with the square of their number. Only the first one
    // starts at the beginning, because a replica that has lost state ignores its old entries.
    const mutations: Mutation[] = [
      { family, key: this.#hasTrimmed ? logKey(first) : LOG_START, end: logKey(last + 1) },
    ];
    const remembered = operations.filter(({ index }) => index > expiredTo);
    // Limit the size of each record, because a transfer must fit it into one message.
    const records = batchesOf(remembered, operationBytes, BATCH_BYTES_MAX);
    for (const [i, record] of records.entries()) {
      const key = operationsKey(i === 0 ? first : record[0]!.index);
      mutations.push({ family, key, value: withVersion(last, encodeOperations(record)) });
    }
    mutations.push(...(await this.#expiredOperations(expiredTo, last, records.length)));
    // Abandon the trim if a transfer has started meanwhile. The transfer replaces the log, and these operations do not
    // belong in its snapshot (R18).
    if (this.#closed || replica.recovery.transferring || generation !== this.#generation) return;
    if (last > replica.visibleIndex)
      throw new FailedAssertion(
        "R17",
        `entry ${last} is trimmed but not applied`,
        replica.consensus.partition,
      );
    await store.write(mutations, { sync: "none" });
    if (generation !== this.#generation) return;
    this.#firstIndex = last + 1;
    this.#hasTrimmed = true;
    replica.operations.trimmed(last);
    this.#bytes = replica.consensus.lastIndex > last ? Math.max(0, this.#bytes - bytes) : 0;
    handoff.entriesDropped += Math.max(0, last - Math.max(allApplied, first - 1));
  }

  /**
   * Computes a trim from the operations in memory and the average entry size, without reading the disk. Returns
   * undefined if the trim covers only a small fraction of the log, because the estimation errors would add up.
   */
  #inMemory(replica: LogOwner, { last, olderThanMs }: TrimPlan): TrimmedEntries | undefined {
    const first = this.#firstIndex;
    const share = (last - first + 1) / (replica.consensus.lastIndex - first + 1);
    if (olderThanMs !== Infinity || share < ESTIMATED_SHARE_MIN) return undefined;
    const operations = replica.operations.between(first, last);
    return operations && { last, bytes: Math.round(this.#bytes * share), operations };
  }

  async #onDisk(cut: TrimPlan): Promise<TrimmedEntries> {
    const first = this.#firstIndex;
    const range = {
      gte: logKey(first),
      lt: logKey(cut.last + 1),
      limit: this.#entriesPerScan(TRIM_COUNT_MAX),
    };
    const operations: KnownOperation[] = [];
    let bytes = 0;
    let last = first - 1;
    for (const { key, value } of await this.#context.store.scan(this.#family, range)) {
      const entry = decodeLogEntry(key, value);
      if ((timeOf(entry.bytes) ?? -Infinity) >= cut.olderThanMs) break;
      last = entry.index;
      bytes += value.length;
      const operation = operationOf(entry.bytes);
      if (operation !== undefined) operations.push({ ...operation, index: entry.index });
    }
    return { last, bytes, operations };
  }

  /**
   * Returns deletions for the records whose operations have all expired. A record's version is at least the index of
   * its last operation. `next` is the version of the `added` records that are about to be written.
   */
  async #expiredOperations(expiredTo: LogIndex, next: LogIndex, added: number): Promise<Mutation[]> {
    if (expiredTo < this.#operationsNeededTo) return [];
    const range = {
      gte: OPERATIONS_START,
      lt: OPERATIONS_END,
      limit: EXPIRED_COUNT_MAX * Math.max(1, added),
    };
    const rows = await this.#context.store.scan(this.#family, range);
    const needed = rows.map(({ value }) => versionOf(value)).find((version) => version > expiredTo);
    if (needed !== undefined || rows.length < range.limit) this.#operationsNeededTo = needed ?? next;
    const expired = rows.filter(({ value }) => versionOf(value) <= expiredTo);
    return expired.map(({ key }) => ({ family: this.#family, key }));
  }
}

/** Returns the entry's operation, or undefined if it has a different id. */
function operationIn(entry: LogEntry, operationId: string): KnownOperation | undefined {
  const operation = operationOf(entry.bytes);
  return operation?.operationId === operationId ? { ...operation, index: entry.index } : undefined;
}

/** Reads the operation at `index` from the log on disk or from the records of trimmed operations. */
export async function findOperation(
  store: Reader,
  family: Family,
  index: LogIndex,
  operationId: string,
): Promise<KnownOperation | undefined> {
  const key = logKey(index);
  const stored = await store.get(family, key);
  if (stored !== undefined) return operationIn(decodeLogEntry(key, stored), operationId);
  const range = { gte: OPERATIONS_START, lt: operationsKey(index + 1), reverse: true, limit: 1 };
  const [row] = await store.scan(family, range);
  if (row === undefined) return undefined;
  return decodeOperations(withoutVersion(row.value)).find((found) => found.operationId === operationId);
}
