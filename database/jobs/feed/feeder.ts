/**
 * Which changes of a partition's outbox go to which target next (X4), and which rows of the outbox may be deleted (X6).
 *
 * The outbox is read from its beginning on, once. What is read waits here by target until the target has applied it. A
 * target that takes long must not fill the memory: rows for it are then passed over, and read again when it has
 * taken those before. Other targets go on meanwhile.
 *
 * Each run costs its target a log entry, and a page of a backfill has about one row for each target. So targets whose rows
 * can all wait take turns: one has a run in flight while rows gather for the others. This needs no timer, and runs are as
 * long on a slow cluster as on a fast one. A row that cannot wait leaves at once, with those before it.
 */
import { batchesOf } from "../../../core/batches.js";
import type { PartitionId } from "../../../core/ids.js";
import { comparePositions, POSITION_NONE, type Position } from "../../../core/position.js";
import type { FedChange, FeedCommand } from "../../commands/feed-command.js";
import { outboxKey } from "../../records/attachment-key.js";

/** A run ends with the entry that reaches one of these. */
const RUN_CHANGES_MAX = 500;
const RUN_BYTES_MAX = 256 * 1024;
/** Of all targets together, above which a target gets no more than its minimum. */
const LOADED_BYTES_MAX = 1024 * 1024;
/** What each target has room for, whatever others use. One that fails has no more, or a few would slow down all others. */
const TARGET_BYTES_MIN = 16 * 1024;
/** Of all targets that wait for their turn. Low enough that gathering does not cause rows to be read twice. */
const GATHERED_BYTES_MAX = LOADED_BYTES_MAX / 2;

export interface OutboxRow extends FedChange {
  readonly target: PartitionId;
  /** Of key and value. */
  readonly bytes: number;
  /** Nobody can read its index yet. */
  readonly canWait: boolean;
}

/** All rows of the entries after `after`, up to and including `upTo`. */
export interface OutboxPage {
  readonly after: Position;
  readonly upTo: Position;
  readonly rows: readonly OutboxRow[];
  /** Nothing was left to read. */
  readonly isLast: boolean;
  /** When it was read, on the monotonic clock. */
  readonly nowMs: number;
}

/** What waits for one target. */
class Lane {
  readonly target: PartitionId;
  /** Loaded and not acknowledged, oldest first. */
  queue: OutboxRow[] = [];
  queuedBytes = 0;
  isInFlight = false;
  /** Its last run was not acknowledged. */
  hasFailed = false;
  /** What comes after it has to be read again; undefined: everything that was read is in the queue. */
  loadedTo: Position | undefined;
  /** What the target is known to have applied. */
  acknowledged: Position = POSITION_NONE;
  /** Of the last row loaded that cannot wait. */
  urgentTo: Position = POSITION_NONE;
  /** In the whole outbox. */
  waitingBytes = 0;
  /** Since when something waits and the target has taken nothing. */
  sinceMs = 0;

  constructor(target: PartitionId) {
    this.target = target;
  }

  /** Whether it waits for its turn. A full queue gains nothing by that, and a target that fails would hold up the others. */
  get isGathering(): boolean {
    const isUrgent = comparePositions(this.urgentTo, this.acknowledged) > 0;
    return !isUrgent && !this.hasFailed && this.loadedTo === undefined;
  }
}

export class Feeder {
  readonly #source: PartitionId;
  readonly #lanes = new Map<PartitionId, Lane>();
  /** With something to send and nothing in flight; the one that has waited longest is first. */
  readonly #ready = new Set<Lane>();
  /** The gathering lane whose run the others wait for. */
  #turn: Lane | undefined;
  /** Everything up to here has been read once. */
  #readTo: Position = POSITION_NONE;
  #hasNews = true;
  #loadedBytes = 0;
  #waitingBytes = 0;
  /** Keys of rows that were applied by their targets. */
  #done: Uint8Array[] = [];

  constructor(source: PartitionId) {
    this.#source = source;
  }

  /** Of all rows that no target has acknowledged. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  waitingBytesFor(target: PartitionId): number {
    return this.#lanes.get(target)?.waitingBytes ?? 0;
  }

  /** Since when a target for which something waits has taken nothing, the slowest one; undefined: nothing waits. */
  get waitingSinceMs(): number | undefined {
    let since: number | undefined;
    for (const lane of this.#lanes.values())
      if (lane.waitingBytes > 0) since = Math.min(since ?? Infinity, lane.sinceMs);
    return since;
  }

  /** How far the outbox has been read, unless more rows wait for `nextRead`. */
  get caughtUpTo(): Position | undefined {
    return this.#hasNews ? undefined : this.#readTo;
  }

  /** The outbox has new rows. */
  notice(): void {
    this.#hasNews = true;
  }

  /** The position after which the outbox is to be read now; undefined: it need not be read. */
  nextRead(): Position | undefined {
    if (this.#hasNews) {
      this.#hasNews = false;
      return this.#readTo;
    }
    for (const { loadedTo, queue } of this.#lanes.values())
      if (loadedTo !== undefined && queue.length === 0) return loadedTo;
    return undefined;
  }

  /** Takes what was read after the position that `nextRead` or `caughtUpTo` gave. */
  read(page: OutboxPage): void {
    const before = this.#readTo;
    const readTo = later(before, page.upTo);
    const passedOver = new Map<Lane, Position>();
    for (const row of page.rows) {
      const lane = this.#laneOf(row.target);
      if (comparePositions(row.position, before) > 0) this.#count(lane, row, page.nowMs);
      const loadedTo = lane.loadedTo ?? before;
      const isNext =
        comparePositions(page.after, loadedTo) <= 0 && comparePositions(row.position, loadedTo) > 0;
      if (!isNext || passedOver.has(lane)) continue;
      if (comparePositions(row.position, lane.acknowledged) <= 0) this.#finish(lane, row);
      else if (this.#hasRoom(lane, row)) this.#load(lane, row);
      else passedOver.set(lane, justBefore(row.position));
    }
    for (const lane of this.#lanes.values()) {
      const loadedTo = lane.loadedTo ?? before;
      if (comparePositions(page.after, loadedTo) > 0) continue;
      const reached = passedOver.get(lane) ?? later(loadedTo, page.upTo);
      lane.loadedTo = comparePositions(reached, readTo) >= 0 ? undefined : reached;
    }
    this.#readTo = readTo;
    if (!page.isLast && comparePositions(page.upTo, readTo) >= 0) this.#hasNews = true;
  }

  /** What is to be sent now. Each run is answered by `acknowledged` or `failed`. */
  takeRuns(): readonly { readonly target: PartitionId; readonly run: FeedCommand }[] {
    let gatheredBytes = 0;
    for (const lane of this.#ready) if (lane.isGathering) gatheredBytes += lane.queuedBytes;
    const runs = [];
    for (const lane of this.#ready) {
      if (lane.isGathering) {
        if (this.#turn !== undefined && gatheredBytes <= GATHERED_BYTES_MAX) continue;
        this.#turn ??= lane;
        gatheredBytes -= lane.queuedBytes;
      }
      this.#ready.delete(lane);
      runs.push({ target: lane.target, run: this.#takeRun(lane) });
    }
    return runs;
  }

  /** The target has applied everything up to `position`, for good. */
  acknowledged(target: PartitionId, position: Position, nowMs: number): void {
    const lane = this.#laneOf(target);
    lane.sinceMs = nowMs;
    lane.hasFailed = false;
    lane.acknowledged = later(lane.acknowledged, position);
    let count = 0;
    while (count < lane.queue.length && comparePositions(lane.queue[count]!.position, position) <= 0) count++;
    for (const row of lane.queue.splice(0, count)) {
      lane.queuedBytes -= row.bytes;
      this.#loadedBytes -= row.bytes;
      this.#finish(lane, row);
    }
    this.#ended(lane);
  }

  /** Nobody knows whether the run was applied: it is sent again. */
  failed(target: PartitionId): void {
    const lane = this.#laneOf(target);
    lane.hasFailed = true;
    this.#unload(lane);
    this.#ended(lane);
  }

  /** Keys of the outbox that may be deleted, at most `max`: the same ones until they are `deleted`. */
  deletable(max: number): readonly Uint8Array[] {
    return this.#done.slice(0, max);
  }

  /** The first `count` that `deletable` gave are deleted. */
  deleted(count: number): void {
    this.#done = this.#done.slice(count);
  }

  #takeRun(lane: Lane): FeedCommand {
    const { queue } = lane;
    const { count } = wholeEntries(queue, RUN_CHANGES_MAX, RUN_BYTES_MAX);
    lane.isInFlight = true;
    const isAll = count === queue.length && lane.loadedTo === undefined;
    const upTo = isAll ? this.#readTo : queue[count - 1]!.position;
    return { kind: "feed", source: this.#source, upTo, changes: queue.slice(0, count) };
  }

  /** One run at a time: whatever has come meanwhile goes with the next. */
  #ended(lane: Lane): void {
    lane.isInFlight = false;
    if (this.#turn === lane) this.#turn = undefined;
    if (lane.queue.length > 0) this.#ready.add(lane);
  }

  /** The first entry always has room, and one that has begun has it to its end. */
  #hasRoom({ queue, queuedBytes, hasFailed }: Lane, row: OutboxRow): boolean {
    const last = queue.at(-1);
    if (last === undefined || comparePositions(last.position, row.position) === 0) return true;
    if (queuedBytes < TARGET_BYTES_MIN) return true;
    return !hasFailed && queuedBytes < RUN_BYTES_MAX && this.#loadedBytes < LOADED_BYTES_MAX;
  }

  /** Drops what is above the minimum, in whole entries. It is read again once the target has taken the rest. */
  #unload(lane: Lane): void {
    const { queue } = lane;
    const { count, bytes } = wholeEntries(queue, Infinity, TARGET_BYTES_MIN);
    if (count === queue.length) return;
    this.#loadedBytes -= lane.queuedBytes - bytes;
    lane.queuedBytes = bytes;
    lane.queue = queue.slice(0, count);
    lane.loadedTo = queue[count - 1]!.position;
  }

  #load(lane: Lane, row: OutboxRow): void {
    lane.queue.push(row);
    if (!row.canWait) lane.urgentTo = row.position;
    lane.queuedBytes += row.bytes;
    this.#loadedBytes += row.bytes;
    if (!lane.isInFlight) this.#ready.add(lane);
  }

  #count(lane: Lane, { bytes }: OutboxRow, nowMs: number): void {
    if (lane.waitingBytes === 0) lane.sinceMs = nowMs;
    lane.waitingBytes += bytes;
    this.#waitingBytes += bytes;
  }

  #finish(lane: Lane, row: OutboxRow): void {
    lane.waitingBytes -= row.bytes;
    this.#waitingBytes -= row.bytes;
    this.#done.push(outboxKey(row.position, row.key));
  }

  #laneOf(target: PartitionId): Lane {
    let lane = this.#lanes.get(target);
    if (lane === undefined) this.#lanes.set(target, (lane = new Lane(target)));
    return lane;
  }
}

/**
 * A run as commands of at most `bytesMax` bytes, or of one row, to be sent one after another: one entry can have many copies
 * of a large item. Only the command with the last row of an entry moves the target past that entry (X4). Until then the
 * target applies the entry's rows whenever they arrive, which is harmless: it has no later change from this source.
 */
export function splitRun(run: FeedCommand, bytesMax: number): readonly FeedCommand[] {
  const batches = batchesOf(run.changes, ({ key, value }) => key.length + (value?.length ?? 0), bytesMax);
  return batches.map((changes, i) => {
    const next = batches[i + 1]?.[0];
    return { ...run, changes, upTo: next === undefined ? run.upTo : justBefore(next.position) };
  });
}

/** The first rows, to the end of the entry that reaches one of the limits: what is left of an entry would be skipped as old. */
function wholeEntries(
  rows: readonly OutboxRow[],
  countMax: number,
  bytesMax: number,
): { readonly count: number; readonly bytes: number } {
  let count = 0;
  let bytes = 0;
  for (; count < rows.length; count++) {
    const isFull = count >= countMax || bytes >= bytesMax;
    if (isFull && comparePositions(rows[count]!.position, rows[count - 1]!.position) !== 0) break;
    bytes += rows[count]!.bytes;
  }
  return { count, bytes };
}

function later(a: Position, b: Position): Position {
  return comparePositions(a, b) >= 0 ? a : b;
}

/** Log indexes begin at 1. */
function justBefore({ era, index }: Position): Position {
  return { era, index: index - 1 };
}
