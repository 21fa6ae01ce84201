/** Formats numbers for the pages. Sizes, durations and plurals are those of the command line. */
export { counted, formatBytes, formatDuration, formatPercent, formatToken } from "../../cli/format.js";

const WHOLE = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });
const COMPACT = new Intl.NumberFormat("en", { notation: "compact", maximumSignificantDigits: 3 });

/** Returns, for example, "1,234,567". */
export function formatCount(count: number): string {
  return WHOLE.format(count);
}

/** Returns at most three digits, for rates and axes: "0.25", "12.5", "1.23K". */
export function formatCompact(value: number): string {
  return COMPACT.format(Math.round(value * 100) / 100);
}

/** Formats Unix milliseconds as the local time of day. */
export function formatTime(atMs: number): string {
  return new Date(atMs).toLocaleTimeString(undefined, { hourCycle: "h23" });
}

/** Formats Unix milliseconds as the local date and time. */
export function formatDate(atMs: number): string {
  return new Date(atMs).toLocaleString(undefined, {
    dateStyle: "medium",
    timeStyle: "short",
    hourCycle: "h23",
  });
}

/** Returns, for example, "0.42 ms" or "1.2 s". */
export function formatLatency(ms: number): string {
  return ms < 1_000 ? `${formatCompact(ms)} ms` : `${formatCompact(ms / 1_000)} s`;
}
