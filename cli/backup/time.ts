/** Parses the value of `--time`. */
import { DURATION, parseQuantity } from "../../node/config/quantities.js";
import { CommandError } from "../command-context.js";

/** The zone is required, so that a restore cannot be hours off unnoticed. */
const TIMESTAMP = /^(\d{4}-\d\d-\d\d)[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:\d\d)$/;

/** Parses "2030-01-31T14:05:00Z" or "10m ago" to Unix seconds, rounding down. Throws CommandError. */
export function parseTime(text: string, nowMs: number): number {
  const agoMs = parseQuantity(DURATION, /^(\S+) ago$/.exec(text)?.[1] ?? "");
  const ms = agoMs === undefined ? parseTimestamp(text) : nowMs - agoMs;
  if (ms >= 0) return Math.floor(ms / 1_000);
  throw new CommandError(
    `"${text}" is not a time such as 2030-01-31T14:05:00Z, 2030-01-31T15:05:00+01:00 or "10m ago"`,
  );
}

function parseTimestamp(text: string): number {
  const day = TIMESTAMP.exec(text)?.[1];
  // Date.parse would take February 30 for a day in March.
  return day !== undefined && new Date(day).toJSON()?.startsWith(day) ? Date.parse(text) : NaN;
}
