/** Throws RangeError unless the option `name` is a positive integer. */
export function checkCount(name: string, count: number): void {
  if (!Number.isInteger(count) || count < 1)
    throw new RangeError(`${name} must be a positive integer, not ${count}`);
}
