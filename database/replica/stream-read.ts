/** Reads the records of a stream that a replica has applied (X14). */
import { keyAfter } from "../../core/bytes.js";
import { CoveyError } from "../../core/errors.js";
import { firstDepthOf } from "../../core/partition-map.js";
import type { PartitionView, PartitionRange } from "../../replication/machine.js";
import type { Position } from "../../core/position.js";
import type {
  StreamPage,
  StreamPageRecord,
  StreamPageRequest,
  StreamSeekResult,
  StreamTimeRequest,
} from "../commands/stream-request.js";
import { partOfStreamKey, rangeOfStream, trimKey } from "../records/derived-key.js";
import { statisticsKey } from "../records/record-key.js";
import { savedBytesOf } from "../records/stored-item.js";
import {
  comparePoints,
  decodePoint,
  decodeStreamRecordHead,
  pointAfter,
  STREAM_START,
  type StreamPoint,
  STREAM_END,
} from "../records/stream-record.js";
import { readDerivedList, refuseClosedTable } from "../records/table-statistics-record.js";

/**
 * Rows per scan. The first batch is small because an image can be 400 KB; later batches are sized from the rows seen so
 * far.
 */
const BATCH_ROWS_FIRST = 32;
const BATCH_ROWS_MIN = 8;
const BATCH_ROWS_MAX = 2048;
const INDEX_END = 2 ** 48;

export async function readStreamPage(request: StreamPageRequest, view: PartitionView): Promise<StreamPage> {
  const { tableId, streamId, depth } = request;
  const from = within(request.from, boundsOfShard(view.range, depth));
  // To avoid missing records, read in this order: whether the stream is still being fed, the records, then the trim
  // point.
  const list = readDerivedList(await view.get(statisticsKey(tableId)));
  const isFed = list === undefined || list.numbers.includes(streamId);
  const page = new StreamPageBuilder(request);
  const { lt } = rangeOfStream(tableId, streamId, from, boundsOfShard(view.range, depth).end);
  let { gte } = rangeOfStream(tableId, streamId, from);
  let isAtEnd = false;
  while (!page.isFull && !isAtEnd) {
    const limit = page.batchRows();
    const rows = await view.scan({ gte, lt, limit });
    for (const { key, value } of rows) page.add(key, value);
    isAtEnd = rows.length < limit;
    if (!isAtEnd) gte = keyAfter(rows[rows.length - 1]!.key);
  }
  const trimmedTo = await trimmedToOf(tableId, streamId, view);
  refuseClosedTable(await view.get(statisticsKey(tableId)));
  // The partition may have been cut over during the scan.
  const { end } = boundsOfShard(view.range, depth);
  const records = page.records.filter(
    ({ point }) => comparePoints(point, trimmedTo) >= 0 && comparePoints(point, end) < 0,
  );
  return {
    isFed,
    trimmedTo: within(trimmedTo, { start: STREAM_START, end }),
    isAtEnd: isAtEnd && !page.isFull,
    records,
  };
}

interface ShardBounds {
  readonly start: StreamPoint;
  readonly end: StreamPoint;
}

/** Returns the cutovers between which a shard's records lie (L12). Throws CoveyError if this replica has not reached the first. */
function boundsOfShard(range: PartitionRange, depth = 0): ShardBounds {
  if (depth > range.depth) throw new CoveyError("ServiceUnavailable", "this replica has not split yet");
  // A child has none of its parent's records.
  const start =
    depth > firstDepthOf(range.foundingCount, range.partition) ? range.cutovers[depth - 1] : undefined;
  const end = range.cutovers[depth];
  return {
    start: start === undefined ? STREAM_START : { position: start, number: 0 },
    end: end === undefined ? STREAM_END : { position: end, number: 0 },
  };
}

function within(point: StreamPoint, { start, end }: ShardBounds): StreamPoint {
  if (comparePoints(point, start) < 0) return start;
  return comparePoints(point, end) > 0 ? end : point;
}

class StreamPageBuilder {
  readonly records: StreamPageRecord[] = [];
  /** True once a record did not fit in the page. */
  isFull = false;
  readonly #request: StreamPageRequest;
  #rows = 0;
  #bytes = 0;

  constructor(request: StreamPageRequest) {
    this.#request = request;
  }

  /**
   * Returns the size of the next batch: roughly what the limits still allow, plus one row to detect the end of the
   * stream.
   */
  batchRows(): number {
    const { limit, bytesMax } = this.#request;
    const byCount = 2 * (limit - this.records.length) + 1;
    if (this.#rows === 0) return Math.min(BATCH_ROWS_FIRST, byCount);
    const byBytes = Math.ceil(((bytesMax - this.#bytes) * this.#rows) / this.#bytes) + 1;
    return Math.min(Math.max(byBytes, BATCH_ROWS_MIN), BATCH_ROWS_MAX, byCount);
  }

  add(key: Uint8Array, value: Uint8Array): void {
    if (this.isFull) return;
    const { limit, bytesMax } = this.#request;
    const { point, part } = partOfStreamKey(key);
    const { records } = this;
    this.#rows++;
    const image = part === 0 ? decodeStreamRecordHead(value).oldImage : value;
    this.#bytes += value.length + (image === undefined ? 0 : savedBytesOf(image));
    const isTooLarge = this.#bytes > bytesMax;
    if (part === 0) {
      this.isFull = records.length === limit || (isTooLarge && records.length > 0);
      if (!this.isFull) records.push({ point, head: value, newImage: undefined });
    } else {
      const record = records.pop()!;
      this.isFull = isTooLarge && records.length > 0;
      if (!this.isFull) records.push({ ...record, newImage: value });
    }
  }
}

export async function readStreamPlace(
  { tableId, streamId, timeMs, depth }: StreamTimeRequest,
  view: PartitionView,
): Promise<StreamSeekResult> {
  const { point } = await findRecordAt(view, tableId, streamId, timeMs ?? Infinity);
  const trimmedTo = await trimmedToOf(tableId, streamId, view);
  refuseClosedTable(await view.get(statisticsKey(tableId)));
  const { start, end } = boundsOfShard(view.range, depth);
  return { point: within(point, { start, end }), trimmedTo: within(trimmedTo, { start: STREAM_START, end }) };
}

export async function trimmedToOf(
  tableId: number,
  streamId: number,
  view: PartitionView,
): Promise<StreamPoint> {
  const record = await view.get(trimKey(tableId, streamId));
  return record === undefined ? STREAM_START : decodePoint(record);
}

export interface TimedRecord {
  readonly point: StreamPoint;
  readonly timeMs: number;
}

/**
 * Finds the first record at or after `timeMs` by binary search, since timestamps increase with position. If there is
 * none, `point` is just past the last record. `before` is the preceding record.
 */
export async function findRecordAt(
  view: PartitionView,
  tableId: number,
  streamId: number,
  timeMs: number,
): Promise<{ readonly point: StreamPoint; readonly before: TimedRecord | undefined }> {
  const firstFrom = async (position: Position): Promise<TimedRecord | undefined> => {
    const range = rangeOfStream(tableId, streamId, { position, number: 0 });
    const [row] = await view.scan({ ...range, limit: 1 });
    return row && timedRecord(row.key, row.value);
  };
  const first = await firstFrom(STREAM_START.position);
  if (first === undefined) return { point: await trimmedToOf(tableId, streamId, view), before: undefined };
  if (first.timeMs >= timeMs) return { point: first.point, before: undefined };
  const last = await lastRecord(view, tableId, streamId);
  // The stream may have been trimmed since the first read.
  if (last === undefined) return { point: await trimmedToOf(tableId, streamId, view), before: undefined };
  if (last.timeMs < timeMs) return { point: pointAfter(last.point), before: last };
  // Loop invariant: `before` is older than `timeMs`, `found` is not, and `found` is the first record at or after
  // `high`.
  let before = first;
  let found = last;
  let high = last.point.position;
  for (;;) {
    const low = before.point.position;
    if (low.recoveryEpoch === high.recoveryEpoch && high.index - low.index <= 1)
      return { point: found.point, before };
    const middle =
      low.recoveryEpoch === high.recoveryEpoch
        ? { recoveryEpoch: low.recoveryEpoch, index: Math.floor((low.index + high.index) / 2) }
        : { recoveryEpoch: low.recoveryEpoch + 1, index: 0 };
    const record = (await firstFrom(middle)) ?? last;
    if (record.timeMs < timeMs) {
      before = record;
    } else {
      found = record;
      high =
        low.recoveryEpoch === high.recoveryEpoch
          ? middle
          : { recoveryEpoch: low.recoveryEpoch, index: INDEX_END };
    }
  }
}

async function lastRecord(
  view: PartitionView,
  tableId: number,
  streamId: number,
): Promise<TimedRecord | undefined> {
  const range = rangeOfStream(tableId, streamId, STREAM_START);
  const [row] = await view.scan({ ...range, reverse: true, limit: 1 });
  if (row === undefined) return undefined;
  const { point, part } = partOfStreamKey(row.key);
  if (part === 0) return timedRecord(row.key, row.value);
  const head = await view.get(rangeOfStream(tableId, streamId, point).gte);
  return head && { point, timeMs: decodeStreamRecordHead(head).timeMs };
}

function timedRecord(key: Uint8Array, head: Uint8Array): TimedRecord {
  return { point: partOfStreamKey(key).point, timeMs: decodeStreamRecordHead(head).timeMs };
}
