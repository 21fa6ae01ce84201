/** Finds and opens the objects of a base, and the segments of a span of time. */
import { asBuffer } from "../../../core/bytes.js";
import { DamagedObjectError } from "../../../core/object-store.js";
import type { BackupStore } from "../store/backup-store.js";
import { linesOf, splitReferences, type Line, type ObjectReference } from "./lines.js";
import { LIST_SUFFIX, logPrefix, parseName, segmentName, tokensIn } from "./names.js";
import type { Point } from "./point.js";

/** How many segments are fetched at once. Most are tiny, so the store's latency would dominate otherwise. */
export const SEGMENT_CONCURRENCY = 8;

/** A segment, and the seconds that are read from it: `from` and later, but before `to`. */
export interface SegmentSpan {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Yields the objects that hold a base's items, in order. Skips those that end before `firstToken`. */
export async function* baseObjects(
  store: BackupStore,
  list: { readonly name: string; readonly sha256?: string },
  signal: AbortSignal,
  firstToken = 0,
): AsyncGenerator<ObjectReference> {
  for (const object of splitReferences(await store.get(list.name, signal, list.sha256)).objects) {
    if (tokensIn(object.name)[1] < firstToken) continue;
    if (object.name.endsWith(LIST_SUFFIX)) yield* baseObjects(store, object, signal, firstToken);
    else yield object;
  }
}

export async function readLines(
  store: BackupStore,
  object: ObjectReference,
  signal: AbortSignal,
): Promise<Line[]> {
  return linesOf(asBuffer(await store.get(object.name, signal, object.sha256)));
}

/**
 * Yields segments that cover every second that `point` needs exactly once, oldest first (B14). Rounds that lost a race
 * leave segments that overlap others. Each is complete for its seconds, so the one that reaches furthest is taken.
 *
 * A gap is a DamagedObjectError with the name that a single segment for it would have. It is thrown, unless there is
 * `onGap`.
 */
export async function* segmentsFor(
  store: BackupStore,
  point: Point,
  signal: AbortSignal,
  onGap?: (error: DamagedObjectError) => void,
): AsyncGenerator<SegmentSpan> {
  const { archiveId, base, logEnd } = point;
  const end = Math.min(Math.max(point.second, base.end), logEnd);
  let covered = base.start;
  let best = { name: "", to: covered };

  /** Call when all segments that begin before `next` have been listed. */
  function* coverUntil(next: number): Generator<SegmentSpan> {
    if (best.to > covered) {
      yield { name: best.name, from: covered, to: Math.min(best.to, end) };
      covered = best.to;
    }
    if (covered >= Math.min(next, end)) return;
    const name = segmentName(
      archiveId,
      covered === base.start ? base.logFrom : covered,
      Math.min(next, logEnd),
    );
    const gap = new DamagedObjectError(name, "is missing");
    if (onGap === undefined) throw gap;
    onGap(gap);
    covered = next;
  }

  if (covered >= end) return;
  const after = logPrefix(archiveId, base.logFrom);
  for await (const { name } of store.list(logPrefix(archiveId), { after }, signal)) {
    const segment = parseName(name);
    if (segment?.kind !== "segment") continue;
    if (segment.from > covered) yield* coverUntil(segment.from);
    if (covered >= end) return;
    if (segment.to > best.to) best = { name, to: segment.to };
  }
  yield* coverUntil(Infinity);
}

/** Yields the changes that `point` needs, one object at a time. The changes of each item are in order. */
export async function* changesFor(
  store: BackupStore,
  point: Point,
  signal: AbortSignal,
): AsyncGenerator<{ lines: Line[]; span: SegmentSpan }> {
  const fetch = async (span: SegmentSpan) => ({
    span,
    ...splitReferences(await store.get(span.name, signal)),
  });
  for await (const { span, objects, rest } of fetchAhead(
    segmentsFor(store, point, signal),
    SEGMENT_CONCURRENCY,
    fetch,
  )) {
    const isInSpan = ({ second }: Line): boolean => second >= span.from && second < span.to;
    for (const part of objects)
      yield { span, lines: (await readLines(store, part, signal)).filter(isInSpan) };
    yield { span, lines: linesOf(rest).filter(isInSpan) };
  }
}

/** Yields the results of `fetch` in order, with up to `concurrency` calls in flight. No call outlives the generator. */
export async function* fetchAhead<T, R>(
  source: AsyncIterable<T>,
  concurrency: number,
  fetch: (element: T) => Promise<R>,
): AsyncGenerator<R> {
  const pending: Promise<R>[] = [];
  try {
    for await (const element of source) {
      const result = fetch(element);
      result.catch(() => {}); // The error is thrown when the result's turn comes.
      if (pending.push(result) === concurrency) yield await pending.shift()!;
    }
    while (pending.length > 0) yield await pending.shift()!;
  } finally {
    await Promise.allSettled(pending);
  }
}
