/**
 * A replica's twin: a local copy of its rows in the column family of its next child. From the begin of a split on, every
 * effect goes to the twin too (L1), while the rows that were there before are copied in steps (L2). At the cutover the twin
 * stops following, gets the last operations (L4), and becomes this node's replica of the child (L10).
 */
import { batchesOf } from "../../core/batches.js";
import { keyAfter } from "../../core/bytes.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import { childOf, firstDepthOf } from "../../core/partition-map.js";
import { RecordKind } from "../../core/record-kind.js";
import {
  familyOf,
  type Family,
  type Mutation,
  type Range,
  type Row,
  type Store,
} from "../../storage/store.js";
import type { Replica } from "../consensus/replica.js";
import type { NodeContext } from "../context/node-context.js";
import type { OperationTable } from "../log/operation-table.js";
import type { PartitionRange } from "../log/range-record.js";
import {
  APPLIED_KEY,
  decodeTwin,
  encodeApplied,
  encodeOperations,
  encodeTwin,
  isCorrupt,
  LOG_START,
  OPERATIONS_START,
  operationsKey,
  PROMISE_KEY,
  TWIN_KEY,
  withVersion,
  type Applied,
  type TwinRecord,
  CorruptRecordError,
  operationBytes,
} from "../log/records.js";
import { operationsBetween } from "../log/restore.js";
import type { ApplyPause } from "../scrub/apply-pause.js";
import { takeWhere } from "./pending.js";

type Keys = Pick<Range, "gte" | "lt">;

/** All of a partition's state but its stream records, outbox and operations (L6). */
const COPIED_RANGES: readonly Keys[] = [
  { gte: Uint8Array.of(0), lt: LOG_START },
  { gte: Uint8Array.of(RecordKind.change), lt: Uint8Array.of(RecordKind.change + 1) },
  { gte: Uint8Array.of(RecordKind.change + 1), lt: OPERATIONS_START },
];
/** A step ends with the scan that brings it to either limit (S25). Scans are short, because a row may have 400 KB. */
const STEP_BYTES = 256 * 1024;
const STEP_ROWS = 256;
const SCAN_ROWS = 32;
/** A complete twin fetches operations when it lacks those of so many entries. The rest is fetched while clients wait. */
const OPERATIONS_LAG_MAX = 1_000;

/** The replica that the twin copies. */
interface Parent {
  readonly family: Family;
  readonly consensus: Pick<Replica, "isComplete">;
  readonly operations: Pick<OperationTable, "expiredTo" | "entryBytesMaxAfter">;
  readonly range: PartitionRange;
  readonly appliedIndex: LogIndex;
  readonly visibleIndex: LogIndex;
  pauseAt(index: LogIndex): ApplyPause | undefined;
  readFailed(error: unknown): void;
}

/** What a twin needs to know of the node's other replicas. */
export interface TwinHost {
  /** Whether this node's topology has the partition. Its family may then hold a replica. */
  exists(partition: PartitionId): boolean;
  /** Whether the disk has room for the partition's twin, beside the incomplete twins that will be cut over before it. */
  hasRoomFor(partition: PartitionId): Promise<boolean>;
  /** Called when a child that waits for this twin may no longer have to. */
  openWaitingChildren(): void;
}

/** A twin that was found on disk. */
export interface StoredTwin extends TwinRecord {
  readonly child: PartitionId;
}

type Copy = { -readonly [Name in keyof StoredTwin]: StoredTwin[Name] } & {
  readonly family: Family;
  /** What is left to copy. Undefined before the first step. */
  left?: Keys[];
  bytes: number;
  /** Resolves when the store has taken the rows of the last step. */
  filled?: Promise<void>;
  /** The last index of each record of operations that was written since the node started. */
  readonly recordEnds: LogIndex[];
};

export class Twin {
  readonly #context: NodeContext;
  readonly #host: TwinHost;
  readonly #parent: Parent;
  readonly #stopping = new AbortController();
  #copy: Copy | undefined;
  #pause: ApplyPause | undefined;
  #work: Promise<void> | undefined;
  #lacksRoom = false;
  /** The family of a twin that an entry has deleted, until its space is freed. */
  #deleted: { readonly family: Family; readonly index: LogIndex } | undefined;

  constructor(options: {
    context: NodeContext;
    host: TwinHost;
    parent: Parent;
    stored: StoredTwin | undefined;
  }) {
    this.#context = options.context;
    this.#host = options.host;
    this.#parent = options.parent;
    this.#copy = options.stored && this.#copyOf(options.stored);
  }

  /** Undefined if there is no twin, and none is waiting for disk space. */
  get progress(): { isComplete: boolean; bytes: number; lacksRoom: boolean } | undefined {
    const copy = this.#copy;
    if (copy !== undefined) return { isComplete: copy.isComplete, bytes: copy.bytes, lacksRoom: false };
    const lacksRoom = this.#lacksRoom && this.#parent.range.begin !== 0;
    return lacksRoom ? { isComplete: false, bytes: 0, lacksRoom } : undefined;
  }

  /** Whether the twin is complete, and belongs to the split with this id (L7). */
  isReadyFor(begin: number): boolean {
    return this.#copy?.begin === begin && this.#copy.isComplete;
  }

  /** Whether the twin can still become the replica of `child`. If it is an incomplete one for that child, it is dropped. */
  mayBecome(child: PartitionId): boolean {
    const copy = this.#copy;
    if (copy?.child !== child) return false;
    if (copy.isComplete) return true;
    this.drop();
    return false;
  }

  /** Adds a mutation of the parent to `batch` once more, for the twin (L1). */
  follow(mutation: Mutation, batch: Mutation[]): void {
    const copy = this.#copy;
    if (copy === undefined || copy.cutoverAt !== undefined) return;
    const kind = mutation.key[0];
    if (kind !== RecordKind.stream && kind !== RecordKind.outbox)
      batch.push({ ...mutation, family: copy.family });
  }

  /** Called after `follow` for the entry that changes the parent's range. Ends the twin or deletes it, in the same batch. */
  rangeChanged(before: PartitionRange, entry: Applied, batch: Mutation[]): void {
    const copy = this.#copy;
    if (copy === undefined || copy.cutoverAt !== undefined) return;
    const { depth, begin, isForced } = this.#parent.range;
    if (depth === before.depth && begin === copy.begin) return;
    if (depth > before.depth && !isForced && this.isReadyFor(before.begin)) {
      copy.cutoverAt = { index: entry.index, ballot: entry.ballot };
      batch.push(markOf(copy));
    } else {
      this.#copy = undefined;
      batch.push(...emptying(copy.family));
      this.#deleted = { family: copy.family, index: entry.index };
    }
  }

  /** Deletes the twin, if it is for `child` or none is named. It starts over if the split goes on (L3). */
  drop(child = this.#copy?.child): void {
    const copy = this.#copy;
    if (copy === undefined || copy.child !== child) return;
    this.#copy = undefined;
    this.#write(emptying(copy.family));
    freeSpace(this.#context.store, copy.family);
    this.#host.openWaitingChildren();
  }

  /** Does whatever is due, in the background. Call it when a change of the range is visible, and about once a second. */
  advance(): void {
    if (this.#deleted !== undefined && this.#deleted.index <= this.#parent.visibleIndex) {
      freeSpace(this.#context.store, this.#deleted.family);
      this.#deleted = undefined;
    }
    if (this.#work !== undefined || (this.#copy === undefined && this.#parent.range.begin === 0)) return;
    this.#work = this.#run()
      .catch((error: unknown) => this.#parent.readFailed(error))
      .finally(() => (this.#work = undefined));
  }

  /** Leaves the twin on disk. Resolves when it no longer uses the store. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    this.#pause?.end();
    await this.#work;
  }

  async #run(): Promise<void> {
    const { background } = this.#context;
    const { signal } = this.#stopping;
    while (!signal.aborted) {
      const copy = this.#copy ?? (await this.#startIfBegun());
      if (copy === undefined) return;
      const { visibleIndex } = this.#parent;
      if (copy.cutoverAt !== undefined) {
        if (visibleIndex < copy.cutoverAt.index) return;
        await this.#promote(copy, copy.cutoverAt);
      } else if (copy.left?.length !== 0 && !copy.isComplete) {
        if (!(await background.step("split", () => this.#copyStep(copy), signal))) return;
        // Wait outside of the pause. On a disk that reads faster than it writes, the rows would pile up in memory.
        await copy.filled;
      } else if (!copy.isComplete || visibleIndex - copy.operationsTo >= OPERATIONS_LAG_MAX) {
        await this.#copyOperations(copy, visibleIndex, background.pacer("split", signal));
        if (!copy.isComplete) await this.#complete(copy);
      } else {
        return;
      }
    }
  }

  async #startIfBegun(): Promise<Copy | undefined> {
    const { range, consensus } = this.#parent;
    const child = childOf(range.foundingCount, range.partition, range.depth);
    const isDue = (): boolean =>
      range === this.#parent.range &&
      range.begin !== 0 &&
      consensus.isComplete &&
      child < this.#context.store.partitionCount &&
      !this.#host.exists(child) &&
      !this.#stopping.signal.aborted;
    if (!isDue()) return undefined;
    this.#lacksRoom = !(await this.#host.hasRoomFor(range.partition));
    if (!this.#lacksRoom && isDue()) this.#start(child, range.begin);
    return this.#copy;
  }

  #start(child: PartitionId, begin: number): void {
    const operationsTo = this.#parent.operations.expiredTo;
    const copy = this.#copyOf({ child, begin, isComplete: false, operationsTo, cutoverAt: undefined });
    this.#copy = copy;
    this.#write([...emptying(copy.family), markOf(copy)]);
  }

  /**
   * Copies some rows while the parent applies nothing, so that a copied row cannot overwrite a later change (L2). Resolves to
   * false if the parent cannot pause now.
   */
  async #copyStep(copy: Copy): Promise<boolean> {
    if (!this.#isCurrent(copy)) return true;
    const pause = (this.#pause = this.#parent.pauseAt(this.#parent.appliedIndex));
    try {
      if (pause === undefined || !(await pause.reached)) return false;
      const { rows, bytes, left } = await this.#nextRows(copy);
      if (pause.ended || !this.#isCurrent(copy)) return true;
      copy.bytes += bytes;
      copy.left = left;
      copy.filled = this.#context.store.fill(copy.family, rows).catch(this.#context.fail);
      return true;
    } finally {
      pause?.end();
    }
  }

  async #nextRows(copy: Copy): Promise<{ rows: Row[]; bytes: number; left: Keys[] }> {
    const { store } = this.#context;
    const left = [...(copy.left ?? (await this.#rangesWithRows()))];
    const rows: Row[] = [];
    let bytes = 0;
    while (left.length > 0 && rows.length < STEP_ROWS && bytes < STEP_BYTES) {
      const page = await store.scan(this.#parent.family, { ...left[0]!, limit: SCAN_ROWS });
      rows.push(...page);
      for (const { key, value } of page) bytes += key.length + value.length;
      if (page.length < SCAN_ROWS) left.shift();
      else left[0] = { gte: keyAfter(page.at(-1)!.key), lt: left[0]!.lt };
    }
    return { rows, bytes, left };
  }

  /** Ends each range at its last row. Later rows reach the twin as effects, and the copy might never catch up with them. */
  async #rangesWithRows(): Promise<Keys[]> {
    const ranges: Keys[] = [];
    for (const { gte, lt } of COPIED_RANGES) {
      const [last] = await this.#context.store.scan(this.#parent.family, {
        gte,
        lt,
        reverse: true,
        limit: 1,
      });
      if (last !== undefined) ranges.push({ gte, lt: keyAfter(last.key) });
    }
    return ranges;
  }

  /** Gives the twin the operations up to an index that is visible (L4), and deletes those that have expired. */
  async #copyOperations(copy: Copy, upTo: LogIndex, pace?: () => Promise<void>): Promise<void> {
    const { store } = this.#context;
    const { family } = copy;
    const snapshot = store.snapshot();
    try {
      const { family: source, operations: table } = this.#parent;
      for await (const found of operationsBetween(snapshot, source, copy.operationsTo, upTo, table)) {
        if (found.length === 0) continue;
        for (const operations of batchesOf(found, operationBytes, STEP_BYTES)) {
          if (copy.cutoverAt === undefined) await pace?.();
          if (!this.#isCurrent(copy)) return;
          copy.recordEnds.push((copy.operationsTo = operations.at(-1)!.index));
          const value = withVersion(copy.operationsTo, encodeOperations(operations));
          await store.write([{ family, key: operationsKey(operations[0]!.index), value }, markOf(copy)], {
            sync: "none",
          });
        }
      }
    } finally {
      await snapshot.close();
    }
    copy.operationsTo = upTo;
    const expiredTo = takeWhere(copy.recordEnds, (end) => end <= this.#parent.operations.expiredTo).at(-1);
    if (expiredTo !== undefined && this.#isCurrent(copy))
      this.#write([{ family, key: OPERATIONS_START, end: operationsKey(expiredTo + 1) }]);
  }

  async #complete(copy: Copy): Promise<void> {
    if (!this.#isCurrent(copy)) return;
    await this.#context.store.write([markOf({ ...copy, isComplete: true })], { sync: "always" });
    copy.isComplete = true;
  }

  /** Makes the twin a replica that has applied the cutover. It promises the cutover's ballot when it is opened (L10). */
  async #promote(copy: Copy, cutoverAt: Applied): Promise<void> {
    await this.#copyOperations(copy, cutoverAt.index);
    if (!this.#isCurrent(copy)) return;
    const { family } = copy;
    const applied = { family, key: APPLIED_KEY, value: encodeApplied(cutoverAt) };
    await this.#context.store.write([applied, { family, key: TWIN_KEY }], { sync: "always" });
    if (this.#copy === copy) this.#copy = undefined;
    this.#host.openWaitingChildren();
  }

  #isCurrent(copy: Copy): boolean {
    return this.#copy === copy && !this.#stopping.signal.aborted;
  }

  #copyOf(twin: StoredTwin): Copy {
    const family = familyOf(this.#context.store, twin.child);
    return { ...twin, family, bytes: 0, recordEnds: [] };
  }

  #write(mutations: readonly Mutation[]): void {
    this.#context.store.write(mutations, { sync: "none" }).catch(this.#context.fail);
  }
}

/**
 * Returns the twin with which a replica that is being opened can go on, and deletes its other twins (L3). `range` is its applied
 * range, and `isComplete` says whether its data can be trusted.
 */
export async function restoreTwin(
  store: Store,
  range: PartitionRange,
  isComplete: boolean,
): Promise<StoredTwin | undefined> {
  const { foundingCount, partition } = range;
  let kept: StoredTwin | undefined;
  for (let depth = firstDepthOf(foundingCount, partition); ; depth++) {
    const child = childOf(foundingCount, partition, depth);
    if (child >= store.partitionCount) return kept;
    const isUsable = ({ begin, isComplete: isWhole, cutoverAt }: TwinRecord): boolean =>
      isComplete &&
      isWhole &&
      (cutoverAt === undefined ? depth === range.depth && begin === range.begin : depth < range.depth);
    const record = await readTwin(store, child, isUsable);
    if (record !== undefined) kept = { ...record, child };
  }
}

/** Returns the twin in the child's family if it `isUsable`. Any other twin there is deleted. */
export async function readTwin(
  store: Store,
  child: PartitionId,
  isUsable: (record: TwinRecord) => boolean,
): Promise<TwinRecord | undefined> {
  const family = familyOf(store, child);
  try {
    const value = await store.get(family, TWIN_KEY);
    if (value === undefined) return undefined;
    const record = decodeTwin(value);
    if (isUsable(record)) return record;
  } catch (error) {
    if (!isCorrupt(error)) throw error;
    // Without a bad checksum of its own, the record may not exist, and the family may be a replica's.
    if (!(error instanceof CorruptRecordError)) return undefined;
  }
  await store.write(emptying(family), { sync: "none" });
  freeSpace(store, family);
  return undefined;
}

/** Compacts the family of a deleted twin. Nothing else writes to it, so its files would stay, and leave no room for the next. */
function freeSpace(store: Store, family: Family): void {
  // The store reports a failed compaction by itself (R15).
  store.compact(family).catch(() => undefined);
}

function markOf(copy: TwinRecord & { readonly family: Family }): Mutation {
  return { family: copy.family, key: TWIN_KEY, value: encodeTwin(copy) };
}

/** Deletes everything but the promise, which a lost child that starts empty may have made (R1). */
export function emptying(family: Family): Mutation[] {
  return [
    { family, key: Uint8Array.of(0), end: PROMISE_KEY },
    { family, key: APPLIED_KEY, end: Uint8Array.of(0xff) },
  ];
}
