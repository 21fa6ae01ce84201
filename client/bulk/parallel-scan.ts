/** Scans several segments at once. A segment's next page is requested only after the caller has handled its last one. */
import { setMaxListeners } from "node:events";
import { forwardAbort } from "../../core/async/forward-abort.js";
import { CoveyError } from "../../core/errors.js";
import { ScanSegmentError } from "../errors.js";
import type { PageOutput, ReturnedItem, ScanInput } from "../requests.js";
import { checkCount } from "./check-count.js";
import { Paginator, type ReadAllOptions } from "./paginator.js";
import { untilAborted } from "../../core/async/until-aborted.js";

export interface ParallelScanInput extends Omit<ScanInput, "segment" | "exclusiveStartKey"> {
  /** The number of segments to split the table into, from 1 to 1,000,000. */
  readonly totalSegments: number;
}

export interface ParallelScanOptions extends ReadAllOptions {
  /** How many segments are read at once, and so the most pages in memory. Default 8. */
  readonly concurrency?: number;
}

/** A page of one segment. A segment is complete after a page without `lastEvaluatedKey`. */
export interface SegmentPage<Item = ReturnedItem> extends PageOutput<Item> {
  readonly segment: number;
}

type Scan<Item> = (input: ScanInput, options: ReadAllOptions) => Promise<PageOutput<Item>>;

export function paginateSegments<Item>(
  scan: Scan<Item>,
  input: ParallelScanInput,
  { concurrency = 8, ...options }: ParallelScanOptions = {},
): Paginator<SegmentPage<Item>> {
  checkCount("totalSegments", input.totalSegments);
  checkCount("concurrency", concurrency);
  return new Paginator(() => segmentPages(scan, input, concurrency, options), options.signal);
}

async function* segmentPages<Item>(
  scan: Scan<Item>,
  input: ParallelScanInput,
  concurrency: number,
  options: ReadAllOptions,
): AsyncGenerator<SegmentPage<Item>, void> {
  const stop = new AbortController();
  const { signal } = stop;
  const stopForwarding = forwardAbort(options.signal, stop);
  setMaxListeners(concurrency + 1, signal);
  const arrived: ({ page: SegmentPage<Item> } | { error: unknown })[] = [];
  let wake = (): void => undefined;
  const request = async (segment: number, exclusiveStartKey?: ReturnedItem): Promise<void> => {
    try {
      const start = exclusiveStartKey && { exclusiveStartKey };
      const page = await scan({ ...input, segment, ...start }, { ...options, signal });
      arrived.push({ page: { ...page, segment } });
    } catch (error) {
      const isFailure = error instanceof CoveyError;
      arrived.push({ error: isFailure ? new ScanSegmentError(error, segment, exclusiveStartKey) : error });
    }
    wake();
  };

  const { totalSegments } = input;
  let startedCount = 0;
  try {
    while (startedCount < Math.min(concurrency, totalSegments)) void request(startedCount++);
    for (let completeCount = 0; completeCount < totalSegments;) {
      if (arrived.length === 0) await untilAborted(new Promise<void>((resolve) => (wake = resolve)), signal);
      signal.throwIfAborted();
      const result = arrived.shift()!;
      if ("error" in result) throw result.error;
      const { segment, lastEvaluatedKey } = result.page;
      yield result.page;
      if (lastEvaluatedKey) {
        void request(segment, lastEvaluatedKey);
      } else {
        completeCount++;
        if (startedCount < totalSegments) void request(startedCount++);
      }
    }
  } finally {
    stopForwarding();
    stop.abort();
  }
}
