/** Formats Unix seconds as "2030-01-31T14:05:00Z", rounding down. */
export function formatTime(second: number): string {
  return new Date(Math.floor(second) * 1_000).toISOString().replace(".000", "");
}

/** Like `formatTime`, but also accepts a number that is too large for a date. */
export function formatRequestedTime(second: number): string {
  return Number.isNaN(new Date(second * 1_000).getTime()) ? String(second) : formatTime(second);
}
