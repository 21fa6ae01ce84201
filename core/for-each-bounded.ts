/**
 * Runs `work` on every element, at most `atOnce` at a time; the results are in order. After an error it begins no more, and
 * rejects with the first one once the rest has ended, so that a retry never runs beside the attempt before it.
 */
export async function forEachBounded<T, R>(
  elements: readonly T[],
  atOnce: number,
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
  await Promise.all(Array.from({ length: Math.min(atOnce, elements.length) }, worker));
  if (errors.length > 0) throw errors[0];
  return results;
}
