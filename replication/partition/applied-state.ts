/**
 * A replica's applied state. Committed effects are written in order, alongside the log (R5). Eventual reads see only
 * this state, and strong reads wait until it includes everything that they must see.
 */
import { CoveyError, isTransient } from "../../core/errors.js";
import type { LogIndex, PartitionId } from "../../core/ids.js";
import { isOutgoing, RecordKind } from "../../core/record-kind.js";
import type { TimeSlice } from "../../core/scheduler.js";
import { MISS, type RowCache } from "../../storage/cache/row-cache.js";
import type { Family, Reader, Row } from "../../storage/store.js";
import { appended, NONE } from "../../core/lists.js";
import { OversizedError, PAYLOAD_BYTES_MAX } from "../message-limits.js";
import { ApplyPause } from "../scrub/apply-pause.js";
import type { LocalRead, ReplicaWork, Settle } from "./request.js";
import { FailedAssertion } from "../consensus/assertion.js";
import { effectsOf } from "../consensus/entry.js";
import type { LogTail } from "../consensus/log-tail.js";
import type { CachedView, Effect, PartitionMachine, PartitionView } from "../machine.js";
import type { LogEntry } from "../messages.js";
import type { NodeContext } from "../context/node-context.js";
import { APPLIED_KEY, encodeApplied, versionOf, withoutVersion, withVersion } from "../log/records.js";
import { isLockKey, Locks } from "../log/locks.js";
import type { Turn } from "../context/turn.js";
import {
  decodeRange,
  isRangeKey,
  rangeOf,
  type PartitionRange,
  type RangeRecord,
} from "../log/range-record.js";
import type { Twin } from "./twin.js";

/**
 * Called when the effects up to `index` are readable from the store. `effects` are those since the last call, in
 * order, or undefined if anything may have changed.
 */
export type OnApplied = (index: LogIndex, effects: readonly Effect[] | undefined) => void;

export interface AppliedStateOptions {
  readonly context: Pick<NodeContext, "store">;
  readonly partition: PartitionId;
  readonly family: Family;
  readonly machine: PartitionMachine;
  /** The initial applied index. */
  readonly index: LogIndex;
  readonly locks: Locks;
  /** The initial range. */
  readonly range: PartitionRange;
  readonly twin: () => Pick<Twin, "follow" | "rangeChanged">;
  /** Called when a change of the range has become readable. */
  readonly onRange: (before: PartitionRange) => void;
  /** Called when applied effects become readable. The list of effects is empty if `listsEffects` is false. */
  readonly onVisible: OnApplied;
  readonly listsEffects: boolean;
  /** Called when outbox or queue rows become readable. See `NodeContext.onOutbox`. */
  readonly onOutbox: (added?: readonly Row[]) => void;
  /** See `NodeContext.onStreamRows`. */
  readonly onStreamRows?: (keys?: readonly Uint8Array[]) => void;
  /** Called when a pause ends, since there may be entries to apply. */
  readonly wake: () => void;
  readonly readFailed: (error: unknown) => void;
  /**
   * Called when the state machine throws on a read for a reason other than the store, or returns an oversized result.
   */
  readonly onBug: (error: unknown) => void;
}

export class AppliedState {
  readonly view: PartitionView;
  readonly cachedView: CachedView;
  readonly work: ReplicaWork = { requests: 0, stepMs: 0 };
  /** The range at the applied index, which may not be visible yet. */
  range: PartitionRange;
  readonly #options: AppliedStateOptions;
  #appliedIndex: LogIndex;
  /** Invariant: all effects up to this index are readable from the store. */
  #visibleIndex: LogIndex;
  #pause: ApplyPause | undefined;
  /** Committed entries held back by a pause that has since ended, or by a sweep that must wait. */
  #heldBack: readonly LogEntry[] = [];
  /** Incremented whenever the state is replaced. */
  #generation = 0;
  #isAbandoned = false;

  constructor(options: AppliedStateOptions) {
    this.#options = options;
    this.range = options.range;
    this.view = partitionView(options.context.store, options.family, () => this.range, options.locks);
    this.cachedView = cachedView(
      options.context.store.cache,
      options.family,
      () => this.range,
      options.locks,
      { readStored: this.#readStored, metered: this.#metered },
    );
    this.#appliedIndex = options.index;
    this.#visibleIndex = options.index;
  }

  get appliedIndex(): LogIndex {
    return this.#appliedIndex;
  }

  get visibleIndex(): LogIndex {
    return this.#visibleIndex;
  }

  /** Capture this before reading from `view`, and pass it to `isIntactSince` afterwards. */
  get generation(): number {
    return this.#generation;
  }

  /** Returns false if rows may have been missing from `view` at any time since `generation` was captured. */
  isIntactSince(generation: number): boolean {
    return !this.#isAbandoned && generation === this.#generation;
  }

  /** Serves a read from the applied state. If the state is replaced during the read, the read is redirected. */
  serve({ command, slice, readHere }: LocalRead, settle: Settle): void {
    const generation = this.#generation;
    // The request may be reading other partitions at the same time.
    const part = slice.partFor(this.#options.partition);
    const reading = part.begin(
      () =>
        readHere?.(this.view, part, this.cachedView) ??
        this.#options.machine.read(command, this.view, part, this.cachedView),
    );
    reading.then(
      (result) => {
        this.#countRead(slice, part);
        if (result.length > PAYLOAD_BYTES_MAX) {
          const error = new OversizedError("InternalServerError", "the result of the read", result.length);
          this.#options.onBug(error);
          return settle({ kind: "refused", error });
        }
        if (this.isIntactSince(generation)) settle({ kind: "done", result });
        else settle({ kind: "elsewhere", hint: undefined });
      },
      (error: unknown) => {
        this.#countRead(slice, part);
        const refusal = this.#refusalFor(error);
        settle(refusal ? { kind: "refused", error: refusal } : { kind: "elsewhere", hint: undefined });
      },
    );
  }

  /** See `CachedView.readStored`. */
  readonly #readStored: CachedView["readStored"] = (read, otherwise) => {
    const { range, generation } = this;
    // A split may cut over and sweep the rows while they are being read (L9).
    const isValid = (): boolean => this.isIntactSince(generation) && this.range === range;
    return read(this.view).then(
      (result) => (isValid() ? result : otherwise()),
      (error: unknown) => {
        const refusal = this.#refusalFor(error);
        if (refusal !== undefined && isValid()) throw refusal;
        return otherwise();
      },
    );
  };

  /** See `CachedView.metered`. */
  readonly #metered: CachedView["metered"] = (slice, read) => {
    const part = slice.partFor(this.#options.partition);
    return read(part).finally(() => this.#countRead(slice, part));
  };

  /** Reports the error of a read. Returns the error for the client, or undefined if another replica may succeed. */
  #refusalFor(error: unknown): CoveyError | undefined {
    if (error instanceof CoveyError) return isTransient(error) ? undefined : error;
    // The store never throws these errors, so this is a bug. Refuse the read, because it would fail on every other
    // replica too.
    if (error instanceof RangeError || error instanceof TypeError) {
      this.#options.onBug(error);
      return new CoveyError("InternalServerError", "the read failed because of an internal error");
    }
    this.#options.readFailed(error);
    return undefined;
  }

  #countRead(slice: TimeSlice, { usedMs }: TimeSlice): void {
    slice.usedMs += usedMs;
    this.work.stepMs += usedMs;
    this.work.requests++;
  }

  /** Returns the range once all of `log` is applied. */
  rangeAfter(log: LogTail): RangeRecord {
    for (let index = log.lastIndex; index > Math.max(log.baseIndex, this.#appliedIndex); index--) {
      const effect = effectsOf(log.entryAt(index)!.bytes).find(({ key }) => isRangeKey(key));
      if (effect !== undefined) return decodeRange(effect.value);
    }
    return this.range;
  }

  /** Takes the newly committed entries and returns those that may be applied now, including any held back earlier. */
  due(committed: readonly LogEntry[]): readonly LogEntry[] {
    let due = committed;
    if (this.#heldBack.length > 0) {
      due = [...this.#heldBack, ...committed];
      this.#heldBack = [];
    }
    return this.#pause?.admit(due) ?? due;
  }

  /** Adds the effects of `entries`, which must not be empty, to the turn's writes. */
  apply(entries: readonly LogEntry[], commitIndex: LogIndex, turn: Turn): void {
    const { family, locks, listsEffects } = this.#options;
    const twin = this.#options.twin();
    const rangeBefore = this.range;
    let next = this.#appliedIndex + 1;
    let effects: Effect[] | undefined;
    let locked: Effect[] | undefined;
    let outbox: Row[] | undefined;
    let streamed: Uint8Array[] | undefined;
    for (const entry of entries) {
      if (entry.index !== next++ || entry.index > commitIndex) {
        const problem = `entry ${entry.index} is applied in place of ${next - 1}, at commit index ${commitIndex}`;
        throw new FailedAssertion("R5", problem, this.#options.partition);
      }
      for (const { key, value, end } of effectsOf(entry.bytes)) {
        if (listsEffects) effects = appended(effects, { key, value });
        if (isOutgoing(key) && value !== undefined) outbox = appended(outbox, { key, value });
        if (key[0] === RecordKind.stream && value !== undefined) streamed = appended(streamed, key);
        if (isLockKey(key)) locked = appended(locked, { key, value });
        const stored = value === undefined ? undefined : withVersion(entry.index, value);
        const mutation = { family, key, value: stored, end };
        turn.applied.push(mutation);
        twin.follow(mutation, turn.applied);
        if (!isRangeKey(key)) continue;
        const before = this.range;
        this.range = rangeOf(before, decodeRange(value));
        twin.rangeChanged(before, entry, turn.applied);
      }
    }
    const last = entries.at(-1)!;
    this.#appliedIndex = last.index;
    turn.applied.push({ family, key: APPLIED_KEY, value: encodeApplied(last) });
    const isNewRange = this.range !== rangeBefore;
    turn.afterVisible.push(() => {
      for (const { key, value } of locked ?? NONE) locks.changed(key, value);
      this.#becameVisible(last.index, effects ?? NONE, outbox ?? NONE);
      if (streamed !== undefined) this.#options.onStreamRows?.(streamed);
      if (isNewRange) this.#options.onRange(rangeBefore);
    });
  }

  /**
   * Stops applying entries above `index` until the pause is ended. Returns undefined if another pause is active or
   * `index` has already been passed.
   */
  pauseAt(index: LogIndex): ApplyPause | undefined {
    if (this.#pause !== undefined || this.#appliedIndex > index) return undefined;
    this.#pause = new ApplyPause(index, (heldBack) => {
      this.#pause = undefined;
      this.#heldBack = [...this.#heldBack, ...heldBack];
      this.#options.wake();
    });
    this.#pause.visible(this.#visibleIndex);
    return this.#pause;
  }

  /** Ends any pause and discards the entries that it held back. */
  dropHeldBack(): void {
    this.#pause?.end();
    this.#heldBack = [];
  }

  /** Stops serving reads until `replaced` is called, because the rows are about to be replaced or deleted. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  /** Called after a transfer has replaced the whole state. */
  replaced(index: LogIndex, locks: readonly Row[], range: RangeRecord): void {
    this.range = rangeOf(this.range, range);
    this.#generation++;
    this.#isAbandoned = false;
    this.#appliedIndex = index;
    // Set the index directly, since it may decrease. After a conflict, the snapshot can end before our old log did
    // (R40).
    this.#visibleIndex = index;
    this.#options.locks.replaced(locks);
    this.#becameVisible(index, undefined, []);
    this.#options.onOutbox();
    this.#options.onStreamRows?.();
  }

  #becameVisible(index: LogIndex, effects: readonly Effect[] | undefined, outbox: readonly Row[]): void {
    this.#visibleIndex = Math.max(this.#visibleIndex, index);
    // Report outbox rows before serving the reads that wait for this index, which may ask about those rows (X17).
    if (outbox.length > 0) this.#options.onOutbox(outbox);
    this.#pause?.visible(this.#visibleIndex);
    this.#options.onVisible(this.#visibleIndex, effects);
  }
}

/** Returns the applied state as the layer above sees it. Only `getVersions` includes the rows' versions. */
export function partitionView(
  store: Reader,
  family: Family,
  range: () => PartitionRange,
  locks = new Locks(),
): PartitionView {
  return {
    get range() {
      return range();
    },
    get: (key) => store.get(family, key).then(bareValue),
    getMany: async (keys) => (await store.getMany(family, keys)).map(bareValue),
    getVersions: async (keys) =>
      (await store.getMany(family, keys)).map(
        (stored) => stored && { version: versionOf(stored), value: withoutVersion(stored) },
      ),
    lockOf: (itemKey) => locks.of(itemKey),
    locks: () => locks.values(),
    scan: async (keys) => (await store.scan(family, keys)).map(bareRow),
  };
}

/** Like `partitionView`, for cached rows. */
function cachedView(
  cache: RowCache,
  family: Family,
  range: () => PartitionRange,
  locks: Locks,
  { readStored, metered }: Pick<CachedView, "readStored" | "metered">,
): CachedView {
  return {
    get range() {
      return range();
    },
    readStored,
    metered,
    getMany: (keys) => {
      const values = cache.getMany(family, keys);
      return values === MISS ? undefined : values.map(bareValue);
    },
    scan: (keys) => {
      const rows = cache.scan(family, keys);
      return rows === MISS ? undefined : rows.map(bareRow);
    },
    lockOf: (itemKey) => locks.of(itemKey),
    lend: (read) => cache.lend(read),
  };
}

function bareValue(stored: Uint8Array | undefined): Uint8Array | undefined {
  return stored && withoutVersion(stored);
}

function bareRow({ key, value }: Row): Row {
  return { key, value: withoutVersion(value) };
}
