/** Formats Unix seconds. */

/** The local date and time, to the second. */
export function formatSecond(second: number): string {
  return new Date(second * 1_000).toLocaleString(undefined, {
    dateStyle: "medium",
    timeStyle: "medium",
    hourCycle: "h23",
  });
}

/** The value of a `datetime-local` field, such as "2026-03-01T14:05:09". */
export function localTime(second: number): string {
  const date = new Date(second * 1_000);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
}
