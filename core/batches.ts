/**
 * Splits a list into batches of at most `bytesMax` bytes, preserving order. An oversized element gets its own batch. No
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
