/**
 * Finds the times to which a restore would give other data than was asked for (B19). The partitions' clocks never go back
 * (B1). So after the wall clocks were ahead, or while they are behind, changes get seconds that are not their real times.
 * Every point is still consistent, and the latest one still has the newest data. All times are Unix seconds.
 */
import { z } from "zod";
import { CoveyError } from "../../../core/errors.js";
import { formatTime } from "../../../core/format-time.js";

/** A round can end a few seconds ahead of cluster time for ordinary reasons. */
const LEAD_MAX = 10;
/** Rounds are a minute apart in an idle cluster. */
const JUMP_MIN = 120;
const SPANS_MAX = 16;

const spanSchema = z.object({ from: z.number(), to: z.number() });
type Span = z.infer<typeof spanSchema>;

/** A part of a round's record and of a head. */
export const clockHistorySchema = z.object({
  /** The end of the last round. */
  end: z.number(),
  /** The latest rounds that covered more than `JUMP_MIN`. Outages look the same as clocks that jump ahead. */
  jumps: z.array(spanSchema).exactOptional(),
  /** The uncertain periods, oldest first. `from` itself is still certain. */
  uncertain: z.array(spanSchema).exactOptional(),
  /** Whether the last period had not ended at the last round. */
  isAhead: z.boolean().exactOptional(),
});
export type ClockHistory = z.infer<typeof clockHistorySchema>;

/** Cluster time, and the reference time if that is later (X21). */
export interface Now {
  readonly second: number;
  readonly latest: number;
}

/** Returns the history after a round that ends at `end`. */
export function historyAfter(before: ClockHistory, end: number, now: Now): ClockHistory {
  const jumps = [
    ...(before.jumps ?? []),
    ...(end - before.end > JUMP_MIN ? [{ from: before.end, to: end }] : []),
  ];
  let uncertain = before.uncertain ?? [];
  if (before.isAhead === true) uncertain = including(uncertain, { from: uncertain.at(-1)!.from, to: end });
  const isAhead = end > now.second + LEAD_MAX;
  if (isAhead) {
    const intoFuture = jumps.filter(({ to }) => to > now.latest).map(({ from }) => from);
    uncertain = including(uncertain, { from: Math.min(before.end, now.latest, ...intoFuture), to: end });
  }
  return { end, jumps: jumps.slice(-SPANS_MAX), uncertain, isAhead };
}

/** Returns the uncertain periods, including one that has begun since the last round. */
export function uncertainPeriods(history: ClockHistory, now: Now): Span[] {
  return historyAfter(history, history.end, now).uncertain!;
}

/**
 * Throws InvalidRestoreTimeException if `second` is uncertain. A second in the future is not: whoever names one has read
 * it from the window, and means that point.
 */
export function checkCertain(history: ClockHistory, second: number, now: Now): void {
  const period = uncertainPeriods(history, now).find(({ from, to }) => from < second && second <= to);
  if (period === undefined || second > now.latest + LEAD_MAX) return;
  throw new CoveyError(
    "InvalidRestoreTimeException",
    `The cluster's clocks were wrong, so the times after ${formatTime(period.from)} and up to ${formatTime(period.to)} are uncertain. Restore to another time, or to the latest restorable time, which has the newest data`,
  );
}

/** Adds a period that ends last. If there are too many, the oldest two become one. */
function including(periods: readonly Span[], added: Span): Span[] {
  const earlier = periods.filter(({ to }) => to < added.from);
  const all = [
    ...earlier,
    { ...added, from: Math.min(added.from, periods[earlier.length]?.from ?? Infinity) },
  ];
  return all.length > SPANS_MAX ? [{ ...all[1]!, from: all[0]!.from }, ...all.slice(2)] : all;
}
