/**
 * Runs `work` on every element, with at most `concurrency` calls in flight, and returns the results in order. After an
 * error, it starts no more work, waits for the calls in flight, and rejects with the first error. A retry therefore
 * never overlaps the previous attempt.
 */
export async function forEachBounded<T, R>(
  elements: readonly T[],
  concurrency: number,
  work: (element: T, index: number) => Promise<R>,
): Promise<R[]> {
  const results = new Array<R>(elements.length);
  const errors: unknown[] = [];
  let next = 0;
  const worker = async (): Promise<void> => {
    while (next < elements.length && errors.length === 0) {
      const index = next++;
      try {
        results[index] = await work(elements[index]!, index);
      } catch (error) {
        errors.push(error);
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(concurrency, elements.length) }, worker));
  if (errors.length > 0) throw errors[0];
  return results;
}
