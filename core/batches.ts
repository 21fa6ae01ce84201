/**
 * Splits a list, in order, into batches of at most `bytesMax` bytes. An element that is larger gets a batch of its own. No
 * batch is empty.
 */
export function batchesOf<T>(
  elements: readonly T[],
  bytesOf: (element: T) => number,
  bytesMax: number,
): T[][] {
  const batches: T[][] = [];
  let bytes = Infinity;
  for (const element of elements) {
    const size = bytesOf(element);
    bytes += size;
    if (bytes > bytesMax) {
      batches.push([]);
      bytes = size;
    }
    batches.at(-1)!.push(element);
  }
  return batches;
}
