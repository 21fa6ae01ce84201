/** Loads a replica's state from disk at startup. */
import { BALLOT_NONE, compareBallots, type Ballot } from "../../core/ballot.js";
import type { LogIndex } from "../../core/ids.js";
import type { Family, Reader, Row } from "../../storage/store.js";
import { operationOf } from "../consensus/entry.js";
import { LogTail } from "../consensus/log-tail.js";
import { BATCH_BYTES_MAX } from "../message-limits.js";
import type { LogEntry } from "../messages.js";
import { readLocks } from "./locks.js";
import { operationBoundsOf, OperationTable } from "./operation-table.js";
import { pagesOf } from "./pages.js";
import {
  APPLIED_KEY,
  CorruptRecordError,
  decodeApplied,
  decodeBallot,
  decodeLogEntry,
  decodeOperations,
  indexOfLogKey,
  INSTALLING_KEY,
  isCorrupt,
  LOG_END,
  LOG_START,
  OPERATIONS_END,
  OPERATIONS_START,
  PROMISE_KEY,
  withoutVersion,
  type Applied,
  logKey,
  operationsKey,
} from "./records.js";
import type { ReplicationSettings } from "../settings.js";
import { decodeRange, NEVER_SPLIT, RANGE_KEY, type RangeRecord } from "./range-record.js";
import type { KnownOperation } from "./recent-operations.js";

export interface Restored {
  readonly promised: Ballot;
  readonly applied: Applied;
  readonly tail: LogTail;
  readonly operations: OperationTable;
  /** The partition's lock rows. */
  readonly locks: readonly Row[];
  readonly range: RangeRecord;
  readonly firstIndex: LogIndex;
  readonly logBytes: number;
  /** False if a transfer was interrupted. The replica then has no vote until a transfer completes (R16). */
  readonly complete: boolean;
  /**
   * The highest position that an incomplete replica's log may have reached. The replica cannot vote again until it
   * installs a snapshot that reaches this position.
   */
  readonly accepted: Applied;
  /** The error, if corrupt data was found (R15). The replica is then incomplete. */
  readonly corruption?: unknown;
  /** True if the replica's promise or the end of its log is unknown (see voter-state-query.ts). */
  readonly forgotten: boolean;
}

/** The limit keeps a page to about 50 MB when each entry holds a 400 KB item. */
const WHOLE_LOG = { gte: LOG_START, lt: LOG_END, limit: 128 };
/** Higher than any real ballot. */
const BALLOT_UNKNOWN: Ballot = { round: Infinity, nodeId: "", boot: 0 };

export async function restorePartition(
  store: Reader,
  family: Family,
  settings: ReplicationSettings,
): Promise<Restored> {
  try {
    return await restoreAll(store, family, settings);
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    return restoreNothing(store, family, settings, error);
  }
}

async function restoreAll(store: Reader, family: Family, settings: ReplicationSettings): Promise<Restored> {
  const [promise, applied, installing] = await store.getMany(family, [
    PROMISE_KEY,
    APPLIED_KEY,
    INSTALLING_KEY,
  ]);
  const appliedState = decodeApplied(applied);
  const operations = new OperationTable(operationBoundsOf(settings));
  await restoreOperations(store, family, operations);
  let tail: LogTail | undefined;
  let firstIndex = appliedState.index + 1;
  let logBytes = 0;
  for await (const rows of pagesOf(store, family, WHOLE_LOG)) {
    for (const { key, value } of rows) {
      const entry = decodeLogEntry(key, value);
      if (tail === undefined) {
        firstIndex = entry.index;
        tail = startOfTail(entry, appliedState);
      }
      logBytes += value.length;
      operations.addLogged(entry);
      if (entry.index > tail.baseIndex) {
        if (entry.index !== tail.lastIndex + 1)
          throw new CorruptRecordError(`log entry ${tail.lastIndex + 1} is missing`);
        if (compareBallots(entry.ballot, tail.lastBallot) < 0)
          throw new CorruptRecordError(
            `log entry ${entry.index} has an older ballot than the entry before it`,
          );
        tail.append(entry);
      }
      tail.release(appliedState.index, settings.consensus.tailBytesMax);
    }
  }
  if (tail !== undefined && tail.lastIndex < appliedState.index)
    throw new CorruptRecordError(`log entry ${tail.lastIndex + 1} is missing`);
  return {
    promised: decodeBallot(promise),
    applied: appliedState,
    tail: tail ?? new LogTail(appliedState.index, appliedState.ballot),
    operations,
    locks: await readLocks(store, family),
    range: await readRange(store, family),
    firstIndex,
    logBytes,
    complete: installing === undefined,
    accepted: decodeApplied(installing),
    forgotten: false,
  };
}

/**
 * Returns the initial state for a replica with corrupt records. It has no data, only upper bounds on what the replica
 * promised and accepted.
 */
async function restoreNothing(
  store: Reader,
  family: Family,
  settings: ReplicationSettings,
  corruption: unknown,
): Promise<Restored> {
  const read = async <T>(
    key: Uint8Array,
    decode: (value: Uint8Array | undefined) => T,
  ): Promise<T | undefined> => {
    try {
      return decode(await store.get(family, key));
    } catch (error) {
      if (!isCorrupt(error)) throw error;
      return undefined;
    }
  };
  const promised = await read(PROMISE_KEY, decodeBallot);
  const applied = await read(APPLIED_KEY, decodeApplied);
  const installing = await read(INSTALLING_KEY, decodeApplied);
  const logged = await lastAccepted(store, family, applied);
  const known = applied ?? { index: 0, ballot: BALLOT_NONE };
  const acceptedIndex = Math.max(logged, installing?.index ?? Infinity);
  // Take the highest known ballot as the bound. Accepted entries never exceed the promise. A snapshot's ballot can, but
  // it is stored separately.
  const ballots = [promised ?? BALLOT_UNKNOWN, known.ballot, installing?.ballot ?? BALLOT_NONE];
  const ballot = ballots.reduce((a, b) => (compareBallots(a, b) > 0 ? a : b));
  return {
    promised: promised ?? BALLOT_NONE,
    applied: known,
    tail: new LogTail(known.index, known.ballot),
    operations: new OperationTable(operationBoundsOf(settings)),
    locks: [],
    range: NEVER_SPLIT,
    firstIndex: known.index + 1,
    logBytes: 0,
    complete: false,
    accepted: { index: acceptedIndex, ballot },
    corruption,
    forgotten: promised === undefined || acceptedIndex === Infinity,
  };
}

/**
 * Adjusts the restored state for a store that may have lost synced writes (R16). The data is valid, but the promise may
 * have been higher and the log longer. The replica therefore cannot vote until it has learned upper bounds on both and
 * installed a snapshot.
 */
export function withLostState(found: Restored): Restored {
  const { applied } = found;
  return {
    ...found,
    tail: new LogTail(applied.index, applied.ballot),
    firstIndex: applied.index + 1,
    logBytes: 0,
    complete: false,
    accepted: { index: Infinity, ballot: BALLOT_UNKNOWN },
    forgotten: true,
  };
}

/**
 * Returns an upper bound on the last index of a log with corrupt entries or keys, or Infinity if there is no bound.
 * Entries are contiguous, so corrupt ones are assumed to fill the gaps between valid ones, and any left over to follow
 * the last valid entry.
 */
async function lastAccepted(store: Reader, family: Family, applied: Applied | undefined): Promise<LogIndex> {
  let last = applied?.index;
  let first: LogIndex | undefined;
  let trusted = 0;
  let untrusted = 0;
  try {
    for await (const rows of pagesOf(store, family, WHOLE_LOG)) {
      for (const { key, value } of rows) {
        if (!isTrusted(key, value)) {
          untrusted++;
          continue;
        }
        const index = indexOfLogKey(key);
        first ??= index;
        last = Math.max(last ?? 0, index);
        trusted++;
      }
    }
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    return Infinity;
  }
  if (last === undefined) return Infinity;
  const gaps = first === undefined ? 0 : last - first + 1 - trusted;
  return last + Math.max(0, untrusted - gaps);
}

function isTrusted(key: Uint8Array, value: Uint8Array): boolean {
  try {
    decodeLogEntry(key, value);
    return true;
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    return false;
  }
}

/** Whether the replica has never made a promise or received any data. */
export function isBlank({ applied, tail, promised }: Restored): boolean {
  return applied.index === 0 && tail.lastIndex === 0 && promised.round === 0;
}

/** Returns an empty tail that starts at or before the applied index, at a position whose ballot is known. */
function startOfTail(first: LogEntry, applied: Applied): LogTail {
  if (first.index === applied.index + 1) return new LogTail(applied.index, applied.ballot);
  if (first.index === 1) return new LogTail();
  if (first.index <= applied.index) return new LogTail(first.index, first.ballot);
  throw new CorruptRecordError(`log entries ${applied.index + 1} to ${first.index - 1} are missing`);
}

/** Loads the operations whose entries were trimmed into `operations`. */
export async function restoreOperations(
  store: Reader,
  family: Family,
  operations: OperationTable,
  pace?: () => Promise<void>,
): Promise<void> {
  // Read only a few rows at a time. A row holds up to 2,000 operations, so larger pages would block the event loop.
  const range = { gte: OPERATIONS_START, lt: OPERATIONS_END, limit: 4 };
  for await (const rows of pagesOf(store, family, range)) {
    for (const { value } of rows) {
      await pace?.();
      for (const operation of decodeOperations(withoutVersion(value))) operations.add(operation);
    }
  }
}

/**
 * Yields the operations of the entries after `after` up to `upTo`, in order and in batches, from the records of trimmed
 * operations and from the log. `snapshot` must not change, or a trim could hide some. It reads at most
 * `BATCH_BYTES_MAX` of the log at a time, or one entry.
 */
export async function* operationsBetween(
  snapshot: Reader,
  family: Family,
  after: LogIndex,
  upTo: LogIndex,
  table: Pick<OperationTable, "entryBytesMaxAfter">,
): AsyncGenerator<readonly KnownOperation[]> {
  const before = { gte: OPERATIONS_START, lt: operationsKey(after + 2), reverse: true, limit: 1 };
  const [first] = await snapshot.scan(family, before);
  let last = after;
  const records = { gte: first?.key ?? before.lt, lt: operationsKey(upTo + 1), limit: 4 };
  for await (const rows of pagesOf(snapshot, family, records))
    for (const { value } of rows) {
      const wanted = decodeOperations(withoutVersion(value)).filter(
        ({ index }) => index > last && index <= upTo,
      );
      last = wanted.at(-1)?.index ?? last;
      yield wanted;
    }
  // The store limits a scan only by rows, and reading one at a time would keep clients waiting at the cutover.
  const limit = Math.min(256, Math.ceil(BATCH_BYTES_MAX / table.entryBytesMaxAfter(last)));
  for await (const rows of pagesOf(snapshot, family, { gte: logKey(last + 1), lt: logKey(upTo + 1), limit }))
    yield rows.flatMap(({ key, value }) => {
      const { index, bytes } = decodeLogEntry(key, value);
      const operation = operationOf(bytes);
      return operation === undefined ? [] : { ...operation, index };
    });
}

export async function readRange(store: Reader, family: Family): Promise<RangeRecord> {
  const stored = await store.get(family, RANGE_KEY);
  return decodeRange(stored && withoutVersion(stored));
}
